/**
 * Majorities over one or two sets of voters (§5.3; dissertation 4.3), as defined by etcd's `raft/quorum`. An empty set
 * always counts as having a majority, so a simple configuration doesn't need a special case. This is a hot path that
 * runs on every ack.
 */
import type { NodeId } from '@barksim/authoring';
import type { Configuration } from './configuration.ts';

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

/** Whether `votes`, which is indexed by node id, is true for a majority of `voters`. */
export function hasMajority(voters: readonly NodeId[], votes: readonly boolean[]): boolean {
  const count = voters.length;
  let granted = 0;
  for (let at = 0; at < count; at += 1) if (votes[voters[at]!]) granted += 1;
  return count === 0 || granted >= quorumSize(count);
}

/** Like `hasMajority`. A joint configuration needs majorities of both the old and new voters. */
export function hasJointMajority({ voters, outgoing }: Configuration, votes: readonly boolean[]): boolean {
  return hasMajority(voters, votes) && hasMajority(outgoing, votes);
}
