import crypto from 'node:crypto';
import { promisify } from 'node:util';
import { attempt, show } from '../show.mjs';

const { RSA_PKCS1_PADDING, RSA_PKCS1_PSS_PADDING, RSA_PSS_SALTLEN_DIGEST } = crypto.constants;
const data = Buffer.from('data');

for (const [type, options, hash, signing] of [
  ['rsa', { modulusLength: 1_024, publicExponent: 3 }, 'sha256', { padding: RSA_PKCS1_PSS_PADDING }],
  ['rsa', { modulusLength: 1_025 }, 'sha1', { padding: RSA_PKCS1_PSS_PADDING, saltLength: RSA_PSS_SALTLEN_DIGEST }],
  ['rsa-pss', { modulusLength: 1_024, hashAlgorithm: 'sha256', mgf1HashAlgorithm: 'sha1', saltLength: 9 }, 'sha256'],
  ['ec', { namedCurve: 'P-256' }, 'sha512'],
  ['ec', { namedCurve: 'P-521' }, 'sha256', { dsaEncoding: 'ieee-p1363' }],
  ['ec', { namedCurve: 'secp256k1', paramEncoding: 'explicit' }, null],
  ['ed25519', undefined, null],
  ['ed448', {}, null],
]) {
  const { publicKey, privateKey } = await promisify(crypto.generateKeyPair)(type, options);
  const signature = crypto.sign(hash, data, { key: privateKey, ...signing });
  show(type, publicKey.asymmetricKeyDetails, crypto.verify(hash, data, { key: publicKey, ...signing }, signature));
}

const secret = { type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'word' };
const encodings = { publicKeyEncoding: { type: 'spki', format: 'pem' }, privateKeyEncoding: secret };
const curve = crypto.generateKeyPairSync('ec', { namedCurve: 'P-384', ...encodings });
const signer = crypto.createSign('RSA-SHA256').update('64', 'hex');
signer.end('ata');
const signature = signer.sign({ key: curve.privateKey, passphrase: 'word' }, 'hex');
show(crypto.createVerify('sha256').update(data).verify(curve.publicKey, signature, 'hex'));

const rsa = crypto.generateKeyPairSync('rsa', { modulusLength: 1_024 });
for (const padding of [{}, { oaepHash: 'sha256', oaepLabel: data }])
  show(
    crypto.privateDecrypt(
      { key: rsa.privateKey, ...padding },
      crypto.publicEncrypt({ key: rsa.publicKey, ...padding }, data),
    ),
  );
const encrypted = crypto.publicEncrypt({ key: rsa.publicKey, padding: RSA_PKCS1_PADDING }, data);
const padded = crypto.privateDecrypt({ key: rsa.privateKey, padding: crypto.constants.RSA_NO_PADDING }, encrypted);
show(padded.subarray(0, 2), padded.subarray(padded.indexOf(0, 1)));

for (const create of [() => crypto.createECDH('secp384r1'), () => crypto.getDiffieHellman('modp14')]) {
  const [one, other] = [create(), create()];
  const [first, second] = [one.generateKeys('hex'), other.generateKeys('hex')];
  show(first !== second, one.computeSecret(second, 'hex').equals(other.computeSecret(first, 'hex')));
}
for (const args of [['x25519'], ['dh', { group: 'modp14' }]]) {
  const [one, other] = [crypto.generateKeyPairSync(...args), crypto.generateKeyPairSync(...args)];
  const agree = ({ privateKey }, { publicKey }) => crypto.diffieHellman({ privateKey, publicKey });
  show(agree(one, other).equals(agree(other, one)));
}

const prime = crypto.generatePrimeSync(70, { bigint: true, safe: true, add: 12n, rem: 11n });
show(prime.toString(2).length, prime % 12n, crypto.checkPrimeSync(prime), crypto.checkPrimeSync(prime / 2n));
show(
  (await promisify(crypto.generatePrime)(20)).byteLength,
  crypto.generateKeySync('aes', { length: 192 }).symmetricKeySize,
);
show(crypto.randomFillSync(new Uint32Array(4), 1, 2).map((word) => Math.min(word, 1)));

attempt(() => crypto.generateKeyPairSync('ec', { namedCurve: 'none' }));
attempt(() => crypto.generateKeyPair('rsa', {}, () => {}));
attempt(() => crypto.pbkdf2('word', 'salt', 0, 8, 'sha1', () => {}));
attempt(() => crypto.sign('sha256', data, rsa.publicKey));
attempt(() => crypto.randomBytes(-1));
attempt(() => crypto.randomInt(3, 3));
attempt(() => crypto.getRandomValues(new Float32Array(1)));
