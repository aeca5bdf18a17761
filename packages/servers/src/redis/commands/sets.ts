import { parseInteger, splitKeys, syntaxError } from '../arguments.ts';
import type { Call, CommandTable } from '../command.ts';
import { drawMembers } from '../draw-members.ts';
import { RedisError, type Reply } from '../reply.ts';
import { scanCollection } from '../scan.ts';

type Combine = (a: ReadonlySet<string>, b: ReadonlySet<string>) => Set<string>;

const union: Combine = (a, b) => new Set([...a, ...b]);
const intersection: Combine = (a, b) => new Set([...a].filter((member) => b.has(member)));
const difference: Combine = (a, b) => new Set([...a].filter((member) => !b.has(member)));

const read = ({ db }: Call, key: string): Set<string> => db.get(key, 'set') ?? new Set();

const combineAll = (call: Call, combine: Combine, keys: readonly string[]): Set<string> =>
  keys.map((key) => read(call, key)).reduce(combine);

const reply = (members: Iterable<string>): Reply => ({ kind: 'set', items: [...members] });

const combineCommand =
  (combine: Combine) =>
  (call: Call, ...keys: string[]): Reply =>
    reply(combineAll(call, combine, keys));

const storeCommand =
  (combine: Combine) =>
  (call: Call, target: string, ...keys: string[]): number => {
    const members = new Set(combineAll(call, combine, keys));
    if (members.size > 0) call.db.put(target, members, null);
    else call.db.delete(target);
    return members.size;
  };

function removeMembers(call: Call, key: string, members: readonly string[]): number {
  const set = read(call, key);
  const count = members.filter((member) => set.delete(member)).length;
  if (count > 0) call.db.put(key, set);
  return count;
}

function popMembers(call: Call, key: string, ...options: string[]): Reply {
  if (options.length > 1) throw syntaxError();
  const [count] = options;
  const limit = count === undefined ? 1 : parseInteger(count, 'value is out of range, must be positive');
  if (limit < 0) throw new RedisError('ERR value is out of range, must be positive');
  const members = drawMembers([...read(call, key)], limit);
  removeMembers(call, key, members);
  return count === undefined ? (members[0] ?? null) : reply(members);
}

export const SET_COMMANDS: CommandTable = {
  sadd: [
    -3,
    (call, key, ...members) => {
      const set = read(call, key);
      const { size } = set;
      for (const member of members) set.add(member);
      if (set.size > size) call.db.put(key, set);
      return set.size - size;
    },
  ],
  srem: [-3, (call, key, ...members) => removeMembers(call, key, members)],
  smembers: [2, (call, key) => reply(read(call, key))],
  sismember: [3, (call, key, member) => Number(read(call, key).has(member))],
  smismember: [
    -3,
    (call, key, ...members) => {
      const set = read(call, key);
      return members.map((member) => Number(set.has(member)));
    },
  ],
  scard: [2, (call, key) => read(call, key).size],
  spop: [-2, popMembers],
  srandmember: [
    -2,
    (call, key, ...options) => {
      if (options.length > 1) throw syntaxError();
      const members = [...read(call, key)];
      return options.length === 0
        ? (drawMembers(members, 1)[0] ?? null)
        : drawMembers(members, parseInteger(options[0]!));
    },
  ],
  smove: [
    4,
    (call, source, target, member) => {
      if (call.db.entry(source) === undefined) return 0;
      const [from, to] = [read(call, source), read(call, target)];
      if (!from.has(member)) return 0;
      if (source === target) return 1;
      removeMembers(call, source, [member]);
      call.db.put(target, to.add(member));
      return 1;
    },
  ],
  sunion: [-2, combineCommand(union)],
  sinter: [-2, combineCommand(intersection)],
  sdiff: [-2, combineCommand(difference)],
  sunionstore: [-3, storeCommand(union)],
  sinterstore: [-3, storeCommand(intersection)],
  sdiffstore: [-3, storeCommand(difference)],
  sintercard: [
    -3,
    (call, count, ...rest) => {
      const [keys, options] = splitKeys(count, rest);
      const { size } = combineAll(call, intersection, keys);
      if (options.length === 0) return size;
      if (options.length !== 2 || options[0]!.toUpperCase() !== 'LIMIT') throw syntaxError();
      const limit = parseInteger(options[1]!, "LIMIT can't be negative");
      if (limit < 0) throw new RedisError("ERR LIMIT can't be negative");
      return limit === 0 ? size : Math.min(size, limit);
    },
  ],
  sscan: [
    -3,
    (call, key, cursor, ...options) => scanCollection([...read(call, key)], (member) => member, cursor, options),
  ],
};
