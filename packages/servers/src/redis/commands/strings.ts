import { add, addDecimals, inPairs, parseBigInteger, parseExpiry, parseInteger, syntaxError } from '../arguments.ts';
import type { ExpiryUnit } from '../arguments.ts';
import type { Call, CommandTable } from '../command.ts';
import { OK, RedisError, type Reply } from '../reply.ts';

const MAX_BYTES = 536_870_912;

interface SetOptions {
  condition?: 'NX' | 'XX';
  returnsOld?: boolean;
  /** KEEPTTL, or the unit of the expiry. */
  expiry?: string;
  expiresAt?: number;
}

function parseSetOptions({ name, now }: Call, words: readonly string[]): SetOptions {
  const options: SetOptions = {};
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at]!.toUpperCase();
    const isExpiryFree = (options.expiry ?? word) === word;
    if ((word === 'NX' || word === 'XX') && (options.condition ?? word) === word) {
      options.condition = word;
    } else if (word === 'GET') {
      options.returnsOld = true;
    } else if (word === 'KEEPTTL' && isExpiryFree) {
      options.expiry = word;
    } else if (/^(EX|PX)(AT)?$/.test(word) && isExpiryFree && at + 1 < words.length) {
      at += 1;
      options.expiry = word;
      options.expiresAt = parseExpiry(word as ExpiryUnit, words[at]!, now, name);
    } else {
      throw syntaxError();
    }
  }
  return options;
}

function set(call: Call, key: string, value: string, ...words: string[]): Reply {
  const { db } = call;
  const options = parseSetOptions(call, words);
  const old = options.returnsOld === true ? (db.get(key, 'string') ?? null) : undefined;
  const exists = db.entry(key) !== undefined;
  if (options.condition !== undefined && exists !== (options.condition === 'XX')) return old ?? null;
  if (options.expiry === 'KEEPTTL') db.put(key, value);
  else db.put(key, value, options.expiresAt ?? null);
  return old === undefined ? OK : old;
}

function increment({ db }: Call, key: string, amount: bigint): bigint {
  const value = add(parseBigInteger(db.get(key, 'string') ?? '0'), amount);
  db.put(key, String(value));
  return value;
}

function getWithExpiry({ db, name, now }: Call, key: string, ...options: string[]): Reply {
  const value = db.get(key, 'string');
  const [unit, time] = [options[0]?.toUpperCase(), options[1]];
  const hasExpiry = options.length === 2 && /^(EX|PX)(AT)?$/.test(unit!);
  if (options.length > 0 && !hasExpiry && !(options.length === 1 && unit === 'PERSIST')) throw syntaxError();
  if (value === undefined) return null;
  if (options.length > 0) db.put(key, value, hasExpiry ? parseExpiry(unit as ExpiryUnit, time!, now, name) : null);
  return value;
}

function setMany({ db, name }: Call, args: readonly string[]): void {
  if (args.length % 2 !== 0) throw new RedisError(`ERR wrong number of arguments for '${name}' command`);
  for (const [key, value] of inPairs(args)) db.put(key, value, null);
}

function setRange({ db }: Call, key: string, start: string, text: string): number {
  const offset = parseInteger(start);
  if (offset < 0) throw new RedisError('ERR offset is out of range');
  const old = db.get(key, 'string') ?? '';
  if (text === '') return old.length;
  if (offset + text.length > MAX_BYTES)
    throw new RedisError('ERR string exceeds maximum allowed size (proto-max-bulk-len)');
  const value = old.slice(0, offset).padEnd(offset, '\0') + text + old.slice(offset + text.length);
  db.put(key, value);
  return value.length;
}

function getRange({ db }: Call, key: string, start: string, stop: string): string {
  const value = db.get(key, 'string') ?? '';
  const [first, last] = [parseInteger(start), parseInteger(stop)];
  if (first < 0 && last < 0 && first > last) return '';
  // Unlike in ranges of lists, an end before the start of the text stands for its first character.
  const positionOf = (index: number): number => (index < 0 ? Math.max(index + value.length, 0) : index);
  return value.slice(positionOf(first), positionOf(last) + 1);
}

export const STRING_COMMANDS: CommandTable = {
  get: [2, ({ db }, key) => db.get(key, 'string') ?? null],
  set: [-3, set],
  setnx: [3, (call, key, value) => (set(call, key, value, 'NX') === null ? 0 : 1)],
  setex: [4, (call, key, seconds, value) => set(call, key, value, 'EX', seconds)],
  psetex: [4, (call, key, millis, value) => set(call, key, value, 'PX', millis)],
  getset: [3, (call, key, value) => set(call, key, value, 'GET')],
  getdel: [
    2,
    ({ db }, key) => {
      const value = db.get(key, 'string') ?? null;
      db.delete(key);
      return value;
    },
  ],
  getex: [-2, getWithExpiry],
  mget: [
    -2,
    ({ db }, ...keys) =>
      keys.map((key) => {
        const value = db.entry(key)?.value;
        return typeof value === 'string' ? value : null;
      }),
  ],
  mset: [
    -3,
    (call, ...args) => {
      setMany(call, args);
      return OK;
    },
  ],
  msetnx: [
    -3,
    (call, ...args) => {
      if (inPairs(args).some(([key]) => call.db.entry(key) !== undefined)) return 0;
      setMany(call, args);
      return 1;
    },
  ],
  incr: [2, (call, key) => increment(call, key, 1n)],
  decr: [2, (call, key) => increment(call, key, -1n)],
  incrby: [3, (call, key, amount) => increment(call, key, parseBigInteger(amount))],
  decrby: [3, (call, key, amount) => increment(call, key, -parseBigInteger(amount))],
  incrbyfloat: [
    3,
    ({ db }, key, amount) => {
      const value = addDecimals(db.get(key, 'string') ?? '0', amount);
      db.put(key, value);
      return value;
    },
  ],
  append: [
    3,
    ({ db }, key, text) => {
      const value = (db.get(key, 'string') ?? '') + text;
      db.put(key, value);
      return value.length;
    },
  ],
  strlen: [2, ({ db }, key) => db.get(key, 'string')?.length ?? 0],
  getrange: [4, getRange],
  substr: [4, getRange],
  setrange: [4, setRange],
};
