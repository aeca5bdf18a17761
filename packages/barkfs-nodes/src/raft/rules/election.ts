/**
 * The rules for elections (§5.2, §5.4.1). All functions are pure except `adoptTerm`, `drawElectionTimeout` and
 * `recordVote`.
 */
import type { Micros, NodeId, RandomStream } from '@barksim/authoring';
import { lastLogIndex, lastLogTerm } from '../log.ts';
import type { Vote } from '../messages.ts';
import { NOBODY } from '../messages.ts';
import type { RaftOptions } from '../options.ts';
import { hasJointMajority } from '../membership/quorum.ts';
import type { RaftState } from '../state.ts';

export function isStaleTerm(state: RaftState, term: number): boolean {
  return term < state.currentTerm;
}

/** Moves to a later term and clears the vote (§5.1). */
export function adoptTerm(state: RaftState, term: number): void {
  state.currentTerm = term;
  state.votedFor = NOBODY;
}

/** Returns a random timeout, to make split votes rare (§5.2). */
export function drawElectionTimeout(options: RaftOptions, random: RandomStream): Micros {
  return random.int(options.electionTimeoutMinMicros, options.electionTimeoutMaxMicros);
}

/** Whether the node can vote for the candidate (§5.2). It may repeat a vote, in case its first reply was lost. */
export function hasFreeVote(state: RaftState, candidate: NodeId): boolean {
  return state.votedFor === NOBODY || state.votedFor === candidate;
}

/** Whether the candidate's log is at least as up to date as the node's own (§5.4.1). */
export function isLogUpToDate(state: RaftState, candidateLastIndex: number, candidateLastTerm: number): boolean {
  const ownLastTerm = lastLogTerm(state);
  if (candidateLastTerm !== ownLastTerm) return candidateLastTerm > ownLastTerm;
  return candidateLastIndex >= lastLogIndex(state);
}

/** Whether a reply shows that the node's term is over (§5.1). Applies to every type of reply. */
export function isLaterTerm(state: RaftState, term: number, _messageType: string): boolean {
  return term > state.currentTerm;
}

export function countsVote(state: RaftState, vote: Vote): boolean {
  return state.role === 'candidate' && vote.granted && vote.term === state.currentTerm;
}

/** Records a vote. This is idempotent, because the network may duplicate messages. */
export function recordVote(state: RaftState, voter: NodeId): void {
  state.votes[voter] = true;
}

/** Whether a majority of the voters has voted for the node (§5.2). */
export function isElected(state: RaftState): boolean {
  return hasJointMajority(state.configuration, state.votes);
}
