/**
 * Decides linearizability of a register in which every value is written once (Gibbons and Korach, "Testing Shared
 * Memories", SIAM J. Comput. 1997). Each read then identifies the write it saw, and no search is needed.
 *
 * A write and the reads that saw it form a cluster. In a legal order, a cluster's operations are adjacent. Cluster A
 * must come before cluster B if an operation of A returned before an operation of B was called: `firstReturn` of A is
 * less than `lastCall` of B. The history is linearizable unless
 *
 * 1. a read returned a value that was not written, or returned before the write of its value was called, or
 * 2. two clusters must each come before the other.
 *
 * The initial value is a cluster that was written before all others.
 */
import { describeValue, describeWithoutKey } from '../history/describe-operation.ts';
import { isPending, type Operation } from '../history/operation.ts';
import { contradiction, type Contradiction } from '../linearizability/value-flow.ts';
import { isWrite } from '../models/registers.ts';
import type { Specification } from '../models/specification.ts';

interface Cluster {
  readonly value: unknown;
  /** The operation that wrote the value. Undefined for the initial value. */
  readonly write: Operation | undefined;
  /** The first operation to return among the value's write and reads. Undefined for the initial value. */
  firstReturned: Operation | undefined;
  /** The last operation to be called among the value's write and reads. Undefined for an unread initial value. */
  lastCalled: Operation | undefined;
}

/** Evidence that one value preceded another: the operation `returned` finished before `called` started. */
interface Reason {
  /** An operation on the earlier value. Undefined if that is the initial value, which precedes all others. */
  readonly returned: Operation | undefined;
  readonly called: Operation | undefined;
}

/**
 * Checks the operations on one key, which must be sorted by invocation. Applies only to reads and writes of primitives,
 * where every written value is unique and differs from the initial value. A contradiction involves at most six
 * operations.
 */
export function judgeZones(
  operations: readonly Operation[],
  { initial, functions: [readName, writeName], describeState = describeValue }: Specification,
): Contradiction | 'linearizable' | 'not-applicable' {
  const clusters = new Map<unknown, Cluster>();
  clusters.set(initial, { value: initial, write: undefined, firstReturned: undefined, lastCalled: undefined });
  for (const operation of operations) {
    if (operation.f === readName && isPrimitive(operation.result)) continue;
    const value = operation.value ?? null;
    if (operation.f !== writeName || !isPrimitive(value) || clusters.has(value)) return 'not-applicable';
    clusters.set(value, { value, write: operation, firstReturned: operation, lastCalled: operation });
  }
  for (const read of operations) {
    if (isPending(read) || isWrite(read)) continue;
    const cluster = clusters.get(read.result ?? null);
    if (cluster === undefined)
      return contradiction([read], `${describeWithoutKey(read)} returned a value that was never written.`);
    const { write, firstReturned, lastCalled } = cluster;
    if (write !== undefined && read.returnedOrder < write.invokedOrder) {
      const explanation =
        `${describeWithoutKey(read)} returned a value before it was written. ` +
        `The only write of that value started later: ${describeWithoutKey(write)}.`;
      return contradiction([read, write], explanation);
    }
    if (firstReturned !== undefined && read.returnedOrder < firstReturned.returnedOrder) cluster.firstReturned = read;
    if (lastCalled === undefined || read.invokedOrder > lastCalled.invokedOrder) cluster.lastCalled = read;
  }
  const crossing = findCrossing([...clusters.values()]);
  return crossing === undefined ? 'linearizable' : explainCrossing(...crossing, describeState);
}

/** Whether `===` compares the value correctly. */
export function isPrimitive(value: unknown): boolean {
  return typeof value !== 'object' || value === null;
}

function explainCrossing(first: Cluster, second: Cluster, describeState: (value: unknown) => string): Contradiction {
  const { forth, back, witness } = fewestReasons(first, second);
  const staleRead = describeStaleRead(first, second, forth, back) ?? describeStaleRead(second, first, back, forth);
  if (staleRead !== undefined) return contradiction(witness, staleRead);
  const because = ({ returned, called }: Reason): string =>
    returned === undefined
      ? 'because it is the initial value'
      : `because ${describeWithoutKey(returned)} returned before ${describeWithoutKey(called!)} was called`;
  const one = describeState(first.value);
  const other = describeState(second.value);
  const explanation =
    `The values ${one} and ${other} were seen in contradictory orders. ` +
    `${one} must come before ${other} ${because(forth)}, ` +
    `but ${other} must come before ${one} ${because(back)}. ` +
    'Each value was written only once.';
  return contradiction(witness, explanation);
}

/**
 * Finds two values that must each come before the other. A value's zone is the interval between its `firstReturn` and
 * its `lastCall`. If `firstReturn` is earlier (a forward zone), the register must hold the value throughout. Forward
 * zones therefore can't overlap each other or contain another zone.
 */
function findCrossing(clusters: readonly Cluster[]): readonly [Cluster, Cluster] | undefined {
  const zones = clusters
    .map((cluster) => {
      const firstReturn = cluster.firstReturned?.returnedOrder ?? -Infinity;
      const lastCall = cluster.lastCalled?.invokedOrder ?? -Infinity;
      return { cluster, firstReturn, lastCall, begin: Math.min(firstReturn, lastCall) };
    })
    .sort((left, right) => left.begin - right.begin);
  /** The latest interval during which the register had to hold one value. All earlier ones have ended. */
  let forward = zones[0]!;
  for (const zone of zones.slice(1)) {
    if (forward.firstReturn < zone.lastCall && zone.firstReturn < forward.lastCall)
      return [forward.cluster, zone.cluster];
    if (zone.firstReturn < zone.lastCall) forward = zone;
  }
  return undefined;
}

/** Describes the most common conflict: an old value was read after it had been overwritten. */
function describeStaleRead(older: Cluster, newer: Cluster, forth: Reason, back: Reason): string | undefined {
  const isOverwritten = forth.returned === older.write && (forth.called ?? newer.write) === newer.write;
  if (!isOverwritten || back.called === undefined || back.called === older.write) return undefined;
  const origin =
    older.write === undefined ? 'the initial value' : `the value written by ${describeWithoutKey(older.write)}`;
  const sentences = [
    `${describeWithoutKey(back.called)} is a stale read.`,
    `It returned ${origin}, which had already been overwritten by ${describeWithoutKey(newer.write!)}.`,
  ];
  if (back.returned !== newer.write)
    sentences.push(`The new value had already been read by ${describeWithoutKey(back.returned!)}.`);
  return sentences.join(' ');
}

/** Picks evidence that each of two values precedes the other, involving as few operations as possible. */
function fewestReasons(first: Cluster, second: Cluster): { forth: Reason; back: Reason; witness: Operation[] } {
  const candidates = reasons(first, second).flatMap((forth) =>
    reasons(second, first).map((back) => {
      const involved = [first.write, second.write, forth.returned, forth.called, back.returned, back.called];
      return { forth, back, witness: [...new Set(involved.filter((operation) => operation !== undefined))] };
    }),
  );
  return candidates.reduce((best, candidate) => (candidate.witness.length < best.witness.length ? candidate : best));
}

function reasons(before: Cluster, after: Cluster): Reason[] {
  if (before.write === undefined) return [{ returned: undefined, called: undefined }];
  return [before.write, before.firstReturned!].flatMap((returned) =>
    [after.write, after.lastCalled]
      .filter((called) => called !== undefined && returned.returnedOrder < called.invokedOrder)
      .map((called) => ({ returned, called })),
  );
}
