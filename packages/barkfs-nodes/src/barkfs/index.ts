/** BarkFS, a small file system modeled on GFS. See docs/reference/barkfs.md. */
export * from './bytes.ts';
export * from './checksum.ts';
export * from './corrupt-blocks.ts';
export * from './options.ts';
export * from './messages.ts';
export { MAX_ATTRIBUTES_LENGTH, type Attributes, type WithAttributes } from './metadata/attributes.ts';
export * from './metadata/operations.ts';
export * from './metadata/master-metadata.ts';
export * from './metadata/apply-operation.ts';
export { readableChunk } from './metadata/chunks.ts';
export * from './metadata/checkpoint.ts';
export { queryNamespace } from './metadata/namespace.ts';
export { hiddenPath, isHiddenPath } from './metadata/path.ts';
export type * from './master/master-state.ts';
export * from './master/master-rules.ts';
export {
  makeMasterProgram,
  metadataMachine,
  type MasterProgram,
  type MetadataMachine,
} from './master/master-program.ts';
export { describeReplicas, type ReplicaSummary } from './master/damaged-chunks.ts';
export type * from './master/reports.ts';
export { formatRestoredMaster } from './master/restore.ts';
export type * from './chunk-server/chunk-server-state.ts';
export * from './chunk-server/chunk-server-rules.ts';
export * from './chunk-server/replica-log.ts';
export { makeChunkServerProgram } from './chunk-server/chunk-server-program.ts';
export * from './client/client-operations.ts';
export * from './client/record.ts';
export { FILE_CLIENT_TIMER_TYPES } from './client/file-client-state.ts';
export type * from './client/file-client-state.ts';
export * from './client/file-client-rules.ts';
export * from './client/file-client.ts';
