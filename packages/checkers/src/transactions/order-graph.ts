/**
 * Why `from` must come before `to`:
 * - `session`: they ran in this order in the same session
 * - `real-time`: `from` returned before `to` was called
 * - `reads`: `to` read the value of `key` that `from` wrote
 * - `overwritten`: both wrote `key` and are visible to `reader`, which read the value that `to` wrote
 * - `not-yet`: `from` did not see the value that `to` wrote to `key`
 * - `conflict`: both wrote `key`, so they must not overlap
 */
export type EdgeKind = 'session' | 'real-time' | 'reads' | 'overwritten' | 'not-yet' | 'conflict';

export interface OrderEdge {
  readonly from: number;
  readonly to: number;
  readonly kind: EdgeKind;
  readonly key?: string;
  readonly reader?: number;
}

/** Returns the nodes in a cycle, and the readers that its edges were derived from. */
export function nodesOfCycle(cycle: readonly OrderEdge[]): number[] {
  return cycle.flatMap(({ from, reader = from }) => [from, reader]);
}

/** A graph of ordering constraints. Unlike `ClosedOrder`, it scales to any number of nodes. */
export class OrderGraph {
  readonly #outgoing: OrderEdge[][];

  constructor(count: number) {
    this.#outgoing = Array.from({ length: count }, () => []);
  }

  add(edge: OrderEdge): void {
    this.#outgoing[edge.from]!.push(edge);
  }

  /** Returns the nodes in an order that respects the edges. Leaves out the nodes in cycles or reachable from them. */
  sortTopologically(): number[] {
    const outgoing = this.#outgoing;
    const incoming = new Int32Array(outgoing.length);
    for (const edges of outgoing) for (const { to } of edges) incoming[to]! += 1;
    const sorted = [...outgoing.keys()].filter((node) => incoming[node] === 0);
    for (const node of sorted) {
      for (const { to } of outgoing[node]!) {
        incoming[to]! -= 1;
        if (incoming[to] === 0) sorted.push(to);
      }
    }
    return sorted;
  }

  /** Returns a short cycle, if there is one. */
  findCycle(): OrderEdge[] | undefined {
    const outgoing = this.#outgoing;
    const acyclic = new Set(this.sortTopologically());
    let shortest: OrderEdge[] | undefined;
    let tries = 0;
    for (let node = 0; node < outgoing.length && tries < MAX_CYCLES_TRIED; node += 1) {
      if (acyclic.has(node)) continue;
      const cycle = shortestPath(outgoing, node, node);
      if (cycle === undefined) continue;
      tries += 1;
      if (shortest === undefined || cycle.length < shortest.length) shortest = cycle;
    }
    return shortest;
  }
}

const MAX_CYCLES_TRIED = 64;

function shortestPath(outgoing: readonly (readonly OrderEdge[])[], from: number, to: number): OrderEdge[] | undefined {
  const reachedBy = new Map<number, OrderEdge>();
  const waiting = [from];
  for (let at = 0; at < waiting.length; at += 1) {
    for (const edge of outgoing[waiting[at]!]!) {
      if (reachedBy.has(edge.to)) continue;
      reachedBy.set(edge.to, edge);
      if (edge.to === to) {
        const path = [edge];
        while (path[0]!.from !== from) path.unshift(reachedBy.get(path[0]!.from)!);
        return path;
      }
      waiting.push(edge.to);
    }
  }
  return undefined;
}

/** A graph of ordering constraints that maintains its transitive closure. Suitable for up to a few thousand nodes. */
export class ClosedOrder {
  /** The first cycle found, if any. */
  cycle: readonly OrderEdge[] | undefined;
  readonly #words: number;
  /** Bit matrix of the closure. Each row has `#words` words. */
  readonly #after: Int32Array;
  readonly #outgoing: OrderEdge[][];
  #hasGrown = false;

  constructor(count: number) {
    this.#words = (count + 31) >> 5;
    this.#after = new Int32Array(count * this.#words);
    this.#outgoing = Array.from({ length: count }, () => []);
  }

  isBefore(first: number, second: number): boolean {
    return (this.#after[first * this.#words + (second >> 5)]! & (1 << (second & 31))) !== 0;
  }

  /** Calls `addEdges` until it adds nothing new, or there is a cycle. */
  saturate(addEdges: () => void): void {
    do {
      this.#hasGrown = false;
      addEdges();
    } while (this.#hasGrown);
  }

  /** Adds the edges that keep the key's other writers from coming between a read and the write that it saw. */
  protectRead(reader: number, { key, from }: { key: string; from: number }, writers: readonly number[] = []): void {
    for (const other of writers) {
      if (other === from || other === reader) continue;
      if (this.isBefore(other, reader)) this.add({ from: other, to: from, kind: 'overwritten', key, reader });
      if (this.isBefore(from, other)) this.add({ from: reader, to: other, kind: 'not-yet', key });
    }
  }

  /** Adds an edge and updates the closure. Does nothing once a cycle has been found. */
  add(edge: OrderEdge): void {
    const { from, to } = edge;
    if (this.cycle !== undefined || this.isBefore(from, to)) return;
    this.#hasGrown = true;
    this.#outgoing[from]!.push(edge);
    if (from === to) this.cycle = [edge];
    else if (this.isBefore(to, from)) this.cycle = [...shortestPath(this.#outgoing, to, from)!, edge];
    const words = this.#words;
    const after = this.#after;
    const count = this.#outgoing.length;
    for (let node = 0; node < count; node += 1) {
      if ((node !== from && !this.isBefore(node, from)) || this.isBefore(node, to)) continue;
      for (let word = 0; word < words; word += 1) after[node * words + word]! |= after[to * words + word]!;
      after[node * words + (to >> 5)]! |= 1 << (to & 31);
    }
  }
}
