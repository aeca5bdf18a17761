/** The rules for CheckQuorum (dissertation 4.2.3 and 6.2), as pure functions. */
import type { Micros } from '@barksim/authoring';
import { hasJointMajority } from '../membership/quorum.ts';
import type { RaftState } from '../state.ts';

/**
 * Whether the node has heard from a leader within the minimum election timeout, in which case it ignores candidates
 * (dissertation 4.2.3).
 *
 * Booting counts as hearing from a leader, because the node may have heard from one just before it crashed. Leases rely
 * on this (dissertation 6.4.1).
 */
export function hearsLeader(state: RaftState, nowMicros: Micros): boolean {
  if (state.role === 'leader') return true;
  return nowMicros - state.leaderHeardAtMicros < state.options.electionTimeoutMinMicros;
}

/** Whether the leader has heard from a quorum since the last check, itself included (dissertation 6.2). */
export function hasQuorumContact(state: RaftState): boolean {
  return hasJointMajority(state.configuration, state.contacts);
}
