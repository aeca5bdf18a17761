/** The rules for advancing the commit index (§5.3, §5.4.2), as pure functions. */
import { lastLogIndex, termAt } from '../log.ts';
import { jointIndex } from '../membership/quorum.ts';
import type { RaftState } from '../state.ts';

/**
 * Returns the last index that is durable on a majority (§5.3). A joint configuration requires both majorities
 * (dissertation 4.3). The leader counts only if it is a voter (dissertation 4.2.2).
 */
export function quorumMatchIndex(state: RaftState): number {
  return jointIndex(state.configuration, state.matchIndex);
}

/** Returns the last index that can be applied, which must be both committed and in the log. */
export function lastApplicable(state: RaftState): number {
  return Math.min(state.commitIndex, lastLogIndex(state));
}

/**
 * Whether the leader may commit up to `index`. It counts replicas only for entries of its own term (§5.4.2, figure 8).
 * Earlier entries are committed indirectly.
 */
export function mayCommit(state: RaftState, index: number): boolean {
  return index > state.commitIndex && termAt(state, index) === state.currentTerm;
}
