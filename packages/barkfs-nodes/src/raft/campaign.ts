/** Starts an election after an election timeout (§5.2) or at the leader's request (dissertation 3.10). */
import type { RaftCore } from './core.ts';
import { startElection } from './election.ts';
import type { TimeoutNow } from './messages.ts';
import { askForPreVotes } from './leadership/pre-vote.ts';
import { restartElectionTimer } from './roles.ts';
import type { RaftState } from './state.ts';
import type { RaftHost } from './storage.ts';

export function onElectionTimeout(core: RaftCore, state: RaftState, host: RaftHost): void {
  state.electionTimer = 0;
  if (!core.rules.mayStartElection(state) || !core.rules.hasIntactLog(state)) restartElectionTimer(state, host);
  else if (state.options.preVote) askForPreVotes(core, state, host);
  else startElection(core, state, false, host);
}

/**
 * Starts an election immediately, without a pre-vote. The leader has checked that this node is up to date (dissertation
 * 3.10).
 */
export function onTimeoutNow(core: RaftCore, state: RaftState, message: TimeoutNow, host: RaftHost): void {
  if (!core.rules.mayStartElection(state) || !core.rules.hasIntactLog(state)) return;
  if (core.rules.acceptsTimeoutNow(state, message)) startElection(core, state, true, host);
}
