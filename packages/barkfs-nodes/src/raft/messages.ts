/**
 * The messages exchanged by Raft nodes, clients and operators (Raft paper, figures 2 and 13; dissertation, chapter 6).
 * The host supplies the sender. Each reply identifies its request, so that late and duplicate replies can be detected.
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { ChangeStep } from './membership/change.ts';
import type { Configuration } from './membership/configuration.ts';

/** An entry in the replicated log. Entries are immutable, because logs, messages and disks share them. */
export interface LogEntry {
  /** The term in which the leader created the entry. */
  readonly term: number;
  /**
   * The client's node id, or else `NOBODY` for a no-op (§8), `CONFIGURATION` for a configuration (dissertation 4.1), or
   * `SERVICE` for a command from application code that runs on the leader (a `LeaderProgram`).
   */
  readonly client: NodeId;
  /**
   * The client session and the operation's sequence number (dissertation 6.3). In a configuration entry, these fields
   * hold the operator's node id (or `NOBODY`) and its request number.
   */
  readonly session: number;
  readonly sequence: number;
  /** The command for the state machine. Null in no-ops and in entries that open a session. */
  readonly command: unknown;
  /** The leader's wall-clock time when it received the request (dissertation 6.3). 0 if sessions never expire. */
  readonly stampMicros: Micros;
}

/** Means "no node" where a node id is expected. */
export const NOBODY: NodeId = -1;

/** The placeholder in `LogEntry.client` that marks a membership change. */
export const CONFIGURATION: NodeId = -2;

/** The placeholder in `LogEntry.client` that marks a command proposed by a `LeaderProgram`. */
export const SERVICE: NodeId = -3;

export interface RequestVote {
  readonly type: 'request-vote';
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /**
   * Whether the leader requested this election (dissertation 3.10). If so, followers vote even if they have recently
   * heard from a leader (4.2.3).
   */
  readonly transfer: boolean;
}

export interface Vote {
  readonly type: 'vote';
  readonly term: number;
  readonly granted: boolean;
  /** The request's term. */
  readonly requestTerm: number;
}

/** Asks whether the node would win an election in the next term (dissertation 9.6). */
export interface PreVoteRequest {
  readonly type: 'pre-vote-request';
  /** The sender's current term, rather than the term in which it would run for election. */
  readonly term: number;
  /** The sender's attempt number. */
  readonly round: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

/** The reply to a `PreVoteRequest`. It doesn't commit the voter to anything. */
export interface PreVote {
  readonly type: 'pre-vote';
  readonly term: number;
  /** The attempt number, echoed from the request. */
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
  /** Changes when the follower is removed and added again, so the leader can ignore replies from before that. */
  readonly memberSession: number;
}

export interface AppendReply {
  readonly type: 'append-reply';
  readonly term: number;
  readonly success: boolean;
  /** Echoed from the request. */
  readonly prevLogIndex: number;
  /** The index up to which the follower's log is durable and matches the leader's, or 0 on rejection. */
  readonly matchIndex: number;
  /** On rejection: the term of the follower's entry at `prevLogIndex`, or 0 if none (§5.3, fast backtracking). */
  readonly conflictTerm: number;
  /** On rejection: where to probe next. Either the first index in `conflictTerm`, or the last log index plus one. */
  readonly conflictIndex: number;
  /** Echoed from the request, so the leader can ignore replies sent before this node was removed and added again. */
  readonly memberSession: number;
}

/**
 * Sent by a follower that is repairing its log and may have lost entries that it acknowledged (Protocol-Aware Recovery,
 * FAST 2018). The leader resets the follower's `matchIndex` and probes again.
 */
export interface EntriesLost {
  readonly type: 'entries-lost';
  readonly term: number;
  readonly lastLogIndex: number;
  /** Echoed from `AppendEntries.memberSession`. */
  readonly memberSession: number;
}

/** The state after applying the log up to `lastIndex` (§7). */
export interface Snapshot {
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The configuration in effect at `lastIndex` (§7; dissertation 5.1). */
  readonly configuration: LoggedConfiguration;
  readonly sessions: readonly ClientSession[];
  /** The session expiry state, or undefined if sessions never expire. */
  readonly expiry?: SessionExpiry | undefined;
  /** A copy of the state machine's state. */
  readonly machine: unknown;
}

/** A configuration and its log index. The initial configuration has index 0. */
export interface LoggedConfiguration {
  readonly index: number;
  readonly configuration: Configuration;
}

/** A client's last operation and its result (dissertation 6.3). */
export interface ClientSession {
  session: number;
  sequence: number;
  result: unknown;
}

/** An open session and when it was last used, according to the timestamps in the log. */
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
  /** The highest timestamp of any applied entry. */
  logTimeMicros: Micros;
  /** The open sessions, least recently used first. Each client has at most one. */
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
 * Sends one chunk of a serialized snapshot (dissertation 5.1). Together, `term`, `lastIndex` and `lastTerm` identify
 * the snapshot.
 */
export interface InstallSnapshotChunk {
  readonly type: 'install-snapshot-chunk';
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The offset of `data` in the serialized snapshot. */
  readonly offset: number;
  readonly data: string;
  readonly isLast: boolean;
  readonly memberSession: number;
}

/** Acknowledges a snapshot chunk. The final chunk gets a `SnapshotReply` instead. */
export interface SnapshotChunkReply {
  readonly type: 'snapshot-chunk-reply';
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Offset of the acknowledged chunk. */
  readonly offset: number;
  /** Offset of the next chunk that the follower needs, or 0 if it has nothing from this snapshot yet. */
  readonly nextOffset: number;
  readonly memberSession: number;
}

export interface SnapshotReply {
  readonly type: 'snapshot-reply';
  readonly term: number;
  /** The index up to which the follower's log is durable, or 0 if the leader's term is stale. */
  readonly matchIndex: number;
  /** Echoed from the request. See `AppendEntries.memberSession`. */
  readonly memberSession: number;
}

/**
 * Asks the leader to execute an operation. A retry resends the same message. If `sessionLimit` is set, sequence number
 * 0 opens the session.
 */
export interface ClientRequest {
  readonly type: 'client-request';
  readonly session: number;
  readonly sequence: number;
  readonly command: unknown;
}

/** The result of a client's operation, which was executed exactly once. */
export interface ClientReply {
  readonly type: 'client-reply';
  readonly session: number;
  readonly sequence: number;
  readonly result: unknown;
}

/** Tells a client that its session is closed. Its operation may have been executed before the session closed. */
export interface SessionExpired {
  readonly type: 'session-expired';
  readonly session: number;
  readonly sequence: number;
}

/** Tells a client that this node isn't the leader. An earlier copy of its request may still be executed. */
export interface NotLeader {
  readonly type: 'not-leader';
  readonly session: number;
  readonly sequence: number;
  /** The node that the sender believes is the leader, or `NOBODY`. */
  readonly leader: NodeId;
}

/**
 * An operator's request to change the configuration at `basis` (dissertation 4.1, 4.3). Delayed duplicates have no
 * effect, because their `basis` is out of date.
 */
export interface ChangeRequest {
  readonly type: 'change-request';
  /** The operator's request number. */
  readonly sequence: number;
  /** The log index of the configuration to change. The request is refused if that is no longer the active one. */
  readonly basis: number;
  /** The changes to make. An empty list means "leave the joint configuration". */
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
  /** Why the change was refused (with no trailing period), or empty if it wasn't. */
  readonly reason: string;
  /** The node that the sender believes is the leader, or `NOBODY`. */
  readonly leader: NodeId;
  /** The active configuration or, if the outcome is `done`, the one that was just committed. */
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

/** A read that bypasses the log (dissertation 6.4). The reply is a `ClientReply` or `NotLeader`. */
export interface ReadRequest {
  readonly type: 'read-request';
  readonly session: number;
  readonly sequence: number;
  /** A command that does not change the state machine. */
  readonly command: unknown;
}

/** Asks a follower to confirm that the sender is still the leader (dissertation 6.4). */
export interface ReadRound {
  readonly type: 'read-round';
  readonly term: number;
  /** Identifies this leadership check. Unique within the term. */
  readonly round: number;
}

/** The reply to a `ReadRound`. It confirms the leader if `term` matches, and deposes it if `term` is later. */
export interface ReadRoundReply {
  readonly type: 'read-round-reply';
  readonly term: number;
  /** The request's `round`, or 0 if the request came from an earlier term. */
  readonly round: number;
}

/** Asks the leader for a read index, so that a follower can serve a client's read (dissertation 6.4). */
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

/** Notifies the leader of `term` that its log is durable up to `index`. */
export interface LogDurable {
  readonly type: 'log-durable';
  readonly term: number;
  readonly index: number;
}

/** The snapshot up to `index`, or a later one, is durable. */
export interface SnapshotDurable {
  readonly type: 'snapshot-durable';
  readonly index: number;
  /** For a snapshot written in pieces, how many are durable so far. Absent once the whole snapshot is. */
  readonly pieces?: number;
}

export type RaftTimer = ElectionTimeout | HeartbeatDue | LogDurable | SnapshotDurable;

export const RAFT_TIMER_TYPES: readonly RaftTimer['type'][] = [
  'election-timeout',
  'heartbeat',
  'log-durable',
  'snapshot-durable',
];
