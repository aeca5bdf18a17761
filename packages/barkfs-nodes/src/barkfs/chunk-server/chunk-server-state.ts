/** A chunk server's state. Replica data lives on disk, while lengths, versions and checksums are also in memory. */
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
import type { ChunkServerRules } from './chunk-server-rules.ts';
import type { StoredReplica } from './replica-log.ts';

/** All times are on the server's monotonic clock. */
export interface ChunkServerState {
  options: BarkfsOptions;
  /** When the last acknowledged report was sent, initially the boot time. `unreported` holds the changes since then. */
  reportedAt: Micros;
  /** Whether the disk had no replicas at boot, because it was new, had been replaced, or had a corrupt log. */
  diskWasEmpty: boolean;
  /** The master that this server reports to, and when that master last replied or was chosen. */
  master: FollowedLeader;
  masterHeardAt: Micros;
  /** The id of this server's registration with the master, or `NO_SESSION` (docs/internals/barkfs.md, Sessions). */
  session: Micros;
  /** When the master accepted the session, on the master's clock. */
  acceptedAt: Micros;
  /** The highest term seen in any command from a master. */
  term: number;
  /** Number of `register` messages sent since the master last accepted one. */
  registrationsSent: number;
  /** The server's replicas, in order of creation. */
  replicas: Map<ChunkHandle, Replica>;
  /** Changes that are in the log, but not yet in the files, oldest first. Reads include them. */
  fileChanges: FileChange[];
  /** Index of the last log record that is durable, as far as the server knows. */
  durableIndex: number;
  /** Index of the last log record that the latest checkpoint includes. */
  checkpointedIndex: number;
  isCheckpointing: boolean;
  /** When the next checkpoint is due, no matter how short the log is. */
  nextCheckpointAt: Micros;
  /** Chunks whose replicas were deleted in this session. A delayed request must not recreate them. */
  dropped: Set<ChunkHandle>;
  /** Mutations that are waiting for acks from secondaries. */
  inFlight: MutationInFlight[];
  clones: CloneInProgress[];
  cloneCount: number;
  /** Data that clients sent ahead of their write or append requests, least recently used first. */
  pushed: PushedData[];
  /** Chunks that this server has mutated as primary since the last heartbeat. It asks to extend their leases. */
  inUse: Set<ChunkHandle>;
  /** Replicas that have changed since the last acknowledged heartbeat, and when they changed. */
  unreported: Map<ChunkHandle, Micros>;
  scrub: ScrubPosition;
  nextScrubAt: Micros;
  /** The most recent verification that an operator started, or null if there has been none since boot. */
  verification: Verification | null;
  /** The disk counts as full until this time. Set when a write fails for lack of space. */
  fullUntil: Micros;
  /** Free space when a write last failed. The disk is reported as full until it has more than this. */
  freeBytesWhenFull: number;
  /** Incremented whenever a replica or lease changes, so that checks know when to inspect the server again. */
  changeCount: number;
  /** Number of mutations applied. Each handler call applies at most one. */
  mutationCount: number;
  lastMutation: AppliedMutation | null;
}

/** A pending change to a file. It must not be applied until its log record is durable. */
export type FileChange = {
  /** Index of the change's log record. */
  readonly index: number;
  readonly file: string;
} & (
  | { readonly offset: number; readonly data: Payload }
  /** Removes the file, and the checkpointed metadata of the chunk with handle `deletes` (none if it is 0). */
  | { readonly deletes: ChunkHandle }
);

/** The fields of `StoredReplica`, plus in-memory state. */
export interface Replica {
  readonly handle: ChunkHandle;
  version: number;
  /** Only durable versions are reported to the master. */
  versionIsDurable: boolean;
  serial: number;
  file: string;
  length: number;
  /** One checksum per block. The array is never modified in place, because log records may share it. */
  checksums: readonly number[];
  /** Index of the last log record for this replica. */
  changedIndex: number;
  /** Sorted indexes of the corrupt blocks. A corrupt replica rejects mutations and leases, but serves intact blocks. */
  corruptBlocks: readonly number[];
  /** When the first corrupt block was found, or 0. */
  corruptSince: Micros;
  /** When the replica adopted this version, which is when its lease starts (docs/internals/barkfs.md, Clocks). */
  adoptedAt: Micros;
  lease: HeldLease | null;
}

export interface HeldLease {
  readonly version: number;
  readonly secondaries: readonly NodeId[];
  /** The expiry time, with the safety margin for clock drift already subtracted. */
  expiresAt: Micros;
  /** Recent replies, keyed by client session. A reply is null while its mutation is in progress. */
  requests: Map<number, RepliesOf<RecentReply | null>>;
  /** Whether a mutation has failed, in which case the replicas may differ. */
  hasFailed: boolean;
  /** Read replies that strict consistency holds back until all replicas have the mutations up to `serial`. */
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
  /** Index of the mutation's record in the primary's log. */
  readonly index: number;
  /** The replicas that have yet to confirm that the mutation is durable. This can include the primary. */
  waitingFor: NodeId[];
  readonly startedAt: Micros;
}

export interface CloneInProgress {
  /** An id that distinguishes this copy operation from others for the same chunk. */
  readonly number: number;
  /** Whether all pieces have been written to the file. */
  isComplete: boolean;
  readonly handle: ChunkHandle;
  version: number;
  /** The servers to copy from. Empty for a local copy-on-write of a chunk that files share after a snapshot. */
  readonly sources: readonly NodeId[];
  /** The index in `sources`, modulo its length, of the server to ask for more data. */
  sourceCursor: number;
  /** Number of consecutive replies from sources that had no intact copy of the next block. */
  misses: number;
  readonly file: string;
  /** Number of bytes written to the file so far. */
  length: number;
  checksums: readonly number[];
  /** When the next piece was last requested, or when the request is scheduled. */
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
  /** The chunks left to verify after the current one. `position.handle` is 0 once all are done. */
  readonly waiting: ChunkHandle[];
  corruptReplicas: number;
}

/** Describes the last mutation that this server applied. Only the simulation's checks read it. */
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
  /** Like `log-durable`, but also carries the replicas that have changed since the last checkpoint. */
  | { readonly type: 'checkpoint'; readonly index: number; readonly replicas: readonly StoredReplica[] }
  /** A checkpoint's metadata and data are durable, so the log records up to `index` are no longer needed. */
  | { readonly type: 'checkpoint-durable'; readonly index: number }
  /** The data for a read, a copy or a scrub has been loaded into the page cache. */
  | { readonly type: 'read-loaded'; readonly client: NodeId; readonly request: ChunkReadRequest }
  | { readonly type: 'piece-loaded'; readonly target: NodeId; readonly request: PullRequest }
  | { readonly type: 'scrub-loaded' }
  | { readonly type: 'verification-due' }
  /** All pieces of a copy are durable. */
  | { readonly type: 'copy-durable'; readonly clone: number }
  /** The bandwidth limit now allows a clone to request its next piece. */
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

/** Everything that the server needs to handle one event. */
export interface ServerContext {
  readonly rules: ChunkServerRules;
  readonly state: ChunkServerState;
  readonly host: ChunkServerHost;
}
