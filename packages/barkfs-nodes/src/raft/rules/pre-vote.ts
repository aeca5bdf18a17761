/** The rules for pre-votes (dissertation 9.6), as pure functions. */
import type { NodeId } from '@barksim/authoring';
import type { PreVote, PreVoteRequest } from '../messages.ts';
import type { RaftState } from '../state.ts';
import { hasFreeVote } from './election.ts';

/** Whether the node could vote for the candidate in the candidate's next term. */
export function couldVoteInNextTerm(state: RaftState, request: PreVoteRequest, candidate: NodeId): boolean {
  const term = request.term + 1;
  return term > state.currentTerm || (term === state.currentTerm && hasFreeVote(state, candidate));
}

/** Whether a pre-vote belongs to the current attempt. It never counts as a vote. */
export function countsPreVote(state: RaftState, preVote: PreVote): boolean {
  return state.role === 'pre-candidate' && preVote.granted && preVote.round === state.preVoteRound;
}

/**
 * Whether the node adopts the later term from a rejected pre-vote. If it didn't, it would be rejected forever (openraft
 * #1796). The term in a granted pre-vote is ignored, because the voter may have started its own election.
 */
export function adoptsTermOfPreVote(state: RaftState, preVote: PreVote): boolean {
  return !preVote.granted && preVote.term > state.currentTerm;
}
