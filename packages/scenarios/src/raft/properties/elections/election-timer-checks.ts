/**
 * Checks when nodes start elections (§5.2).
 *
 * Observers do not see timers. The checks run when a timeout fires, when a role changes, and when a node replies to a
 * candidate.
 */
import type { RaftTimer } from '@barksim/barkfs-nodes/raft';
import type { Micros, NodeId } from '@barksim/authoring';
import { targetsOf, type WorldView } from '@barksim/authoring/protocols';
import type { MembershipChecks } from '../membership/membership-checks.ts';
import { STANDS_AFTER_SILENCE, STANDS_IN_TIME } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import type { WatchedNode } from '../observed/watched-node.ts';

/**
 * Runs when a follower has become a candidate or pre-candidate. The limit of a quarter of the election timeout leaves
 * room for clock drift while the timer runs.
 */
export function checkSilenceBeforeElection({ node, state, before, view, report }: RaftEvent): void {
  if (before.role !== 'follower' || state.role === 'follower' || state.standsForTransfer) return;
  const silence = view.monotonicClockOf(node) - state.leaderHeardAtMicros;
  const limit = Math.floor(state.options.electionTimeoutMinMicros / 4);
  if (silence >= limit) return;
  report.violation(
    STANDS_AFTER_SILENCE,
    `${view.nameOf(node)} starts an election only if it has not heard from a leader for ${limit} us`,
    `it starts one in term ${state.currentTerm}, ${silence} us after it heard from a leader`,
    [node],
  );
}

export function onTimerReset(watched: WatchedNode, node: NodeId, view: WorldView): void {
  watched.timerResetAtMicros = view.monotonicClockOf(node);
  watched.overdueSinceMicros = 0;
}

/** Runs when a node has a new election timer. */
export function checkElectionAfterTimeout(
  { node, state, view, report }: RaftEvent,
  membership: MembershipChecks,
): void {
  const isTimeout = (view.handled as RaftTimer | undefined)?.type === 'election-timeout';
  if (!isTimeout || state.role !== 'follower' || state.repairIndex !== 0) return;
  if (!membership.mayStartElection(node, state)) return;
  report.violation(
    STANDS_IN_TIME,
    `${view.nameOf(node)}, a voter, starts an election when its election timeout fires`,
    `it is still follower in term ${state.currentTerm}`,
    [node],
  );
}

/**
 * Runs when a node replies to a candidate without granting its vote.
 *
 * A node that was paused or slow handles its timeout late, so it gets another quarter of the timeout in which it runs.
 * Without CheckQuorum and PreVote, a node does not record when it hears from its leader, and nothing is checked.
 */
export function checkElectionNotOverdue(
  { node, state, before, view, report }: RaftEvent,
  membership: MembershipChecks,
): void {
  const { electionTimeoutMaxMicros, checkQuorum, preVote } = state.options;
  if (state.role !== 'follower' || (!checkQuorum && !preVote) || !membership.mayStartElection(node, state)) return;
  const silence = view.monotonicClockOf(node) - Math.max(before.timerResetAtMicros, state.leaderHeardAtMicros);
  const tolerance = Math.floor(electionTimeoutMaxMicros / 4);
  if (silence <= electionTimeoutMaxMicros + tolerance) {
    before.overdueSinceMicros = 0;
  } else if (before.overdueSinceMicros === 0 || wasPausedSince(view, node, before.overdueSinceMicros)) {
    before.overdueSinceMicros = view.nowMicros;
  } else if (view.nowMicros - before.overdueSinceMicros > tolerance) {
    report.violation(
      STANDS_IN_TIME,
      `${view.nameOf(node)} starts an election within ${electionTimeoutMaxMicros} us after it has heard from a leader or granted a vote`,
      `it has waited for ${silence} us, and is still follower in term ${state.currentTerm}`,
      [node],
    );
  }
}

function wasPausedSince({ startedFaults }: WorldView, node: NodeId, sinceMicros: Micros): boolean {
  return startedFaults.some(
    (fault) => fault.kind === 'pause' && fault.at >= sinceMicros && targetsOf(fault).includes(node),
  );
}
