/** Runs your state machine on the built-in Raft. See docs/guides/raft-servers.md. */
export type { DrawOperation } from './client.ts';
export type { Machine } from './machine.ts';
export * from './raft-servers.ts';
