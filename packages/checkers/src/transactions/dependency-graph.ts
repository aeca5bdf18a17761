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
import { isPending } from '../history/operation.ts';
import { nameOf, type Anomaly, type Transaction } from './transaction.ts';

/** Bit flags for the kinds of dependency. */
export const WRITE_WRITE = 1;
export const WRITE_READ = 2;
export const READ_WRITE = 4;
const PROCESS = 8;
const REAL_TIME = 16;
const DATA = WRITE_WRITE | WRITE_READ | READ_WRITE;
const ALL_KINDS = DATA | PROCESS | REAL_TIME;

const VERBS: Readonly<Record<number, string>> = {
  [WRITE_WRITE]: 'overwrote',
  [WRITE_READ]: 'read from',
  [READ_WRITE]: 'overwrote what was read by',
  [PROCESS]: 'ran in the same session after',
  [REAL_TIME]: 'started after the end of',
};

/** Says that `later` follows `earlier` in a list. Without `earlier`, it follows everything that a read returned. */
export interface ListStep {
  readonly list: string;
  readonly earlier?: string | undefined;
  readonly later: string;
  /** The index of `later` in the list. */
  readonly place: number;
  /** Whether no read shows `later`, so that it can only follow the whole list. */
  readonly isUnseen: boolean;
}

/** An edge that requires transaction `from` to come before `to`. */
interface Dependency {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  /** The key and value that cause the dependency. Empty for session and real-time edges. */
  readonly cause: string | ListStep;
}

/** The kinds of cycle. Each starts with a `first` edge and continues with `rest` edges. */
const SHAPES = [
  { name: 'G0', first: WRITE_WRITE, rest: WRITE_WRITE, manner: 'any' },
  { name: 'G1c', first: WRITE_READ, rest: WRITE_WRITE | WRITE_READ, manner: 'any' },
  { name: 'G-single', first: READ_WRITE, rest: WRITE_WRITE | WRITE_READ, manner: 'any' },
  { name: 'G-nonadjacent', first: READ_WRITE, rest: DATA, manner: 'apart' },
  { name: 'G2-item', first: READ_WRITE, rest: DATA, manner: 'adjacent' },
] as const;
const ORDERS = [
  ['', 0],
  ['-process', PROCESS],
  ['-realtime', PROCESS | REAL_TIME],
] as const;

/** Each node is a transaction's index in the history. */
export class DependencyGraph {
  readonly #transactions: readonly Transaction[];
  readonly #outgoing: Dependency[][];
  #kinds = 0;
  #visits = 0;
  #maxVisits = 0;

  constructor(transactions: readonly Transaction[]) {
    this.#transactions = transactions;
    this.#outgoing = transactions.map(() => []);
  }

  /** Adds an edge, unless one of its transactions is unknown. */
  add(from: number | undefined, to: number | undefined, kind: number, cause: string | ListStep = ''): void {
    if (from === undefined || to === undefined || from === to) return;
    this.#kinds |= kind;
    this.#outgoing[from]!.push({ from, to, kind, cause });
  }

  /** Orders each transaction after its session's earlier ones, unless they overlap or may have committed late. */
  addSessionOrder(): void {
    const transactions = this.#transactions;
    /** For each session, the committed transactions that no other committed one follows yet. */
    const latest = new Map<number | string, number[]>();
    const follows = new Map<number, readonly number[]>();
    for (const [node, { session, outcome, invokedOrder }] of transactions.entries()) {
      if (outcome === 'aborted') continue;
      // A client may have several transactions in progress. Without timestamps, we assume that it doesn't.
      const hasEnded = (other: number): boolean =>
        isPending(transactions[other]!) || transactions[other]!.returnedOrder <= invokedOrder;
      const candidates = latest.get(session) ?? [];
      const earlier = [...new Set(candidates.flatMap((other) => (hasEnded(other) ? other : follows.get(other)!)))];
      for (const other of earlier) this.add(other, node, PROCESS);
      follows.set(node, earlier);
      if (outcome === 'committed') latest.set(session, [...candidates.filter((other) => !hasEnded(other)), node]);
    }
  }

  /** Orders each transaction after those that committed before it started. Skips edges that other edges imply. */
  addRealTimeOrder(): void {
    const moments = this.#transactions.flatMap(({ outcome, invokedOrder, returnedOrder }, node) => {
      const begin = { order: invokedOrder, isEnd: false, node };
      const hasEnded = outcome === 'committed' && returnedOrder !== Infinity;
      return hasEnded ? [begin, { order: returnedOrder, isEnd: true, node }] : [begin];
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
      for (const other of lastEnded) this.add(other, node, REAL_TIME);
    }
  }

  /**
   * Returns one short cycle per kind of anomaly, preferring cycles without session or real-time edges. With `isQuick`,
   * a large graph may yield fewer kinds, but still some cycle if it has any.
   */
  findCycles(isQuick: boolean): Anomaly[] {
    this.#maxVisits = MAX_VISITS[isQuick ? 'quick' : 'thorough'];
    if (this.#components(ALL_KINDS) === undefined) return [];
    const found = SHAPES.flatMap(({ name, first, rest, manner }) => {
      for (const [suffix, orders] of ORDERS) {
        if (suffix !== '' && (this.#kinds & orders) === 0) continue;
        const edges = this.#shortest(first, rest | orders, manner);
        if (edges !== undefined) return [this.#explain(name + suffix, edges)];
      }
      return [];
    });
    if (found.length > 0) return found;
    const edges = this.#shortest(ALL_KINDS, ALL_KINDS, 'any');
    return edges === undefined ? [] : [this.#explain('G2-item-realtime', edges)];
  }

  #explain(name: string, cycle: readonly Dependency[]): Anomaly {
    const all = this.#transactions;
    const edges: Dependency[] = [];
    for (const edge of cycle) {
      const joined = edges.length > 0 ? this.#join(edges.at(-1)!, edge) : undefined;
      if (joined !== undefined) edges.pop();
      edges.push(joined ?? edge);
    }
    const reasons = edges.map((edge) => describeEdge(edge, nameOf(all[edge.from]!), nameOf(all[edge.to]!)));
    const explanation = `${name}: the transactions form a cycle. ${reasons.join('; ')}.`;
    return { name, transactions: edges.map(({ from }) => all[from]!), explanation };
  }

  /** Joins two edges along a transitive order, so that an explanation skips the transaction between them. */
  #join(one: Dependency, next: Dependency): Dependency | undefined {
    const { from, cause } = one;
    const { to } = next;
    if (from === to) return undefined;
    if (((one.kind | next.kind) & DATA) === 0) {
      const kind = one.kind === PROCESS && next.kind === PROCESS ? PROCESS : REAL_TIME;
      const isOrdered = this.#transactions[from]!.returnedOrder < this.#transactions[to]!.invokedOrder;
      return kind === PROCESS || isOrdered ? { from, to, kind, cause } : undefined;
    }
    if (typeof cause === 'string' || typeof next.cause === 'string') return undefined;
    // A transaction may have appended to the list several times.
    const followsList = next.kind === WRITE_WRITE && next.cause.list === cause.list && next.cause.place > cause.place;
    return followsList ? { ...one, to, cause: { ...next.cause, earlier: cause.earlier } } : undefined;
  }

  /** Finds a short cycle that starts with a `first` edge and continues with `rest` edges. Both are bit masks. */
  #shortest(first: number, rest: number, manner: Manner): Dependency[] | undefined {
    const component = this.#components(first | rest);
    if (component === undefined) return undefined;
    let best: Dependency[] | undefined;
    let tries = 0;
    this.#visits = 0;
    for (const edges of this.#outgoing) {
      for (const edge of edges) {
        if (this.#visits > this.#maxVisits) return best;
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
    // The map is also the queue, because iterating over a Map visits the entries that are added along the way.
    const paths = new Map<number, Path | undefined>([[start, undefined]]);
    for (const [state, before] of paths) {
      const afterAnti = (state & 1) !== 0;
      for (const next of this.#outgoing[state >> 2]!) {
        this.#visits += 1;
        if ((next.kind & rest) === 0 || component[next.to] !== component[edge.from]) continue;
        const isAnti = manner !== 'any' && (next.kind & READ_WRITE) !== 0;
        if (manner === 'apart' && isAnti && afterAnti) continue;
        const isMet = (state & 2) !== 0 || (isAnti && (manner === 'apart' || afterAnti));
        if (next.to === edge.from) {
          const closes = manner === 'apart' ? isMet && !isAnti : isMet || isAnti;
          if (closes) return edgesOf({ last: next, before });
        }
        const reached = next.to * 4 + (isAnti ? 1 : 0) + (isMet ? 2 : 0);
        if (!paths.has(reached)) paths.set(reached, { last: next, before });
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
    const cursor = new Int32Array(count);
    const stack: number[] = [];
    const path: number[] = [];
    let counter = 0;
    let hasCycle = false;
    for (let root = 0; root < count; root += 1) {
      if (index[root] !== -1) continue;
      path.push(root);
      while (path.length > 0) {
        const node = path.at(-1)!;
        if (index[node] === -1) {
          index[node] = low[node] = counter;
          counter += 1;
          stack.push(node);
        }
        const edge = outgoing[node]![cursor[node]!];
        if (edge === undefined) {
          path.pop();
          if (low[node] !== index[node]) continue;
          hasCycle ||= stack.at(-1) !== node;
          while (component[node] === -1) component[stack.pop()!] = node;
        } else if ((edge.kind & kinds) !== 0 && index[edge.to] === -1) {
          // The cursor stays, so that the edge is visited again after its target.
          path.push(edge.to);
        } else {
          if ((edge.kind & kinds) !== 0 && component[edge.to] === -1) low[node] = Math.min(low[node]!, low[edge.to]!);
          cursor[node]! += 1;
        }
      }
    }
    return hasCycle ? component : undefined;
  }
}

function describeEdge({ kind, cause }: Dependency, from: string, to: string): string {
  if (typeof cause === 'string') return `${to} ${VERBS[kind]} ${from}${cause === '' ? '' : ` (${cause})`}`;
  const { list, earlier, later, isUnseen } = cause;
  if (earlier === undefined) return `${from} read ${list} without ${to}'s ${later}`;
  if (isUnseen) return `${list} has ${from}'s ${earlier}, but not ${to}'s ${later}`;
  return `${list} has ${from}'s ${earlier} before ${to}'s ${later}`;
}

/**
 * Condition on the anti-dependencies of a cycle:
 * - `apart`: at least two, but no two in a row
 * - `adjacent`: two in a row
 */
type Manner = 'any' | 'apart' | 'adjacent';

const MAX_CYCLES_TRIED = 2000;
/** Maximum number of edges to visit per kind of anomaly. */
const MAX_VISITS = { thorough: 20_000_000, quick: 50_000 };

interface Path {
  readonly last: Dependency;
  readonly before: Path | undefined;
}

function edgesOf(path: Path): Dependency[] {
  const edges: Dependency[] = [];
  for (let rest: Path | undefined = path; rest !== undefined; rest = rest.before) edges.push(rest.last);
  return edges.reverse();
}
