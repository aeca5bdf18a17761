/**
 * Corrupts messages: flips one bit of a string or number, or inverts a boolean, in a deep copy of the message. The
 * `type` of the message and the keys of objects and Maps do not change, so that the message still reaches a handler.
 */
import type { Typed } from '../values/ids.ts';
import type { RandomStream } from '../random/stream.ts';

/** Only low bits flip, so that corrupt values stay plausible. */
const HIGHEST_CHARACTER_BIT = 7;
const HIGHEST_NUMBER_BIT = 15;

/** Returns a copy of the message with one value corrupted, or undefined if there is nothing to corrupt. */
export function damagedCopy(message: Typed, random: RandomStream): Typed | undefined {
  let count = 0;
  mapLeaves(message, () => (count += 1), 'type');
  if (count === 0) return undefined;
  let leavesBefore = random.int(0, count - 1);
  return mapLeaves(message, (leaf) => (leavesBefore-- === 0 ? flip(leaf, random) : leaf), 'type') as Typed;
}

/** Copies a value, replacing each number, boolean and non-empty string. The top-level field `keptKey` is skipped. */
function mapLeaves(value: unknown, replace: (leaf: unknown) => unknown, keptKey?: string): unknown {
  if (typeof value !== 'object' || value === null) return isLeaf(value) ? replace(value) : value;
  const copy = (item: unknown): unknown => mapLeaves(item, replace);
  if (Array.isArray(value)) return value.map(copy);
  if (value instanceof Set) return new Set(Array.from(value, copy));
  if (value instanceof Map) return new Map(Array.from(value, ([key, item]) => [key, copy(item)]));
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, key === keptKey ? item : copy(item)]));
}

function isLeaf(value: unknown): boolean {
  return (typeof value === 'string' && value !== '') || typeof value === 'number' || typeof value === 'boolean';
}

function flip(leaf: unknown, random: RandomStream): unknown {
  if (typeof leaf === 'boolean') return !leaf;
  if (typeof leaf === 'number') return flipNumber(leaf, random.int(0, HIGHEST_NUMBER_BIT));
  const text = leaf as string;
  const at = random.int(0, text.length - 1);
  const flipped = String.fromCharCode(text.charCodeAt(at) ^ (1 << random.int(0, HIGHEST_CHARACTER_BIT)));
  return text.slice(0, at) + flipped + text.slice(at + 1);
}

/** Flips one bit in a safe integer, even if it is wider than 32 bits. Negates other numbers. */
function flipNumber(value: number, bit: number): number {
  if (!Number.isSafeInteger(value)) return Number.isNaN(value) ? 0 : -value;
  const weight = 1 << bit;
  const isSet = Math.floor(Math.abs(value) / weight) % 2 === 1;
  const magnitude = Math.abs(value) + (isSet ? -weight : weight);
  return value < 0 ? -magnitude : magnitude;
}
