/** The observer's copy of a Raft node: its state after the previous event, and a summary of its messages. */
import { lastLogTerm, type LogEntry, type RaftRole, type RaftState } from '@barksim/barkfs-nodes/raft';
import type { Micros, NodeId } from '@barksim/authoring';
import { membersOf, setOf } from './node-sets.ts';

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
  /** Last index that the node has acknowledged in `acknowledgedTerm`. The entries were durable at that time. */
  acknowledgedIndex: number;
  acknowledgedTerm: number;
  /** The same, but only acks of log entries count, not those of snapshots. */
  acknowledgedEntries: number;
  baseIndex: number;
  /** Term of the last entry, or of the base if the log is empty. */
  lastTerm: number;
  /** Terms of all entries in the log. */
  terms: number[];
  votedFor: number;
  role: RaftRole;
  /** The configuration in use. Node sets are bit sets. */
  configurationIndex: number;
  voters: number;
  outgoing: number;
  members: number;
  /** Match indices of a leader, when it last advanced its commit index. */
  matchIndex: number[];
  /** Latest term that the node has sent, and its vote in that term or -1. */
  sentTerm: number;
  sentVote: number;
  bootTerm: number;
  /** By the monotonic clock of the node, as are the next two times. */
  bootedAtMicros: Micros;
  electionTimer: number;
  /** When the election timeout was last reset. */
  timerResetAtMicros: Micros;
  /** Virtual time since when the node should have started an election, or 0. */
  overdueSinceMicros: Micros;
  hasLostDisk: boolean;
  /** Latest term in which the node has reported lost entries. */
  lossTerm: number;
}

export function newWatchedNode(clusterSize: number): WatchedNode {
  const matchIndex: number[] = [];
  for (let node = 0; node < clusterSize; node += 1) matchIndex.push(0);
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
    acknowledgedEntries: 0,
    baseIndex: 0,
    lastTerm: 0,
    terms: [],
    votedFor: -1,
    role: 'follower',
    configurationIndex: -1,
    voters: 0,
    outgoing: 0,
    members: 0,
    matchIndex,
    sentTerm: 0,
    sentVote: -1,
    bootTerm: 0,
    bootedAtMicros: 0,
    electionTimer: 0,
    timerResetAtMicros: 0,
    overdueSinceMicros: 0,
    hasLostDisk: false,
    lossTerm: 0,
  };
}

/** Copies the state of a node that has booted. The summary of its messages stays. */
export function watchState(watched: WatchedNode, state: RaftState): void {
  watchRole(watched, state);
  watched.baseIndex = state.baseIndex;
  watched.length = state.log.length;
  watched.lastTerm = lastLogTerm(state);
  watched.lastEntry = lastEntryOf(state);
  watched.terms = state.log.map((entry) => entry.term);
  watched.commitIndex = state.commitIndex;
  watched.lastApplied = state.lastApplied;
  watched.quorumCheckAtMicros = state.quorumCheckAtMicros;
  watched.trackedFor &= ~TRACK_QUORUM;
  watchMembers(watched, state);
  watchVoters(watched, state);
}

/** Updates the members. The match index of a new member is 0, even if the node was a member before. */
export function watchMembers(watched: WatchedNode, state: RaftState): void {
  const members = membersOf(state.configuration);
  const added = members & ~watched.members;
  for (let peer = 0; peer < watched.matchIndex.length; peer += 1) {
    if ((added & (1 << peer)) !== 0) watched.matchIndex[peer] = 0;
  }
  watched.members = members;
}

/** Whether the node still has the same configuration. Another leader's configuration may have the same index. */
export function hasWatchedMembers(watched: WatchedNode, { configuration, configurationIndex }: RaftState): boolean {
  return (
    configurationIndex === watched.configurationIndex &&
    setOf(configuration.voters) === watched.voters &&
    setOf(configuration.outgoing) === watched.outgoing &&
    membersOf(configuration) === watched.members
  );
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

export function lastEntryOf({ log }: Pick<RaftState, 'log'>): LogEntry | undefined {
  return log.length === 0 ? undefined : log[log.length - 1];
}

export function watchedLastIndex(watched: WatchedNode): number {
  return watched.baseIndex + watched.length;
}

/** Returns -1 if the log did not hold the entry. */
export function watchedTermAt(watched: WatchedNode, index: number): number {
  const position = index - watched.baseIndex - 1;
  return position >= 0 && position < watched.terms.length ? watched.terms[position]! : -1;
}

/** Whether the node held the entry. */
export function heldEntry(watched: WatchedNode, index: number, term: number): boolean {
  return index <= watched.baseIndex || watchedTermAt(watched, index) === term;
}
