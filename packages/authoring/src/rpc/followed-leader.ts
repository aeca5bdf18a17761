/** Tracks which node of a replicated service a client currently believes to be the leader. */
import type { NodeId } from '@barksim/sim-core';

const NOBODY: NodeId = -1;

/** The presumed leader, which receives the next request, and how it was chosen. */
export interface FollowedLeader {
  node: NodeId;
  /** The last node chosen by round robin. */
  turn: NodeId;
  /** Whether `node` was suggested by another node, rather than chosen by round robin. */
  isHint: boolean;
}

/**
 * Starts tracking a service's leader, assuming that it's the first node. You only need this if you send requests
 * yourself instead of using `startCall`.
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
 * Switches to the suggested leader (`named`), or to the next node in round-robin order if there is no suggestion. It
 * never follows two suggestions in a row, because nodes with stale information could redirect to each other forever.
 *
 * @example
 * import { followFirst, followOther } from 'barksim/protocols';
 *
 * const leader = followFirst([0, 1, 2]);
 * followOther(leader, [0, 1, 2], 2); // leader.node is 2
 */
export function followOther(followed: FollowedLeader, service: readonly NodeId[], named: NodeId = NOBODY): void {
  // A leader that isn't ready names itself. Asking it again right away would loop, and duplicates would multiply.
  followed.isHint = named !== NOBODY && named !== followed.node && !followed.isHint;
  if (!followed.isHint) followed.turn = service[(service.indexOf(followed.turn) + 1) % service.length]!;
  followed.node = followed.isHint ? named : followed.turn;
}
