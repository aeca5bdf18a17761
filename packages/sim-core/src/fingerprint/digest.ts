/**
 * Computes a 32-bit hash of plain data. Equal data has equal digests. The order of properties, map entries and set
 * members matters, because programs can observe it. Properties with the value undefined count too.
 *
 * The digest of an object combines the digests of its parts. Strict runs hash the state after every event, and reuse
 * the digests of frozen parts, such as log entries.
 */
import { containerOf, explainRefusal, NOT_PLAIN } from '../plain-data/plain-data.ts';
import { FROZEN, NO_DIGEST } from './deep-freeze.ts';

const START = 0x51ed270b;
const NULL = 1;
const UNDEFINED = 2;
const TRUE = 3;
const FALSE = 4;
const NUMBER = 5;
const STRING = 6;
const ARRAY = 7;
const OBJECT = 8;
const MAP = 9;
const SET = 10;
const NOT_A_NUMBER = 11;

const bits = new DataView(new ArrayBuffer(8));

/**
 * Caches the digests of property names. Its size is capped, because objects used as dictionaries can have many keys.
 */
const nameDigests = new Map<string, number>();
const MAX_NAMES = 10_000;

/**
 * Returns a 32-bit hash of plain data. Any other value throws a ContractError that gives its path, starting at `name`.
 *
 * @example
 * import { digest } from 'barksim/protocols';
 *
 * const isSame = digest({ term: 1 }) === digest({ term: 1 }); // true
 */
export function digest(value: unknown, name = 'value'): number {
  try {
    return digestOf(value);
  } catch (error) {
    return explainRefusal(error, value, name);
  }
}

/** Returns the value's digest, or `fallback` if it isn't plain data. Strict runs report that problem. */
export function tryDigest(value: unknown, fallback = 0): number {
  try {
    return digest(value);
  } catch {
    return fallback;
  }
}

function mix(hash: number, word: number): number {
  let h = Math.imul(hash ^ word, 0x85ebca6b);
  h = (h << 15) | (h >>> 17);
  return Math.imul(h, 0xc2b2ae35) ^ (h >>> 13);
}

const NUMBER_START = mix(START, NUMBER);

function digestString(text: string): number {
  let h = mix(START, STRING + (text.length << 4));
  for (let i = 0; i < text.length; i += 1) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  return mix(h, text.length);
}

function digestName(name: string): number {
  let known = nameDigests.get(name);
  if (known === undefined) {
    known = digestString(name);
    if (nameDigests.size < MAX_NAMES) nameDigests.set(name, known);
  }
  return known;
}

function digestNumber(value: number): number {
  // -0 counts as 0, because Immer ignores a write that only changes the sign of a zero.
  if ((value | 0) === value) return mix(NUMBER_START, value);
  // NaN's bit pattern differs between platforms, and between interpreted and compiled code.
  if (Number.isNaN(value)) return mix(START, NOT_A_NUMBER);
  bits.setFloat64(0, value);
  return mix(mix(NUMBER_START, bits.getInt32(0)), bits.getInt32(4));
}

function digestOf(value: unknown): number {
  // `switch (typeof value)` is slower, because V8 would have to produce the type name as a string.
  if (typeof value === 'number') return digestNumber(value);
  if (typeof value === 'object') return value === null ? mix(START, NULL) : digestObject(value);
  if (typeof value === 'string') return digestString(value);
  if (typeof value === 'boolean') return mix(START, value ? TRUE : FALSE);
  if (value === undefined) return mix(START, UNDEFINED);
  throw NOT_PLAIN;
}

function digestObject(value: object): number {
  const known = FROZEN.get(value);
  if (known === undefined) return digestParts(value);
  if (known !== NO_DIGEST) return known;
  const computed = digestParts(value);
  FROZEN.set(value, computed);
  return computed;
}

function digestParts(value: any): number {
  switch (containerOf(value)) {
    case 'object': {
      let h = mix(START, OBJECT);
      for (const key in value) h = mix(mix(h, digestName(key)), digestOf(value[key]));
      return mix(h, OBJECT);
    }
    case 'array': {
      let h = mix(START, ARRAY + (value.length << 4));
      for (let i = 0; i < value.length; i += 1) h = mix(h, digestOf(value[i]));
      return h;
    }
    case 'map': {
      let h = mix(START, MAP + (value.size << 4));
      for (const [key, item] of value) h = mix(mix(h, digestOf(key)), digestOf(item));
      return h;
    }
    case 'set': {
      let h = mix(START, SET + (value.size << 4));
      for (const item of value) h = mix(h, digestOf(item));
      return h;
    }
    case undefined:
      throw NOT_PLAIN;
  }
}
