/**
 * Finds cycles in Adya's dependency graph (1999) and names them as Elle does (Kingsbury and Alvaro, VLDB 2020):
 *
 * | name | dependencies in the cycle |
 * |---|---|
 * | G0 | write-write |
 * | G1c | write-write, write-read |
 * | G-single | exactly one read-write, which is called an anti-dependency |
 * | G-nonadjacent | several anti-dependencies, but no two in a row |
 * | G2-item | any |
 *
 * A `-process` or `-realtime` suffix means that the cycle also relies on session order or real-time order.
 */

/** Bit flags for the kinds of dependency. */
export const WRITE_WRITE = 1;
export const WRITE_READ = 2;
export const READ_WRITE = 4;
export const PROCESS = 8;
export const REAL_TIME = 16;
const ALL_KINDS = WRITE_WRITE | WRITE_READ | READ_WRITE | PROCESS | REAL_TIME;

/** An edge that requires transaction `from` to come before `to`. */
export interface Dependency {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  /** The key and value that cause the dependency. Empty for session and real-time edges. */
  readonly about: string;
}

export interface NamedCycle {
  readonly anomaly: string;
  readonly edges: readonly Dependency[];
}

const SHAPES = ['G0', 'G1c', 'G-single', 'G-nonadjacent', 'G2-item'] as const;
const ORDERS = [
  ['', 0],
  ['-process', PROCESS],
  ['-realtime', PROCESS | REAL_TIME],
] as const;

export class DependencyGraph {
  readonly #outgoing: Dependency[][];
  #kinds = 0;
  #visits = 0;

  constructor(count: number) {
    this.#outgoing = Array.from({ length: count }, () => []);
  }

  add(dependency: Dependency): void {
    if (dependency.from === dependency.to) return;
    this.#kinds |= dependency.kind;
    this.#outgoing[dependency.from]!.push(dependency);
  }

  /** Returns one short cycle per kind of anomaly, preferring cycles without session or real-time edges. */
  namedCycles(): NamedCycle[] {
    const found: NamedCycle[] = [];
    if (this.#components(ALL_KINDS) === undefined) return found;
    for (const shape of SHAPES) {
      for (const [suffix, orders] of ORDERS) {
        if (suffix !== '' && (this.#kinds & orders) === 0) continue;
        const edges = this.#findShape(shape, orders);
        if (edges === undefined) continue;
        found.push({ anomaly: `${shape}${suffix}`, edges });
        break;
      }
    }
    if (found.length > 0) return found;
    const edges = this.#shortest(ALL_KINDS, ALL_KINDS, ALL_KINDS, 'any');
    return edges === undefined ? [] : [{ anomaly: 'G2-item-realtime', edges }];
  }

  #findShape(shape: (typeof SHAPES)[number], orders: number): Dependency[] | undefined {
    const writes = WRITE_WRITE | orders;
    const reads = writes | WRITE_READ;
    switch (shape) {
      case 'G0':
        return this.#shortest(writes, WRITE_WRITE, writes, 'any');
      case 'G1c':
        return this.#shortest(reads, WRITE_READ, reads, 'any');
      case 'G-single':
        return this.#shortest(reads | READ_WRITE, READ_WRITE, reads, 'any');
      case 'G-nonadjacent':
        return this.#shortest(reads | READ_WRITE, READ_WRITE, reads | READ_WRITE, 'apart');
      case 'G2-item':
        return this.#shortest(reads | READ_WRITE, READ_WRITE, reads | READ_WRITE, 'adjacent');
    }
  }

  /**
   * Finds a short cycle that starts with a `first` edge and continues with `rest` edges. Searches only inside the
   * strongly connected components formed by `within` edges. All three are bit masks of dependency kinds.
   */
  #shortest(within: number, first: number, rest: number, manner: Manner): Dependency[] | undefined {
    const component = this.#components(within);
    if (component === undefined) return undefined;
    let best: Dependency[] | undefined;
    let tries = 0;
    this.#visits = 0;
    for (const edges of this.#outgoing) {
      for (const edge of edges) {
        if (this.#visits > MAX_VISITS) return best;
        if ((edge.kind & first) === 0 || component[edge.from] !== component[edge.to]) continue;
        const path = this.#pathBack(edge, rest, manner, component);
        if (path === undefined) continue;
        if (best === undefined || path.length + 1 < best.length) best = [edge, ...path];
        tries += 1;
        if (best.length <= 2 || tries >= MAX_CYCLES_TRIED) return best;
      }
    }
    return best;
  }

  /**
   * Searches breadth-first from the edge's target back to its source. Each search state is a node plus two bits:
   * whether it was reached by an anti-dependency, and whether the path already satisfies `manner`.
   */
  #pathBack(edge: Dependency, rest: number, manner: Manner, component: Int32Array): Dependency[] | undefined {
    const start = edge.to * 4 + (manner === 'any' ? 2 : 1);
    const reachedBy = new Map<number, { readonly via: Dependency; readonly before: number }>();
    const seen = new Set([start]);
    const waiting = [start];
    for (let at = 0; at < waiting.length; at += 1) {
      const state = waiting[at]!;
      const afterAnti = (state & 1) !== 0;
      for (const next of this.#outgoing[state >> 2]!) {
        this.#visits += 1;
        if ((next.kind & rest) === 0 || component[next.to] !== component[edge.from]) continue;
        const isAnti = manner !== 'any' && (next.kind & READ_WRITE) !== 0;
        if (manner === 'apart' && isAnti && afterAnti) continue;
        const isMet = (state & 2) !== 0 || (isAnti && (manner === 'apart' || afterAnti));
        if (next.to === edge.from) {
          const closes = manner === 'apart' ? isMet && !isAnti : isMet || isAnti;
          if (closes) return unwind(next, state, reachedBy);
        }
        const reached = next.to * 4 + (isAnti ? 1 : 0) + (isMet ? 2 : 0);
        if (seen.has(reached)) continue;
        seen.add(reached);
        reachedBy.set(reached, { via: next, before: state });
        waiting.push(reached);
      }
    }
    return undefined;
  }

  /** Labels each node with its strongly connected component (Tarjan). Returns undefined if there are no cycles. */
  #components(kinds: number): Int32Array | undefined {
    const outgoing = this.#outgoing;
    const count = outgoing.length;
    const component = new Int32Array(count).fill(-1);
    const index = new Int32Array(count).fill(-1);
    const low = new Int32Array(count);
    const onStack = new Uint8Array(count);
    const cursor = new Int32Array(count);
    const stack: number[] = [];
    const path: number[] = [];
    let counter = 0;
    let parts = 0;
    let hasCycle = false;
    for (let root = 0; root < count; root += 1) {
      if (index[root] !== -1) continue;
      path.push(root);
      while (path.length > 0) {
        const node = path[path.length - 1]!;
        if (index[node] === -1) {
          index[node] = low[node] = counter;
          counter += 1;
          stack.push(node);
          onStack[node] = 1;
        }
        const edges = outgoing[node]!;
        let descended = false;
        while (cursor[node]! < edges.length) {
          const { to, kind } = edges[cursor[node]!]!;
          cursor[node]! += 1;
          if ((kind & kinds) === 0) continue;
          if (index[to] === -1) {
            path.push(to);
            descended = true;
            break;
          }
          if (onStack[to] === 1 && index[to]! < low[node]!) low[node] = index[to]!;
        }
        if (descended) continue;
        path.pop();
        const parent = path[path.length - 1];
        if (parent !== undefined && low[node]! < low[parent]!) low[parent] = low[node]!;
        if (low[node] !== index[node]) continue;
        let member: number;
        let size = 0;
        do {
          member = stack.pop()!;
          onStack[member] = 0;
          component[member] = parts;
          size += 1;
        } while (member !== node);
        if (size > 1) hasCycle = true;
        parts += 1;
      }
    }
    return hasCycle ? component : undefined;
  }
}

/**
 * Condition on the anti-dependencies of a cycle:
 * - `apart`: at least two, but no two in a row
 * - `adjacent`: two in a row
 */
type Manner = 'any' | 'apart' | 'adjacent';

const MAX_CYCLES_TRIED = 2000;
/** Maximum number of edges to visit per kind of anomaly. */
const MAX_VISITS = 20_000_000;

function unwind(
  last: Dependency,
  state: number,
  reachedBy: ReadonlyMap<number, { readonly via: Dependency; readonly before: number }>,
): Dependency[] {
  const path = [last];
  for (let step = reachedBy.get(state); step !== undefined; step = reachedBy.get(step.before)) path.unshift(step.via);
  return path;
}

/**
 * Adds an edge to each transaction from those that returned before it was called, skipping edges implied by
 * transitivity. `spans` is indexed by node, and an unknown return time is Infinity.
 */
export function addRealTime(
  graph: DependencyGraph,
  spans: readonly { readonly invokedOrder: number; readonly returnedOrder: number }[],
): void {
  const moments = spans.flatMap(({ invokedOrder, returnedOrder }, node) => {
    const begin = { order: invokedOrder, isEnd: false, node };
    return returnedOrder === Infinity ? [begin] : [begin, { order: returnedOrder, isEnd: true, node }];
  });
  moments.sort((left, right) => left.order - right.order || Number(left.isEnd) - Number(right.isEnd));
  let lastEnded: number[] = [];
  const follows = new Map<number, readonly number[]>();
  for (const { isEnd, node } of moments) {
    if (isEnd) {
      const earlier = follows.get(node)!;
      lastEnded = [...lastEnded.filter((other) => !earlier.includes(other)), node];
      continue;
    }
    follows.set(node, lastEnded);
    for (const other of lastEnded) graph.add({ from: other, to: node, kind: REAL_TIME, about: '' });
  }
}
