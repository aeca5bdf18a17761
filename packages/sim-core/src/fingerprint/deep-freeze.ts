/**
 * Freezes plain data completely. Strict runs freeze messages and records, so that a program that changes one later
 * throws at the line that does it. Frozen data never changes, so `digest.ts` hashes it only once.
 */

/** The completely frozen objects, each with its digest, or `NO_DIGEST` if it has not been computed. */
export const FROZEN = new WeakMap<object, number>();

/** Not an integer, so it differs from all digests. */
export const NO_DIGEST = 0.5;

/** During `deferFreezing`: the objects that count as frozen, each with what it contained then. */
let deferred: Map<object, readonly unknown[]> | undefined;

/** Freezes `value` and returns it. Calls `onFreeze` with each object that was not frozen before. */
export function deepFreeze<T>(value: T, onFreeze?: (part: object) => void): T {
  // Object.isFrozen is not enough: an object that a program froze may contain objects that are not frozen.
  if (typeof value !== 'object' || value === null || FROZEN.has(value)) return value;
  FROZEN.set(value, NO_DIGEST);
  onFreeze?.(value);
  if (deferred === undefined) freeze(value);
  else deferred.set(value, contentsOf(value));
  if (value instanceof Map) {
    for (const [key, item] of value) {
      deepFreeze(key, onFreeze);
      deepFreeze(item, onFreeze);
    }
  } else {
    for (const item of value instanceof Set ? value : Object.values(value)) deepFreeze(item, onFreeze);
  }
  return value;
}

/**
 * Calls `body`, during which `deepFreeze` only remembers its objects. If one has changed by the end, calls `body` again
 * and does freeze, so that the change throws. A change that is undone before the end goes unnoticed.
 *
 * A frozen object has another shape in V8. Code that has met both shapes stays slower, in all later runs of the thread.
 */
export function deferFreezing<T>(body: () => T): T {
  const remembered = new Map<object, readonly unknown[]>();
  const isUnchanged = (): boolean => [...remembered].every(([part, before]) => isSameList(contentsOf(part), before));
  deferred = remembered;
  try {
    const result = body();
    if (isUnchanged()) return result;
  } catch (error) {
    if (isUnchanged()) throw error;
  } finally {
    deferred = undefined;
    for (const part of remembered.keys()) FROZEN.delete(part);
  }
  return body();
}

function contentsOf(part: object): unknown[] {
  if (part instanceof Map || part instanceof Set) return [...part.keys(), ...part.values()];
  return Array.isArray(part) ? [...part] : [...Object.keys(part), ...Object.values(part)];
}

function isSameList(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.length === other.length && one.every((item, at) => Object.is(item, other[at]));
}

function freeze(part: object): void {
  // Object.freeze does not prevent the methods that change a Map or Set.
  const isCollection = part instanceof Map || part instanceof Set;
  if (isCollection && !Object.isFrozen(part)) Object.defineProperties(part, REFUSING_METHODS);
  Object.freeze(part);
}

const REFUSING_METHODS: PropertyDescriptorMap = Object.fromEntries(
  ['set', 'add', 'delete', 'clear'].map((method) => [method, { value: refuseChange, enumerable: false }]),
);

function refuseChange(): never {
  throw new TypeError('Cannot change a frozen Map or Set: it was passed to the host');
}
