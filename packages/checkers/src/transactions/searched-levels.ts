/**
 * Checks the isolation levels that require a serial order: prefix, snapshot isolation, serializable and strict
 * serializable. These problems are NP-complete (Biswas and Enea 2019).
 *
 * 1. Each transaction becomes one unit. Under prefix consistency and snapshot isolation it becomes two, because its
 *    reads can take effect before its writes.
 * 2. The edges implied by the reads are added until a fixed point is reached. A cycle means that the level is violated.
 * 3. If there is no cycle, a search looks for a serial order of the units in which every read sees the latest write.
 */
import { addToGroup } from '../history/add-to-group.ts';
import { INITIAL, type AtomicHistory } from './atomic-history.ts';
import { ClosedOrder, type OrderEdge } from './order-graph.ts';
import { SerialSearch, type SerialUnit } from './serial-order.ts';

export type SearchedLevel = 'prefix' | 'snapshot isolation' | 'serializable' | 'strict serializable';

export interface LevelOutcome {
  readonly holds: 'yes' | 'no' | 'unknown';
  /** The cycle that proves the violation. Undefined if it took a search to find the violation. */
  readonly cycle?: readonly OrderEdge[] | undefined;
  readonly steps: number;
}

interface Unit extends Pick<SerialUnit, 'previous' | 'reads' | 'writes'> {
  /** The transaction's index in `AtomicHistory.nodes`. */
  readonly node: number;
  /** The index of the transaction's first unit. It has two if its reads and writes are ordered separately. */
  readonly start: number;
}

/**
 * The size limit for a history, because time and memory grow quadratically. A transaction counts as one unit, or as two
 * if its reads and writes are ordered separately.
 */
export const MAX_UNITS = 4000;
const HOLDS = { found: 'yes', none: 'no', 'out-of-steps': 'unknown' } as const;

export function searchLevel(history: AtomicHistory, level: SearchedLevel, maxSteps: number): LevelOutcome {
  const locksWrites = level === 'snapshot isolation';
  const units = unitsOf(history, locksWrites || level === 'prefix');
  if (units.length > MAX_UNITS) return { holds: 'unknown', steps: 0 };
  const order = baseOrder(units);
  if (level === 'strict serializable') addRealTime(order, units, history);
  saturate(order, units, locksWrites);
  if (order.cycle !== undefined) return { holds: 'no', cycle: inNodes(order.cycle, units), steps: 0 };

  const indexes = [...units.keys()];
  // A unit only needs its last predecessor in each session, because session order implies the others.
  const isLastBefore = (other: number, index: number): boolean => {
    const isImplied = units[other + 1]?.previous === other && order.isBefore(other + 1, index);
    return !isImplied && order.isBefore(other, index);
  };
  const search = new SerialSearch(
    (locksWrites ? withLocks(units, history) : units).map((unit, index) => ({
      ...unit,
      // If the level requires real-time order, `predecessors` already enforces it.
      invokedOrder: 0,
      returnedOrder: Infinity,
      predecessors: indexes.filter((other) => isLastBefore(other, index)),
    })),
  );
  const outcome = search.run(maxSteps);
  return { holds: HOLDS[outcome], steps: search.steps };
}

function unitsOf({ nodes, sessions }: AtomicHistory, mayReadEarlier: boolean): Unit[] {
  const units: Unit[] = [{ node: INITIAL, start: INITIAL, previous: INITIAL, reads: [], writes: [] }];
  /** For each transaction, the index in `units` of the part that does its writes. */
  const writing = [INITIAL];
  for (const node of sessions.flat()) {
    const { previous, reads, writes } = nodes[node]!;
    const start = units.length;
    const whole = { node, start, previous: writing[previous]!, reads, writes: [...writes] };
    const isSplit = mayReadEarlier && reads.length > 0 && writes.size > 0;
    if (isSplit) units.push({ ...whole, writes: [] }, { ...whole, previous: start, reads: [] });
    else units.push(whole);
    writing[node] = units.length - 1;
  }
  return units.map((unit) => ({ ...unit, reads: unit.reads.map(({ key, from }) => ({ key, from: writing[from]! })) }));
}

/** Builds the session order and reads-from edges. */
function baseOrder(units: readonly Unit[]): ClosedOrder {
  const order = new ClosedOrder(units.length);
  for (const [to, { previous }] of units.entries())
    if (to !== INITIAL) order.add({ from: previous, to, kind: 'session' });
  for (const [to, { reads }] of units.entries())
    for (const { key, from } of reads) order.add({ from, to, kind: 'reads', key });
  return order;
}

/** Orders each transaction after those that returned before it started. Requires one unit per transaction. */
function addRealTime(order: ClosedOrder, units: readonly Unit[], { nodes }: AtomicHistory): void {
  const byNode = units.slice(1).sort((left, right) => left.node - right.node);
  for (const first of byNode) {
    for (const second of byNode) {
      const isBefore = nodes[first.node]!.transaction!.returnedOrder < nodes[second.node]!.transaction!.invokedOrder;
      if (isBefore) order.add({ from: first.start, to: second.start, kind: 'real-time' });
    }
  }
}

function saturate(order: ClosedOrder, units: readonly Unit[], locksWrites: boolean): void {
  const writersOf = new Map<string, number[]>();
  for (const [unit, { writes }] of units.entries()) for (const key of writes) addToGroup(writersOf, key, unit);
  order.saturate(() => {
    for (const [reader, { reads }] of units.entries())
      for (const read of reads) order.protectRead(reader, read, writersOf.get(read.key));
    if (!locksWrites) return;
    for (const [key, writers] of writersOf) separateWriters(order, units, key, writers);
  });
}

/** Adds edges that prevent transactions that write the same key from overlapping. */
function separateWriters(order: ClosedOrder, units: readonly Unit[], key: string, writers: readonly number[]): void {
  for (const first of writers) {
    for (const second of writers) {
      if (first !== second && order.isBefore(units[first]!.start, second))
        order.add({ from: first, to: units[second]!.start, kind: 'conflict', key });
    }
  }
}

/**
 * Ensures that transactions that write the same key don't overlap in the order that the search finds. A transaction's
 * read phase writes a dummy lock for each such key, and its write phase reads them back, so no other writer can come in
 * between.
 */
function withLocks(units: readonly Unit[], { nodes }: AtomicHistory): Unit[] {
  return units.map((unit, index) => {
    const locks = Array.from(nodes[unit.node]!.writes, (key) => `lock ${key}`);
    if (index === unit.start) return { ...unit, writes: [...unit.writes, ...locks] };
    return { ...unit, reads: locks.map((key) => ({ key, from: unit.start })) };
  });
}

function inNodes(cycle: readonly OrderEdge[], units: readonly Unit[]): OrderEdge[] {
  return cycle
    .map((edge) => ({
      ...edge,
      from: units[edge.from]!.node,
      to: units[edge.to]!.node,
      ...(edge.reader === undefined ? {} : { reader: units[edge.reader]!.node }),
    }))
    .filter((edge) => edge.from !== edge.to);
}
