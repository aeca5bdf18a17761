/** `node:crypto`. All randomness comes from the seed, and thread pool work is computed synchronously. */
import crypto, { webcrypto } from 'node:crypto';
import { bytesOf } from '../../bytes.ts';
import { namesIn } from '../../confinement/classification.ts';
import { imitatePromisify } from '../../confinement/imitate.ts';
import { copyModule } from '../../confinement/modules.ts';
import { drawInt, drawTimedUuid, drawUuid, fillWithRandomBytes } from '../../globals/randomness.ts';
import type { Guest } from '../../guest/guest.ts';
import { rememberHash } from '../../guest/password-hashes.ts';
import { callBackLater } from '../../guest/thread-pool.ts';
import { createKeyAgreement } from './key-agreement.ts';
import { generateKeyPairSync, generateKeySync, generatePrimeSync } from './key-generation.ts';
import { createSignClass, publicEncrypt, sign } from './signatures.ts';
import { createSubtle } from './web-crypto.ts';

type AnyFunction = (...args: any[]) => any;

const realGetRandomValues = webcrypto.getRandomValues.bind(webcrypto);

function getRandomValues(target: Uint8Array<ArrayBuffer>): Uint8Array {
  return fillWithRandomBytes(realGetRandomValues(target));
}

/** Seeded random functions. They call Node's own version first to validate their arguments. */
const RANDOM_VALUES = {
  getRandomValues,
  randomBytes: (size: number) => fillWithRandomBytes(crypto.randomBytes(size)),
  randomFillSync(target: any, offset = 0, size?: number): unknown {
    crypto.randomFillSync(target, offset, size);
    const unit: number = target.BYTES_PER_ELEMENT ?? 1;
    fillWithRandomBytes(bytesOf(target).subarray(offset * unit, size === undefined ? size : (offset + size) * unit));
    return target;
  },
  randomInt(first: number, second?: number): number {
    const [min, max] = second === undefined ? [0, first] : [first, second];
    crypto.randomInt(min, max);
    return drawInt(min, max);
  },
  // A separate function, because its `length` differs from the Web Crypto version's.
  randomUUID: () => drawUuid(),
  randomUUIDv7: drawTimedUuid,
};

const PASSWORD_HASHES = namesIn('argon2Sync pbkdf2Sync scryptSync');

function withCache(name: string): AnyFunction {
  const hash: AnyFunction = Reflect.get(crypto, name);
  return (...args) => bytesOf(rememberHash([name, args], () => hash(...args)));
}

const SYNCHRONOUS: Readonly<Record<string, AnyFunction>> = {
  ...RANDOM_VALUES,
  ...Object.fromEntries(PASSWORD_HASHES.map((name) => [name, withCache(name)])),
  generateKeyPairSync,
  generateKeySync,
  generatePrimeSync,
  publicEncrypt,
  sign,
};

/** Functions that use the thread pool when given a callback. Some have a separate `…Sync` version. */
const ON_THREAD_POOL = namesIn(`
  argon2 checkPrime decapsulate diffieHellman generateKey generateKeyPair generatePrime hkdf pbkdf2 randomBytes
  randomFill randomInt scrypt sign verify`);

/** Node.js throws these errors synchronously, and passes all others to the callback. */
const ARGUMENT_ERROR = /^ERR_(?:INVALID_|OUT_OF_RANGE|MISSING_|INCOMPATIBLE_|CRYPTO_(?:INVALID|INCOMPATIBLE|UNKNOWN)_)/;

function withThreadPool(guest: Guest, name: string): AnyFunction {
  const find = (each: string): AnyFunction | undefined => SYNCHRONOUS[each] ?? Reflect.get(crypto, each);
  const withoutCallback = find(name)!;
  const work = find(`${name}Sync`) ?? withoutCallback;
  return (...args) => {
    if (typeof args.at(-1) !== 'function') return withoutCallback(...args);
    const callback: AnyFunction = args.pop();
    let outcome: unknown[];
    try {
      const result = work(...args);
      outcome = name === 'generateKeyPair' ? [null, result.publicKey, result.privateKey] : [null, result];
    } catch (error) {
      if (ARGUMENT_ERROR.test((error as NodeJS.ErrnoException).code ?? '')) throw error;
      outcome = [error];
    }
    return callBackLater(guest, () => callback(...outcome));
  };
}

export function createCrypto(guest: Guest): typeof crypto {
  const asynchronous = Object.fromEntries(ON_THREAD_POOL.map((name) => [name, withThreadPool(guest, name)]));
  const { randomBytes, generateKeyPair } = asynchronous;
  imitatePromisify(generateKeyPair!, crypto.generateKeyPair);
  const Sign = createSignClass();
  const subtle = createSubtle(guest);
  const ofWeb = { subtle, getRandomValues, randomUUID: drawUuid, CryptoKey };
  return copyModule(crypto, {
    ...SYNCHRONOUS,
    ...asynchronous,
    ...createKeyAgreement(),
    Sign,
    createSign: (algorithm: string, options?: object) => new Sign(algorithm, options),
    subtle,
    webcrypto: Object.create(Object.getPrototypeOf(webcrypto), Object.getOwnPropertyDescriptors(ofWeb)),
    pseudoRandomBytes: randomBytes,
    prng: randomBytes,
    rng: randomBytes,
  });
}
