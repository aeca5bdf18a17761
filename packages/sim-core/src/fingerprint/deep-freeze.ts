/**
 * Deep-freezes plain data. Strict runs freeze messages and records, so a program that mutates one throws at the
 * offending line. Frozen data never changes, so `digest.ts` only needs to hash it once.
 */

/**
 * Maps each deep-frozen object to its cached hash, or to `NO_DIGEST` until that is computed. During `deferFreezing`, it
 * also contains the objects that were snapshotted instead.
 */
export const FROZEN = new WeakMap<object, number>();

/** Marks a digest that hasn't been computed yet. It isn't an integer, so it can't collide with a real digest. */
export const NO_DIGEST = 0.5;

/** During `deferFreezing`, maps each object that is treated as frozen to a snapshot of its contents. */
let deferred: Map<object, readonly unknown[]> | undefined;

/** Caps the number of snapshots, to limit memory use in long runs. Any further objects are frozen immediately. */
const MAX_DEFERRED = 200_000;

/** Freezes `value` and returns it. Calls `onFreeze` with each object that was not frozen before. */
export function deepFreeze<T>(value: T, onFreeze?: (part: object) => void): T {
  // Object.isFrozen is not enough: an object that a program froze may contain objects that are not frozen.
  if (typeof value !== 'object' || value === null || FROZEN.has(value)) return value;
  FROZEN.set(value, NO_DIGEST);
  onFreeze?.(value);
  if (deferred === undefined || deferred.size === MAX_DEFERRED) freeze(value);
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
 * Calls `body` in a mode where `deepFreeze` snapshots objects instead of freezing them. If any of them changed,
 * restores them and calls `body` again with real freezing, so that the mutation throws. A change that `body` reverts
 * itself goes unnoticed.
 *
 * This exists because freezing changes an object's shape in V8, and code compiled for both shapes stays slower in all
 * later runs.
 */
export function deferFreezing<T>(body: () => T): T {
  const remembered = new Map<object, readonly unknown[]>();
  deferred = remembered;
  try {
    const result = body();
    if (!undoChanges(remembered)) return result;
  } catch (error) {
    if (!undoChanges(remembered)) throw error;
  } finally {
    deferred = undefined;
    for (const part of remembered.keys()) FROZEN.delete(part);
  }
  return body();
}

/**
 * Restores objects from their snapshots, and returns whether any had changed. If they weren't restored, a rerun would
 * find a module-level object already mutated and might not mutate it again.
 */
function undoChanges(remembered: ReadonlyMap<object, readonly unknown[]>): boolean {
  let hasChanged = false;
  for (const [part, before] of remembered) {
    if (isSameList(contentsOf(part), before)) continue;
    hasChanged = true;
    restore(part, before);
  }
  return hasChanged;
}

function restore(part: object, contents: readonly unknown[]): void {
  if (Array.isArray(part)) return void Object.assign(part, contents, { length: contents.length });
  const count = contents.length / 2;
  if (part instanceof Map || part instanceof Set) part.clear();
  else for (const key of Object.keys(part)) Reflect.deleteProperty(part, key);
  for (const [at, key] of contents.slice(0, count).entries()) {
    if (part instanceof Map) part.set(key, contents[count + at]);
    else if (part instanceof Set) part.add(key);
    else Reflect.set(part, key as string, contents[count + at]);
  }
}

/** Returns the items of an array. For other objects, returns the keys and then the values. */
function contentsOf(part: object): unknown[] {
  if (part instanceof Map || part instanceof Set) return [...part.keys(), ...part.values()];
  return Array.isArray(part) ? [...part] : [...Object.keys(part), ...Object.values(part)];
}

function isSameList(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.length === other.length && one.every((item, at) => Object.is(item, other[at]));
}

function freeze(part: object): void {
  // Object.freeze doesn't block the mutating methods of a Map or Set.
  const isCollection = part instanceof Map || part instanceof Set;
  if (isCollection && !Object.isFrozen(part)) Object.defineProperties(part, REFUSING_METHODS);
  Object.freeze(part);
}

const REFUSING_METHODS: PropertyDescriptorMap = Object.fromEntries(
  ['set', 'add', 'delete', 'clear'].map((method) => [method, { value: refuseChange, enumerable: false }]),
);

function refuseChange(): never {
  throw new TypeError('Cannot change a frozen Map or Set: it was sent, stored or shared, so change a copy');
}
