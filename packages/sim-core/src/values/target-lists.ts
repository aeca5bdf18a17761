/** Looks up a node in a fault's target list in constant time. Lookups are cached, so the list must never change. */
import type { Target } from './fault-data.ts';
import type { NodeId } from './ids.ts';

/** Up to this length, a linear search is faster than building an index. */
const MAX_SEARCHED = 32;

const indexes = new WeakMap<readonly Target[], ReadonlySet<Target>>();
const toIndex = (targets: readonly Target[]): ReadonlySet<Target> => new Set(targets);

export function isAmong(targets: readonly Target[], node: NodeId): boolean {
  if (targets.length <= MAX_SEARCHED) return targets.includes(node);
  return indexes.getOrInsertComputed(targets, toIndex).has(node);
}
