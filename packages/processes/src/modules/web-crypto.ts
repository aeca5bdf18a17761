/** `crypto.subtle`, without the thread pool. Keys and signatures are those of `node:crypto`. */
import crypto, { KeyObject, webcrypto } from 'node:crypto';
import process from 'node:process';
import { notSimulated } from '../guest/not-simulated.ts';

type Algorithm = string | { readonly name: string; readonly hash?: Algorithm; readonly saltLength?: number };
type Key = webcrypto.CryptoKey;

function bytesOf(data: BufferSource): Buffer {
  return ArrayBuffer.isView(data)
    ? Buffer.from(data.buffer, data.byteOffset, data.byteLength)
    : Buffer.from(data as ArrayBuffer);
}

function nameOf(algorithm: Algorithm): string {
  return typeof algorithm === 'string' ? algorithm : algorithm.name;
}

/** Returns the name of the hash in `node:crypto`, or undefined for algorithms such as Ed25519. */
function hashOf(algorithm: Algorithm, { algorithm: ofKey }: Key): string | undefined {
  const hash = (ofKey as { hash?: Algorithm }).hash ?? (algorithm as { hash?: Algorithm }).hash;
  return hash === undefined ? undefined : nameOf(hash).replace('-', '');
}

function copyOf(bytes: Uint8Array): ArrayBuffer {
  return new Uint8Array(bytes).buffer;
}

/** Node.js 26 warns about a key that cannot be extracted. The program has not made this call. */
function keyObjectOf(key: Key): KeyObject {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return KeyObject.from(key);
  } finally {
    process.emitWarning = emitWarning;
  }
}

function signer(algorithm: Algorithm, key: Key): crypto.SignKeyObjectInput {
  const isPss = nameOf(algorithm) === 'RSA-PSS';
  const { saltLength = 0 } = algorithm as { saltLength?: number };
  const padding = isPss ? { padding: crypto.constants.RSA_PKCS1_PSS_PADDING, saltLength } : {};
  return { key: keyObjectOf(key), dsaEncoding: 'ieee-p1363', ...padding };
}

function authenticate(algorithm: Algorithm, key: Key, data: BufferSource): Buffer {
  return crypto.createHmac(hashOf(algorithm, key)!, keyObjectOf(key)).update(bytesOf(data)).digest();
}

const FUNCTIONS: Readonly<Record<string, (...args: any[]) => unknown>> = {
  // Node's own function does everything at once.
  importKey: webcrypto.subtle.importKey.bind(webcrypto.subtle),

  async digest(algorithm: Algorithm, data: BufferSource) {
    return copyOf(crypto.createHash(nameOf(algorithm).replace('-', '')).update(bytesOf(data)).digest());
  },

  async sign(algorithm: Algorithm, key: Key, data: BufferSource) {
    if (nameOf(algorithm) === 'HMAC') return copyOf(authenticate(algorithm, key, data));
    return copyOf(crypto.sign(hashOf(algorithm, key), bytesOf(data), signer(algorithm, key)));
  },

  async verify(algorithm: Algorithm, key: Key, signature: BufferSource, data: BufferSource) {
    if (nameOf(algorithm) === 'HMAC') return authenticate(algorithm, key, data).equals(bytesOf(signature));
    return crypto.verify(hashOf(algorithm, key), bytesOf(data), signer(algorithm, key), bytesOf(signature));
  },
};

/** Other functions, such as `generateKey`, throw an error that names them. */
export const simulatedSubtle = new Proxy(FUNCTIONS, {
  get: (functions, name) =>
    typeof name === 'string' ? (functions[name] ?? notSimulated(`crypto.subtle.${name}`)) : undefined,
});
