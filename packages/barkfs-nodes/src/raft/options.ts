/** Options for a Raft node. Normally, all nodes in a cluster use the same options. */
import { MILLISECOND, type Micros, type NodeId } from '@barksim/authoring';

export interface RaftOptions {
  /** Raft nodes have ids from `firstNode` to `clusterSize - 1`. Any other node can be a client. */
  readonly clusterSize: number;
  /** The id of the first Raft node. Defaults to 0. */
  readonly firstNode?: NodeId;
  /**
   * Number of spare nodes, which have the highest ids in the cluster. They start with an empty log and stay outside the
   * configuration until a leader adds them (dissertation 4.2.1).
   */
  readonly spareCount: number;
  /** Range of the random election timeout (§5.2). The minimum should be several heartbeats. */
  readonly electionTimeoutMinMicros: Micros;
  readonly electionTimeoutMaxMicros: Micros;
  readonly heartbeatMicros: Micros;
  readonly maxEntriesPerMessage: number;
  /** Maximum number of entries sent to a follower beyond its `matchIndex`. */
  readonly maxInflightEntries: number;
  /** Maximum number of unacknowledged, non-empty append messages per follower, as in etcd. 0 means no limit. */
  readonly maxInflightMessages: number;
  /** A leader ignores client requests while this many entries are uncommitted. */
  readonly maxUncommittedEntries: number;
  /** Number of applied entries after which a node takes a snapshot (§7). */
  readonly snapshotAfterEntries: number;
  /** Number of entries to keep in the log behind a snapshot, so that slightly lagging followers can catch up. */
  readonly trailingEntries: number;
  /**
   * Whether a node waits for a snapshot to be durable before it removes the entries that the snapshot covers. Required
   * on disks that reorder writes.
   */
  readonly awaitsDurableSnapshots: boolean;
  /**
   * Whether a node that doesn't find its id on its disk assumes that it lost its data and stays out of the cluster. If
   * false, it starts as a new node.
   */
  readonly requiresIdentity: boolean;
  /** Size of a snapshot chunk in characters, or 0 to send the whole snapshot in one message. */
  readonly snapshotChunkBytes: number;
  /** Number of items from the state machine's `snapshotLists` to write at a time. 0 or unset writes all at once. */
  readonly snapshotPieceItems?: number;
  /**
   * Maximum number of entries that a leader holds back from compaction during a chunked snapshot transfer. Without
   * these entries, the follower would immediately need another snapshot.
   */
  readonly maxEntriesHeldForTransfer: number;
  /** Whether a node asks for pre-votes before it starts an election (dissertation 9.6). */
  readonly preVote: boolean;
  /**
   * Whether a leader steps down when it loses contact with a quorum (dissertation 6.2), and followers ignore candidates
   * as long as they are hearing from a leader (4.2.3). Required for lease reads.
   */
  readonly checkQuorum: boolean;
  /**
   * How the leader serves reads that bypass the log. With `read-index`, it first asks a majority to confirm its
   * leadership (dissertation 6.4). With `lease`, it asks on every heartbeat and trusts the answer for a limited time
   * (6.4.1).
   */
  readonly readMode: 'read-index' | 'lease';
  /** Maximum clock drift between two nodes that lease reads tolerate, in parts per million. */
  readonly clockDriftBoundPpm: number;
  /** Whether followers serve reads, using a read index from the leader (dissertation 6.4). */
  readonly followerReads: boolean;
  /**
   * Maximum number of open client sessions. If set, clients must open a session before sending operations (dissertation
   * 6.3). With 0, there is no limit and sessions never expire.
   */
  readonly sessionLimit: number;
  /** How long a session may be idle, measured by log timestamps. 0 means forever. Requires `sessionLimit`. */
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
  maxInflightMessages: 4,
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
