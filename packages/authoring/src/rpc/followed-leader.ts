/** The node of a replicated service that gets the requests. Only one node leads, and it may change. */
import type { NodeId } from '@barksim/sim-core';

/** Means that no leader is known. */
const NOBODY: NodeId = -1;

/** The node that gets the next request, and how it was chosen. */
export interface FollowedLeader {
  node: NodeId;
  /** The last node that was chosen in turn, and whether `node` was named by another node instead. */
  turn: NodeId;
  isHint: boolean;
}

/**
 * Returns the state of a node that sends to the leader of a service without calls. It follows the first node.
 *
 * @example
 * import { followFirst } from 'barksim/protocols';
 *
 * const leader = followFirst([0, 1, 2]); // leader.node is 0
 */
export function followFirst(service: readonly NodeId[]): FollowedLeader {
  const node = service[0]!;
  return { node, turn: node, isHint: false };
}

/**
 * Follows the leader that the current node has named, or the next node in turn if it names nobody. Does not follow two such
 * hints in a row: nodes with outdated information could name each other forever.
 *
 * @example
 * import { followFirst, followOther } from 'barksim/protocols';
 *
 * const leader = followFirst([0, 1, 2]);
 * followOther(leader, [0, 1, 2], 2); // leader.node is 2
 */
export function followOther(followed: FollowedLeader, service: readonly NodeId[], named: NodeId = NOBODY): void {
  followed.isHint = named !== NOBODY && !followed.isHint;
  if (!followed.isHint) followed.turn = service[(service.indexOf(followed.turn) + 1) % service.length]!;
  followed.node = followed.isHint ? named : followed.turn;
}
