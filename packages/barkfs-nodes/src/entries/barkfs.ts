/** The node programs for BarkFS, a small file system modeled on GFS. See docs/reference/barkfs.md. */
export * from '../barkfs/index.ts';
export * from '../gateway/gateway-program.ts';
