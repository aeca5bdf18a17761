import { parseInteger, parseRange, splitKeys, syntaxError } from '../arguments.ts';
import type { Call, CommandTable } from '../command.ts';
import { NULL_ARRAY, OK, RedisError, type Reply } from '../reply.ts';

type Side = 'LEFT' | 'RIGHT';

function parseSide(text: string): Side {
  const side = text.toUpperCase();
  if (side !== 'LEFT' && side !== 'RIGHT') throw syntaxError();
  return side;
}

function parsePositive(text: string): number {
  const value = parseInteger(text, 'value is out of range, must be positive');
  if (value < 0) throw new RedisError('ERR value is out of range, must be positive');
  return value;
}

const read = ({ db }: Call, key: string): string[] => db.get(key, 'list') ?? [];

/** Returns the length of the list. */
function push(call: Call, side: Side, key: string, elements: readonly string[]): number {
  const list = read(call, key);
  if (side === 'RIGHT') list.push(...elements);
  else list.unshift(...elements.toReversed());
  call.db.put(key, list);
  return list.length;
}

function pushIfExists(call: Call, side: Side, key: string, elements: readonly string[]): number {
  return call.db.get(key, 'list') === undefined ? 0 : push(call, side, key, elements);
}

function pop(call: Call, side: Side, key: string, count: number): readonly string[] {
  const list = read(call, key);
  const elements = side === 'LEFT' ? list.splice(0, count) : list.splice(Math.max(list.length - count, 0)).toReversed();
  if (elements.length > 0) call.db.put(key, list);
  return elements;
}

function popCommand(side: Side) {
  return (call: Call, key: string, ...options: string[]): Reply => {
    if (options.length > 1) throw new RedisError(`ERR wrong number of arguments for '${call.name}' command`);
    const [count] = options;
    if (count === undefined) return pop(call, side, key, 1)[0] ?? null;
    const limit = parsePositive(count);
    return call.db.get(key, 'list') === undefined ? NULL_ARRAY : pop(call, side, key, limit);
  };
}

function blockingPop(side: Side) {
  return (call: Call, ...args: string[]): Reply | undefined =>
    call.server.waitForKeys(call, args.slice(0, -1), args.at(-1)!, (key) => {
      const [element] = pop(call, side, key, 1);
      return element === undefined ? undefined : [key, element];
    });
}

function popFirstList(call: Call, options: readonly string[]): (key: string) => Reply | undefined {
  const side = parseSide(options[0] ?? '');
  const count = parseCount(options.slice(1));
  return (key) => {
    const elements = pop(call, side, key, count);
    return elements.length === 0 ? undefined : [key, elements];
  };
}

/** Reads `[COUNT count]`. */
export function parseCount(options: readonly string[]): number {
  if (options.length === 0) return 1;
  if (options.length !== 2 || options[0]!.toUpperCase() !== 'COUNT') throw syntaxError();
  const count = parseInteger(options[1]!, 'count should be greater than 0');
  if (count <= 0) throw new RedisError('ERR count should be greater than 0');
  return count;
}

/** Returns undefined if the source has no element. */
function move(call: Call, source: string, target: string, from: Side, to: Side): string | undefined {
  if (call.db.get(source, 'list') === undefined) return undefined;
  // Throws before the element leaves its list.
  call.db.get(target, 'list');
  const [element] = pop(call, from, source, 1);
  push(call, to, target, [element!]);
  return element;
}

function positions(call: Call, key: string, element: string, ...words: string[]): Reply {
  let [rank, count, limit] = [1, undefined as number | undefined, 0];
  if (words.length % 2 !== 0) throw syntaxError();
  for (let at = 0; at < words.length; at += 2) {
    const [name, value] = [words[at]!.toUpperCase(), words[at + 1]!];
    if (name === 'RANK') {
      rank = parseInteger(value);
      if (rank === 0)
        throw new RedisError(
          "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use negative to start from the end of the list",
        );
    } else if (name === 'COUNT') {
      count = parseInteger(value, "COUNT can't be negative");
      if (count < 0) throw new RedisError("ERR COUNT can't be negative");
    } else if (name === 'MAXLEN') {
      limit = parseInteger(value, "MAXLEN can't be negative");
      if (limit < 0) throw new RedisError("ERR MAXLEN can't be negative");
    } else {
      throw syntaxError();
    }
  }
  const list = read(call, key);
  const order = rank > 0 ? list.map((_, at) => at) : list.map((_, at) => list.length - 1 - at);
  const matches = order
    .slice(0, limit === 0 ? undefined : limit)
    .filter((at) => list[at] === element)
    .slice(Math.abs(rank) - 1);
  if (count === undefined) return matches[0] ?? null;
  return count === 0 ? matches : matches.slice(0, count);
}

function remove(call: Call, key: string, limit: string, element: string): number {
  const count = parseInteger(limit);
  const list = read(call, key);
  const matches = list.flatMap((each, at) => (each === element ? [at] : []));
  const removed = new Set(count === 0 ? matches : count > 0 ? matches.slice(0, count) : matches.slice(count));
  if (removed.size > 0)
    call.db.put(
      key,
      list.filter((_, at) => !removed.has(at)),
    );
  return removed.size;
}

function insert(call: Call, key: string, where: string, pivot: string, element: string): number {
  const place = where.toUpperCase();
  if (place !== 'BEFORE' && place !== 'AFTER') throw syntaxError();
  const list = read(call, key);
  if (list.length === 0) return 0;
  const at = list.indexOf(pivot);
  if (at === -1) return -1;
  list.splice(place === 'BEFORE' ? at : at + 1, 0, element);
  call.db.put(key, list);
  return list.length;
}

export const LIST_COMMANDS: CommandTable = {
  lpush: [-3, (call, key, ...elements) => push(call, 'LEFT', key, elements)],
  rpush: [-3, (call, key, ...elements) => push(call, 'RIGHT', key, elements)],
  lpushx: [-3, (call, key, ...elements) => pushIfExists(call, 'LEFT', key, elements)],
  rpushx: [-3, (call, key, ...elements) => pushIfExists(call, 'RIGHT', key, elements)],
  lpop: [-2, popCommand('LEFT')],
  rpop: [-2, popCommand('RIGHT')],
  llen: [2, (call, key) => read(call, key).length],
  lrange: [
    4,
    (call, key, start, stop) => {
      const list = read(call, key);
      return list.slice(...parseRange(start, stop, list.length));
    },
  ],
  lindex: [3, (call, key, index) => read(call, key).at(parseInteger(index)) ?? null],
  lset: [
    4,
    (call, key, index, element) => {
      const list = call.db.get(key, 'list');
      if (list === undefined) throw new RedisError('ERR no such key');
      const position = parseInteger(index);
      if (list.at(position) === undefined) throw new RedisError('ERR index out of range');
      list[position < 0 ? position + list.length : position] = element;
      call.db.put(key, list);
      return OK;
    },
  ],
  linsert: [5, insert],
  lrem: [4, remove],
  ltrim: [
    4,
    (call, key, start, stop) => {
      const list = read(call, key);
      const range = parseRange(start, stop, list.length);
      if (list.length > 0) call.db.put(key, list.slice(...range));
      return OK;
    },
  ],
  lpos: [-3, positions],
  rpoplpush: [3, (call, source, target) => move(call, source, target, 'RIGHT', 'LEFT') ?? null],
  lmove: [5, (call, source, target, from, to) => move(call, source, target, parseSide(from), parseSide(to)) ?? null],
  lmpop: [
    -4,
    (call, count, ...rest) => {
      const [keys, options] = splitKeys(count, rest);
      const attempt = popFirstList(call, options);
      for (const key of keys) {
        const reply = attempt(key);
        if (reply !== undefined) return reply;
      }
      return NULL_ARRAY;
    },
  ],
  blpop: [-3, blockingPop('LEFT')],
  brpop: [-3, blockingPop('RIGHT')],
  brpoplpush: [
    4,
    (call, source, target, timeout) =>
      call.server.waitForKeys(call, [source], timeout, () => move(call, source, target, 'RIGHT', 'LEFT')),
  ],
  blmove: [
    6,
    (call, source, target, from, to, timeout) => {
      const sides = [parseSide(from), parseSide(to)] as const;
      return call.server.waitForKeys(call, [source], timeout, () => move(call, source, target, ...sides));
    },
  ],
  blmpop: [
    -5,
    (call, timeout, count, ...rest) => {
      const [keys, options] = splitKeys(count, rest);
      return call.server.waitForKeys(call, keys, timeout, popFirstList(call, options));
    },
  ],
};
