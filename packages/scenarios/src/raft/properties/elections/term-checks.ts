/** Checks that new terms propagate from candidates to voters, and from there to stale leaders (§5.1). */
import { formatMicros, type NodeId } from '@barksim/authoring';
import type { RequestVote } from '@barksim/barkfs-nodes/raft';
import { messageOf, type RaftEvent, type RaftRun } from '../observed/raft-event.ts';
import { CANDIDATES_HEARD, STALE_LEADER_TOLD } from '../property-names.ts';

/** Checks that a node adopts the later term in a vote request. Called for nodes that are behind the latest term. */
export function checkCandidateHeard(event: RaftEvent): void {
  const { node, state, view, report } = event;
  const message = messageOf(view);
  if (message?.type !== 'request-vote' || message.term <= state.currentTerm || mayIgnore(message, event)) return;
  report.violation(
    CANDIDATES_HEARD,
    `${view.nameOf(node)} moves to term ${message.term} when it receives a vote request for that term`,
    `it is still a ${state.role} in term ${state.currentTerm}`,
    [node],
  );
}

/**
 * Whether the node may ignore a vote request, because it is repairing its log or recently heard from a leader. Recent
 * leader contact doesn't count during a leadership transfer (dissertation 4.2.3).
 */
function mayIgnore({ transfer }: RequestVote, { node, state, view }: RaftEvent): boolean {
  const { options, repairIndex, role, leaderHeardAtMicros } = state;
  if (repairIndex !== 0) return true;
  if (!options.checkQuorum || transfer) return false;
  return role === 'leader' || view.monotonicClockOf(node) - leaderHeardAtMicros < options.electionTimeoutMinMicros;
}

export const NO_REPLY_DUE = -1;

export function recordReplyToLeader({ memory, view }: RaftRun, node: NodeId, leader: NodeId): void {
  memory.repliesDue[node]![leader] = NO_REPLY_DUE;
  if (memory.repliedAtEvent !== view.eventCount) memory.repliedTo = 0;
  memory.repliedAtEvent = view.eventCount;
  memory.repliedTo |= 1 << leader;
}

/**
 * Checks that a node replies to AppendEntries from a stale leader. If nodes ignore vote requests while they have a
 * leader, this reply is the only way for a node with a higher term to rejoin the cluster.
 *
 * The check starts once faults have stopped, and allows a quarter of `catchUpMicros` for the reply to wait for a sync.
 */
export function checkStaleLeadersTold({ node, state, options, memory, view, report }: RaftEvent): void {
  const due = memory.repliesDue[node]!;
  for (let leader = 0; leader < due.length; leader += 1) {
    const since = due[leader]!;
    if (since === NO_REPLY_DUE || view.nowMicros - since < options.catchUpMicros / 4) continue;
    report.violation(
      STALE_LEADER_TOLD,
      `${view.nameOf(node)} replies to ${view.nameOf(leader)}'s AppendEntries with its own, later ` +
        `term (${state.currentTerm})`,
      `it has not replied for ${formatMicros(view.nowMicros - since)}`,
      [node, leader],
    );
  }
  const message = messageOf(view);
  if (message?.type !== 'append-entries' || message.term >= state.currentTerm) return;
  const leader = view.handledFrom;
  const hasReplied = memory.repliedAtEvent === view.eventCount && (memory.repliedTo & (1 << leader)) !== 0;
  if (due[leader] === NO_REPLY_DUE && !hasReplied) due[leader] = view.nowMicros;
}
