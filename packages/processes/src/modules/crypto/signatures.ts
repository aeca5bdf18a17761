/**
 * Signing and public-key encryption with seeded randomness. Each function first calls Node's own version, so that
 * invalid arguments throw the same errors as in Node.js.
 */
import crypto, { type KeyObject } from 'node:crypto';
import { callableClass } from '../../bindings/callable-class.ts';
import { bytesOf } from '../../bytes.ts';
import { notSimulated } from '../../errors/not-simulated.ts';
import { signOnCurve } from './elliptic-curves.ts';
import { readKey } from './key-objects.ts';
import { encryptWithRsa, signWithPss } from './rsa.ts';

type Data = string | ArrayBufferView | ArrayBuffer;

const toBuffer = (data: Data, encoding?: BufferEncoding): Buffer =>
  typeof data === 'string' ? Buffer.from(data, encoding) : Buffer.from(bytesOf(data));

/** Signs with seeded randomness. Returns undefined if the algorithm is already deterministic. */
export function signFromSeed(
  algorithm: string | null | undefined,
  data: Buffer,
  key: KeyObject,
  { padding, saltLength, dsaEncoding }: crypto.SigningOptions,
): Buffer | undefined {
  const { asymmetricKeyType: type, asymmetricKeyDetails: details } = key;
  const hash = algorithm ?? details?.hashAlgorithm ?? 'sha256';
  const digest = (): Buffer => crypto.createHash(hash).update(data).digest();
  if (type === 'ec' && details?.namedCurve !== undefined) return signOnCurve(key, digest(), dsaEncoding);
  if (type === 'rsa-pss' || (type === 'rsa' && padding === crypto.constants.RSA_PKCS1_PSS_PADDING))
    return signWithPss(key, hash, digest(), saltLength);
  if (type === 'rsa' || type === 'ed25519' || type === 'ed448') return undefined;
  return notSimulated(`${type} signatures`, 'use RSA, ECDSA or EdDSA')();
}

export function sign(algorithm: string | null | undefined, data: any, key: any): Buffer {
  const real = crypto.sign(algorithm, data, key);
  return signFromSeed(algorithm, toBuffer(data), readKey(key, crypto.createPrivateKey), key) ?? real;
}

export function publicEncrypt(key: any, message: any): Buffer {
  crypto.publicEncrypt(key, message);
  const { padding, oaepHash, oaepLabel, encoding } = key;
  const options = { padding, oaepHash, oaepLabel: oaepLabel === undefined ? undefined : toBuffer(oaepLabel, encoding) };
  return encryptWithRsa(readKey(key, crypto.createPublicKey), toBuffer(message, encoding), options);
}

export function createSignClass(): new (algorithm: string, options?: object) => object {
  class Sign extends (crypto.Sign as unknown as new (algorithm: string, options?: object) => crypto.Sign) {
    readonly #algorithm: string;
    readonly #chunks: Buffer[] = [];

    constructor(algorithm: string, options?: object) {
      super(algorithm, options);
      this.#algorithm = algorithm;
    }

    override update(data: any, encoding?: any): this {
      super.update(data, encoding);
      this.#chunks.push(toBuffer(data, Buffer.isEncoding(encoding) ? encoding : 'utf8'));
      return this;
    }

    override sign(key: any, encoding?: any): any {
      const real = super.sign(key);
      const data = Buffer.concat(this.#chunks);
      const signature = signFromSeed(this.#algorithm, data, readKey(key, crypto.createPrivateKey), key) ?? real;
      return Buffer.isEncoding(encoding) ? signature.toString(encoding) : signature;
    }
  }
  return callableClass(Sign);
}
