/**
 * Checks that, once faults have stopped, a leader sends heartbeats to every member (§5.2), commits acknowledged entries
 * (§5.3), and sends TimeoutNow during a leadership transfer (dissertation 3.10).
 */
import type { NodeId } from '@barksim/authoring';
import { lastLogIndex, termAt, type RaftState } from '@barksim/barkfs-nodes/raft';
import { hasTimeoutNow } from '../elections/campaign-checks.ts';
import { membersOf } from '../observed/node-sets.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import {
  COMMITS_WHAT_QUORUM_HOLDS,
  LEADER_HEARD_BY_ALL,
  LEADER_MAKES_ITSELF_KNOWN,
  TRANSFER_CARRIED_OUT,
} from '../property-names.ts';

/** Tracks which members a leader has contacted since its last heartbeat. `members` and `sent` are bit sets. */
export interface HeartbeatInterval {
  term: number;
  heartbeatTimer: number;
  /** Number of heartbeat intervals seen in this term. */
  count: number;
  /** The members at the start of the interval, and the nodes that were sent a message since. */
  members: number;
  sent: number;
}

/**
 * How many heartbeat intervals to skip in each term before checking. Messages are only tracked once faults have
 * stopped, so the first intervals may appear to be missing some.
 */
const INCOMPLETE_INTERVALS = 3;

/** Checks a leader after an event in which it sent AppendEntries or snapshots. */
export function checkLeaderDuties(event: RaftEvent): void {
  const { node, state, sent, memory } = event;
  if (state.role !== 'leader') return;
  const interval = memory.heartbeats[node]!;
  if (state.heartbeatTimer !== interval.heartbeatTimer || state.currentTerm !== interval.term)
    startInterval(event, interval);
  interval.sent |= sent.leaderMessagesTo;
  checkCommitted(event);
  if (state.transferTarget >= 0) checkTransfer(event, state.transferTarget);
}

export function checkFirstHeartbeats({ node, state, sent, view, report }: RaftEvent): void {
  const missed = otherMembers(node, state) & ~sent.leaderMessagesTo;
  if (missed === 0) return;
  const peer = 31 - Math.clz32(missed);
  report.violation(
    LEADER_MAKES_ITSELF_KNOWN,
    `${view.nameOf(node)} sends a message to every member when it becomes leader of term ${state.currentTerm}`,
    `it sent nothing to ${view.nameOf(peer)}`,
    [node, peer],
  );
}

/** Checks that the leader contacted every member since its previous heartbeat, and starts a new interval. */
function startInterval({ node: leader, state, view, report }: RaftEvent, interval: HeartbeatInterval): void {
  const members = otherMembers(leader, state);
  interval.count = interval.term === state.currentTerm ? interval.count + 1 : 1;
  const missed = interval.count > INCOMPLETE_INTERVALS ? interval.members & members & ~interval.sent : 0;
  interval.members = members;
  interval.term = state.currentTerm;
  interval.heartbeatTimer = state.heartbeatTimer;
  interval.sent = 0;
  if (missed === 0) return;
  const peer = 31 - Math.clz32(missed);
  report.violation(
    LEADER_HEARD_BY_ALL,
    `${view.nameOf(leader)}, leader of term ${state.currentTerm}, sends a message to every member in each ` +
      'heartbeat interval',
    `it sent nothing to ${view.nameOf(peer)}`,
    [leader, peer],
  );
}

/**
 * Checks that the leader committed everything a quorum acknowledged. Skipped during a membership change, which can
 * turn existing acks into a quorum before the leader counts them again.
 */
function checkCommitted({ node: leader, state, view, report }: RaftEvent): void {
  const { configuration, configurationIndex, commitIndex, matchIndex } = state;
  if (configurationIndex > commitIndex) return;
  const { voters, outgoing } = configuration;
  let ahead = 0;
  for (let node = 0; node < matchIndex.length; node += 1) if (matchIndex[node]! > commitIndex) ahead += 1;
  // Fast path: usually too few nodes are ahead of the commit index.
  if (ahead * 2 <= voters.length) return;
  const acknowledged = Math.min(
    acknowledgedByMajority(voters, matchIndex),
    outgoing.length === 0 ? Infinity : acknowledgedByMajority(outgoing, matchIndex),
  );
  if (acknowledged <= commitIndex || termAt(state, acknowledged) !== state.currentTerm) return;
  report.violation(
    COMMITS_WHAT_QUORUM_HOLDS,
    `${view.nameOf(leader)}, leader of term ${state.currentTerm}, commits up to entry ${acknowledged}, ` +
      'which a quorum has acknowledged',
    `it only committed up to entry ${commitIndex}`,
    [leader],
  );
}

function checkTransfer(event: RaftEvent, target: NodeId): void {
  const { node: leader, state, view, report } = event;
  if (state.matchIndex[target] !== lastLogIndex(state)) return;
  if (hasTimeoutNow(event, target, state.currentTerm)) return;
  report.violation(
    TRANSFER_CARRIED_OUT,
    `${view.nameOf(leader)} sends TimeoutNow once ${view.nameOf(target)} has acknowledged entry ` +
      `${lastLogIndex(state)}`,
    'no TimeoutNow was sent',
    [leader, target],
  );
}

function otherMembers(node: NodeId, { configuration }: RaftState): number {
  return membersOf(configuration) & ~(1 << node);
}

/** Returns the last index that a majority of the voters has acknowledged. */
function acknowledgedByMajority(voters: readonly NodeId[], matchIndex: readonly number[]): number {
  const indices = voters.map((voter) => matchIndex[voter]!).sort((a, b) => b - a);
  return indices[indices.length >> 1] ?? 0;
}
