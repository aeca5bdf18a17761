import { expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { runPrograms } from './support/run-programs.ts';

/** Prints a hash of each result that depends on randomness. */
const RANDOM_RESULTS = `
  import crypto from 'node:crypto';
  const { subtle } = crypto;
  const print = (bytes) => console.log(crypto.createHash('sha1').update(Buffer.from(bytes)).digest('hex').slice(0, 8));
  const data = Buffer.from('data');
  const [rsa, ec, ...others] =
    [['rsa', { modulusLength: 768 }], ['ec', { namedCurve: 'P-256' }], ['ed25519'], ['dh', { group: 'modp2' }]]
    .map((args) => crypto.generateKeyPairSync(...args).privateKey);
  for (const key of [ec, ...others]) print(key.export({ type: 'pkcs8', format: 'der' }));
  print(rsa.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-128-cbc', passphrase: 'word' }));
  print(crypto.sign('sha256', data, ec));
  print(crypto.createSign('sha256').update(data).sign({ key: rsa, padding: crypto.constants.RSA_PKCS1_PSS_PADDING }));
  print(crypto.publicEncrypt(rsa, data));
  print(crypto.createECDH('prime256v1').generateKeys());
  print(crypto.createDiffieHellmanGroup('modp14').generateKeys());
  print(crypto.generatePrimeSync(64));
  print(crypto.generateKeySync('hmac', { length: 64 }).export());
  print(await subtle.exportKey('raw', await subtle.generateKey({ name: 'AES-GCM', length: 128 }, true, ['encrypt'])));
  const ecdsa = { name: 'ECDSA', namedCurve: 'P-384', hash: 'SHA-256' };
  print(await subtle.sign(ecdsa, (await subtle.generateKey(ecdsa, false, ['sign'])).privateKey, data));
  const oaep = { name: 'RSA-OAEP', modulusLength: 768, publicExponent: Uint8Array.of(1, 0, 1), hash: 'SHA-1' };
  print(await subtle.encrypt(oaep, (await subtle.generateKey(oaep, false, ['encrypt', 'decrypt'])).publicKey, data));`;

it('derives keys, nonces, salts and padding from the seed', async () => {
  const resultsOf = async (seed: string) => (await runPrograms({ main: RANDOM_RESULTS }, { seed })).output['main']!;
  const first = await resultsOf('1');
  expect(new Set([...first, ...(await resultsOf('2'))]).size).toBe(2 * 14);
  expect(await resultsOf('1')).toEqual(first);
});

it('never generates the same RSA key twice in a run, even across nodes and restarts', async () => {
  const main = `
    import crypto from 'node:crypto';
    for (let count = 0; count < 3; count += 1)
      console.log(crypto.generateKeyPairSync('rsa', { modulusLength: 512 }).publicKey.export({ format: 'jwk' }).n);
    setInterval(() => {}, 1_000);`;
  const faults = [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }] as const;
  const { output } = await runPrograms({ one: main, other: main }, { faults });
  expect(new Set(Object.values(output).flat()).size).toBe(9);
});

it('refuses an algorithm whose randomness it cannot replace', async () => {
  const main = `import crypto from 'node:crypto';
    try { crypto.generateKeyPairSync('dsa', { modulusLength: 1024 }); } catch {}`;
  expect((await runPrograms({ main })).output['main']).toEqual(['barksim refused dsa key generation']);
});
