/** Raft, and a key-value store on top of it. See docs/reference/raft.md. */
export * from '../raft/index.ts';
export * from '../raft/kv/index.ts';
