/** The node of a replicated service that gets the requests. Only one node leads, and it may change. */
import type { NodeId } from '@barksim/sim-core';

/** Means that no leader is known. */
const NOBODY: NodeId = -1;

export interface FollowedLeader {
  node: NodeId;
  /** The last node that was chosen in turn, and whether `node` was named by another node instead. */
  turn: NodeId;
  isHint: boolean;
}

export function followFirst(service: readonly NodeId[]): FollowedLeader {
  const node = service[0]!;
  return { node, turn: node, isHint: false };
}

/**
 * Follows the leader that the current node has named, or the next node in turn if it names nobody. Does not follow two such
 * hints in a row: nodes with outdated information could name each other forever.
 */
export function followOther(followed: FollowedLeader, service: readonly NodeId[], named: NodeId = NOBODY): void {
  followed.isHint = named !== NOBODY && !followed.isHint;
  if (!followed.isHint) followed.turn = service[(service.indexOf(followed.turn) + 1) % service.length]!;
  followed.node = followed.isHint ? named : followed.turn;
}
