/** Computes a structural diff of two plain-data values. */
import { toPlainJson } from '@barksim/sim-core';

export interface ValueDifference {
  /** The path to the difference, such as `log[3].term` or `votes.get("n2")`. Empty for the root. */
  readonly path: string;
  /** The value on each side, or undefined if it is missing there. */
  readonly first: unknown;
  readonly second: unknown;
}

export function differencesBetween(first: unknown, second: unknown, limit: number): ValueDifference[] {
  return compare(first, second, '').take(limit).toArray();
}

function* compare(first: unknown, second: unknown, path: string): Generator<ValueDifference> {
  if (Object.is(first, second)) return;
  if (Array.isArray(first) && Array.isArray(second)) {
    for (let at = 0; at < Math.max(first.length, second.length); at += 1)
      yield* compare(first[at], second[at], `${path}[${at}]`);
  } else if (first instanceof Set && second instanceof Set) {
    yield* compare([...first], [...second], `${path}.values()`);
  } else if (first instanceof Map && second instanceof Map) {
    for (const key of new Set([...first.keys(), ...second.keys()]))
      yield* compare(first.get(key), second.get(key), `${path}.get(${JSON.stringify(key)})`);
    yield* compareOrder([...first.keys()], [...second.keys()], `${path}.keys()`);
  } else if (isRecord(first) && isRecord(second)) {
    for (const key of new Set([...Object.keys(first), ...Object.keys(second)]))
      yield* compare(first[key], second[key], path === '' ? key : `${path}.${key}`);
    yield* compareOrder(Object.keys(first), Object.keys(second), `Object.keys(${path})`);
  } else {
    yield { path, first: toPlainJson(first), second: toPlainJson(second) };
  }
}

/** Reports keys that differ only in their order, which programs can observe by iterating. */
function compareOrder(first: readonly unknown[], second: readonly unknown[], path: string): ValueDifference[] {
  const other = new Set(second);
  const hasSameKeys = first.length === second.length && first.every((key) => other.has(key));
  if (!hasSameKeys || first.every((key, at) => Object.is(key, second[at]))) return [];
  return [{ path, first: toPlainJson(first), second: toPlainJson(second) }];
}

function isRecord(value: unknown): value is Record<string, unknown> {
  const isCollection = Array.isArray(value) || value instanceof Map || value instanceof Set;
  return typeof value === 'object' && value !== null && !isCollection;
}
