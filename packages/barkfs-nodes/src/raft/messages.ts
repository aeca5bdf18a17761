/**
 * Messages of Raft nodes, clients and operators (Raft paper, figures 2 and 13; dissertation, chapter 6). The host adds
 * the sender. Replies identify their request, so that late and duplicated replies can be recognized.
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { ChangeStep } from './membership/change.ts';
import type { Configuration } from './membership/configuration.ts';

/** An entry of the replicated log. Immutable: logs, messages and disks share it. */
export interface LogEntry {
  /** Term of the leader that received it. */
  readonly term: number;
  /**
   * The client, `NOBODY` for a no-op (§8), `CONFIGURATION` for a configuration (dissertation 4.1), or `SERVICE` for a
   * command of the leader's own program.
   */
  readonly client: NodeId;
  /**
   * The client session and the operation's number in it (dissertation 6.3). For a configuration: the operator, or
   * `NOBODY`, and the number of its request.
   */
  readonly session: number;
  readonly sequence: number;
  /** Input of the state machine. Null in a no-op, and in an entry that opens a session. */
  readonly command: unknown;
  /** The leader's wall-clock time when it received the request (dissertation 6.3). 0 if sessions never expire. */
  readonly stampMicros: Micros;
}

/** Means "no node" where a node id is expected. */
export const NOBODY: NodeId = -1;

/** The `client` of a configuration entry. */
export const CONFIGURATION: NodeId = -2;

/** The `client` of the leader's own program (`service.ts`). */
export const SERVICE: NodeId = -3;

export interface RequestVote {
  readonly type: 'request-vote';
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /**
   * Whether the leader requested this election (dissertation 3.10). Followers then vote although they hear from a
   * leader (4.2.3).
   */
  readonly transfer: boolean;
}

export interface Vote {
  readonly type: 'vote';
  readonly term: number;
  readonly granted: boolean;
  /** Term of the request. */
  readonly requestTerm: number;
}

/** Asks whether the node would win an election in the next term (dissertation 9.6). */
export interface PreVoteRequest {
  readonly type: 'pre-vote-request';
  /** Current term of the sender, not that of the planned election. */
  readonly term: number;
  /** Number of the sender's attempt. */
  readonly round: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

/** Reply to a `PreVoteRequest`. Does not bind the voter. */
export interface PreVote {
  readonly type: 'pre-vote';
  readonly term: number;
  /** Number of the attempt. */
  readonly round: number;
  readonly granted: boolean;
}

/** Replicates entries. Without entries, it is a heartbeat or a probe (§5.2, §5.3). */
export interface AppendEntries {
  readonly type: 'append-entries';
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: number;
  /** Membership epoch of the follower: see `RaftState.memberSession`. */
  readonly memberSession: number;
}

export interface AppendReply {
  readonly type: 'append-reply';
  readonly term: number;
  readonly success: boolean;
  /** `prevLogIndex` of the request. */
  readonly prevLogIndex: number;
  /** On success: last index up to which the follower's log is durable and matches the leader's. On refusal: 0. */
  readonly matchIndex: number;
  /** On refusal: term of the follower's entry at `prevLogIndex`, or 0 if there is none (§5.3, fast backtracking). */
  readonly conflictTerm: number;
  /** On refusal: first index of `conflictTerm`, or the end of the log plus one. A hint for the next probe. */
  readonly conflictIndex: number;
  /** Membership epoch of the request. */
  readonly memberSession: number;
}

/**
 * Reply of a follower in repair: it may have acknowledged entries that it has lost (PAR, FAST 2018). The leader
 * discards its `matchIndex` and probes again.
 */
export interface EntriesLost {
  readonly type: 'entries-lost';
  readonly term: number;
  readonly lastLogIndex: number;
  /** Membership epoch of the request. */
  readonly memberSession: number;
}

/** The state after applying the log up to `lastIndex` (§7). */
export interface Snapshot {
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The configuration in force at `lastIndex` (§7; dissertation 5.1). */
  readonly configuration: LoggedConfiguration;
  readonly sessions: readonly ClientSession[];
  /** Undefined if sessions never expire. */
  readonly expiry?: SessionExpiry | undefined;
  /** Image of the state machine. */
  readonly machine: unknown;
}

/** A configuration and the index of its entry. The first configuration has index 0. */
export interface LoggedConfiguration {
  readonly index: number;
  readonly configuration: Configuration;
}

/** The last operation of a client, with its result (dissertation 6.3). */
export interface ClientSession {
  session: number;
  sequence: number;
  result: unknown;
}

/** An open session, and the log time of its last use. */
export interface OpenSession {
  readonly client: NodeId;
  readonly session: number;
  readonly usedAtMicros: Micros;
}

/**
 * State that decides when sessions expire (dissertation 6.3). It is replicated, so all nodes expire a session at the
 * same entry.
 */
export interface SessionExpiry {
  /** Latest timestamp of an applied entry. */
  logTimeMicros: Micros;
  /** At most one per client. The least recently used one is first. */
  open: OpenSession[];
}

/** Sends a whole snapshot in one message. */
export interface InstallSnapshot {
  readonly type: 'install-snapshot';
  readonly term: number;
  readonly snapshot: Snapshot;
  readonly memberSession: number;
}

/**
 * Sends a part of a snapshot, which is serialized as text (dissertation 5.1). Term, last index and last term identify
 * the snapshot.
 */
export interface InstallSnapshotChunk {
  readonly type: 'install-snapshot-chunk';
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Position of `data` in the text. */
  readonly offset: number;
  readonly data: string;
  readonly isLast: boolean;
  readonly memberSession: number;
}

/** Reply to every chunk except the last one. The reply to that one is a `SnapshotReply`. */
export interface SnapshotChunkReply {
  readonly type: 'snapshot-chunk-reply';
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Offset of the acknowledged chunk. */
  readonly offset: number;
  /** Offset of the next chunk that the follower needs. 0 if it has no data of this snapshot. */
  readonly nextOffset: number;
  readonly memberSession: number;
}

export interface SnapshotReply {
  readonly type: 'snapshot-reply';
  readonly term: number;
  /** The follower's log is durable up to this index. 0 if the leader's term is over. */
  readonly matchIndex: number;
  /** Membership epoch of the request. */
  readonly memberSession: number;
}

/**
 * Asks the leader to execute an operation. A retry is the same message. With a session limit, sequence 0 opens the
 * session.
 */
export interface ClientRequest {
  readonly type: 'client-request';
  readonly session: number;
  readonly sequence: number;
  readonly command: unknown;
}

/** The operation was executed exactly once. */
export interface ClientReply {
  readonly type: 'client-reply';
  readonly session: number;
  readonly sequence: number;
  readonly result: unknown;
}

/** The session is closed. The operation may have been executed before. */
export interface SessionExpired {
  readonly type: 'session-expired';
  readonly session: number;
  readonly sequence: number;
}

/** The node is not the leader. An earlier copy of the request may still be executed. */
export interface NotLeader {
  readonly type: 'not-leader';
  readonly session: number;
  readonly sequence: number;
  /** The leader that the node knows, or `NOBODY`. */
  readonly leader: NodeId;
}

/**
 * An operator's request to change the configuration at `basis` (dissertation 4.1, 4.3). Late copies have no effect,
 * because `basis` is outdated.
 */
export interface ChangeRequest {
  readonly type: 'change-request';
  /** Number of the operator's request. */
  readonly sequence: number;
  /** Index of the configuration entry to start from. */
  readonly basis: number;
  /** Empty to leave a joint configuration. */
  readonly steps: readonly ChangeStep[];
  /** Whether to use a joint configuration. Without one, at most one voter may change. */
  readonly joint: boolean;
  readonly autoLeave: boolean;
}

export interface ChangeReply {
  readonly type: 'change-reply';
  readonly sequence: number;
  /** `done`: the change is committed. `refused`: this copy of the request had no effect. */
  readonly outcome: 'done' | 'refused' | 'not-leader';
  /** Reason for the refusal, without a final period. Otherwise empty. */
  readonly reason: string;
  /** The leader that the node knows, or `NOBODY`. */
  readonly leader: NodeId;
  /** The configuration in force. For `done`: the committed one. */
  readonly current: LoggedConfiguration;
  /** Whether the node knows that `current` is committed. */
  readonly isCommitted: boolean;
}

/** An operator's request to make `target` the leader (dissertation 3.10). There is no reply. */
export interface TransferLeadership {
  readonly type: 'transfer-leadership';
  readonly target: NodeId;
}

/** Asks the target of a leadership transfer to start an election immediately (dissertation 3.10). */
export interface TimeoutNow {
  readonly type: 'timeout-now';
  readonly term: number;
  /** Last index of the leader's log. */
  readonly lastLogIndex: number;
}

/** A read without a log entry (dissertation 6.4). The reply is a `ClientReply` or `NotLeader`. */
export interface ReadRequest {
  readonly type: 'read-request';
  readonly session: number;
  readonly sequence: number;
  /** A command that does not change the state machine. */
  readonly command: unknown;
}

/** Asks a follower to confirm the leader (dissertation 6.4). */
export interface ReadRound {
  readonly type: 'read-round';
  readonly term: number;
  /** Unique within the term. */
  readonly round: number;
}

/** Confirms the round if the term is the leader's. A later term means that the leader was replaced. */
export interface ReadRoundReply {
  readonly type: 'read-round-reply';
  readonly term: number;
  /** 0 if the round is of an earlier term. */
  readonly round: number;
}

/** Asks the leader for the read index of a client's read (dissertation 6.4). */
export interface ReadIndexRequest {
  readonly type: 'read-index-request';
  readonly client: NodeId;
  readonly session: number;
  readonly sequence: number;
}

export interface ReadIndexReply {
  readonly type: 'read-index-reply';
  readonly client: NodeId;
  readonly session: number;
  readonly sequence: number;
  readonly index: number;
}

export type RaftMessage =
  | RequestVote
  | Vote
  | AppendEntries
  | AppendReply
  | EntriesLost
  | InstallSnapshot
  | SnapshotReply
  | InstallSnapshotChunk
  | SnapshotChunkReply
  | ClientRequest
  | ClientReply
  | NotLeader
  | SessionExpired
  | PreVoteRequest
  | PreVote
  | ChangeRequest
  | ChangeReply
  | TransferLeadership
  | TimeoutNow
  | ReadRequest
  | ReadRound
  | ReadRoundReply
  | ReadIndexRequest
  | ReadIndexReply;

export const RAFT_MESSAGE_TYPES: readonly RaftMessage['type'][] = [
  'request-vote',
  'vote',
  'append-entries',
  'append-reply',
  'install-snapshot',
  'snapshot-reply',
  'client-request',
  'client-reply',
  'not-leader',
  'pre-vote-request',
  'pre-vote',
  'change-request',
  'change-reply',
  'transfer-leadership',
  'timeout-now',
  'read-request',
  'read-round',
  'read-round-reply',
  'read-index-request',
  'read-index-reply',
  'install-snapshot-chunk',
  'snapshot-chunk-reply',
  'session-expired',
  'entries-lost',
];

export interface ElectionTimeout {
  readonly type: 'election-timeout';
}

export interface HeartbeatDue {
  readonly type: 'heartbeat';
}

/** The log of the leader of `term` is durable up to `index`. */
export interface LogDurable {
  readonly type: 'log-durable';
  readonly term: number;
  readonly index: number;
}

/** The snapshot up to `index`, or a later one, is durable. */
export interface SnapshotDurable {
  readonly type: 'snapshot-durable';
  readonly index: number;
  /** Present if only this number of pieces is durable, and not the whole snapshot. */
  readonly pieces?: number;
}

export type RaftTimer = ElectionTimeout | HeartbeatDue | LogDurable | SnapshotDurable;

export const RAFT_TIMER_TYPES: readonly RaftTimer['type'][] = [
  'election-timeout',
  'heartbeat',
  'log-durable',
  'snapshot-durable',
];
