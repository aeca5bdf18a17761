/**
 * Checks read committed, read atomic and causal consistency in polynomial time (Biswas and Enea 2019). Each function
 * builds a graph of the ordering constraints implied by the reads. A cycle means that the level is violated.
 */
import { addToGroup } from '../history/group-by.ts';
import { INITIAL, type AtomicHistory } from './atomic-history.ts';
import { OrderGraph, type OrderEdge } from './order-graph.ts';

/** Builds the session order and reads-from edges, which every level must respect. */
function baseGraph({ nodes, sessions }: AtomicHistory): OrderGraph {
  const graph = new OrderGraph(nodes.length);
  for (const session of sessions) {
    for (const [place, node] of session.entries())
      graph.add({ from: session[place - 1] ?? INITIAL, to: node, kind: 'session' });
  }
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
  const base = baseGraph(history).findCycle();
  if (base !== undefined) return base;
  const clocks = vectorClocks(history);
  /** For each session and key, the positions of the transactions that wrote the key. */
  const writersOf = sessions.map((session) => {
    const places = new Map<string, number[]>();
    for (const [place, node] of session.entries())
      for (const key of nodes[node]!.writes) addToGroup(places, key, place);
    return places;
  });
  const graph = baseGraph(history);
  for (let reader = 1; reader < nodes.length; reader += 1) {
    const clock = clocks[reader]!;
    for (const { key, from } of nodes[reader]!.reads) {
      for (let session = 0; session < sessions.length; session += 1) {
        const limit = session === nodes[reader]!.session ? nodes[reader]!.place - 1 : clock[session]!;
        const place = lastUpTo(writersOf[session]!.get(key), limit);
        const visible = place < 0 ? from : sessions[session]![place]!;
        if (visible !== from) graph.add({ from: visible, to: from, kind: 'overwritten', key, reader });
      }
    }
  }
  return graph.findCycle();
}

/**
 * Returns each transaction's vector clock: for every session, the position of the last transaction in its causal past
 * (including itself), or -1. Requires an acyclic graph.
 */
function vectorClocks({ nodes, sessions }: AtomicHistory): Int32Array[] {
  const clocks: Int32Array[] = [];
  clocks[INITIAL] = new Int32Array(sessions.length).fill(-1);
  const next = sessions.map(() => 0);
  let hasMoved = true;
  while (hasMoved) {
    hasMoved = false;
    for (const [number, session] of sessions.entries()) {
      while (next[number]! < session.length) {
        const node = session[next[number]!]!;
        const { reads, place } = nodes[node]!;
        if (reads.some(({ from }) => clocks[from] === undefined)) break;
        const clock = place === 0 ? new Int32Array(sessions.length).fill(-1) : clocks[session[place - 1]!]!.slice();
        for (const { from } of reads) {
          const other = clocks[from]!;
          for (let at = 0; at < clock.length; at += 1) if (other[at]! > clock[at]!) clock[at] = other[at]!;
        }
        clock[number] = place;
        clocks[node] = clock;
        next[number]! += 1;
        hasMoved = true;
      }
    }
  }
  return clocks;
}

/** Returns the largest position that is at most `limit`, or -1. `places` must be in ascending order. */
function lastUpTo(places: readonly number[] | undefined, limit: number): number {
  if (places === undefined) return -1;
  let low = 0;
  let high = places.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (places[middle]! <= limit) low = middle + 1;
    else high = middle;
  }
  return low === 0 ? -1 : places[low - 1]!;
}
