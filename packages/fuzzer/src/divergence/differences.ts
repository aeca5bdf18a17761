/** Finds the differences between two values of plain data. */
import { toPlainJson } from '@barksim/sim-core';

export interface ValueDifference {
  /** For example `log[3].term` or `votes.get("n2")`. Empty for the value itself. */
  readonly path: string;
  /** Undefined if the value does not exist. */
  readonly first: unknown;
  readonly second: unknown;
}

/** Returns the first `limit` differences. */
export function differencesBetween(first: unknown, second: unknown, limit: number): ValueDifference[] {
  const found: ValueDifference[] = [];
  compare(first, second, '', (difference) => {
    if (found.length < limit) found.push(difference);
    return found.length < limit;
  });
  return found;
}

/** Returns false to stop the comparison. */
type Report = (difference: ValueDifference) => boolean;

function compare(first: unknown, second: unknown, path: string, report: Report): boolean {
  if (Object.is(first, second)) return true;
  if (Array.isArray(first) && Array.isArray(second)) return compareItems(first, second, path, report);
  if (first instanceof Map && second instanceof Map) return compareMaps(first, second, path, report);
  if (first instanceof Set && second instanceof Set)
    return compareItems([...first], [...second], `${path}.values()`, report);
  if (isRecord(first) && isRecord(second)) return compareRecords(first, second, path, report);
  return report({ path, first: toPlainJson(first), second: toPlainJson(second) });
}

function compareItems(first: readonly unknown[], second: readonly unknown[], path: string, report: Report): boolean {
  for (let at = 0; at < Math.max(first.length, second.length); at += 1) {
    if (!compare(first[at], second[at], `${path}[${at}]`, report)) return false;
  }
  return true;
}

function compareMaps(
  first: ReadonlyMap<unknown, unknown>,
  second: ReadonlyMap<unknown, unknown>,
  path: string,
  report: Report,
): boolean {
  for (const key of new Set([...first.keys(), ...second.keys()])) {
    if (!compare(first.get(key), second.get(key), `${path}.get(${JSON.stringify(key)})`, report)) return false;
  }
  // The order of the entries matters, because programs may iterate over them.
  return compareOrder([...first.keys()], [...second.keys()], `${path}.keys()`, report);
}

function compareRecords(
  first: Record<string, unknown>,
  second: Record<string, unknown>,
  path: string,
  report: Report,
): boolean {
  for (const key of new Set([...Object.keys(first), ...Object.keys(second)])) {
    if (!compare(first[key], second[key], path === '' ? key : `${path}.${key}`, report)) return false;
  }
  return compareOrder(Object.keys(first), Object.keys(second), `Object.keys(${path})`, report);
}

function compareOrder(first: readonly unknown[], second: readonly unknown[], path: string, report: Report): boolean {
  const other = new Set(second);
  // Missing keys were reported already.
  if (first.length !== second.length || !first.every((key) => other.has(key))) return true;
  if (first.every((key, at) => Object.is(key, second[at]))) return true;
  return report({ path, first: toPlainJson(first), second: toPlainJson(second) });
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return (
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    !(value instanceof Map) &&
    !(value instanceof Set)
  );
}
