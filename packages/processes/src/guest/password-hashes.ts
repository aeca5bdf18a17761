/** Caches password hashes across all of a thread's runs, because logins and repeated runs compute the same ones. */
import { onRealMachine } from './current-guest.ts';

/** Packages whose native functions are safe to cache, because they are stateless and only handle plain data. */
export const PASSWORD_PACKAGES = ['argon2', 'bcrypt', '@node-rs/argon2', '@node-rs/bcrypt'];

const MAX_ENTRIES = 1_000;

const results = new Map<string, unknown>();

/**
 * Memoizes `compute`, which must depend only on `inputs`, and returns a copy of the result. It runs outside the
 * process, so that the process can't tell a cache hit from a miss.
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
  return onRealMachine(find);
}

/** Returns a cache key, or undefined if the value might have hidden state, as a `KeyObject` does. */
function keyOf(value: any): string | undefined {
  if (Object(value) !== value) return typeof value + JSON.stringify(String(value));
  if (value instanceof Uint8Array) return `bytes(${value.join()})`;
  if (Object.getPrototypeOf(value) === Object.prototype) return keyOf(Object.entries(value))?.concat('object');
  if (!Array.isArray(value)) return undefined;
  const keys = value.map(keyOf);
  return keys.includes(undefined) ? undefined : `[${keys.join()}]`;
}
