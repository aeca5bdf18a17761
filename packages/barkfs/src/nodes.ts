/** The `barkfs/nodes` entry point: BarkFS's node programs, client library and types. See docs/reference/barkfs.md. */
/* oxlint-disable no-restricted-imports -- these programs are not published separately, so they are bundled here */
export {
  BARKFS_MESSAGE_TYPES,
  MAX_ATTRIBUTES_LENGTH,
  describeReplicas,
  emptyMetadata,
  encodeRecord,
  formatRestoredMaster,
  gatewayProgram,
  hiddenPath,
  makeBarkfsOptions,
  makeChunkServerProgram,
  makeFileClient,
  makeMasterProgram,
  readRecords,
  takeCheckpoint,
} from '@barksim/barkfs-nodes/barkfs';
export type {
  Attributes,
  BarkfsMessage,
  BarkfsOptions,
  ChangeCondition,
  ChunkServerState,
  ClientOperation,
  DeletedFile,
  DoneResult,
  DrainResult,
  GatewayInput,
  GatewayState,
  LeadingState,
  ListResult,
  MasterMetadata,
  MasterOptions,
  MasterState,
  MetadataBackup,
  OperatorOperation,
  ReadResult,
  ReplicaSummary,
  ReportResult,
  StatResult,
  TopologyChange,
  VerifyResult,
} from '@barksim/barkfs-nodes/barkfs';

// The masters exchange Raft messages.
export { RAFT_MESSAGE_TYPES, type RaftMessage } from '@barksim/barkfs-nodes/raft';
