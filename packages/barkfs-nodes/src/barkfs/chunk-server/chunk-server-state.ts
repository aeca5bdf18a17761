/**
 * State of a chunk server. The data of a replica stays on the disk. Its length, version and checksums are also in
 * memory.
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { FollowedLeader, Host, Payload, RepliesOf } from '@barksim/authoring/protocols';
import type {
  BarkfsMessage,
  ChunkReply,
  ChunkRequest,
  MutationKind,
  MutationOutcome,
  PeerMessage,
  PushId,
} from '../messages.ts';
import type { ChunkHandle } from '../metadata/operations.ts';
import type { BarkfsOptions, TopologyChange } from '../options.ts';
import type { StoredReplica } from './replica-log.ts';

/** All times are on the server's monotonic clock. */
export interface ChunkServerState {
  options: BarkfsOptions;
  /** `unreported` lacks changes before this time: the boot, or the latest report that a master has confirmed. */
  reportedAt: Micros;
  /** Whether the disk had no replicas at boot: it is new, a replacement, or its log was corrupt. */
  diskWasEmpty: boolean;
  /** The master that gets the reports, and when it last replied or was chosen. */
  master: FollowedLeader;
  masterHeardAt: Micros;
  /** The current session, or `NO_SESSION` (docs/internals/barkfs.md, Sessions). */
  session: Micros;
  /** When the master accepted the session, on its own clock. */
  acceptedAt: Micros;
  /** The highest term of a master that has sent an order. */
  term: number;
  /** Number of registrations since the last reply. */
  registrationsSent: number;
  /** In order of creation. */
  replicas: Map<ChunkHandle, Replica>;
  /** Changes that are in the log, but not yet in the files, oldest first. Reads include them. */
  fileChanges: FileChange[];
  /** Index of the last log record that is durable, as far as the server knows. */
  durableIndex: number;
  /** Index of the last log record that the cells of the replicas include. */
  checkpointedIndex: number;
  isCheckpointing: boolean;
  /** When a log of any length is shortened next. */
  nextCheckpointAt: Micros;
  /** Chunks whose replica was deleted in this session. A late request must not create it again. */
  dropped: Set<ChunkHandle>;
  /** Mutations that wait for acks of secondaries. */
  inFlight: MutationInFlight[];
  clones: CloneInProgress[];
  cloneCount: number;
  /** Data that waits for its mutation, least recently used first. */
  pushed: PushedData[];
  /** Chunks with a mutation as primary since the last heartbeat. Their leases are extended. */
  inUse: Set<ChunkHandle>;
  /** Replicas that have changed since the last heartbeat with a reply, and when they changed. */
  unreported: Map<ChunkHandle, Micros>;
  scrub: ScrubPosition;
  nextScrubAt: Micros;
  /** The latest verification that an operator has started since the boot. */
  verification: Verification | null;
  /** The disk counts as full until this time. Set when a write fails for lack of space. */
  fullUntil: Micros;
  /** The disk also counts as full until it has more free space than this: what it had at that failure. */
  freeBytesWhenFull: number;
  /** Increases with every change of a replica or lease, so that observers notice it. */
  changeCount: number;
  /** Increases with every applied mutation. A handler applies at most one. */
  mutationCount: number;
  lastMutation: AppliedMutation | null;
}

/** A change that follows from a log record. It must not happen before the record is durable. */
export type FileChange = {
  /** Index of the record. */
  readonly index: number;
  readonly file: string;
} & (
  | { readonly offset: number; readonly data: Payload }
  /** Removes the file, and the cell of this chunk unless it is 0. */
  | { readonly deletes: ChunkHandle }
);

/** The fields of `StoredReplica`, and what is only in memory. */
export interface Replica {
  readonly handle: ChunkHandle;
  version: number;
  /** Only durable versions are reported to the master. */
  versionIsDurable: boolean;
  serial: number;
  file: string;
  length: number;
  /** Replaced by every change, because log records may contain the same array. */
  checksums: readonly number[];
  /** Index of the last log record about this replica. */
  changedIndex: number;
  /** Ascending. A replica with a corrupt block takes no mutations and no lease. Its other blocks can be read. */
  corruptBlocks: readonly number[];
  /** When the first corrupt block was found, or 0. */
  corruptSince: Micros;
  /** When the replica adopted this version. Its lease counts from here (docs/internals/barkfs.md, Clocks). */
  adoptedAt: Micros;
  lease: HeldLease | null;
}

export interface HeldLease {
  readonly version: number;
  readonly secondaries: readonly NodeId[];
  /** Includes the margin. */
  expiresAt: Micros;
  /** By client session. A reply is null while the mutation is in progress. */
  requests: Map<number, RepliesOf<RecentReply | null>>;
  /** Whether a mutation has failed, so that the replicas may differ. */
  hasFailed: boolean;
  /** Replies to strict reads. Each waits until the mutations up to `serial` are complete. */
  reads: { readonly client: NodeId; readonly serial: number; readonly reply: ReadReply }[];
}

export interface PushedData extends PushId {
  readonly length: number;
  readonly pieces: { readonly offset: number; readonly data: Payload }[];
  receivedBytes: number;
}

export interface RecentReply {
  readonly outcome: MutationOutcome;
  readonly serial: number;
  readonly offset: number;
}

export interface MutationInFlight {
  readonly client: NodeId;
  readonly session: number;
  readonly request: number;
  readonly handle: ChunkHandle;
  readonly version: number;
  readonly serial: number;
  readonly kind: MutationKind;
  readonly offset: number;
  /** Index of its log record on the primary. */
  readonly index: number;
  /** The replicas on which the mutation is not known to be durable, including the primary. */
  waitingFor: NodeId[];
  readonly startedAt: Micros;
}

export interface CloneInProgress {
  /** Distinguishes copies of the same chunk. */
  readonly number: number;
  /** Whether all pieces are in the file. */
  isComplete: boolean;
  readonly handle: ChunkHandle;
  version: number;
  /** The servers to copy from. Empty if the server copies its own replica of a shared chunk. */
  readonly sources: readonly NodeId[];
  /** Position of the source that is asked for the next piece. */
  sourceCursor: number;
  /** Number of replies since the last piece whose source did not have the next block intact. */
  misses: number;
  readonly file: string;
  /** Number of bytes that are in the file. */
  length: number;
  checksums: readonly number[];
  /** When the next piece was last requested, or is going to be. */
  askedAt: Micros;
  /** When the last piece arrived, or the master last asked for the copy. */
  progressAt: Micros;
}

export interface ScrubPosition {
  /** The chunk to verify next, or 0 for the first one. */
  readonly handle: ChunkHandle;
  readonly offset: number;
  /** Whether the last read at this position failed. */
  readonly hasFailed: boolean;
}

export interface Verification {
  position: ScrubPosition;
  /** The chunks after `position`. Its handle is 0 once all are verified. */
  readonly waiting: ChunkHandle[];
  corruptReplicas: number;
}

/** The last mutation that this server applied, for observers. */
export interface AppliedMutation {
  readonly handle: ChunkHandle;
  readonly version: number;
  readonly serial: number;
  readonly kind: MutationKind;
  readonly offset: number;
  readonly length: number;
  readonly asPrimary: boolean;
}

export type ChunkServerTimer =
  /** Sends a heartbeat or registration, fails mutations that have timed out, and verifies replicas. */
  | { readonly type: 'tick' }
  | { readonly type: 'version-durable'; readonly handle: ChunkHandle; readonly version: number }
  /** All log records up to `index` are durable. */
  | { readonly type: 'log-durable'; readonly index: number }
  /** As `log-durable`, with the replicas that have changed since the last checkpoint. */
  | { readonly type: 'checkpoint'; readonly index: number; readonly replicas: readonly StoredReplica[] }
  /** The cells and files of a checkpoint are durable, so the log is not needed any more up to `index`. */
  | { readonly type: 'checkpoint-durable'; readonly index: number }
  /** The data of a read, a copy or a scrub is in the page cache. */
  | { readonly type: 'read-loaded'; readonly client: NodeId; readonly request: ChunkReadRequest }
  | { readonly type: 'piece-loaded'; readonly target: NodeId; readonly request: PullRequest }
  | { readonly type: 'scrub-loaded' }
  | { readonly type: 'verification-due' }
  /** All pieces of a copy are durable. */
  | { readonly type: 'copy-durable'; readonly clone: number }
  /** The bandwidth of a clone allows its next piece. */
  | { readonly type: 'piece-due'; readonly clone: number }
  | TopologyChange;

export type ChunkReadRequest = Extract<ChunkRequest, { type: 'read' }>;
export type ReadReply = Extract<ChunkReply, { type: 'read-reply' }>;
export type PullRequest = Extract<PeerMessage, { type: 'pull-chunk' }>;

export const CHUNK_SERVER_TIMER_TYPES: readonly ChunkServerTimer['type'][] = [
  'tick',
  'version-durable',
  'log-durable',
  'checkpoint',
  'checkpoint-durable',
  'read-loaded',
  'piece-loaded',
  'scrub-loaded',
  'copy-durable',
  'piece-due',
  'verification-due',
  'topology-changed',
];

export type ChunkServerHost = Host<BarkfsMessage, ChunkServerTimer>;
