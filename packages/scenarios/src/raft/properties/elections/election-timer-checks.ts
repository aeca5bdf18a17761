/**
 * Checks that nodes start elections neither too early nor too late (§5.2).
 *
 * Observers can't see pending timers, so these checks run when a timeout fires, a role changes, or a node replies to a
 * candidate.
 */
import type { RaftTimer } from '@barksim/barkfs-nodes/raft';
import { mayStartElection } from '../membership/membership-checks.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import { STANDS_AFTER_SILENCE, STANDS_IN_TIME } from '../property-names.ts';

/**
 * Checks that a follower didn't start an election right after hearing from a leader. The follower only has to have
 * waited a quarter of the election timeout, to allow for clock drift while the timer runs.
 */
export function checkSilenceBeforeElection({ node, state, before, view, report }: RaftEvent): void {
  if (before.role !== 'follower' || state.role === 'follower' || state.standsForTransfer) return;
  const silence = view.monotonicClockOf(node) - state.leaderHeardAtMicros;
  const limit = Math.floor(state.options.electionTimeoutMinMicros / 4);
  if (silence >= limit) return;
  report.violation(
    STANDS_AFTER_SILENCE,
    `${view.nameOf(node)} starts an election only if it has not heard from a leader for ${limit} us`,
    `it started an election in term ${state.currentTerm}, ${silence} us after it heard from a leader`,
    [node],
  );
}

export function onTimerReset({ node, before, view }: RaftEvent): void {
  before.timerResetAtMicros = view.monotonicClockOf(node);
  before.overdueSinceMicros = 0;
}

/** Checks that a voter started an election if its timeout fired. Called whenever a node sets a new election timer. */
export function checkElectionAfterTimeout(event: RaftEvent): void {
  const { node, state, view, report } = event;
  const isTimeout = (view.handled as RaftTimer | undefined)?.type === 'election-timeout';
  if (!isTimeout || state.role !== 'follower' || state.repairIndex !== 0) return;
  if (!mayStartElection(event)) return;
  report.violation(
    STANDS_IN_TIME,
    `${view.nameOf(node)}, a voter, starts an election when its election timeout fires`,
    `it is still a follower in term ${state.currentTerm}`,
    [node],
  );
}

/**
 * Checks that a follower isn't overdue to start an election. Called when it refuses a vote or replies to a pre-vote.
 *
 * On a paused or slow node, the timeout can wait behind any number of other events. So the check only fails once the
 * node has been overdue for a quarter of the timeout with none of its timers delayed. The check is skipped if
 * CheckQuorum and PreVote are both off, because nodes then don't record leader contact.
 */
export function checkElectionNotOverdue(event: RaftEvent): void {
  const { node, state, before, view, report } = event;
  const { electionTimeoutMaxMicros, checkQuorum, preVote } = state.options;
  if (state.role !== 'follower' || (!checkQuorum && !preVote) || !mayStartElection(event)) return;
  const silence = view.monotonicClockOf(node) - Math.max(before.timerResetAtMicros, state.leaderHeardAtMicros);
  const tolerance = Math.floor(electionTimeoutMaxMicros / 4);
  if (silence <= electionTimeoutMaxMicros + tolerance) {
    before.overdueSinceMicros = 0;
  } else if (before.overdueSinceMicros === 0 || view.lastTimerDelayOf(node) > before.overdueSinceMicros) {
    before.overdueSinceMicros = view.nowMicros;
  } else if (view.nowMicros - before.overdueSinceMicros > tolerance) {
    report.violation(
      STANDS_IN_TIME,
      `${view.nameOf(node)} starts an election within ${electionTimeoutMaxMicros} us of last hearing from a leader ` +
        'or granting a vote',
      `it is still a follower in term ${state.currentTerm} after ${silence} us`,
      [node],
    );
  }
}
