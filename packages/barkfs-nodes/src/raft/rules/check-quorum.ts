/** Decisions of CheckQuorum (dissertation 4.2.3 and 6.2). Pure functions. */
import type { Micros } from '@barksim/authoring';
import type { RaftState } from '../state.ts';
import { isQuorum } from './election.ts';

/**
 * Whether the node has heard from a leader within the minimum election timeout. It then ignores candidates
 * (dissertation 4.2.3).
 *
 * A restarted node may have heard from a leader just before the crash, so the period starts at boot. Leases rely on it
 * (dissertation 6.4.1).
 */
export function hearsLeader(state: RaftState, nowMicros: Micros): boolean {
  if (state.role === 'leader') return true;
  return nowMicros - state.leaderHeardAtMicros < state.options.electionTimeoutMinMicros;
}

/** Whether the leader has heard from a quorum since the last check, itself included (dissertation 6.2). */
export function hasQuorumContact(state: RaftState): boolean {
  return isQuorum(state, state.contacts);
}
