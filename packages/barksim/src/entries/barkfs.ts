/** The node programs of BarkFS, a small file system after GFS. */
export * from '@barksim/barkfs-nodes/barkfs';
