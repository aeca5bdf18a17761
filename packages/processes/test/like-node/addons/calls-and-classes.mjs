import argon2 from '@node-rs/argon2';
import { xxh32, Xxh64 } from '@node-rs/xxhash';
import bcrypt from 'bcrypt';

const salt = '$2b$04$abcdefghijklmnopqrstuu';
console.log(bcrypt.hashSync('word', salt), bcrypt.compareSync('other', bcrypt.hashSync('word', 4)));
const called = new Promise((resolve) => bcrypt.hash('word', salt, (...args) => resolve(args)));
console.log(await Promise.race([called, 'not called back yet']), ...(await called));
console.log(await bcrypt.hash('word', 'no salt').catch((error) => error.message));

const options = { memoryCost: 8, timeCost: 1 };
console.log(await argon2.verify(await argon2.hash('word', options), 'word'));
console.log(await argon2.hashRaw('word', { ...options, salt: Buffer.alloc(16) }));
console.log(await argon2.verify('no hash', 'word').catch((error) => [error.message, error.code]));

class Named extends Xxh64 {
  name = 'own';
}
const hasher = new Named(1n);
console.log(xxh32('text'), hasher.update('a') === hasher, hasher.digest(), hasher.name, hasher instanceof Xxh64);
