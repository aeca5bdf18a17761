/** Raft, and a key-value store on top of it, as node programs. */
export * from '@barksim/barkfs-nodes/raft';
