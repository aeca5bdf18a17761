/** Parses key arguments and exports private keys. */
import crypto, { KeyObject, type webcrypto } from 'node:crypto';
import process from 'node:process';
import { types } from 'node:util';
import { notSimulated } from '../../errors/not-simulated.ts';
import { drawBytes } from '../../globals/randomness.ts';
import { encode, encodeInteger, OCTET_STRING, partAt, partsOf, SEQUENCE } from './der.ts';

/**
 * Converts a `CryptoKey` to a `KeyObject`. Silences Node.js 26's warning about non-extractable keys, because the
 * program didn't ask for the conversion.
 */
export function keyObjectOf(key: webcrypto.CryptoKey): KeyObject {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return KeyObject.from(key);
  } finally {
    process.emitWarning = emitWarning;
  }
}

/** Converts a key in any form, or options containing one, to a `KeyObject`. Encoded keys go through `parse`. */
export function readKey(given: any, parse: (given: any) => KeyObject): KeyObject {
  const key: unknown = given.key ?? given;
  if (types.isKeyObject(key)) return key;
  return types.isCryptoKey(key) ? keyObjectOf(key) : parse(given);
}

export const toPkcs8 = (key: KeyObject): Buffer => key.export({ type: 'pkcs8', format: 'der' });
export const fromPkcs8 = (key: Buffer): KeyObject => crypto.createPrivateKey({ key, type: 'pkcs8', format: 'der' });

/** OpenSSL's default PBKDF2 iteration count. */
const ITERATIONS = 2_048;

/** Encrypts a key with PBES2 (RFC 8018, section 6.2). The algorithm ids are copied from Node's own result, `model`. */
function encryptKey(key: KeyObject, cipherName: string, passphrase: crypto.BinaryLike, model: Buffer): Buffer {
  const { keyLength, ivLength } = crypto.getCipherInfo(cipherName)!;
  const salt = drawBytes(16);
  const iv = drawBytes(ivLength!);
  const secret = crypto.pbkdf2Sync(passphrase, salt, ITERATIONS, keyLength, 'sha256');
  const cipher = crypto.createCipheriv(cipherName, secret, iv);
  const [derivation, encryption] = partsOf(partAt(model, 0, 1)) as [Buffer, Buffer];
  const hash = partsOf(partAt(derivation, 1)).at(-1)!;
  const derivationOptions = encode(SEQUENCE, encode(OCTET_STRING, salt), encodeInteger(BigInt(ITERATIONS)), hash);
  const parameters = encode(
    SEQUENCE,
    encode(SEQUENCE, partAt(derivation, 0), derivationOptions),
    encode(SEQUENCE, partAt(encryption, 0), encode(OCTET_STRING, iv)),
  );
  const encrypted = encode(OCTET_STRING, cipher.update(toPkcs8(key)), cipher.final());
  return encode(SEQUENCE, encode(SEQUENCE, partAt(model, 0, 0), parameters), encrypted);
}

/** Returns the private key prototype and a replacement `export` method that takes its salt and IV from the seed. */
export function privateKeyReplacement(): readonly [owner: object, values: Readonly<Record<string, unknown>>] {
  const prototype: KeyObject = Object.getPrototypeOf(crypto.generateKeyPairSync('x25519').privateKey);
  const original = Reflect.get(prototype, 'export') as (this: KeyObject, options: unknown) => any;
  function exportKey(this: KeyObject, options: any): unknown {
    const result: unknown = original.call(this, options);
    if ((options?.cipher ?? undefined) === undefined) return result;
    if (options.type !== 'pkcs8' || crypto.getCipherInfo(options.cipher)?.mode !== 'cbc')
      notSimulated(`${options.type} key encryption with ${options.cipher}`, 'use pkcs8 with aes-256-cbc')();
    const model = original.call(this, { ...options, format: 'der' });
    const der = encryptKey(this, options.cipher, options.passphrase, model);
    if (options.format === 'der') return der;
    const lines = der.toString('base64').match(/.{1,64}/g)!;
    return ['-----BEGIN ENCRYPTED PRIVATE KEY-----', ...lines, '-----END ENCRYPTED PRIVATE KEY-----', ''].join('\n');
  }
  return [prototype, { export: exportKey }];
}
