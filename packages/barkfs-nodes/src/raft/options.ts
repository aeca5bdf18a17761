/** Options of a Raft node. All nodes of a cluster normally have the same. */
import { MILLISECOND, type Micros, type NodeId } from '@barksim/authoring';

export interface RaftOptions {
  /** The Raft nodes have the ids from `firstNode` to `clusterSize - 1`. All other nodes may be clients. */
  readonly clusterSize: number;
  /** Default: 0. */
  readonly firstNode?: NodeId;
  /**
   * Number of spare nodes: the last ones of the cluster. They start outside the configuration, with an empty log, until
   * a leader adds them (dissertation 4.2.1).
   */
  readonly spareCount: number;
  /** Range of the random election timeout (§5.2). The minimum should be several heartbeats. */
  readonly electionTimeoutMinMicros: Micros;
  readonly electionTimeoutMaxMicros: Micros;
  readonly heartbeatMicros: Micros;
  readonly maxEntriesPerMessage: number;
  /** Maximum number of entries sent to a follower beyond its `matchIndex`. */
  readonly maxInflightEntries: number;
  /** Maximum number of unacknowledged messages with entries per follower, as in etcd. 0: no limit. */
  readonly maxInflightMessages: number;
  /** A leader ignores client requests while this many entries are uncommitted. */
  readonly maxUncommittedEntries: number;
  /** Number of applied entries after which a node takes a snapshot (§7). */
  readonly snapshotAfterEntries: number;
  /** Number of entries before the snapshot that stay in the log, for followers that lag slightly. */
  readonly trailingEntries: number;
  /**
   * Whether a node waits for a snapshot to be durable before it removes the entries that the snapshot covers. Required
   * on disks that reorder writes.
   */
  readonly awaitsDurableSnapshots: boolean;
  /**
   * Whether a node without its identity on disk stays out of the cluster, because it has lost its disk. Otherwise it
   * starts as a new node.
   */
  readonly requiresIdentity: boolean;
  /** Size of a snapshot chunk in characters. 0: the snapshot is sent in one message. */
  readonly snapshotChunkBytes: number;
  /** Writes the `snapshotLists` of the state machine in pieces of this number of items. 0 or absent: in one. */
  readonly snapshotPieceItems?: number;
  /**
   * Maximum number of entries that a leader keeps after a snapshot while it sends the snapshot in chunks. Without them,
   * the follower would need the next snapshot immediately.
   */
  readonly maxEntriesHeldForTransfer: number;
  /** Whether a node asks for pre-votes before it starts an election (dissertation 9.6). */
  readonly preVote: boolean;
  /**
   * Whether a leader without contact to a quorum steps down (dissertation 6.2), and followers ignore candidates while
   * they hear from a leader (4.2.3). Lease reads require it.
   */
  readonly checkQuorum: boolean;
  /**
   * How the leader serves reads without a log entry. `read-index`: it confirms its leadership with a read round
   * (dissertation 6.4). `lease`: it relies on the rounds of its heartbeats for a limited time (6.4.1).
   */
  readonly readMode: 'read-index' | 'lease';
  /** Maximum clock drift between two nodes that lease reads tolerate, in parts per million. */
  readonly clockDriftBoundPpm: number;
  /** Whether followers serve reads, at a read index from the leader (dissertation 6.4). */
  readonly followerReads: boolean;
  /**
   * Maximum number of open client sessions. Clients must then open a session first (dissertation 6.3). 0: no limit, and
   * sessions never expire.
   */
  readonly sessionLimit: number;
  /** Log time after which an unused session expires, if there is a session limit. 0: never. */
  readonly sessionTimeoutMicros: Micros;
}

export const DEFAULT_RAFT_OPTIONS: RaftOptions = {
  clusterSize: 5,
  spareCount: 0,
  electionTimeoutMinMicros: 150 * MILLISECOND,
  electionTimeoutMaxMicros: 300 * MILLISECOND,
  heartbeatMicros: 50 * MILLISECOND,
  maxEntriesPerMessage: 32,
  maxInflightEntries: 128,
  maxInflightMessages: 0,
  maxUncommittedEntries: 1_000,
  snapshotAfterEntries: 100,
  trailingEntries: 32,
  awaitsDurableSnapshots: false,
  requiresIdentity: true,
  snapshotChunkBytes: 0,
  maxEntriesHeldForTransfer: 64,
  preVote: false,
  checkQuorum: false,
  readMode: 'read-index',
  clockDriftBoundPpm: 100_000,
  followerReads: false,
  sessionLimit: 0,
  sessionTimeoutMicros: 0,
};
