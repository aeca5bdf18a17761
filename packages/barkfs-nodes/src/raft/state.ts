/**
 * A Raft node's state, using the names from figure 2 of the Raft paper. Fields marked "persistent" are also stored on
 * disk (`storage.ts`). Per-peer arrays are indexed by node id.
 */
import type { Micros, NodeId, TimerId } from '@barksim/authoring';
import type { Configuration } from './membership/configuration.ts';
import type { ClientSession, LogEntry, LoggedConfiguration, SessionExpiry } from './messages.ts';
import type { RaftOptions } from './options.ts';
import type { SplitSnapshot } from './snapshots/snapshot-pieces.ts';
import type { AwaitedInstall } from './snapshots/snapshot.ts';
import type { IncomingSnapshot, OutgoingSnapshot } from './snapshots/snapshot-transfer.ts';

/** A node's role. A pre-candidate is collecting pre-votes and hasn't incremented its term yet (dissertation 9.6). */
export type RaftRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/**
 * How the leader replicates to a follower.
 *
 * - `probe`: sends empty appends until it finds where the logs match.
 * - `replicate`: pipelines entries.
 * - `snapshot`: sends a snapshot, because the entries that the follower needs have been compacted.
 */
export type ReplicationMode = 'probe' | 'replicate' | 'snapshot';

/** The `memberSession` of a node outside the configuration. */
export const NOT_A_MEMBER = -1;

/** A read that the leader serves once a majority has confirmed its leadership. */
export interface PendingRead {
  /** The client, or the follower that serves the read. */
  readonly asker: NodeId;
  readonly client: NodeId;
  readonly session: number;
  readonly sequence: number;
  readonly command: unknown;
  /** The commit index when the read arrived, and the number of the leadership check that it is waiting for. */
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

  /** The latest term that the node has seen. Persistent. */
  currentTerm: number;
  /** Candidate that got this node's vote in `currentTerm`, or `NOBODY`. Persistent. */
  votedFor: NodeId;
  /** The entries after `baseIndex`. Persistent. */
  log: LogEntry[];
  /** Index and term of the entry just before `log`. Both are 0 if nothing has been compacted. */
  baseIndex: number;
  baseTerm: number;
  /** Last index that the latest snapshot covers, or 0. Persistent. */
  snapshotIndex: number;

  /** The latest configuration in the log, committed or not (dissertation 4.1). */
  configuration: Configuration;
  /** The log index of `configuration`, or 0 for the initial configuration. */
  configurationIndex: number;
  /** The other members, in ascending order. */
  peers: NodeId[];
  /** Whether a leader still has to leave a joint configuration, or step down because it is no longer a voter. */
  isChangeUnfinished: boolean;
  /**
   * The active configuration and any that a truncation could restore, oldest first. The first is the snapshot's
   * configuration or the cluster's initial one.
   */
  configurations: LoggedConfiguration[];

  commitIndex: number;
  lastApplied: number;
  role: RaftRole;
  /** The known leader of `currentTerm`, or `NOBODY`. */
  leader: NodeId;

  electionTimer: TimerId;
  heartbeatTimer: TimerId;
  /** This node's randomized election timeout, chosen again for each term and election attempt (§5.2). */
  electionTimeoutMicros: Micros;

  /** Monotonic time at which the node last heard from a leader, or booted. */
  leaderHeardAtMicros: Micros;

  /** Candidate or pre-candidate: which nodes have granted it a vote or pre-vote. */
  votes: boolean[];
  /**
   * The current pre-vote attempt number. It is initialized to the boot time, so that pre-votes from before a restart
   * don't count.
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
  /** Leader: each node's `matchIndex` at the last heartbeat. If it hasn't moved, messages may have been lost. */
  matchAtHeartbeat: number[];
  /** Leader: nodes heard from since the last CheckQuorum check, and the time of the next check. */
  contacts: boolean[];
  quorumCheckAtMicros: Micros;
  /**
   * Leader: each node's membership epoch, which changes if the node is removed and added again. It is the index of the
   * configuration that added the node, 0 if the node joined before this term, or `NOT_A_MEMBER`.
   */
  memberSession: number[];
  /** Leader: target of a leadership transfer, or `NOBODY`, and its deadline. */
  transferTarget: NodeId;
  transferUntilMicros: Micros;
  /** Leader: the number of the latest leadership check, and the latest one that each node has confirmed. */
  readRound: number;
  answeredRounds: number[];
  /** Leader: the leadership check that will renew the read lease (0 if none), and when that check started. */
  leaseRound: number;
  leaseRoundAtMicros: Micros;
  /** Leader: when the lease expires, and whether a leadership transfer has revoked it. */
  leaseUntilMicros: Micros;
  isLeaseRevoked: boolean;
  /** Leader: reads that are waiting for a majority to confirm its leadership, at most one per client. */
  pendingReads: PendingRead[];
  /** Follower: reads that are waiting for a read index or for entries to be applied, at most one per client. */
  awaitedReads: AwaitedRead[];
  /** Leader: the chunked snapshot being sent to each node, or null. */
  outgoing: (OutgoingSnapshot | null)[];
  /** Leader: time at which a whole snapshot was last sent, per node. */
  snapshotSentAtMicros: Micros[];
  /** Follower: the chunked snapshot being received, or null. */
  incoming: IncomingSnapshot | null;
  /** Last index covered by a durable snapshot. Used only with `awaitsDurableSnapshots`. */
  durableSnapshotIndex: number;
  /** The received snapshot that is not durable yet, or null. Used only with `awaitsDurableSnapshots`. */
  awaitedInstall: AwaitedInstall | null;
  /** A snapshot that this node has taken and is still writing to disk, piece by piece. */
  unfinishedSnapshot?: SplitSnapshot | undefined;
  /** Whether the node has lost its disk, in which case it ignores all messages. */
  isRetired: boolean;
  /**
   * Index and term of the last entry that the node may have acknowledged and then lost. Both are 0 outside repair mode.
   * Persistent.
   */
  repairIndex: number;
  repairTerm: number;
  /** Where to truncate the on-disk log once the writes made at boot are durable, or 0 if no truncation is pending. */
  cutsLogFrom: number;
  /** Leader: whether a `log-durable` notification is pending. */
  awaitsDurability: boolean;

  /** Each client's last operation. Included in every snapshot. */
  sessions: ClientSession[];
  /** Open sessions, if there is a session limit. Part of every snapshot. */
  expiry: SessionExpiry;
  machine: Machine;
  /**
   * Leader: the state of the application code that runs only on the leader (see `service.ts`). Null until an entry from
   * the current term is committed.
   */
  leading: Leader | null;
}
