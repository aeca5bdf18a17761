/**
 * State of the leading master. It is not replicated: a new leader learns the locations of replicas from the chunk
 * servers, which register again.
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { RaftOptions } from '../../raft/options.ts';
import type { LeaderHost, LeadingNode } from '../../raft/service.ts';
import type { RaftState } from '../../raft/state.ts';
import { NO_SERVER, type BarkfsMessage } from '../messages.ts';
import type { MasterMetadata } from '../metadata/master-metadata.ts';
import type { ChunkHandle, FileId, GrantedVersion, MasterOperation, ProposedVersion } from '../metadata/operations.ts';
import type { BarkfsOptions } from '../options.ts';

export interface MasterOptions extends RaftOptions {
  readonly barkfs: BarkfsOptions;
}

/** A master, leading or not. */
export type MasterState = RaftState<MasterMetadata, LeadingState>;

/** The leading master. `machine` is the metadata, which only changes through the log. */
export type MasterNode = LeadingNode<MasterMetadata, LeadingState, MasterOptions>;

export type MasterTimer = { readonly type: 'tick' };

export type MasterHost = LeaderHost<MasterOperation, BarkfsMessage, MasterTimer>;

export interface LeadingState {
  /** Live chunk servers, in order of registration. */
  servers: Map<NodeId, LiveServer>;
  /** The replicas that each dead server had, until it registers again. They may have blocks that all others lack. */
  absentReplicas: Map<NodeId, Map<ChunkHandle, KnownReplica>>;
  /**
   * The servers, live or dead, of which this leader knows every replica. A registration may be a delayed one, so it
   * only counts once a heartbeat has confirmed it.
   */
  fullyReported: Set<NodeId>;
  /** Created when a chunk is first needed or reported. Kept for removed chunks until their replicas are deleted. */
  coordination: Map<ChunkHandle, ChunkCoordination>;
  /** Chunks that miss replicas, by how many they miss. `chunk-directory.ts` updates this and the next two. */
  underReplicated: Set<ChunkHandle>[];
  /** Chunks with replicas to delete. */
  surplus: Set<ChunkHandle>;
  /** Chunks with several current replicas, all in the same rack. */
  inOneRack: Set<ChunkHandle>;
  /** Chunks with a replica to move, and when to look for more. */
  moves: Set<ChunkHandle>;
  nextMovesAt: Micros;
  /** Paths whose leases are being revoked for a snapshot. Writers get no new ones until this time. */
  revoking: Map<string, Micros>;
  /** Includes all chunks for which `isBusy` is true. Each tick checks only these. */
  busy: Set<ChunkHandle>;
  versions: VersionBatch;
  /** New chunks whose log entry is not committed yet. */
  additions: ChunkAddition[];
  /** Expired files whose removal is not committed yet. */
  expiring: FileId[];
  /** Re-replication starts at this time, so that all chunk servers can register first. */
  settledAt: Micros;
  /** The report that each client has not fetched completely. */
  reports: Map<NodeId, OpenReport>;
  reportCount: number;
}

export interface OpenReport {
  readonly id: string;
  /** The request that has started it. */
  readonly request: number;
  readonly text: string;
}

export interface LiveServer {
  readonly rack: number;
  /** Number of new chunks that were placed here since the last heartbeat. They are about to be written. */
  recentCreations: number;
  /** See docs/internals/barkfs.md, Sessions. */
  session: Micros;
  /** When the master accepted the registration, on its monotonic clock. */
  readonly acceptedAt: Micros;
  /** Time of the last registration or heartbeat, on the master's monotonic clock. */
  heardAt: Micros;
  /** The highest `sentAt` received, on the server's clock. */
  newestSentAt: Micros;
  freeBytes: number;
  /** Whether the server reported a full disk. It then gets no new replicas, and is part of no new lease. */
  diskIsFull: boolean;
  /** Chunks with a replica on this server. */
  chunks: Set<ChunkHandle>;
}

/**
 * Changes of versions that are not in the log yet. While one batch is being committed, the next one collects changes,
 * so that many rounds need few log entries.
 */
export interface VersionBatch {
  granting: ProposedVersion[];
  granted: GrantedVersion[];
  isCommitting: boolean;
}

export interface ChunkCoordination {
  readonly handle: ChunkHandle;
  /** All replicas on live servers, including stale and corrupt ones. `chunk-directory.ts` updates this and `missing`. */
  replicas: KnownReplica[];
  missing: number;
  lease: GrantedLease | null;
  round: VersionRound | null;
  clone: ActiveClone | null;
  /** After a failed clone, clients can write to the chunk until this time. */
  nextCloneAt: Micros;
  waiting: WaitingClient[];
}

export interface KnownReplica {
  readonly server: NodeId;
  version: number;
  digest: number;
  corruptBlocks: readonly number[];
  /** Time of the newest report, on the server's clock. Older reports are ignored. */
  knownAt: Micros;
}

export interface GrantedLease {
  /** `NO_SERVER` for a lease that an earlier leader may have granted. */
  readonly primary: NodeId;
  readonly version: number;
  /** Includes the primary. */
  readonly replicas: readonly NodeId[];
  readonly grantedAt: Micros;
  /** On the master's monotonic clock, including the margin. */
  expiresAt: Micros;
  /** Whether the primary has confirmed the lease. Clients get its address only then. */
  confirmed: boolean;
}

export interface VersionRound {
  readonly version: number;
  /** See docs/internals/barkfs.md, Versions. */
  readonly purpose: 'lease' | 'fence';
  readonly servers: readonly NodeId[];
  /** Whether the fence settles without good replicas, because the chunk has a lost block and cannot get any. */
  readonly settlesRemains: boolean;
  adopted: NodeId[];
  /** The checksum of each of these replicas. */
  digests: number[];
  /**
   * `logging`: the proposed version is not committed yet. `adopting`: replicas persist it. `committing`: it is not
   * current yet.
   */
  phase: 'logging' | 'adopting' | 'committing';
  startedAt: Micros;
}

export interface ActiveClone {
  readonly version: number;
  readonly sources: readonly NodeId[];
  readonly target: NodeId;
  readonly startedAt: Micros;
}

/** A client that waits for a primary, or for a fence if it reads. */
export interface WaitingClient {
  readonly client: NodeId;
  readonly request: number;
  readonly reads: boolean;
  /** The client does not want the primary of this version again. */
  readonly failedVersion: number;
  readonly fileId: FileId;
  readonly index: number;
}

export interface ChunkAddition {
  readonly fileId: FileId;
  readonly index: number;
  waiting: WaitingClient[];
}

/** Returns the state of a leader that is elected now, and knows no chunk servers. */
export function newLeadingState(metadata: MasterMetadata, options: BarkfsOptions, now: Micros): LeadingState {
  return {
    servers: new Map(),
    absentReplicas: new Map(),
    fullyReported: new Set(),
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

/** Whether the master waits for something, and may have to repeat a message or give up. */
export function isBusy({ round, clone, lease, waiting }: ChunkCoordination, now: Micros): boolean {
  const awaitsPrimary = lease !== null && lease.primary !== NO_SERVER && !lease.confirmed && now <= lease.expiresAt;
  return round !== null || clone !== null || waiting.length > 0 || awaitsPrimary;
}
