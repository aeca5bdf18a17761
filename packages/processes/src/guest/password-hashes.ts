/** Keeps the results of password hashes for all runs of a thread. Logins and repeated runs compute the same ones. */
import { withoutGuards } from '@barksim/sim-core/internal';
import { outsideOfGuests } from './current-guest.ts';

/** Their native functions take and return only data, and keep no state. */
export const PASSWORD_PACKAGES = ['argon2', 'bcrypt', '@node-rs/argon2', '@node-rs/bcrypt'];

const MAX_ENTRIES = 1_000;

const results = new Map<string, unknown>();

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
