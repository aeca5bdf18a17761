/** Runs node programs on real machines. See docs/real/host.md. */
export * from './cluster-file.ts';
export { makeDirectory, replaceFile } from './disk/system-calls.ts';
export * from './logger.ts';
export * from './network/certificates.ts';
export type { Credentials } from './network/transport.ts';
export * from './node-options.ts';
export * from './real-client.ts';
export { formatNode, startNode, type RealNode } from './real-node.ts';
export * from './scenario-node.ts';
export * from './setup-error.ts';
