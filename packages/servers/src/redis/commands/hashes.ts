import {
  add,
  addDecimals,
  inPairs,
  parseBigInteger,
  parseFloatArgument,
  parseInteger,
  syntaxError,
} from '../arguments.ts';
import type { Call, CommandTable } from '../command.ts';
import { OK, RedisError, type Reply } from '../reply.ts';
import { scanCollection } from '../scan.ts';
import { drawMembers } from '../draw-members.ts';

const read = ({ db }: Call, key: string): Map<string, string> => db.get(key, 'hash') ?? new Map();

/** Returns the number of new fields. */
function setFields(call: Call, key: string, ...args: string[]): number {
  if (args.length % 2 !== 0) throw new RedisError(`ERR wrong number of arguments for '${call.name}' command`);
  const hash = read(call, key);
  const { size } = hash;
  for (const [field, value] of inPairs(args)) hash.set(field, value);
  call.db.put(key, hash);
  return hash.size - size;
}

function drawFields(call: Call, key: string, ...options: string[]): Reply {
  const hash = read(call, key);
  const [count, withValues] = options;
  if (count === undefined) return drawMembers([...hash.keys()], 1)[0] ?? null;
  if (options.length > 2 || (withValues ?? 'WITHVALUES').toUpperCase() !== 'WITHVALUES') throw syntaxError();
  const fields = drawMembers([...hash.keys()], parseInteger(count));
  if (withValues === undefined) return fields;
  return { kind: 'pairs', entries: fields.map((field) => [field, hash.get(field)!]) };
}

export const HASH_COMMANDS: CommandTable = {
  hset: [-4, setFields],
  hmset: [
    -4,
    (call, ...args) => {
      setFields(call, ...(args as [string]));
      return OK;
    },
  ],
  hsetnx: [4, (call, key, field, value) => (read(call, key).has(field) ? 0 : setFields(call, key, field, value))],
  hget: [3, (call, key, field) => read(call, key).get(field) ?? null],
  hmget: [
    -3,
    (call, key, ...fields) => {
      const hash = read(call, key);
      return fields.map((field) => hash.get(field) ?? null);
    },
  ],
  hgetall: [2, (call, key) => ({ kind: 'map', entries: [...read(call, key)] })],
  hkeys: [2, (call, key) => [...read(call, key).keys()]],
  hvals: [2, (call, key) => [...read(call, key).values()]],
  hlen: [2, (call, key) => read(call, key).size],
  hexists: [3, (call, key, field) => Number(read(call, key).has(field))],
  hstrlen: [3, (call, key, field) => read(call, key).get(field)?.length ?? 0],
  hdel: [
    -3,
    (call, key, ...fields) => {
      const hash = read(call, key);
      const count = fields.filter((field) => hash.delete(field)).length;
      if (count > 0) call.db.put(key, hash);
      return count;
    },
  ],
  hincrby: [
    4,
    (call, key, field, amount) => {
      const increment = parseBigInteger(amount);
      const old = parseBigInteger(read(call, key).get(field) ?? '0', 'hash value is not an integer');
      const value = add(old, increment);
      setFields(call, key, field, String(value));
      return value;
    },
  ],
  hincrbyfloat: [
    4,
    (call, key, field, amount) => {
      parseFloatArgument(amount);
      const old = read(call, key).get(field) ?? '0';
      parseFloatArgument(old, 'hash value is not a float');
      const value = addDecimals(old, amount);
      setFields(call, key, field, value);
      return value;
    },
  ],
  hrandfield: [-2, drawFields],
  hscan: [
    -3,
    (call, key, cursor, ...options) => scanCollection([...read(call, key)], ([field]) => field, cursor, options),
  ],
};
