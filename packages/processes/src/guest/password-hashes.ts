/** Keeps the results of password hashes for all runs of a thread. Logins and repeated runs compute the same ones. */
import { createHash } from 'node:crypto';
import { withoutGuards } from '@barksim/sim-core/internal';
import { currentStack, findCallingPackage } from '../source-positions.ts';
import { currentGuest, outsideOfGuests } from './current-guest.ts';
import type { Guest } from './guest.ts';

/** Their native functions take and return only data, and keep no state. They use randomness only for salts. */
export const PASSWORD_PACKAGES = ['argon2', 'bcrypt', 'bcryptjs', '@node-rs/argon2', '@node-rs/bcrypt'];

const SALT_BYTES = 16;
const MAX_ENTRIES = 1_000;

const results = new Map<string, unknown>();
/** By node. The count goes on after a restart. */
const saltCounts = new WeakMap<Guest['probe'], number>();

/** Whether the running code wants these random bytes for a salt. */
export function isForSalt({ byteLength }: ArrayBufferView): boolean {
  return byteLength === SALT_BYTES && PASSWORD_PACKAGES.includes(findCallingPackage(currentStack()) ?? '');
}

/** Returns a salt that is unique in the run. All seeds get the same sequence, so that they share their hashes. */
export function nextSalt(outputLength = SALT_BYTES): Buffer {
  const { probe, nodeId } = currentGuest();
  const count = (saltCounts.get(probe) ?? 0) + 1;
  saltCounts.set(probe, count);
  return createHash('shake128', { outputLength }).update(`${nodeId} ${count}`).digest();
}

/**
 * Returns a copy of the result of `compute`, which must depend only on `inputs`. It runs outside of the process, so that
 * the process cannot tell whether it has run.
 */
export function rememberHash<Result>(inputs: readonly unknown[], compute: () => Result): Result {
  const find = (): Result => {
    const key = keyOf(inputs);
    if (key === undefined) return compute();
    if (results.size >= MAX_ENTRIES) results.clear();
    const result = results.get(key) ?? compute();
    results.set(key, result);
    return structuredClone(result) as Result;
  };
  return outsideOfGuests(() => withoutGuards(find));
}

/** Returns undefined for a value that may have hidden content, such as a `KeyObject`. */
function keyOf(value: any): string | undefined {
  if (Object(value) !== value) return typeof value + JSON.stringify(String(value));
  if (value instanceof Uint8Array) return `bytes(${value.join()})`;
  if (Object.getPrototypeOf(value) === Object.prototype) return keyOf(Object.entries(value))?.concat('object');
  if (!Array.isArray(value)) return undefined;
  const keys = value.map(keyOf);
  return keys.includes(undefined) ? undefined : `[${keys.join()}]`;
}
