/**
 * Majorities over one or two sets of voters (§5.3; dissertation 4.3), as defined by etcd's `raft/quorum`. An empty set
 * always counts as having a majority, so a simple configuration doesn't need a special case. This is a hot path that
 * runs on every ack.
 */
import type { NodeId } from '@barksim/authoring';
import type { Configuration } from './configuration.ts';

/** `pending` means that the result depends on votes that haven't arrived yet. */
export type VoteResult = 'won' | 'lost' | 'pending';

/** Returns the size of a majority. */
export function quorumSize(voterCount: number): number {
  return (voterCount >> 1) + 1;
}

/** Returns the highest index that a majority of `voters` has reached, or Infinity if there are no voters. */
export function majorityIndex(voters: readonly NodeId[], matchIndex: readonly number[]): number {
  const count = voters.length;
  if (count === 0) return Infinity;
  const needed = quorumSize(count);
  // Read `voters` only once. Strict mode freezes the array, and V8 then reads it slowly even in other runs.
  const reached = new Array<number>(count);
  for (let at = 0; at < count; at += 1) reached[at] = matchIndex[voters[at]!]!;
  let best = 0;
  for (let at = 0; at < count; at += 1) {
    const index = reached[at]!;
    if (index <= best) continue;
    let holders = 0;
    for (let other = 0; other < count; other += 1) holders += Number(reached[other]! >= index);
    if (holders >= needed) best = index;
  }
  return best;
}

/** Returns the highest index that a majority has reached. A joint configuration needs both old and new majorities. */
export function jointIndex(configuration: Configuration, matchIndex: readonly number[]): number {
  const incoming = majorityIndex(configuration.voters, matchIndex);
  if (configuration.outgoing.length === 0) return incoming;
  return Math.min(incoming, majorityIndex(configuration.outgoing, matchIndex));
}

/** Returns the result of an election. Votes are true, false, or undefined if missing. */
export function majorityVote(voters: readonly NodeId[], votes: readonly (boolean | undefined)[]): VoteResult {
  const count = voters.length;
  if (count === 0) return 'won';
  const needed = quorumSize(count);
  let granted = 0;
  let refused = 0;
  for (let at = 0; at < count; at += 1) {
    const vote = votes[voters[at]!];
    if (vote === true) granted += 1;
    else if (vote === false) refused += 1;
  }
  if (granted >= needed) return 'won';
  return count - refused >= needed ? 'pending' : 'lost';
}

/** Returns the result of an election. A joint configuration needs majorities of both the old and new voters. */
export function jointVote(configuration: Configuration, votes: readonly (boolean | undefined)[]): VoteResult {
  const incoming = majorityVote(configuration.voters, votes);
  const outgoing = majorityVote(configuration.outgoing, votes);
  if (incoming === outgoing) return incoming;
  return incoming === 'lost' || outgoing === 'lost' ? 'lost' : 'pending';
}
