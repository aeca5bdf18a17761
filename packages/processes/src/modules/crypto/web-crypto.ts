/**
 * `crypto.subtle`. Node's own functions finish at unpredictable times on the thread pool, so we run them on a helper
 * thread and block until they're done. If a result involves real randomness, the call only serves to validate the
 * arguments, and a seeded result is returned instead.
 */
import crypto, { webcrypto } from 'node:crypto';
import { types } from 'node:util';
import { bytesOf } from '../../bytes.ts';
import { namesIn } from '../../confinement/classification.ts';
import { notSimulated } from '../../errors/not-simulated.ts';
import { drawBytes } from '../../globals/randomness.ts';
import type { Guest } from '../../guest/guest.ts';
import { loadInHelper } from '../../native/native-objects.ts';
import { MODEL_RSA_BITS, redrawKey } from './key-generation.ts';
import { keyObjectOf, toPkcs8 } from './key-objects.ts';
import { encryptWithRsa } from './rsa.ts';
import { signFromSeed } from './signatures.ts';

type Key = webcrypto.CryptoKey;

const WITHOUT_RANDOMNESS = namesIn(`
  decapsulateBits decapsulateKey decrypt deriveBits deriveKey digest exportKey getPublicKey unwrapKey verify`);
const REFUSED = namesIn('encapsulateBits encapsulateKey');

/** Node's own `importKey` doesn't use the thread pool, so it can be called directly. */
const importKey = webcrypto.subtle.importKey.bind(webcrypto.subtle) as (...args: unknown[]) => Promise<Key>;

/** Converts a Web Crypto hash name such as `SHA-256` to its `node:crypto` name. */
function hashOf({ hash }: any): string | undefined {
  return (hash?.name ?? hash)?.replace(/^sha-/i, 'sha');
}

/** Copies the input, which the program might modify during the call. Invalid input is left for Node.js to reject. */
function copyData(data: unknown): Buffer {
  return Buffer.from(ArrayBuffer.isView(data) || types.isAnyArrayBuffer(data) ? bytesOf(data) : []);
}

const toArrayBuffer = (bytes: Uint8Array): ArrayBuffer => new Uint8Array(bytes).buffer;

function encryptWithOaep(algorithm: any, key: Key, data: Buffer): ArrayBuffer {
  const padding = { oaepHash: hashOf(key.algorithm), oaepLabel: copyData(algorithm.label) };
  return toArrayBuffer(encryptWithRsa(keyObjectOf(key), data, padding));
}

function redrawSecretKey({ algorithm, extractable, usages }: Key): Promise<Key> {
  const { name, length = 256 } = algorithm as { name: string; length?: number };
  // Newer algorithms use a different name for the raw format.
  const format = /^(?:AES-(?:CBC|CTR|GCM|KW)|HMAC)$/.test(name) ? 'raw' : 'raw-secret';
  return importKey(format, drawBytes(Math.ceil(length / 8)), algorithm, extractable, usages);
}

async function redrawPair(model: webcrypto.CryptoKeyPair, rsaBits: number): Promise<object> {
  const like = ({ algorithm, extractable, usages }: Key): unknown[] => [algorithm, extractable, usages];
  const privateKey = redrawKey(keyObjectOf(model.privateKey), rsaBits);
  const spki = crypto.createPublicKey(privateKey).export({ type: 'spki', format: 'der' });
  return {
    ...model,
    publicKey: await importKey('spki', spki, ...like(model.publicKey)),
    privateKey: await importKey('pkcs8', toPkcs8(privateKey), ...like(model.privateKey)),
  };
}

export function createSubtle(guest: Guest): webcrypto.SubtleCrypto {
  const real = async (name: string, args: readonly unknown[]): Promise<any> => loadInHelper(guest)[name](...args);
  const functions: Record<string, (...args: any[]) => unknown> = {
    ...Object.fromEntries(WITHOUT_RANDOMNESS.map((name) => [name, (...args) => real(name, args)])),
    ...Object.fromEntries(REFUSED.map((name) => [name, async () => notSimulated(`crypto.subtle.${name}`)()])),
    importKey,

    async generateKey(...args) {
      const bits = args[0]?.modulusLength;
      if (bits > MODEL_RSA_BITS) args[0] = { ...args[0], modulusLength: MODEL_RSA_BITS };
      const model = await real('generateKey', args);
      return types.isCryptoKey(model) ? redrawSecretKey(model) : redrawPair(model, Number(bits));
    },

    async sign(...args) {
      const [algorithm, key] = args;
      const data = copyData(args[2]);
      const signature = await real('sign', args);
      if (key.type === 'secret') return signature;
      const pss = key.algorithm.name === 'RSA-PSS' && { padding: crypto.constants.RSA_PKCS1_PSS_PADDING };
      const options = { ...pss, saltLength: algorithm.saltLength, dsaEncoding: 'ieee-p1363' } as const;
      const own = signFromSeed(hashOf(key.algorithm) ?? hashOf(algorithm), data, keyObjectOf(key), options);
      return own === undefined ? signature : toArrayBuffer(own);
    },

    async encrypt(...args) {
      const [algorithm, key] = args;
      const data = copyData(args[2]);
      const encrypted = await real('encrypt', args);
      return key.type === 'secret' ? encrypted : encryptWithOaep(algorithm, key, data);
    },

    async wrapKey(...args) {
      const [format, key, wrappingKey, algorithm] = args;
      const wrapped = await real('wrapKey', args);
      if (wrappingKey.type === 'secret') return wrapped;
      const exported = await real('exportKey', [format, key]);
      const data = Buffer.from(format === 'jwk' ? JSON.stringify(exported) : exported);
      return encryptWithOaep(algorithm, wrappingKey, data);
    },
  };
  const subtle = Object.create(Object.getPrototypeOf(webcrypto.subtle));
  for (const [name, value] of Object.entries(functions))
    if (name in subtle) Object.defineProperty(subtle, name, { value, configurable: true, writable: true });
  return subtle;
}
