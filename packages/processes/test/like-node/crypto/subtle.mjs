import { attemptLater, show } from '../show.mjs';

const { subtle } = crypto;
const data = new TextEncoder().encode('data');
const rsa = { modulusLength: 1_024, publicExponent: Uint8Array.of(1, 0, 1), hash: 'SHA-256' };
const describe = ({ type, extractable, algorithm, usages }) =>
  show(type, extractable, Object.entries(algorithm).sort(), usages);

show(crypto instanceof Crypto, subtle instanceof SubtleCrypto, Buffer.from(await subtle.digest('sha-1', data)));

for (const algorithm of [
  { name: 'RSASSA-PKCS1-v1_5', ...rsa },
  { name: 'RSA-PSS', ...rsa, saltLength: 20 },
  { name: 'ECDSA', namedCurve: 'P-256', hash: { name: 'SHA-384' } },
  { name: 'Ed25519' },
  { name: 'HMAC', hash: 'SHA-512' },
]) {
  const generated = await subtle.generateKey(algorithm, false, ['sign', 'verify']);
  const { privateKey = generated, publicKey = generated } = generated;
  const signature = await subtle.sign(algorithm, privateKey, data);
  for (const key of [privateKey, publicKey]) describe(key);
  show(signature.byteLength, await subtle.verify(algorithm, publicKey, signature, data));
}

const gcm = { name: 'AES-GCM', length: 128, iv: new Uint8Array(12) };
const oaep = { name: 'RSA-OAEP', ...rsa, label: data };
for (const algorithm of [gcm, oaep]) {
  const generated = await subtle.generateKey(algorithm, true, ['encrypt', 'decrypt', 'wrapKey', 'unwrapKey']);
  const { privateKey = generated, publicKey = generated } = generated;
  show(Buffer.from(await subtle.decrypt(algorithm, privateKey, await subtle.encrypt(algorithm, publicKey, data))));
  const inner = await subtle.importKey('raw', new Uint8Array(16), gcm, true, ['encrypt']);
  const wrapped = await subtle.wrapKey('raw', inner, publicKey, algorithm);
  show(
    await subtle.exportKey(
      'jwk',
      await subtle.unwrapKey('raw', wrapped, privateKey, algorithm, gcm, true, ['encrypt']),
    ),
  );
  await attemptLater(() => subtle.decrypt(algorithm, privateKey, new Uint8Array(32)).catch(({ name }) => name));
}

for (const algorithm of [{ name: 'ECDH', namedCurve: 'P-384' }, { name: 'X25519' }]) {
  const [one, other] = await Promise.all([1, 2].map(() => subtle.generateKey(algorithm, false, ['deriveBits'])));
  const agree = async ({ privateKey }, { publicKey }) =>
    Buffer.from(await subtle.deriveBits({ ...algorithm, public: publicKey }, privateKey, 128));
  show((await agree(one, other)).equals(await agree(other, one)));
  await attemptLater(() => subtle.exportKey('pkcs8', one.privateKey));
}

const password = await subtle.importKey('raw', data, 'PBKDF2', false, ['deriveKey']);
const pbkdf2 = { name: 'PBKDF2', salt: data, iterations: 2, hash: 'SHA-256' };
show(await subtle.exportKey('raw', await subtle.deriveKey(pbkdf2, password, gcm, true, ['encrypt'])));
await attemptLater(() => subtle.generateKey('none', true, []));
await attemptLater(() => subtle.generateKey(gcm, true, ['sign']));
await attemptLater(() => subtle.digest('SHA-256', 'text'));
