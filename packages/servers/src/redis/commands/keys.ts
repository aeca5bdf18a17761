import { parseInteger, syntaxError } from '../arguments.ts';
import type { Call, CommandTable } from '../command.ts';
import { typeOf, type Value } from '../database.ts';
import { drawMembers } from '../draw-members.ts';
import { matchesGlob } from '../glob.ts';
import { OK, RedisError, status } from '../reply.ts';
import { scanKeys } from '../scan.ts';
import { SortedSet } from '../sorted-set.ts';

const typeOfKey = ({ db }: Call, key: string): string => {
  const entry = db.entry(key);
  return entry === undefined ? 'none' : typeOf(entry.value);
};

/** Returns a command that sets an expiry, given in `unitMillis` and relative to now or to 1970. */
const expireCommand =
  (unitMillis: number, isRelative: boolean) =>
  ({ db, name, now }: Call, key: string, time: string, ...options: string[]): number => {
    const expiresAt = parseInteger(time) * unitMillis + (isRelative ? now : 0);
    if (!Number.isSafeInteger(expiresAt)) throw new RedisError(`ERR invalid expire time in '${name}' command`);
    const flags = new Set(options.map((option) => option.toUpperCase()));
    for (const [at, flag] of [...flags].entries())
      if (!['NX', 'XX', 'GT', 'LT'].includes(flag)) throw new RedisError(`ERR Unsupported option ${options[at]}`);
    if (flags.has('NX') && flags.size > 1)
      throw new RedisError('ERR NX and XX, GT or LT options at the same time are not compatible');
    if (flags.has('GT') && flags.has('LT'))
      throw new RedisError('ERR GT and LT options at the same time are not compatible');
    const entry = db.entry(key);
    if (entry === undefined) return 0;
    // A key without an expiry counts as one that expires last.
    const old = entry.expiresAt ?? Infinity;
    const isRefused =
      (flags.has('NX') && entry.expiresAt !== null) ||
      (flags.has('XX') && entry.expiresAt === null) ||
      (flags.has('GT') && expiresAt <= old) ||
      (flags.has('LT') && expiresAt >= old);
    if (isRefused) return 0;
    if (expiresAt <= now) db.delete(key);
    else db.put(key, entry.value, expiresAt);
    return 1;
  };

/** Returns a command that tells when a key expires: -2 if there is no such key, -1 if it does not expire. */
const expiryCommand =
  (convert: (expiresAt: number, now: number) => number) =>
  ({ db, now }: Call, key: string): number => {
    const entry = db.entry(key);
    if (entry === undefined) return -2;
    return entry.expiresAt === null ? -1 : convert(entry.expiresAt, now);
  };

function rename({ db }: Call, from: string, to: string): void {
  const entry = db.entry(from);
  if (entry === undefined) throw new RedisError('ERR no such key');
  if (from === to) return;
  db.delete(from);
  db.put(to, entry.value, entry.expiresAt);
}

function cloneValue(value: Value): Value {
  return value instanceof SortedSet ? new SortedSet(value.sorted()) : structuredClone(value);
}

function copy({ db, server }: Call, from: string, to: string, ...options: string[]): number {
  let [target, replaces] = [db, false];
  for (let at = 0; at < options.length; at += 1) {
    const option = options[at]!.toUpperCase();
    if (option === 'REPLACE') replaces = true;
    else if (option === 'DB' && at + 1 < options.length) target = server.database(options[(at += 1)]!);
    else throw syntaxError();
  }
  if (target === db && from === to) throw new RedisError('ERR source and destination objects are the same');
  const entry = db.entry(from);
  if (entry === undefined || (!replaces && target.entry(to) !== undefined)) return 0;
  target.put(to, cloneValue(entry.value), entry.expiresAt);
  return 1;
}

const deleteKeys = ({ db }: Call, ...keys: string[]): number =>
  keys.filter((key) => db.entry(key) !== undefined && db.delete(key)).length;

const countKeys = ({ db }: Call, ...keys: string[]): number => keys.filter((key) => db.entry(key) !== undefined).length;

export const KEY_COMMANDS: CommandTable = {
  del: [-2, deleteKeys],
  unlink: [-2, deleteKeys],
  exists: [-2, countKeys],
  touch: [-2, countKeys],
  type: [2, (call, key) => status(typeOfKey(call, key))],
  expire: [-3, expireCommand(1_000, true)],
  pexpire: [-3, expireCommand(1, true)],
  expireat: [-3, expireCommand(1_000, false)],
  pexpireat: [-3, expireCommand(1, false)],
  ttl: [2, expiryCommand((expiresAt, now) => Math.floor((expiresAt - now + 500) / 1_000))],
  pttl: [2, expiryCommand((expiresAt, now) => expiresAt - now)],
  expiretime: [2, expiryCommand((expiresAt) => Math.floor((expiresAt + 500) / 1_000))],
  pexpiretime: [2, expiryCommand((expiresAt) => expiresAt)],
  persist: [
    2,
    ({ db }, key) => {
      const entry = db.entry(key);
      if (entry === undefined || entry.expiresAt === null) return 0;
      db.put(key, entry.value, null);
      return 1;
    },
  ],
  keys: [2, ({ db }, glob) => db.keys().filter((key) => matchesGlob(glob, key))],
  scan: [-2, (call, cursor, ...options) => scanKeys(call.db.keys(), (key) => typeOfKey(call, key), cursor, options)],
  randomkey: [1, ({ db }) => drawMembers(db.keys(), 1)[0] ?? null],
  rename: [
    3,
    (call, from, to) => {
      rename(call, from, to);
      return OK;
    },
  ],
  renamenx: [
    3,
    (call, from, to) => {
      if (call.db.entry(from) !== undefined && call.db.entry(to) !== undefined) return 0;
      rename(call, from, to);
      return 1;
    },
  ],
  copy: [-3, copy],
};
