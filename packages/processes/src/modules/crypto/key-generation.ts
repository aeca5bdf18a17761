/**
 * Generates keys and primes from the seed. Node.js first generates a template key, which validates the options and
 * supplies the parameters. The template's secret is then replaced with a seeded one.
 */
import crypto, { type KeyObject } from 'node:crypto';
import { bytesOf } from '../../bytes.ts';
import { notSimulated } from '../../errors/not-simulated.ts';
import { drawBytes } from '../../globals/randomness.ts';
import { contentOf, encode, encodeInteger, OCTET_STRING, partAt, SEQUENCE } from './der.ts';
import { drawCurveKey } from './elliptic-curves.ts';
import { findPrime, fromBytes, toBytes } from './integers.ts';
import { choosePrime, drawExponent } from './key-agreement.ts';
import { fromPkcs8, toPkcs8 } from './key-objects.ts';
import { drawRsaKey } from './rsa.ts';

/** The size of the throwaway RSA key that Node.js generates to validate options. OpenSSL's minimum keeps it fast. */
export const MODEL_RSA_BITS = 512;

const refuseType = (type: unknown): never =>
  notSimulated(`${String(type)} key generation`, 'use RSA, an elliptic curve or Diffie-Hellman')();

/** Returns a private key with the same algorithm and parameters as `model`, but derived from the seed. */
export function redrawKey(model: KeyObject, rsaBits: number): KeyObject {
  const type = String(model.asymmetricKeyType);
  const details = model.asymmetricKeyDetails ?? {};
  // RFC 5958: a version, the algorithm with its parameters, and the secret.
  const pkcs8 = toPkcs8(model);
  const drawSecret = (): Buffer => {
    if (type.startsWith('rsa')) return drawRsaKey(rsaBits, details.publicExponent!);
    if (type === 'ec') return drawCurveKey(details.namedCurve!);
    if (type === 'dh') return encodeInteger(drawExponent(contentOf(partAt(pkcs8, 1, 1, 0))));
    if (!/^(?:ed|x)\d+$/.test(type)) refuseType(type);
    return encode(OCTET_STRING, drawBytes(contentOf(partAt(pkcs8, 2, 0)).length));
  };
  return fromPkcs8(encode(SEQUENCE, partAt(pkcs8, 0), partAt(pkcs8, 1), encode(OCTET_STRING, drawSecret())));
}

/** Adjusts the options so that Node.js doesn't have to search for large primes. */
function withoutSearch(type: unknown, options: any): unknown {
  if (type === 'dsa') refuseType(type);
  const { modulusLength, primeLength } = options ?? {};
  if (Number.isInteger(modulusLength)) return { ...options, modulusLength: Math.min(modulusLength, MODEL_RSA_BITS) };
  if (type !== 'dh' || !Number.isInteger(primeLength) || options.prime !== undefined) return options;
  return { ...options, primeLength: undefined, prime: choosePrime(primeLength) };
}

export function generateKeyPairSync(type: any, options?: any): object {
  const modelOptions: any = withoutSearch(type, options);
  const { publicKeyEncoding, privateKeyEncoding, modulusLength } = options ?? {};
  const unencoded = modelOptions instanceof Object && { ...modelOptions, privateKeyEncoding: undefined };
  const model = crypto.generateKeyPairSync(type, unencoded || modelOptions);
  const privateKey = redrawKey(model.privateKey as unknown as KeyObject, modulusLength);
  const encoded = (key: KeyObject, encoding: any): unknown => (encoding ? key.export(encoding) : key);
  return {
    publicKey: encoded(crypto.createPublicKey(privateKey), publicKeyEncoding),
    privateKey: encoded(privateKey, privateKeyEncoding),
  };
}

export function generateKeySync(type: any, options: any): KeyObject {
  return crypto.createSecretKey(drawBytes(crypto.generateKeySync(type, options).symmetricKeySize!));
}

const MODEL_PRIME_BITS = 32;

export function generatePrimeSync(bits: number, options: any = {}): bigint | ArrayBuffer {
  const toInteger = (given: any): bigint | undefined =>
    given === undefined || typeof given === 'bigint' ? given : fromBytes(bytesOf(given));
  const add = toInteger(options?.add);
  const rem = toInteger(options?.rem);
  const neededBits = MODEL_PRIME_BITS + 8 * toBytes(add !== undefined && add > 0n ? add : 0n).length;
  crypto.generatePrimeSync(Number.isInteger(bits) ? Math.min(bits, neededBits) : bits, options);
  const prime = findPrime(bits, { safe: options.safe, add, rem });
  return options.bigint === true ? prime : new Uint8Array(toBytes(prime)).buffer;
}
