/**
 * Defines plain data: null, undefined, booleans, numbers and strings, plus arrays, plain objects, Maps and Sets that
 * contain plain data. The engine only copies, hashes, stores and displays plain data. Anything else is rejected with an
 * error that gives its path.
 */
import { isDraft } from 'immer';
import { ContractError, CyclicDataError } from '../validation/contract-error.ts';
import { payloadText } from '../values/payload.ts';

export type Container = 'array' | 'object' | 'map' | 'set';

/** Returns an object's container type, or undefined if it isn't plain data (a Date, Buffer or class instance, say). */
export function containerOf(value: object): Container | undefined {
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype === Object.prototype || prototype === null) return 'object';
  if (prototype === Array.prototype) return 'array';
  if (prototype === Map.prototype) return 'map';
  if (prototype === Set.prototype) return 'set';
  if (isDraft(value)) return value instanceof Map ? 'map' : 'set';
  // Objects from another JavaScript realm have different prototypes.
  return value instanceof Object ? undefined : FOREIGN_CONTAINERS.get(classOf(value));
}

const FOREIGN_CONTAINERS = new Map<string, Container>([
  ['Object', 'object'],
  ['Array', 'array'],
  ['Map', 'map'],
  ['Set', 'set'],
]);

function classOf(value: object): string {
  return (Object.getPrototypeOf(value) as { constructor?: { name?: string } }).constructor?.name || 'class instance';
}

/**
 * Returns a deep copy of plain data. Any other value throws a ContractError that gives its path, starting at `name`.
 *
 * @example
 * import { copyData } from 'barksim/protocols';
 *
 * const snapshot = copyData({ values: new Map([['x', 1]]) }, 'state');
 */
export function copyData<T>(value: T, name = 'value'): T {
  try {
    return copyOf(value) as T;
  } catch (error) {
    return explainRefusal(error, value, name);
  }
}

/** Rethrows an error from traversing `value`. If non-plain data caused it, throws an error with the path instead. */
export function explainRefusal(error: unknown, value: unknown, name: string): never {
  // A cycle overflows the stack.
  if (error === NOT_PLAIN || error instanceof RangeError) checkPlainData(value, name);
  throw error;
}

let acceptsBytes = false;

/** Like `copyData`, but a Buffer or Uint8Array becomes a string with one character for each byte. */
export function copyDataAndBytes(value: unknown, name: string): unknown {
  acceptsBytes = true;
  try {
    return copyData(value, name);
  } finally {
    acceptsBytes = false;
  }
}

function bytesAsText({ buffer, byteOffset, byteLength }: ArrayBufferView): string {
  return payloadText(new Uint8Array(buffer, byteOffset, byteLength));
}

/** A cheap sentinel error. The path to the offending value is only computed once this has been thrown. */
export const NOT_PLAIN = new TypeError('not plain data');

/** Deep-copies a value. Throws `NOT_PLAIN` if it isn't plain data. */
export function copyOf(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) {
    if (isPlainLeaf(value)) return value;
    throw NOT_PLAIN;
  }
  switch (containerOf(value)) {
    case 'object':
      return copyOfObject(value as Record<string, unknown>);
    case 'array':
      return copyOfArray(value as unknown[]);
    case 'map':
      return new Map(Array.from(value as Map<unknown, unknown>, ([key, item]) => [copyOf(key), copyOf(item)]));
    case 'set':
      return new Set(Array.from(value as Set<unknown>, copyOf));
    case undefined:
      if (acceptsBytes && ArrayBuffer.isView(value)) return bytesAsText(value);
      throw NOT_PLAIN;
  }
}

/** Deep-copies an object. Avoids spread and `for in`, which are slow with numeric keys or many object shapes. */
function copyOfObject(object: Record<string, unknown>): object {
  const copy: Record<string, unknown> = {};
  const keys = Object.keys(object);
  for (let at = 0; at < keys.length; at += 1) {
    const key = keys[at]!;
    const item = object[key];
    setOwn(copy, key, typeof item === 'string' || typeof item === 'number' ? item : copyOf(item));
  }
  return copy;
}

export function setOwn(object: Record<string, unknown>, key: string, value: unknown): void {
  // Assigning to `__proto__` would set the prototype.
  if (key !== '__proto__') object[key] = value;
  else Object.defineProperty(object, key, { value, enumerable: true, writable: true, configurable: true });
}

/** Copies an array, preserving holes if it is sparse. */
function copyOfArray(array: readonly unknown[]): unknown[] {
  // The array may override its methods, as seamless-immutable arrays do.
  const copy: unknown[] = Array.prototype.slice.call(array);
  for (let at = 0; at < copy.length; at += 1) {
    const item = copy[at];
    if (typeof item !== 'string' && typeof item !== 'number' && item !== undefined) copy[at] = copyOf(item);
  }
  return copy;
}

function isPlainLeaf(value: unknown): boolean {
  return typeof value !== 'function' && typeof value !== 'bigint' && typeof value !== 'symbol';
}

export interface PlainDataLimits {
  /** Whether to reject values that don't survive JSON: Map, Set, undefined, NaN and Infinity. */
  readonly isJson?: boolean;
  /** Objects that are known to be plain data. */
  readonly checked?: { has(value: object): boolean };
}

/** Throws ContractError if the value is not plain data. The message gives the offending path, starting at `name`. */
export function checkPlainData(value: unknown, name: string, limits: PlainDataLimits = {}): void {
  const path: object[] = [];
  const problem = findProblem(value, limits, path);
  if (problem === undefined) return;
  const isCyclic = new Set(path).size < path.length;
  throw new (isCyclic ? CyclicDataError : ContractError)(`${name}${problem}`);
}

const EXPECTED = 'expected plain data (objects, arrays, Map, Set, strings, numbers, booleans, null, undefined)';
const EXPECTED_JSON =
  'expected data that a failure file can store (objects, arrays, strings, finite numbers, booleans, null)';

/**
 * Describes the first part of `value` that isn't plain data, starting with its path. If there is one, `parents` ends up
 * holding the objects along that path.
 */
function findProblem(value: unknown, limits: PlainDataLimits, parents: object[]): string | undefined {
  const expected = limits.isJson === true ? EXPECTED_JSON : EXPECTED;
  if (typeof value !== 'object' || value === null) {
    if (!isPlainLeaf(value)) return ` is a ${typeof value}: ${expected}${adviceFor(value)}`;
    const isLost = value === undefined || (typeof value === 'number' && !Number.isFinite(value));
    return isLost && limits.isJson === true ? ` is ${String(value)}: ${expected}` : undefined;
  }
  if (limits.checked?.has(value) === true || (acceptsBytes && ArrayBuffer.isView(value))) return undefined;
  const isRepeated = parents.includes(value);
  parents.push(value);
  if (isRepeated) return ' is an object that contains itself: expected data without cycles';
  const container = containerOf(value);
  const isCollection = container === 'map' || container === 'set';
  if (container === undefined || (limits.isJson === true && isCollection)) {
    const className = classOf(value);
    const article = /^[AEIO]/.test(className) ? 'an' : 'a';
    return ` is ${article} ${className}: ${expected}${adviceFor(value)}`;
  }
  const entries = container === 'object' ? Object.entries(value) : (value as Map<unknown, unknown>).entries();
  let position = 0;
  for (const [key, item] of entries) {
    const ofKey = container === 'map' ? findProblem(key, limits, parents) : undefined;
    if (ofKey !== undefined) return `.keys()[${position}]${ofKey}`;
    const problem = findProblem(item, limits, parents);
    if (problem !== undefined) return `${stepTo(container, key, position)}${problem}`;
    position += 1;
  }
  parents.pop();
  return undefined;
}

function stepTo(container: Container, key: unknown, position: number): string {
  if (container === 'map') return `.get(${JSON.stringify(key)})`;
  if (container !== 'object') return `[${position}]`;
  return /^[A-Za-z_$][\w$]*$/.test(key as string) ? `.${key as string}` : `[${JSON.stringify(key)}]`;
}

function adviceFor(value: unknown): string {
  if (ArrayBuffer.isView(value)) return "; pass bytes as text, such as buffer.toString('latin1')";
  if (typeof value === 'bigint') return '; pass a number or a string';
  return typeof value === 'object' && classOf(value!) === 'Date' ? '; pass date.getTime()' : '';
}
