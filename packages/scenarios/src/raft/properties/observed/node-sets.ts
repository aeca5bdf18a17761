/**
 * Bit sets of nodes and quorum tests on them, written independently of the Raft implementation's quorum code.
 *
 * Node ids must be below 30.
 */
import type { Configuration } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';

export function setOf(nodes: readonly NodeId[]): number {
  let set = 0;
  for (let at = 0; at < nodes.length; at += 1) set |= 1 << nodes[at]!;
  return set;
}

export function membersOf({ voters, outgoing, learners }: Configuration): number {
  return setOf(voters) | setOf(outgoing) | setOf(learners);
}

function sizeOf(set: number): number {
  let size = 0;
  for (let rest = set; rest !== 0; rest &= rest - 1) size += 1;
  return size;
}

function isMajority(set: number, voters: number): boolean {
  return sizeOf(set & voters) * 2 > sizeOf(voters);
}

/** A configuration's voters, as bit sets. `outgoing` is empty unless the configuration is joint. */
export interface VoterSets {
  readonly voters: number;
  readonly outgoing: number;
}

/** Whether the set has a majority of the voters, and of the outgoing voters if there are any (dissertation 4.3). */
export function isQuorum(set: number, { voters, outgoing }: VoterSets): boolean {
  return isMajority(set, voters) && (outgoing === 0 || isMajority(set, outgoing));
}

export function voterSetsOf(configuration: Configuration): VoterSets {
  return { voters: setOf(configuration.voters), outgoing: setOf(configuration.outgoing) };
}

/** Describes how many voters are in the set, for example `2 of 5 voters`. */
export function countIn(set: number, { voters, outgoing }: VoterSets): string {
  const text = `${sizeOf(set & voters)} of ${sizeOf(voters)} voters`;
  if (outgoing === 0) return text;
  return `${text}, and ${sizeOf(set & outgoing)} of ${sizeOf(outgoing)} outgoing voters`;
}

/** Whether every quorum of one configuration overlaps every quorum of the other. Tries all sets of voters. */
export function quorumsIntersect(a: Configuration, b: Configuration): boolean {
  const votersOfA = voterSetsOf(a);
  const votersOfB = voterSetsOf(b);
  const all = votersOfA.voters | votersOfA.outgoing;
  for (let set = all; set > 0; set = (set - 1) & all) {
    if (isQuorum(set, votersOfA) && isQuorum(~set, votersOfB)) return false;
  }
  return true;
}
