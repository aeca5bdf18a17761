/** The node programs of BarkFS, a small file system after GFS. See docs/reference/barkfs.md. */
export * from '../barkfs/index.ts';
export * from '../gateway/gateway-program.ts';
