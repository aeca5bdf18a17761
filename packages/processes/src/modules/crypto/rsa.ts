/** RSA keys and padding (RFC 8017) derived from the seed. OpenSSL does the modular exponentiation. */
import crypto, { type KeyObject } from 'node:crypto';
import { drawBytes, drawInt } from '../../globals/randomness.ts';
import { currentGuest } from '../../guest/current-guest.ts';
import { contentOf, encode, encodeInteger, partAt, SEQUENCE } from './der.ts';
import { findPrime, invert, toBytes } from './integers.ts';
import { toPkcs8 } from './key-objects.ts';

const { RSA_NO_PADDING, RSA_PKCS1_PADDING, RSA_PSS_SALTLEN_DIGEST } = crypto.constants;

const digestOf = (hash: string, ...parts: readonly Uint8Array[]): Buffer =>
  crypto.createHash(hash).update(Buffer.concat(parts)).digest();

/** Primes are cached across runs, because finding one takes longer than most runs do. */
const primes = new Map<string, bigint>();

/** Derives a prime from `name`. The result is the same on every machine. */
function namedPrime(name: string, bits: number, exponent: bigint): bigint {
  const id = `${name} ${bits} ${exponent}`;
  let draws = 0;
  const draw = (outputLength: number): Buffer =>
    crypto
      .createHash('shake256', { outputLength })
      .update(`${id} ${(draws += 1)}`)
      .digest();
  while (!primes.has(id)) {
    const prime = findPrime(bits, {}, draw);
    if (invert(exponent, prime - 1n) !== undefined) primes.set(id, prime);
  }
  return primes.get(id)!;
}

/** The number of possibilities for a node's first RSA key. It is small so that runs can reuse cached primes. */
const FIRST_KEYS = 4;

/** The sequence number of each node's latest RSA key. Keyed by `guest.probe`, since that object survives restarts. */
const lastKeys = new WeakMap<object, number>();

/** Returns an `RSAPrivateKey` that is unique within the run: one prime depends on the node, the other on a counter. */
export function drawRsaKey(bits: number, exponent: bigint): Buffer {
  const { probe, nodeId } = currentGuest();
  const number = (lastKeys.get(probe) ?? drawInt(0, FIRST_KEYS)) + 1;
  lastKeys.set(probe, number);
  const p = namedPrime(`node ${nodeId}`, Math.ceil(bits / 2), exponent);
  const q = namedPrime(`key ${number}`, Math.floor(bits / 2), exponent);
  const d = invert(exponent, (p - 1n) * (q - 1n))!;
  return encode(
    SEQUENCE,
    ...[0n, p * q, exponent, d, p, q, d % (p - 1n), d % (q - 1n), invert(q, p)!].map(encodeInteger),
  );
}

/** XORs `bytes` with a mask that MGF1 generates from `seed` (RFC 8017, section B.2.1). */
function masked(bytes: Buffer, seed: Buffer, hash: string): Buffer {
  let mask = Buffer.alloc(0);
  for (let counter = 0n; mask.length < bytes.length; counter += 1n)
    mask = Buffer.concat([mask, digestOf(hash, seed, toBytes(counter, 4))]);
  return Buffer.from(bytes.map((byte, at) => byte ^ mask[at]!));
}

/** Signs a hash with PSS (RFC 8017, section 9.1.1). `saltLength` can be an `RSA_PSS_SALTLEN_*` constant. */
export function signWithPss(key: KeyObject, hash: string, digest: Buffer, saltLength?: number): Buffer {
  const { modulusLength, mgf1HashAlgorithm = hash, saltLength: leastSalt } = key.asymmetricKeyDetails!;
  const bits = modulusLength! - 1;
  const blockLength = Math.ceil(bits / 8) - digest.length - 1;
  const wanted = saltLength === RSA_PSS_SALTLEN_DIGEST ? digest.length : (saltLength ?? leastSalt ?? -1);
  const salt = drawBytes(wanted < 0 ? blockLength - 1 : wanted);
  const salted = digestOf(hash, Buffer.alloc(8), digest, salt);
  const padded = Buffer.concat([Buffer.alloc(blockLength - salt.length - 1), Buffer.of(1), salt]);
  const block = masked(padded, salted, mgf1HashAlgorithm);
  block[0]! &= 0xff >> (-bits & 7);
  const message = Buffer.concat([Buffer.alloc(bits % 8 === 0 ? 1 : 0), block, salted, Buffer.of(0xbc)]);
  // OpenSSL only allows signing with an `rsa-pss` key, so convert it to a plain RSA key.
  const pkcs1 = { key: contentOf(partAt(toPkcs8(key), 2)), type: 'pkcs1', format: 'der' } as const;
  const plainKey = key.asymmetricKeyType === 'rsa' ? key : crypto.createPrivateKey(pkcs1);
  return crypto.privateEncrypt({ key: plainKey, padding: RSA_NO_PADDING }, message);
}

export interface Padding {
  /** Default: OAEP. */
  readonly padding?: number | undefined;
  readonly oaepHash?: string | undefined;
  readonly oaepLabel?: Uint8Array | undefined;
}

/** Encrypts with OAEP or PKCS #1 v1.5 padding (RFC 8017, section 7). The message must fit the key size. */
export function encryptWithRsa(key: KeyObject, message: Uint8Array, options: Padding): Buffer {
  const { padding, oaepHash = 'sha1', oaepLabel = Buffer.alloc(0) } = options;
  const room = Math.ceil(key.asymmetricKeyDetails!.modulusLength! / 8) - message.length;
  const encrypt = (...parts: readonly Uint8Array[]): Buffer =>
    crypto.publicEncrypt({ key, padding: RSA_NO_PADDING }, Buffer.concat(parts));
  if (padding === RSA_NO_PADDING) return encrypt(message);
  if (padding === RSA_PKCS1_PADDING) {
    const nonZeroBytes = drawBytes(room - 3).map((byte) => Math.max(byte, 1));
    return encrypt(Buffer.of(0, 2), nonZeroBytes, Buffer.of(0), message);
  }
  const label = digestOf(oaepHash, oaepLabel);
  const seed = drawBytes(label.length);
  const padded = Buffer.concat([label, Buffer.alloc(room - 2 * label.length - 2), Buffer.of(1), message]);
  const block = masked(padded, seed, oaepHash);
  return encrypt(Buffer.of(0), masked(seed, block, oaepHash), block);
}
