/** `node:crypto`: random bytes come from the seed, and work of the thread pool is done at once. */
import crypto from 'node:crypto';
import { copyModule } from '../confinement/modules.ts';
import type { Guest } from '../guest/guest.ts';
import { drawInt, drawTimedUuid, drawUuid, fillWithRandomBytes } from '../realm/randomness.ts';
import { callBackLater } from '../guest/thread-pool.ts';
import { simulatedSubtle } from './web-crypto.ts';

/** Functions that use the thread pool if their last argument is a callback. Some have a synchronous version of another name. */
const ON_THREAD_POOL = [
  'argon2',
  'checkPrime',
  'decapsulate',
  'diffieHellman',
  'hkdf',
  'pbkdf2',
  'scrypt',
  'sign',
  'verify',
];

type AnyFunction = (...args: unknown[]) => unknown;
type Callback = (error: Error | null, result?: unknown) => void;

export function createCrypto(guest: Guest): typeof crypto {
  const randomBytes = (size: number, callback?: Callback): Buffer | undefined => {
    const bytes = fillWithRandomBytes(Buffer.alloc(size));
    if (callback === undefined) return bytes;
    callBackLater(guest, callback, () => bytes);
    return undefined;
  };
  const randomInt = (...args: (number | Callback)[]): number | undefined => {
    const callback = typeof args.at(-1) === 'function' ? (args.pop() as Callback) : undefined;
    const [min, max] = args.length === 2 ? (args as [number, number]) : [0, args[0] as number];
    const value = drawInt(min, max);
    if (callback === undefined) return value;
    callBackLater(guest, callback, () => value);
    return undefined;
  };
  const random = { getRandomValues: fillWithRandomBytes, randomUUID: drawUuid, subtle: simulatedSubtle };
  return copyModule(crypto, {
    ...random,
    webcrypto: random,
    randomBytes,
    pseudoRandomBytes: randomBytes,
    prng: randomBytes,
    rng: randomBytes,
    randomUUIDv7: drawTimedUuid,
    randomInt,
    randomFillSync: fillWithRandomBytes,
    randomFill: (target: ArrayBufferView, ...rest: unknown[]) =>
      callBackLater(guest, rest.at(-1) as Callback, () => fillWithRandomBytes(target)),
    ...Object.fromEntries(
      ON_THREAD_POOL.map((name) => {
        const functions = crypto as unknown as Record<string, AnyFunction>;
        const [original, synchronous = original!] = [functions[name], functions[`${name}Sync`]];
        const run = (...args: unknown[]): unknown => {
          if (typeof args.at(-1) !== 'function') return original!(...args);
          return callBackLater(guest, args.pop() as Callback, () => synchronous(...args));
        };
        return [name, run];
      }),
    ),
  });
}
