/** The native addons that barksim knows about. Users extend this table with `nodeProcess`'s `addons` option. */
import fs from 'node:fs';
import { namesIn } from '../confinement/classification.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import { drawBytes } from '../globals/randomness.ts';
import type { AddonUse } from '../guest/guest-options.ts';
import type { Guest } from '../guest/guest.ts';
import { createSqliteAddon } from '../sqlite/addon-database.ts';
import { createLibsqlAddon } from '../sqlite/libsql-addon.ts';
import { createSqlite3Addon } from '../sqlite/sqlite3-addon.ts';

type Adapter = (original: (...args: any[]) => any, ...args: any[]) => unknown;

export type AddonEntry =
  | AddonUse
  /** The addon is loaded, but adapters keep the listed functions from using real randomness or real files. */
  | { readonly adapters: Readonly<Record<string, Adapter>> }
  /** The addon isn't loaded. `imitate` provides its exports instead. */
  | { readonly imitate: (guest: Guest) => object };

const drawSalt = (): Buffer => drawBytes(16);

const withSaltOption: Adapter = (hash, password, options, ...rest) =>
  hash(password, { ...options, salt: options?.salt ?? drawSalt() }, ...rest);

const withSaltArgument: Adapter = (hash, password, cost, salt, ...rest) =>
  hash(password, cost, salt ?? drawSalt(), ...rest);

const BCRYPT_DIGITS = './ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';

/** Replaces the 22 random digits in a salt such as `$2b$12$…` with seeded ones. The last digit holds only two bits. */
function redrawBcryptSalt(salt: string): string {
  const digits = [...drawBytes(22)].map((byte, at) => BCRYPT_DIGITS[byte & (at < 21 ? 63 : 48)]);
  return salt.replace(/[^$]+$/, digits.join(''));
}

/** Options of the `sharp` image library that are refused because they would use real files, fonts or randomness. */
const REFUSED_IMAGE_OPTIONS = namesIn('fileOut textValue createNoiseType');

/** Returns a copy of sharp's options in which each file name is replaced by the simulated file's contents. */
function withImagesInMemory(options: any): unknown {
  if (Array.isArray(options)) return options.map(withImagesInMemory);
  if (Object(options) !== options || Object.getPrototypeOf(options) !== Object.prototype) return options;
  const { file, ...others } = options;
  const refused = REFUSED_IMAGE_OPTIONS.find((name) => Boolean(others[name]));
  if (refused !== undefined || !/^(?:|srgb|p3|cmyk)$/.test(others.withIccProfile ?? ''))
    notSimulated(`the ${refused ?? 'withIccProfile'} image option`, 'use buffers for input and output')();
  const copy = Object.fromEntries(Object.entries(others).map(([name, value]) => [name, withImagesInMemory(value)]));
  return file === undefined ? copy : { ...copy, buffer: fs.readFileSync(file) };
}

const withoutRealFiles: Adapter = (work, options, ...rest) => work(withImagesInMemory(options), ...rest);

const each = (names: string, entry: AddonEntry): Record<string, AddonEntry> =>
  Object.fromEntries(namesIn(names).map((name) => [name, entry]));

/** How each addon is handled, keyed by package name without the platform suffix. */
export const KNOWN_ADDONS: Readonly<Record<string, AddonEntry>> = {
  ...each('argon2 bcrypt @node-rs/crc32 @node-rs/xxhash', 'run'),
  ...each('bufferutil cbor-extract @cbor-extract/cbor-extract cpu-features keccak secp256k1 ssh2', 'hide'),
  ...each('msgpackr-extract @msgpackr-extract/msgpackr-extract utf-8-validate', 'hide'),
  '@node-rs/argon2': {
    adapters: { hash: withSaltOption, hashSync: withSaltOption, hashRaw: withSaltOption, hashRawSync: withSaltOption },
  },
  '@node-rs/bcrypt': {
    adapters: {
      hash: withSaltArgument,
      hashSync: withSaltArgument,
      genSalt: (generate, ...args) => generate(...args).then(redrawBcryptSalt),
      genSaltSync: (generate, ...args) => redrawBcryptSalt(generate(...args)),
    },
  },
  'better-sqlite3': { imitate: createSqliteAddon },
  sqlite3: { imitate: createSqlite3Addon },
  '@libsql': { imitate: createLibsqlAddon },
  '@img/sharp': { adapters: { metadata: withoutRealFiles, pipeline: withoutRealFiles, stats: withoutRealFiles } },
};
