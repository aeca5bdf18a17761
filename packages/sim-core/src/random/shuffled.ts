import type { RandomStream } from './stream.ts';

/**
 * Returns a copy of the items in a random order.
 *
 * @example
 * import type { Node } from 'barksim';
 * import { shuffled } from 'barksim/protocols';
 *
 * const twoPeers = (node: Node) => shuffled(node.random, node.peers).slice(0, 2);
 */
export function shuffled<T>(random: RandomStream, items: readonly T[]): T[] {
  const left = [...items];
  const order: T[] = [];
  while (left.length > 0) order.push(...left.splice(random.int(0, left.length - 1), 1));
  return order;
}
