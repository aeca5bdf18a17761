/** The observer's copy of a Raft node: its state after the previous event, and a summary of its messages. */
import { CONFIGURATION, type LogEntry, type RaftRole, type RaftState } from '@barksim/barkfs-nodes/raft';
import { setOf } from './node-sets.ts';

/** A flag for `trackedFor`, set while a reply could decide whether the node wins an election or remains leader. */
export const TRACK_QUORUM = 1;
/**
 * A flag for `trackedFor` that turns on per-message checks. It is set when a node sends a snapshot or is sent a request
 * that has its own checks (see `ExtensionObserver.onSend`), and on all nodes once faults have stopped.
 */
export const TRACK_MESSAGES = 2;

/** A node's last observed state. Fields compared after every event come first, to keep them adjacent in memory. */
export type WatchedNode = ReturnType<typeof newWatchedNode>;

export function newWatchedNode() {
  return {
    commitIndex: 0,
    lastApplied: 0,
    term: 0,
    leader: -1,
    /** Number of entries in the log. */
    length: 0,
    /** The last log entry, compared by identity. */
    lastEntry: undefined as LogEntry | undefined,
    /** Deadline of the leader's next CheckQuorum check. */
    quorumCheckAtMicros: 0,
    /** The `TRACK_*` flags. If any is set, the observer inspects every message that the node handles. */
    trackedFor: 0,
    /** Last index that the node has acknowledged in `acknowledgedTerm`. Snapshot acks do not count. */
    acknowledgedIndex: 0,
    acknowledgedTerm: 0,
    baseIndex: 0,
    votedFor: -1,
    role: 'follower' as RaftRole,
    /** The log index of the node's active configuration, and its new and old voters as bit sets. */
    configurationIndex: -1,
    voters: 0,
    outgoing: 0,
    /** The candidate that the node last sent a vote to (or -1), and the term of that vote. */
    sentVote: -1,
    sentVoteTerm: 0,
    bootTerm: 0,
    /** Boot time on the node's monotonic clock. */
    bootedAtMicros: 0,
    electionTimer: 0,
    /** When the election timeout was last reset, on the node's monotonic clock. */
    timerResetAtMicros: 0,
    /** The virtual time at which the node was first seen to be overdue for an election, or 0. */
    overdueSinceMicros: 0,
    hasLostDisk: false,
  };
}

/** Copies a node's state into `watched` after a boot, or after a fault interrupted its handler. */
export function watchState(watched: WatchedNode, state: RaftState): void {
  watchRole(watched, state);
  watchLog(watched, state);
  watched.commitIndex = state.commitIndex;
  watched.lastApplied = state.lastApplied;
  watched.quorumCheckAtMicros = state.quorumCheckAtMicros;
  watched.trackedFor &= ~TRACK_QUORUM;
  watchVoters(watched, state);
}

/** Copies the voters. Call this last, because an event's decisions are checked against the previous voters. */
export function watchVoters(watched: WatchedNode, state: RaftState): void {
  watched.configurationIndex = state.configurationIndex;
  watched.voters = setOf(state.configuration.voters);
  watched.outgoing = setOf(state.configuration.outgoing);
}

export function watchRole(watched: WatchedNode, state: RaftState): void {
  watched.term = state.currentTerm;
  watched.votedFor = state.votedFor;
  watched.role = state.role;
  watched.leader = state.leader;
}

export function watchLog(watched: WatchedNode, { log, baseIndex }: RaftState): void {
  watched.baseIndex = baseIndex;
  watched.length = log.length;
  watched.lastEntry = log.length === 0 ? undefined : log[log.length - 1];
}

/** Whether the log is unchanged except for appended commands, and no membership change is in progress. */
export function isOrdinaryStep(watched: WatchedNode, { log, baseIndex, configurationIndex }: RaftState): boolean {
  const { length } = watched;
  if (baseIndex !== watched.baseIndex || configurationIndex !== watched.configurationIndex) return false;
  if (configurationIndex > watched.commitIndex || log.length < length) return false;
  if (length > 0 && log[length - 1] !== watched.lastEntry) return false;
  for (let position = length; position < log.length; position += 1) {
    if ((log[position]?.client ?? CONFIGURATION) === CONFIGURATION) return false;
  }
  return true;
}

/** Whether there is a gap among the new log entries. `raftKit` reports gaps, and the checks here can't handle them. */
export function hasHole(watched: WatchedNode, { log }: RaftState): boolean {
  for (let position = log.length - 1; position >= 0; position -= 1) {
    if (log[position] === undefined) return true;
    if (log[position] === watched.lastEntry) break;
  }
  return false;
}

export function watchedLastIndex(watched: WatchedNode): number {
  return watched.baseIndex + watched.length;
}
