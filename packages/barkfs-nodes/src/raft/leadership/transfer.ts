/** The leader's side of leadership transfer (dissertation 3.10). The target's side is in `campaign.ts`. */
import type { RaftCore } from '../core.ts';
import { lastLogIndex } from '../log.ts';
import type { TransferLeadership } from '../messages.ts';
import { NOBODY } from '../messages.ts';
import type { RaftState } from '../state.ts';
import type { RaftHost } from '../storage.ts';

/** Starts a leadership transfer. This disables lease reads for the rest of the term. */
export function onTransferLeadership(
  core: RaftCore,
  state: RaftState,
  message: TransferLeadership,
  host: RaftHost,
): void {
  if (state.role !== 'leader' || !core.rules.mayTransferTo(state, message.target)) return;
  state.transferTarget = message.target;
  state.transferUntilMicros = host.clock.monotonic() + state.options.electionTimeoutMaxMicros;
  state.isLeaseRevoked = true;
  completeTransferIfCaughtUp(core, state, host);
}

/** Tells the intended leader to start an election once it has caught up. Repeats on each ack, in case of loss. */
export function completeTransferIfCaughtUp(core: RaftCore, state: RaftState, host: RaftHost): void {
  if (!core.rules.isReadyToLead(state, state.transferTarget)) return;
  host.send(state.transferTarget, {
    type: 'timeout-now',
    term: state.currentTerm,
    lastLogIndex: lastLogIndex(state),
  });
}

/** Aborts a transfer that has taken longer than an election timeout, so the leader can accept requests again. */
export function abortTransferIfDue(state: RaftState, host: RaftHost): void {
  if (host.clock.monotonic() < state.transferUntilMicros) return;
  host.probe.sometimes('raft/transfer-aborted');
  state.transferTarget = NOBODY;
}
