/** Decisions about pre-votes (dissertation 9.6). Pure functions. */
import type { NodeId } from '@barksim/authoring';
import type { PreVote, PreVoteRequest } from '../messages.ts';
import type { RaftState } from '../state.ts';
import { hasFreeVote } from './election.ts';

/** Whether the node could vote for the candidate in the candidate's next term. Changes neither term nor vote. */
export function couldVoteInNextTerm(state: RaftState, request: PreVoteRequest, candidate: NodeId): boolean {
  const term = request.term + 1;
  return term > state.currentTerm || (term === state.currentTerm && hasFreeVote(state, candidate));
}

/** Whether a pre-vote belongs to the current attempt. It never counts as a vote. */
export function countsPreVote(state: RaftState, preVote: PreVote): boolean {
  return state.role === 'pre-candidate' && preVote.granted && preVote.round === state.preVoteRound;
}

/**
 * Whether a refused pre-vote moves the node to a later term. Otherwise it would be refused permanently (openraft
 * #1796). The term of a granted pre-vote does not matter: the voter may have started an election itself.
 */
export function adoptsTermOfPreVote(state: RaftState, preVote: PreVote): boolean {
  return !preVote.granted && preVote.term > state.currentTerm;
}
