/** Values, operations and changes of a state as short text. Operations look like those in explanations of checkers. */
import { inspect } from 'node:util';
import type { StatePath } from '@barksim/sim-core/internal';
import { shortened } from '../rendering/values.ts';

const MAX_LENGTH = 60;

export function describeValue(value: unknown, maxLength = MAX_LENGTH): string {
  if (typeof value === 'string') return shortened(JSON.stringify(value), maxLength);
  return shortened(inspect(value, { depth: 4, breakLength: Infinity, compact: true, maxArrayLength: 8 }), maxLength);
}

/** Checkers do not tell null from undefined, and call both `nil`. */
export function describeOperand(value: unknown): string {
  return value === undefined || value === null ? 'nil' : describeValue(value);
}

/** Such as `put key "x" 3` or `read path "/a" offset 0`. */
export function describeOperation(operation: unknown): string {
  if (typeof operation !== 'object' || operation === null) return describeOperand(operation);
  const { f, value, ...details } = operation as Record<string, unknown>;
  const words = Object.entries(details).map(([name, detail]) => `${name} ${describeOperand(detail)}`);
  return [
    f === undefined ? 'operation' : String(f),
    ...words,
    ...(value === undefined ? [] : [describeOperand(value)]),
  ].join(' ');
}

export interface ValueDifference {
  readonly path: StatePath;
  readonly before: unknown;
  readonly after: unknown;
}

/** A key that a program writes as a number. */
const INDEX = /^(0|[1-9]\d{0,14})$/;

/** The result for each pair of objects that a comparison has met. */
type Compared<Result> = Map<unknown, Map<unknown, Result>>;

/** Compares each pair only once, because a bug may make a state cyclic. Inside itself, a pair has the result `same`. */
function compareOnce<Result>(compared: Compared<Result>, [one, other]: unknown[], same: Result, compare: () => Result) {
  const results = compared.get(one) ?? new Map<unknown, Result>();
  if (!results.has(other)) {
    compared.set(one, results.set(other, same));
    results.set(other, compare());
  }
  return results.get(other)!;
}

/** Returns the smallest parts that differ, such as `leader`, `values["x"]` or `replicas[1].version`. */
export function changesBetween(
  before: unknown,
  after: unknown,
  compared: Compared<ValueDifference[]> = new Map(),
): ValueDifference[] {
  if (Object.is(before, after)) return [];
  const [left, right] = [entriesOf(before), entriesOf(after)];
  if (left === undefined || right === undefined) return isSameValue(before, after) ? [] : [{ path: [], before, after }];
  const keys = [...new Set([...left.keys(), ...right.keys()])] as StatePath;
  const changesAt = (key: StatePath[number]): ValueDifference[] =>
    changesBetween(left.get(key), right.get(key), compared).map((each) => ({ ...each, path: [key, ...each.path] }));
  return compareOnce(compared, [before, after], [], () => keys.flatMap(changesAt));
}

/** Compares plain data by its content. Fast for states that share their unchanged parts. */
export function isSameValue(one: unknown, other: unknown, compared: Compared<boolean> = new Map()): boolean {
  return Object.is(one, other) || compareOnce(compared, [one, other], true, () => hasSameParts(one, other, compared));
}

function hasSameParts(one: unknown, other: unknown, compared: Compared<boolean>): boolean {
  if (one instanceof Set && other instanceof Set) return isSameValue([...one], [...other], compared);
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => isSameValue(item, other[at], compared));
  const [left, right] = [entriesOf(one), entriesOf(other)];
  if (left === undefined || left.size !== right?.size) return false;
  for (const [key, value] of left) if (!right.has(key) || !isSameValue(value, right.get(key), compared)) return false;
  return true;
}

/** Whether a change matters to a reader. Ids of timers change all the time, and mean nothing. */
export function isWorthTelling(path: string): boolean {
  return !/timer$/i.test(path);
}

export function entriesOf(value: unknown): ReadonlyMap<unknown, unknown> | undefined {
  if (value instanceof Map) return value;
  if (typeof value !== 'object' || value === null || value instanceof Set) return undefined;
  return new Map(Object.entries(value).map(([key, item]) => [INDEX.test(key) ? Number(key) : key, item]));
}
