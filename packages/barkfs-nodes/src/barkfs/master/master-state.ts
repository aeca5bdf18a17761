/**
 * The state that a master keeps while it is the leader. It isn't replicated. Instead, a new leader finds out where the
 * replicas are as the chunk servers register with it.
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { RaftOptions } from '../../raft/options.ts';
import type { LeaderHost, LeadingNode } from '../../raft/service.ts';
import type { RaftState } from '../../raft/state.ts';
import { NO_SERVER, type BarkfsMessage } from '../messages.ts';
import type { MasterMetadata } from '../metadata/master-metadata.ts';
import type { ChunkHandle, FileId, GrantedVersion, MasterOperation, ProposedVersion } from '../metadata/operations.ts';
import type { BarkfsOptions } from '../options.ts';
import type { MasterRules } from './master-rules.ts';

export interface MasterOptions extends RaftOptions {
  readonly barkfs: BarkfsOptions;
}

/** The state of any master, whether or not it is the leader. */
export type MasterState = RaftState<MasterMetadata, LeadingState>;

/** The master that is currently the leader. `machine` holds the metadata, which changes only through the log. */
export type MasterNode = LeadingNode<MasterMetadata, LeadingState, MasterOptions>;

export type MasterTimer = { readonly type: 'tick' };

export type MasterHost = LeaderHost<MasterOperation, BarkfsMessage, MasterTimer>;

/** The leader, with everything that it needs to handle one event. */
export interface Master extends MasterNode {
  readonly rules: MasterRules;
  readonly host: MasterHost;
}

export interface LeadingState {
  /** Live chunk servers, in order of registration. */
  servers: Map<NodeId, LiveServer>;
  /** Each dead server's replicas, kept until it registers again. They may hold the only intact copy of a block. */
  absentReplicas: Map<NodeId, Map<ChunkHandle, KnownReplica>>;
  /**
   * The servers, live or dead, for which this leader has a complete list of replicas. A delayed registration may carry
   * an outdated list, so a server is only added once it has also sent a heartbeat.
   */
  fullyReported: Set<NodeId>;
  /** The chunks of which each server may have an unreported replica. Dead servers keep their entry. */
  pendingReplicas: Map<NodeId, PendingReplicas>;
  /** Per-chunk state, created on demand. A removed chunk keeps its entry until its replicas are deleted. */
  coordination: Map<ChunkHandle, ChunkCoordination>;
  /**
   * Chunks, indexed by how many replicas they are missing. `chunk-directory.ts` maintains this field, `surplus` and
   * `inOneRack`.
   */
  underReplicated: Set<ChunkHandle>[];
  /** Chunks with replicas to delete. */
  surplus: Set<ChunkHandle>;
  /** Chunks with several current replicas, all in the same rack. */
  inOneRack: Set<ChunkHandle>;
  /** Chunks that need a replica moved, and when to look for more such chunks. */
  moves: Set<ChunkHandle>;
  nextMovesAt: Micros;
  /** Paths whose leases are being revoked for a snapshot, and the time until which new leases are withheld. */
  revoking: Map<string, Micros>;
  /** The chunks to check on each tick, which include all those for which `isBusy` is true. */
  busy: Set<ChunkHandle>;
  versions: VersionBatch;
  /** New chunks whose log entry is not committed yet. */
  additions: ChunkAddition[];
  /** Expired files whose removal is not committed yet. */
  expiring: FileId[];
  /** When re-replication may start. The delay gives all chunk servers time to register. */
  settledAt: Micros;
  /** The status reports, such as the list of damaged files, that clients are fetching in pieces. Keyed by client. */
  reports: Map<NodeId, OpenReport>;
  reportCount: number;
}

export interface OpenReport {
  readonly id: string;
  /** The id of the client request for which this status report was generated. */
  readonly request: number;
  readonly text: string;
}

export interface LiveServer {
  readonly rack: number;
  /** Number of new chunks placed here since the last heartbeat. They predict upcoming write load. */
  recentCreations: number;
  /** Identifies the server's current registration (docs/internals/barkfs.md, Sessions). */
  session: Micros;
  /** When the master accepted the registration, on its monotonic clock. */
  readonly acceptedAt: Micros;
  /** Time of the last registration or heartbeat, on the master's monotonic clock. */
  heardAt: Micros;
  /** The highest `sentAt` received, on the server's clock. */
  newestSentAt: Micros;
  freeBytes: number;
  /** Whether the server reported a full disk. If so, it gets no new replicas and is left out of new leases. */
  diskIsFull: boolean;
  /** Chunks with a replica on this server. */
  chunks: Set<ChunkHandle>;
}

/**
 * Chunk version changes that aren't in the log yet. They accumulate while the previous batch is being committed, so
 * many changes can share one log entry.
 */
export interface VersionBatch {
  granting: ProposedVersion[];
  granted: GrantedVersion[];
  isCommitting: boolean;
}

export interface ChunkCoordination {
  readonly handle: ChunkHandle;
  /** All replicas on live servers, even stale or corrupt ones. `chunk-directory.ts` maintains this and `missing`. */
  replicas: KnownReplica[];
  missing: number;
  lease: GrantedLease | null;
  round: VersionRound | null;
  clone: ActiveClone | null;
  /** The earliest time to retry a failed clone. The delay gives clients a chance to write to the chunk. */
  nextCloneAt: Micros;
  waiting: WaitingClient[];
}

export interface KnownReplica {
  readonly server: NodeId;
  version: number;
  digest: number;
  corruptBlocks: readonly number[];
  /** When the server last reported on this replica, on its own clock. Messages sent before then are ignored. */
  knownAt: Micros;
}

export interface GrantedLease {
  /** The lease holder, or `NO_SERVER` for a lease that an earlier leader may have granted. */
  readonly primary: NodeId;
  readonly version: number;
  /** The servers that the lease covers, including the primary. */
  readonly replicas: readonly NodeId[];
  readonly grantedAt: Micros;
  /** The expiry time on the master's monotonic clock, with the safety margin for clock drift already added. */
  expiresAt: Micros;
  /** Whether the primary has confirmed the lease. Clients aren't sent to the primary until it has. */
  confirmed: boolean;
}

export interface VersionRound {
  readonly version: number;
  /** Whether the new version comes with a lease or only blocks writes (docs/internals/barkfs.md, Versions). */
  readonly purpose: 'lease' | 'fence';
  readonly servers: readonly NodeId[];
  /**
   * Set if some block of the chunk has no intact copy left, so a full repair is impossible. The new version then
   * becomes the chunk's `settledVersion` even if all replicas are corrupt, which lets clients read the other blocks.
   */
  readonly settlesRemains: boolean;
  adopted: NodeId[];
  /** The checksum of each replica in `adopted`. */
  digests: number[];
  /**
   * - `logging`: the proposed version is being committed.
   * - `adopting`: the replicas are persisting it.
   * - `committing`: the entry that makes it current is being committed.
   */
  phase: 'logging' | 'adopting' | 'committing';
  startedAt: Micros;
}

export interface PendingReplicas {
  readonly handles: readonly ChunkHandle[];
  /**
   * A heartbeat whose `reportedAt` is no higher than this may predate an abandoned clone. It's the server's
   * `newestSentAt` when the master last abandoned one.
   */
  readonly staleUntil: Micros;
}

export interface ActiveClone {
  readonly version: number;
  readonly sources: readonly NodeId[];
  readonly target: NodeId;
  readonly startedAt: Micros;
}

/**
 * A client that is waiting for a chunk's location. A writer needs a primary. A reader needs either a primary or a new
 * version that blocks writes, which makes it safe to read from any replica.
 */
export interface WaitingClient {
  readonly client: NodeId;
  readonly request: number;
  readonly reads: boolean;
  /** The chunk version that the client last tried without success, or 0. The client is waiting for a higher one. */
  readonly failedVersion: number;
  readonly fileId: FileId;
  readonly index: number;
}

export interface ChunkAddition {
  readonly fileId: FileId;
  readonly index: number;
  waiting: WaitingClient[];
}

/** Returns the state of a newly elected leader, which doesn't know about any chunk servers yet. */
export function newLeadingState(metadata: MasterMetadata, options: BarkfsOptions, now: Micros): LeadingState {
  return {
    servers: new Map(),
    absentReplicas: new Map(),
    fullyReported: new Set(),
    pendingReplicas: new Map(),
    coordination: new Map(Array.from(metadata.chunks.keys(), (handle) => [handle, newCoordination(handle)])),
    underReplicated: [],
    surplus: new Set(),
    inOneRack: new Set(),
    moves: new Set(),
    nextMovesAt: now,
    revoking: new Map(),
    busy: new Set(),
    versions: { granting: [], granted: [], isCommitting: false },
    additions: [],
    expiring: [],
    settledAt: now + options.serverTimeoutMicros,
    reports: new Map(),
    reportCount: 0,
  };
}

export function newCoordination(handle: ChunkHandle): ChunkCoordination {
  return {
    handle,
    replicas: [],
    missing: 0,
    lease: null,
    round: null,
    clone: null,
    nextCloneAt: 0,
    waiting: [],
  };
}

/** Whether the chunk has pending work, which the master may need to retry or time out. */
export function isBusy({ round, clone, lease, waiting }: ChunkCoordination, now: Micros): boolean {
  const awaitsPrimary = lease !== null && lease.primary !== NO_SERVER && !lease.confirmed && now <= lease.expiresAt;
  return round !== null || clone !== null || waiting.length > 0 || awaitsPrimary;
}
