/** Formats operations the same way as the checkers do, and compares states. */
import type { StatePath } from '@barksim/sim-core/internal';
import { describeValue, isObject, toKey } from './short-values.ts';

/** If more array items than this change, as after a `shift()`, the whole array counts as one change. */
const MAX_CHANGED_ITEMS = 100;

/** Formats an operation's argument or result. As in the checkers, both null and undefined become `nil`. */
export function describeOperand(value: unknown): string {
  return value === undefined || value === null ? 'nil' : describeValue(value);
}

/**
 * Formats an operation like a function call, such as `read(path: "/a", offset: 0)`. If it only has a key and a value,
 * uses the checkers' format instead, `put key "x" 3`, so that the story matches the violation's message.
 */
export function describeOperation(operation: unknown): string {
  if (!isObject(operation)) return describeOperand(operation);
  const { f = 'operation', ...fields } = operation as Record<string, unknown>;
  const { key, value, ...others } = fields;
  const named = Object.entries(fields).map(([name, field]) => `${name}: ${describeOperand(field)}`);
  if (Object.keys(others).length > 0) return `${String(f)}(${named.join(', ')})`;
  const subject = key === undefined ? String(f) : `${String(f)} key ${describeOperand(key)}`;
  return value === undefined ? subject : `${subject} ${describeOperand(value)}`;
}

export interface ValueDifference {
  readonly path: StatePath;
  readonly before: unknown;
  readonly after: unknown;
}

/** Memoized results for the pairs of objects compared so far. */
type Compared<Result> = Map<unknown, Map<unknown, Result>>;

/** Compares each pair only once, because a bug can make a state cyclic. On a cycle, the result is `same`. */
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
  const keys = differingKeys(before, after);
  if (keys === undefined) return isSameValue(before, after) ? [] : [{ path: [], before, after }];
  const changesAt = (key: StatePath[number]): ValueDifference[] =>
    changesBetween(partAt(before, key), partAt(after, key), compared).map((each) => ({
      ...each,
      path: [key, ...each.path],
    }));
  return compareOnce(compared, [before, after], [], () => {
    const changed: ValueDifference[][] = [];
    for (const key of keys) {
      const changes = changesAt(key);
      if (changes.length > 0) changed.push(changes);
      if (changed.length > MAX_CHANGED_ITEMS && Array.isArray(after)) return [{ path: [], before, after }];
    }
    return changed.flat();
  });
}

/** Returns the keys whose values aren't identical, or undefined if either argument is a primitive or a Set. */
function differingKeys(one: unknown, other: unknown): StatePath | undefined {
  if (!isObject(one) || !isObject(other) || one instanceof Set || other instanceof Set) return undefined;
  const keysOf = (value: object): StatePath => {
    const differs = (key: StatePath[number]): boolean => partAt(one, key) !== partAt(other, key);
    if (value instanceof Map || Array.isArray(value)) return [...value.keys()].filter(differs);
    return Object.keys(value).filter(differs).map(toKey);
  };
  return [...new Set([...keysOf(one), ...keysOf(other)])];
}

function partAt(value: unknown, key: StatePath[number]): unknown {
  if (value instanceof Map) return value.get(key);
  return Object.hasOwn(value as object, key) ? (value as Record<string, unknown>)[key] : undefined;
}

/** Deep equality for plain data. Fast for states that share their unchanged parts. */
export function isSameValue(one: unknown, other: unknown, compared: Compared<boolean> = new Map()): boolean {
  return Object.is(one, other) || compareOnce(compared, [one, other], true, () => hasSameParts(one, other, compared));
}

function hasSameParts(one: unknown, other: unknown, compared: Compared<boolean>): boolean {
  if (one instanceof Set && other instanceof Set) return isSameValue([...one], [...other], compared);
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => isSameValue(item, other[at], compared));
  const keys = differingKeys(one, other);
  return keys?.every((key) => isSameValue(partAt(one, key), partAt(other, key), compared)) ?? false;
}

/** Whether a change is worth showing. Timer ids change constantly and mean nothing to a reader. */
export function isWorthShowing(path: string): boolean {
  return !/timer$/i.test(path);
}
