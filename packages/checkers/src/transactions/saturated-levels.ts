/**
 * Checks read committed, read atomic and causal consistency in polynomial time (Biswas and Enea 2019). Each function
 * builds a graph of the ordering constraints implied by the reads. A cycle means that the level is violated.
 */
import { countLeading } from '../history/count-leading.ts';
import { addToGroup } from '../history/add-to-group.ts';
import { INITIAL, type AtomicHistory } from './atomic-history.ts';
import { OrderGraph, type OrderEdge } from './order-graph.ts';

/** Builds the session order and reads-from edges, which every level must respect. */
function baseGraph({ nodes, sessions }: AtomicHistory): OrderGraph {
  const graph = new OrderGraph(nodes.length);
  for (const to of sessions.flat()) graph.add({ from: nodes[to]!.previous, to, kind: 'session' });
  for (const [to, { reads }] of nodes.entries()) {
    for (const { key, from } of reads) graph.add({ from, to, kind: 'reads', key });
  }
  return graph;
}

/** Finds a cycle that violates read committed: a transaction's reads of a key must see its versions in order. */
export function readCommittedCycle(history: AtomicHistory): OrderEdge[] | undefined {
  const graph = baseGraph(history);
  for (const [reader, { reads }] of history.nodes.entries()) {
    const last = new Map<string, number>();
    for (const { key, from } of reads) {
      const before = last.get(key);
      if (before !== undefined && before !== from)
        graph.add({ from: before, to: from, kind: 'overwritten', key, reader });
      last.set(key, from);
    }
  }
  return graph.findCycle();
}

/**
 * Finds a cycle that violates read atomic: a transaction that sees one write of another transaction must see all of its
 * writes. It must also see the writes of earlier transactions in its own session.
 */
export function readAtomicCycle(history: AtomicHistory): OrderEdge[] | undefined {
  const { nodes, sessions } = history;
  const graph = baseGraph(history);
  for (const session of sessions) {
    const lastWriter = new Map<string, number>();
    for (const reader of session) {
      const node = nodes[reader]!;
      for (const { key, from } of node.reads) {
        const visible = lastWriter.get(key);
        if (visible !== undefined && visible !== from)
          graph.add({ from: visible, to: from, kind: 'overwritten', key, reader });
        for (const other of node.reads) {
          const isVisible = other.from !== from && other.from !== INITIAL && nodes[other.from]!.writes.has(key);
          if (isVisible) graph.add({ from: other.from, to: from, kind: 'overwritten', key, reader });
        }
      }
      for (const key of node.writes) lastWriter.set(key, reader);
    }
  }
  return graph.findCycle();
}

/**
 * Finds a cycle that violates causal consistency: a transaction must see every transaction that precedes it through a
 * chain of session and reads-from edges.
 */
export function causalCycle(history: AtomicHistory): OrderEdge[] | undefined {
  const { nodes, sessions } = history;
  const graph = baseGraph(history);
  const sorted = graph.sortTopologically();
  if (sorted.length < nodes.length) return graph.findCycle();
  const pasts = causalPasts(history, sorted);
  /** For each session and key, the transactions that wrote the key. */
  const writersOf = sessions.map((session) => {
    const writers = new Map<string, number[]>();
    for (const node of session) for (const key of nodes[node]!.writes) addToGroup(writers, key, node);
    return writers;
  });
  for (const [reader, { reads }] of nodes.entries()) {
    for (const { key, from } of reads) {
      for (let session = 0; session < sessions.length; session += 1) {
        const visible = lastUpTo(writersOf[session]!.get(key), pasts[reader]![session]!) ?? from;
        if (visible !== from) graph.add({ from: visible, to: from, kind: 'overwritten', key, reader });
      }
    }
  }
  return graph.findCycle();
}

/** Returns each transaction's vector clock: for every session, the last transaction in its causal past, or INITIAL. */
function causalPasts({ nodes, sessions }: AtomicHistory, sorted: readonly number[]): Int32Array[] {
  const sessionOf = new Map(sessions.flatMap((members, session) => members.map((node) => [node, session])));
  const pasts = nodes.map(() => new Int32Array(sessions.length));
  for (const node of sorted) {
    const { previous, reads } = nodes[node]!;
    const past = pasts[node]!;
    for (const cause of [previous, ...reads.map(({ from }) => from)]) {
      const ownSession = sessionOf.get(cause);
      for (let session = 0; session < past.length; session += 1)
        past[session] = Math.max(past[session]!, session === ownSession ? cause : pasts[cause]![session]!);
    }
  }
  return pasts;
}

/** Returns the largest number that is at most `limit`. */
function lastUpTo(ascending: readonly number[] | undefined, limit: number): number | undefined {
  if (ascending === undefined) return undefined;
  const count = countLeading(ascending.length, (at) => ascending[at]! <= limit);
  return count === 0 ? undefined : ascending[count - 1];
}
