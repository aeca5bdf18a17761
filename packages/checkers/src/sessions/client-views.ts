/**
 * Checks PRAM (Lipton and Sandberg 1988) and causal memory (Ahamad et al. 1995).
 *
 * Both models require that, for each client, all writes and that client's reads can be ordered so that every read
 * returns the latest write. Under PRAM, this order must respect each client's program order. Under causal memory, it
 * must also respect the reads-from relation, transitively.
 *
 * The algorithm adds the constraints implied by the reads until it reaches a fixed point (Wei et al. for PRAM;
 * Bouajjani et al., POPL 2017, for causal memory). A cycle means that the model is violated.
 */
import { ClosedOrder, type OrderEdge } from '../transactions/order-graph.ts';
import { INITIAL, type SessionHistory } from './session-history.ts';

export type ViewModel = 'PRAM' | 'causal';

/** The largest history to check for PRAM and causal consistency, because time and memory grow quadratically. */
export const MAX_VIEWED_OPERATIONS = 1500;

/** Returns a cycle if some client's view of the history can't be ordered under the model. */
export function viewCycle(history: SessionHistory, model: ViewModel): readonly OrderEdge[] | undefined {
  for (const client of history.clients) {
    const order = baseOrder(history, model, client);
    saturate(history, client, order);
    if (order.cycle !== undefined) return order.cycle;
  }
  return undefined;
}

function baseOrder({ nodes, clients }: SessionHistory, model: ViewModel, viewer: readonly number[]): ClosedOrder {
  const order = new ClosedOrder(nodes.length);
  const own = new Set(viewer);
  const isInView = (node: number): boolean => model === 'causal' || nodes[node]!.isWrite || own.has(node);
  for (const client of clients) {
    let previous = INITIAL;
    for (const node of client.filter(isInView)) {
      order.add({ from: previous, to: node, kind: 'session' });
      previous = node;
    }
  }
  for (const [node, { isWrite, from, key }] of nodes.entries()) {
    if (!isWrite && isInView(node)) order.add({ from, to: node, kind: 'reads', key });
  }
  return order;
}

function saturate({ nodes }: SessionHistory, client: readonly number[], order: ClosedOrder): void {
  const writes = [...nodes.keys()].filter((node) => nodes[node]!.isWrite && node !== INITIAL);
  const writesOf = Map.groupBy(writes, (node) => nodes[node]!.key);
  const readers = client.filter((node) => !nodes[node]!.isWrite);
  order.saturate(() => {
    for (const reader of readers) order.protectRead(reader, nodes[reader]!, writesOf.get(nodes[reader]!.key));
  });
}
