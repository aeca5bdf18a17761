/** Arithmetic on large non-negative integers. Their byte encoding is big-endian. */
import { checkPrimeSync } from 'node:crypto';
import { drawBytes } from '../../globals/randomness.ts';

export const bitLength = (value: bigint): number => value.toString(2).length;

export function fromBytes(bytes: Uint8Array): bigint {
  return BigInt(`0x0${Buffer.from(bytes).toString('hex')}`);
}

export function toBytes(value: bigint, length = Math.ceil(bitLength(value) / 8)): Buffer {
  return Buffer.from(value.toString(16).padStart(2 * length, '0'), 'hex');
}

export function leadingBits(bytes: Uint8Array, bits: number): bigint {
  return fromBytes(bytes) >> BigInt(Math.max(0, 8 * bytes.length - bits));
}

/** Returns a random integer from 1 to `limit - 1`. */
export function drawBelow(limit: bigint): bigint {
  return 1n + (fromBytes(drawBytes(toBytes(limit).length + 8)) % (limit - 1n));
}

/** Returns the inverse modulo `modulus`, or undefined if there is none. */
export function invert(value: bigint, modulus: bigint): bigint | undefined {
  let remainder = modulus;
  let nextRemainder = value % modulus;
  let factor = 0n;
  let nextFactor = 1n;
  while (nextRemainder !== 0n) {
    const quotient = remainder / nextRemainder;
    const newRemainder = remainder - quotient * nextRemainder;
    const newFactor = factor - quotient * nextFactor;
    remainder = nextRemainder;
    factor = nextFactor;
    nextRemainder = newRemainder;
    nextFactor = newFactor;
  }
  return remainder === 1n ? (factor + modulus) % modulus : undefined;
}

export interface PrimeOptions {
  /** Whether `(prime - 1) / 2` must also be prime. */
  readonly safe?: boolean | undefined;
  /** If set, the prime must satisfy `prime % add === rem`. */
  readonly add?: bigint | undefined;
  readonly rem?: bigint | undefined;
}

const SMALL_PRIMES = Array.from({ length: 1_000 }, (_, at) => at + 2)
  .filter((number, at, all) => all.slice(0, Math.min(at, 32)).every((divisor) => number % divisor !== 0))
  .map(BigInt);

function arePrimes(numbers: readonly bigint[]): boolean {
  const hasSmallFactor = (number: bigint): boolean =>
    SMALL_PRIMES.some((each) => number % each === 0n && each < number);
  return !numbers.some(hasSmallFactor) && numbers.every((number) => checkPrimeSync(number));
}

/** Returns a prime with exactly `bits` bits. The result depends only on the bytes that `draw` returns. */
export function findPrime(bits: number, options: PrimeOptions, draw: (length: number) => Buffer = drawBytes): bigint {
  const { safe = false, add = safe ? 4n : 2n } = options;
  const rem = (options.add === undefined ? undefined : options.rem) ?? (safe ? 3n : 1n);
  const limit = 1n << BigInt(bits);
  // Setting the top two bits ensures that the product of two such primes has the full bit length.
  const highBits = options.add === undefined && !safe ? (3n * limit) / 4n : limit / 2n;
  for (;;) {
    const start = leadingBits(draw(Math.ceil(bits / 8)), bits) | highBits;
    for (let candidate = start - (start % add) + rem; candidate < limit; candidate += add)
      if (candidate >= limit / 2n && arePrimes(safe ? [candidate, candidate / 2n] : [candidate])) return candidate;
  }
}
