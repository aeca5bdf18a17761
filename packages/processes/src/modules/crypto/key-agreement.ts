/** The Diffie-Hellman classes, with secrets derived from the seed. */
import crypto from 'node:crypto';
import { callableClass } from '../../bindings/callable-class.ts';
import { drawScalar } from './elliptic-curves.ts';
import { bitLength, drawBelow, findPrime, fromBytes, toBytes } from './integers.ts';

/** The groups from RFC 2409 and RFC 3526, keyed by prime size in bits. */
const GROUPS: Readonly<Record<number, string>> = {
  768: 'modp1',
  1_024: 'modp2',
  1_536: 'modp5',
  2_048: 'modp14',
  3_072: 'modp15',
  4_096: 'modp16',
};

/** Returns a safe prime. Common sizes use a well-known prime, because searching for one would take minutes. */
export function choosePrime(bits: number): Buffer {
  const group = GROUPS[bits];
  if (group !== undefined) return crypto.getDiffieHellman(group).getPrime();
  return toBytes(findPrime(bits, { safe: true, add: 24n, rem: 23n }));
}

const EXPONENT_BITS = 224;

/** Generates a private key for the group with this prime. */
export function drawExponent(prime: Buffer): bigint {
  return drawBelow(1n << BigInt(Math.min(EXPONENT_BITS, bitLength(fromBytes(prime)) - 2)));
}

/** The smallest prime size that OpenSSL accepts. */
const LEAST_PRIME_BITS = 512;

type Constructor<Instance> = new (...args: any[]) => Instance;

export function createKeyAgreement(): Record<string, unknown> {
  class ECDH extends (crypto.ECDH as unknown as Constructor<crypto.ECDH>) {
    readonly #curve: string;

    constructor(curve: string) {
      super(curve);
      this.#curve = curve;
    }

    override generateKeys(encoding?: any, format?: any): any {
      this.setPrivateKey(drawScalar(this.#curve));
      return this.getPublicKey(encoding, format);
    }
  }

  class DiffieHellman extends (crypto.DiffieHellman as unknown as Constructor<crypto.DiffieHellman>) {
    #hasPrivateKey = false;

    constructor(prime: any, ...rest: unknown[]) {
      super(Number.isInteger(prime) && prime >= LEAST_PRIME_BITS ? choosePrime(prime) : prime, ...rest);
    }

    override setPrivateKey(key: any, encoding?: any): this {
      super.setPrivateKey(key, encoding);
      this.#hasPrivateKey = true;
      return this;
    }

    override generateKeys(encoding?: any): any {
      if (!this.#hasPrivateKey) this.setPrivateKey(toBytes(drawExponent(this.getPrime())));
      return super.generateKeys(encoding);
    }
  }

  /** Extends `DiffieHellman`, because Node's `DiffieHellmanGroup` wouldn't let us set a seeded private key. */
  class DiffieHellmanGroup extends DiffieHellman {
    constructor(name: string) {
      const group = crypto.getDiffieHellman(name);
      super(group.getPrime(), group.getGenerator());
    }
  }

  const createDiffieHellmanGroup = (name: string): object => new DiffieHellmanGroup(name);
  return {
    ECDH: callableClass(ECDH),
    DiffieHellman: callableClass(DiffieHellman),
    DiffieHellmanGroup: callableClass(DiffieHellmanGroup),
    createECDH: (curve: string) => new ECDH(curve),
    createDiffieHellman: (prime: unknown, ...rest: unknown[]) => new DiffieHellman(prime, ...rest),
    createDiffieHellmanGroup,
    getDiffieHellman: createDiffieHellmanGroup,
  };
}
