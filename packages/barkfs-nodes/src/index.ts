/** All programs, for the tests of this package. Other packages import the entries. */
export * from './raft/index.ts';
export * from './raft/kv/index.ts';
export * from './barkfs/index.ts';
export * from './gateway/gateway-program.ts';
