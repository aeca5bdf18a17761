/** Calls between nodes: deadlines, retries, cancellation, and execution at most once. */
export * from '../rpc/calls.ts';
export * from '../rpc/followed-leader.ts';
export * from '../rpc/reply-table.ts';
export type { Answer, ClientRequest, ClientState, LastOperation, Workload } from '../clients/client-program.ts';
