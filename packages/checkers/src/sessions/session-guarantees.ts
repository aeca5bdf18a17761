/**
 * Checks the four session guarantees (Terry et al., PDIS 1994). Each guarantee defines which earlier writes are
 * visible to a read:
 *
 * - read your writes: the client's own writes
 * - monotonic reads: the writes that the client has read
 * - monotonic writes: the writes that precede a write the client has read, in the writer's session
 * - writes follow reads: the writes that the writer had read before a write the client has read, transitively
 *
 * A read must return the newest visible write to its key. A guarantee is violated if no order of the writes is
 * consistent with both session order and all of one client's reads. Different clients may see different orders.
 */
import { OrderGraph, type OrderEdge } from '../transactions/order-graph.ts';
import { INITIAL, type SessionHistory } from './session-history.ts';

export type SessionGuarantee = 'read your writes' | 'monotonic reads' | 'monotonic writes' | 'writes follow reads';

/** Maps each write to the other writes that become visible along with it. */
type VisibleWrites = ReadonlyMap<number, Iterable<number>>;

/** Returns a cycle of writes if the guarantee does not hold. */
export function guaranteeCycle(history: SessionHistory, guarantee: SessionGuarantee): OrderEdge[] | undefined {
  let visibleWith: VisibleWrites = new Map();
  if (guarantee === 'monotonic writes') visibleWith = previousWrites(history);
  if (guarantee === 'writes follow reads') visibleWith = previousReads(history);
  for (const client of history.clients) {
    const required = requiredOrder(history, client, guarantee, visibleWith);
    if (required.length === 0) continue;
    const graph = new OrderGraph(history.nodes.length);
    addSessionOrder(history, graph);
    for (const edge of required) graph.add(edge);
    const cycle = graph.findCycle();
    if (cycle !== undefined) return cycle;
  }
  return undefined;
}

/** Returns the constraints that one client's reads place on the order of writes. */
function requiredOrder(
  { nodes }: SessionHistory,
  client: readonly number[],
  guarantee: SessionGuarantee,
  visibleWith: VisibleWrites,
): OrderEdge[] {
  const required: OrderEdge[] = [];
  /** The visible writes to each key. */
  const visible = new Map<string, Set<number>>();
  const addVisible = (write: number) => visible.getOrInsertComputed(nodes[write]!.key, () => new Set()).add(write);
  for (const node of client) {
    const { isWrite, key, from } = nodes[node]!;
    if (isWrite) {
      if (guarantee === 'read your writes') visible.set(key, new Set([node]));
      continue;
    }
    for (const write of visibleWith.get(from) ?? []) addVisible(write);
    for (const other of visible.get(key) ?? []) {
      if (other !== from) required.push({ from: other, to: from, kind: 'overwritten', key, reader: node });
    }
    if (guarantee === 'monotonic reads') visible.set(key, new Set(from === INITIAL ? [] : [from]));
  }
  return required;
}

function addSessionOrder({ nodes, clients }: SessionHistory, graph: OrderGraph): void {
  for (const [node, { isWrite }] of nodes.entries())
    if (isWrite && node !== INITIAL) graph.add({ from: INITIAL, to: node, kind: 'session' });
  for (const client of clients) {
    const last = new Map<string, number>();
    for (const node of client) {
      const { isWrite, key } = nodes[node]!;
      if (!isWrite) continue;
      const previous = last.get(key);
      if (previous !== undefined) graph.add({ from: previous, to: node, kind: 'session', key });
      last.set(key, node);
    }
  }
}

/** Maps each write to the same client's most recent earlier write to each key. */
function previousWrites({ nodes, clients }: SessionHistory): VisibleWrites {
  const previous = new Map<number, readonly number[]>();
  for (const client of clients) {
    const last = new Map<string, number>();
    for (const node of client) {
      if (!nodes[node]!.isWrite) continue;
      previous.set(node, [...last.values()]);
      last.set(nodes[node]!.key, node);
    }
  }
  return previous;
}

/** Maps each write to the writes that its client had already read, transitively. */
function previousReads({ nodes, clients }: SessionHistory): VisibleWrites {
  const previous = new Map<number, Set<number>>();
  for (const client of clients) {
    const read = new Set<number>();
    for (const node of client) {
      const { isWrite, from } = nodes[node]!;
      if (isWrite) previous.set(node, new Set(read));
      else if (from !== INITIAL) read.add(from);
    }
  }
  // Iterating over a Set also visits elements added along the way, so this computes the transitive closure.
  for (const writes of previous.values())
    for (const write of writes) for (const earlier of previous.get(write) ?? []) writes.add(earlier);
  return previous;
}
