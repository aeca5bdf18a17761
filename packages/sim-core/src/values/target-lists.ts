/** Looks up a node in a fault's target list in constant time. Lookups are cached, so the list must never change. */
import type { Target } from './fault-data.ts';
import type { NodeId } from './ids.ts';

/** Up to this length, a linear search is faster than building an index. */
const MAX_SEARCHED = 32;

const indexes = new WeakMap<readonly Target[], ReadonlyMap<Target, number>>();

/** Like `targets.indexOf(node)`, for a list without duplicates. */
export function positionIn(targets: readonly Target[], node: NodeId): number {
  if (targets.length <= MAX_SEARCHED) return targets.indexOf(node);
  let index = indexes.get(targets);
  if (index === undefined) {
    index = new Map(targets.map((target, position) => [target, position]));
    indexes.set(targets, index);
  }
  return index.get(node) ?? -1;
}

export function isAmong(targets: readonly Target[], node: NodeId): boolean {
  return positionIn(targets, node) >= 0;
}
