/** Exports everything for this package's tests. Other packages import from `entries/`. */
export * from './raft/index.ts';
export * from './raft/kv/index.ts';
export * from './barkfs/index.ts';
export * from './gateway/gateway-program.ts';
