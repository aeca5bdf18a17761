/**
 * Freezes plain data completely. Strict runs freeze messages and records, so that a program that changes one later
 * throws at the line that does it. Frozen data never changes, so `digest.ts` hashes it only once.
 */

/**
 * The completely frozen objects, each with its digest, or `NO_DIGEST` if it has not been computed. During
 * `deferFreezing`, it also has objects that only count as frozen.
 */
export const FROZEN = new WeakMap<object, number>();

/** Not an integer, so it differs from all digests. */
export const NO_DIGEST = 0.5;

/** During `deferFreezing`: the objects that count as frozen, each with what it contained then. */
let deferred: Map<object, readonly unknown[]> | undefined;

/** Limits the memory that a long run takes. Further objects are frozen at once. */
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
 * Calls `body`, during which `deepFreeze` only remembers its objects. If one has changed by the end, undoes that and
 * calls `body` again with freezing, so that the change throws. A change that `body` undoes itself goes unnoticed.
 *
 * A frozen object has another shape in V8. Code that V8 has compiled for both shapes is slower in all later runs.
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

/** Returns whether an object had changed. Some outlive a run, and code that changes them only once must do so again. */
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
