/** The observer's copy of a Raft node: its state after the previous event, and a summary of its messages. */
import { CONFIGURATION, type LogEntry, type RaftRole, type RaftState } from '@barksim/barkfs-nodes/raft';
import type { Micros, NodeId } from '@barksim/authoring';
import { setOf } from './node-sets.ts';

/** A reply to the node may decide an election, or whether it stays leader. */
export const TRACK_QUORUM = 1;
/** The node has received a request whose handling is checked, or faults have stopped. */
export const TRACK_MESSAGES = 2;

/** The first fields are compared after every event. They are next to each other in memory. */
export interface WatchedNode {
  commitIndex: number;
  lastApplied: number;
  term: number;
  leader: NodeId;
  /** Number of entries in the log. */
  length: number;
  /** The last log entry, compared by identity. */
  lastEntry: LogEntry | undefined;
  /** Deadline of the leader's next CheckQuorum check. */
  quorumCheckAtMicros: Micros;
  /** Reasons to look at every message that the node handles: a bit set of the constants above. */
  trackedFor: number;
  /** Last index that the node has acknowledged in `acknowledgedTerm`. Acks of snapshots do not count. */
  acknowledgedIndex: number;
  acknowledgedTerm: number;
  baseIndex: number;
  votedFor: number;
  role: RaftRole;
  /** The configuration in use. Node sets are bit sets. */
  configurationIndex: number;
  voters: number;
  outgoing: number;
  /** The latest vote that the node has sent, or -1, and its term. */
  sentVote: number;
  sentVoteTerm: number;
  bootTerm: number;
  /** By the monotonic clock of the node, as are the next two times. */
  bootedAtMicros: Micros;
  electionTimer: number;
  /** When the election timeout was last reset. */
  timerResetAtMicros: Micros;
  /** Virtual time since when the node should have started an election, or 0. */
  overdueSinceMicros: Micros;
  hasLostDisk: boolean;
}

export function newWatchedNode(): WatchedNode {
  return {
    commitIndex: 0,
    lastApplied: 0,
    term: 0,
    leader: -1,
    length: 0,
    lastEntry: undefined,
    quorumCheckAtMicros: 0,
    trackedFor: 0,
    acknowledgedIndex: 0,
    acknowledgedTerm: 0,
    baseIndex: 0,
    votedFor: -1,
    role: 'follower',
    configurationIndex: -1,
    voters: 0,
    outgoing: 0,
    sentVoteTerm: 0,
    sentVote: -1,
    bootTerm: 0,
    bootedAtMicros: 0,
    electionTimer: 0,
    timerResetAtMicros: 0,
    overdueSinceMicros: 0,
    hasLostDisk: false,
  };
}

/** Copies the state of a node that has booted. The summary of its messages stays. */
export function watchState(watched: WatchedNode, state: RaftState): void {
  watchRole(watched, state);
  watchLog(watched, state);
  watched.commitIndex = state.commitIndex;
  watched.lastApplied = state.lastApplied;
  watched.quorumCheckAtMicros = state.quorumCheckAtMicros;
  watched.trackedFor &= ~TRACK_QUORUM;
  watchVoters(watched, state);
}

/** Updates the voters. Called last, because the decisions of an event need a quorum of the earlier voters. */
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

/** Whether the log is the same, or has only more commands, and no change of the configuration is in progress. */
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

/** Whether a new entry is missing. The Raft kit reports that, and the other checks cannot read such a log. */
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
