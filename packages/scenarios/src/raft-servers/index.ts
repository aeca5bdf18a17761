/** Runs your state machine on the built-in Raft. See docs/guides/raft-servers.md. */
export type { DrawOperation, MachineClient, MachineClientState } from './client.ts';
export type { Machine, OperationTable } from './machine.ts';
export * from './raft-servers.ts';
