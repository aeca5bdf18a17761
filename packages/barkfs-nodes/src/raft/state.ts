/**
 * The state of a Raft node, with the names of the Raft paper (figure 2). Fields marked "persistent" are also on disk
 * (`storage.ts`). Arrays about peers are indexed by node id.
 */
import type { Micros, NodeId, TimerId } from '@barksim/authoring';
import type { Configuration } from './membership/configuration.ts';
import type { ClientSession, LogEntry, LoggedConfiguration, SessionExpiry } from './messages.ts';
import type { RaftOptions } from './options.ts';
import type { SplitSnapshot } from './snapshots/snapshot-pieces.ts';
import type { AwaitedInstall } from './snapshots/snapshot.ts';
import type { IncomingSnapshot, OutgoingSnapshot } from './snapshots/snapshot-transfer.ts';

/** A pre-candidate asks for pre-votes in its old term (dissertation 9.6). */
export type RaftRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/**
 * How a leader sends to a follower.
 *
 * - `probe`: no entries, until it is known where the logs match.
 * - `replicate`: entries are pipelined.
 * - `snapshot`: the follower needs entries that are compacted.
 */
export type ReplicationMode = 'probe' | 'replicate' | 'snapshot';

/** The `memberSession` of a node outside the configuration. */
export const NOT_A_MEMBER = -1;

/** A read that the leader serves once its round is confirmed. */
export interface PendingRead {
  /** The client, or the follower that serves the read. */
  readonly asker: NodeId;
  readonly client: NodeId;
  readonly session: number;
  readonly sequence: number;
  readonly command: unknown;
  /** Commit index at the arrival of the read, and the round that must be confirmed. */
  readonly index: number;
  readonly round: number;
}

/** A read that a follower serves once it has applied the entries up to `index`. */
export interface AwaitedRead {
  readonly client: NodeId;
  readonly session: number;
  readonly sequence: number;
  readonly command: unknown;
  /** The read index, or -1 until the leader has sent it. */
  index: number;
}

export interface RaftState<Machine = any, Leader = any> {
  readonly options: RaftOptions;
  readonly self: NodeId;

  /** Persistent. */
  currentTerm: number;
  /** Candidate that got this node's vote in `currentTerm`, or `NOBODY`. Persistent. */
  votedFor: NodeId;
  /** The entries after `baseIndex`. Persistent. */
  log: LogEntry[];
  /** Index and term of the entry before the log. 0 if nothing is compacted. */
  baseIndex: number;
  baseTerm: number;
  /** Last index that the latest snapshot covers, or 0. Persistent. */
  snapshotIndex: number;

  /** The latest configuration in the log, committed or not (dissertation 4.1). */
  configuration: Configuration;
  /** Index of its entry. 0 for the first configuration. */
  configurationIndex: number;
  /** The other members, in ascending order. */
  peers: NodeId[];
  /** Whether a commit may require more: the configuration is joint, or this node is not a voter. */
  isChangeUnfinished: boolean;
  /**
   * The configurations that may come into force again after a truncation, in ascending order. The first one is from the
   * snapshot, or the first of the cluster.
   */
  configurations: LoggedConfiguration[];

  commitIndex: number;
  lastApplied: number;
  role: RaftRole;
  /** The known leader of `currentTerm`, or `NOBODY`. */
  leader: NodeId;

  electionTimer: TimerId;
  heartbeatTimer: TimerId;
  /** Random timeout of this node. Drawn again for each term and election attempt (§5.2). */
  electionTimeoutMicros: Micros;

  /** Monotonic time at which the node last heard from a leader, or booted. */
  leaderHeardAtMicros: Micros;

  /** Candidate: who voted for it. Pre-candidate: who sent a pre-vote. */
  votes: boolean[];
  /**
   * Number of the current attempt to get pre-votes. Starts at the boot time, so that pre-votes from before a restart do
   * not count.
   */
  preVoteRound: number;
  /** Candidate: whether the leader requested the election. */
  standsForTransfer: boolean;

  /**
   * Leader: next index to send, and last index known to be durable, per node. `matchIndex` includes the leader itself.
   */
  nextIndex: number[];
  matchIndex: number[];
  mode: ReplicationMode[];
  /** Leader: last index of each unacknowledged message, per node. Used only with `maxInflightMessages`. */
  inflight: number[][];
  /** Leader: `matchIndex` at the last heartbeat, per node. If it has not changed, entries may be lost. */
  matchAtHeartbeat: number[];
  /** Leader: nodes heard from since the last CheckQuorum check, and the time of the next check. */
  contacts: boolean[];
  quorumCheckAtMicros: Micros;
  /**
   * Leader: membership epoch per node. 0 for members since before this term, otherwise the index of the configuration
   * that added the node, or `NOT_A_MEMBER`. A node that is removed and added again gets a new epoch.
   */
  memberSession: number[];
  /** Leader: target of a leadership transfer, or `NOBODY`, and its deadline. */
  transferTarget: NodeId;
  transferUntilMicros: Micros;
  /** Leader: latest read round, and the latest one that each node has confirmed. */
  readRound: number;
  answeredRounds: number[];
  /**
   * Leader: the round that will renew the lease, or 0, and its start time. Then the end of the lease, and whether a
   * transfer has revoked it.
   */
  leaseRound: number;
  leaseRoundAtMicros: Micros;
  leaseUntilMicros: Micros;
  isLeaseRevoked: boolean;
  /** Leader: reads that wait for a round. At most one per client. */
  pendingReads: PendingRead[];
  /** Follower: reads that wait for a read index, or for entries. At most one per client. */
  awaitedReads: AwaitedRead[];
  /** Leader: the snapshot that is sent in chunks, or null, per node. */
  outgoing: (OutgoingSnapshot | null)[];
  /** Leader: time at which a whole snapshot was last sent, per node. */
  snapshotSentAtMicros: Micros[];
  /** Follower: the snapshot that is received in chunks, or null. */
  incoming: IncomingSnapshot | null;
  /** Last index covered by a durable snapshot. Used only with `awaitsDurableSnapshots`. */
  durableSnapshotIndex: number;
  /** The received snapshot that is not durable yet, or null. Used only with `awaitsDurableSnapshots`. */
  awaitedInstall: AwaitedInstall | null;
  /** The node's own snapshot, while its pieces are being written. */
  unfinishedSnapshot?: SplitSnapshot | undefined;
  /** Whether the node has lost its disk. It then ignores all messages. */
  isRetired: boolean;
  /**
   * Index and term of the last entry that the node may have acknowledged and lost. 0 if it is not in repair.
   * Persistent.
   */
  repairIndex: number;
  repairTerm: number;
  /**
   * First index to remove from the log on disk, once the writes of the boot are durable. 0 if there is nothing to
   * remove.
   */
  cutsLogFrom: number;
  /** Leader: whether a `log-durable` notification is pending. */
  awaitsDurability: boolean;

  /** Per client. Part of every snapshot. */
  sessions: ClientSession[];
  /** Open sessions, if there is a session limit. Part of every snapshot. */
  expiry: SessionExpiry;
  machine: Machine;
  /** Leader: state of its own program (`service.ts`). Null until it has committed an entry of its term. */
  leading: Leader | null;
}
