/** BarkFS on real machines. See docs/real/barkfs.md. */
export * from './client.ts';
export { messageFilterOf } from './cluster/message-filter.ts';
export type { ServerPrograms } from './cluster/node-options.ts';
export { isComplete, type ClusterStatus } from './cluster/status.ts';
export { runCommandLine } from './command-line.ts';
export { HttpError } from './http-error.ts';
