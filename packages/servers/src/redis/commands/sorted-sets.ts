import { inPairs, parseFloatArgument, parseInteger, parseRange, splitKeys, syntaxError } from '../arguments.ts';
import type { Call, CommandTable } from '../command.ts';
import { double, NULL_ARRAY, RedisError, type Reply } from '../reply.ts';
import { drawMembers } from '../draw-members.ts';
import { scanCollection } from '../scan.ts';
import { SortedSet, type Scored } from '../sorted-set.ts';
import { parseCount } from './lists.ts';

const read = ({ db }: Call, key: string): SortedSet => db.get(key, 'zset') ?? new SortedSet();

const membersOf = (entries: readonly Scored[]): readonly string[] => entries.map(([member]) => member);

const withScores = (entries: readonly Scored[]): Reply => ({
  kind: 'pairs',
  entries: entries.map(([member, score]) => [member, double(score)]),
});

function addScores(a: number, b: number): number {
  const sum = a + b;
  if (Number.isNaN(sum)) throw new RedisError('ERR resulting score is not a number (NaN)');
  return sum;
}

function add(call: Call, key: string, ...words: string[]): Reply {
  const flags = new Set<string>();
  while (/^(nx|xx|gt|lt|ch|incr)$/i.test(words[0] ?? '')) flags.add(words.shift()!.toUpperCase());
  if (words.length === 0 || words.length % 2 !== 0) throw syntaxError();
  if (flags.has('NX') && flags.has('XX'))
    throw new RedisError('ERR XX and NX options at the same time are not compatible');
  if (Number(flags.has('NX')) + Number(flags.has('GT')) + Number(flags.has('LT')) > 1)
    throw new RedisError('ERR GT, LT, and/or NX options at the same time are not compatible');
  if (flags.has('INCR') && words.length > 2)
    throw new RedisError('ERR INCR option supports a single increment-element pair');
  const entries = inPairs(words).map(([score, member]) => [member, parseFloatArgument(score)] as const);

  const zset = read(call, key);
  let [added, changed, result] = [0, 0, null as number | null];
  for (const [member, given] of entries) {
    const old = zset.score(member);
    if (old === undefined ? flags.has('XX') : flags.has('NX')) continue;
    const score = flags.has('INCR') ? addScores(old ?? 0, given) : given;
    if (old !== undefined && ((flags.has('GT') && score <= old) || (flags.has('LT') && score >= old))) continue;
    result = score;
    if (old === undefined) added += 1;
    else if (old !== score) changed += 1;
    zset.set(member, score);
  }
  if (added + changed > 0) call.db.put(key, zset);
  if (flags.has('INCR')) return result === null ? null : double(result);
  return flags.has('CH') ? added + changed : added;
}

function removeMembers({ db }: Call, key: string, members: readonly string[]): number {
  const zset = db.get(key, 'zset');
  const count = members.filter((member) => zset?.delete(member)).length;
  if (count > 0) db.put(key, zset!);
  return count;
}

type Unit = 'rank' | 'score' | 'lex';

/** Returns a function that tells whether a member is in the range. */
function parseLimits(unit: 'score' | 'lex', min: string, max: string): (entry: Scored) => boolean {
  if (unit === 'score') {
    const [low, high] = [min, max].map((text) =>
      parseFloatArgument(text.replace(/^\(/, ''), 'min or max is not a float'),
    ) as [number, number];
    return ([, score]) =>
      (min.startsWith('(') ? score > low : score >= low) && (max.startsWith('(') ? score < high : score <= high);
  }
  for (const text of [min, max])
    if (!/^([-+]$|[[(])/.test(text)) throw new RedisError('ERR min or max not valid string range item');
  const [low, high] = [min.slice(1), max.slice(1)];
  const isAbove = (member: string): boolean =>
    min === '-' || (min !== '+' && (min.startsWith('[') ? member >= low : member > low));
  const isBelow = (member: string): boolean =>
    max === '+' || (max !== '-' && (max.startsWith('[') ? member <= high : member < high));
  return ([member]) => isAbove(member) && isBelow(member);
}

interface Range {
  readonly unit: Unit;
  readonly isReversed: boolean;
  /** For a reversed range of scores or members, `start` is the greater one. */
  readonly start: string;
  readonly stop: string;
  readonly limit?: readonly [offset: number, count: number];
}

function select(zset: SortedSet, { unit, isReversed, start, stop, limit }: Range): readonly Scored[] {
  const order = isReversed ? zset.sorted().toReversed() : zset.sorted();
  if (unit === 'rank') return order.slice(...parseRange(start, stop, order.length));
  const matches = order.filter(isReversed ? parseLimits(unit, stop, start) : parseLimits(unit, start, stop));
  if (limit === undefined) return matches;
  const [offset, count] = limit;
  if (offset < 0) return [];
  return matches.slice(offset, count < 0 ? undefined : offset + count);
}

/** Reads the options after the limits of a range. `fixed` is set for the older commands, which have a unit in their name. */
function parseRangeOptions(
  words: readonly string[],
  fixed: Partial<Range> | undefined,
): Partial<Range> & { readonly hasScores: boolean } {
  const options: { -readonly [Name in keyof Range]?: Range[Name] } = { unit: 'rank', isReversed: false, ...fixed };
  let hasScores = false;
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at]!.toUpperCase();
    if (word === 'WITHSCORES') {
      hasScores = true;
    } else if (word === 'LIMIT' && at + 2 < words.length) {
      options.limit = [parseInteger(words[at + 1]!), parseInteger(words[at + 2]!)];
      at += 2;
    } else if (fixed === undefined && (word === 'BYSCORE' || word === 'BYLEX')) {
      options.unit = word === 'BYSCORE' ? 'score' : 'lex';
    } else if (fixed === undefined && word === 'REV') {
      options.isReversed = true;
    } else {
      throw syntaxError();
    }
  }
  if (options.limit !== undefined && options.unit === 'rank')
    throw new RedisError('ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX');
  if (hasScores && options.unit === 'lex')
    throw new RedisError('ERR syntax error, WITHSCORES not supported in combination with BYLEX');
  return { ...options, hasScores };
}

const rangeCommand =
  (fixed?: Partial<Range>) =>
  (call: Call, key: string, start: string, stop: string, ...words: string[]): Reply => {
    const { hasScores, ...options } = parseRangeOptions(words, fixed);
    const entries = select(read(call, key), { ...options, start, stop } as Range);
    return hasScores ? withScores(entries) : membersOf(entries);
  };

const countCommand =
  (unit: 'score' | 'lex') =>
  (call: Call, key: string, min: string, max: string): number =>
    read(call, key)
      .sorted()
      .filter(parseLimits(unit, min, max)).length;

const removeRangeCommand =
  (unit: Unit) =>
  (call: Call, key: string, start: string, stop: string): number =>
    removeMembers(call, key, membersOf(select(read(call, key), { unit, isReversed: false, start, stop })));

const rankCommand =
  (isReversed: boolean) =>
  (call: Call, key: string, member: string): Reply => {
    const zset = read(call, key);
    if (zset.score(member) === undefined) return null;
    const rank = zset.sorted().findIndex(([each]) => each === member);
    return isReversed ? zset.size - 1 - rank : rank;
  };

function pop(call: Call, key: string, isMax: boolean, count: number): readonly Scored[] {
  const order = read(call, key).sorted();
  const entries = (isMax ? order.toReversed() : order).slice(0, count);
  removeMembers(call, key, membersOf(entries));
  return entries;
}

const flat = ([member, score]: Scored): readonly Reply[] => [member, double(score)];

const popCommand =
  (isMax: boolean) =>
  (call: Call, key: string, ...options: string[]): Reply => {
    if (options.length > 1) throw syntaxError();
    if (options.length === 0) return pop(call, key, isMax, 1).flatMap(flat);
    const count = parseInteger(options[0]!, 'value is out of range, must be positive');
    if (count < 0) throw new RedisError('ERR value is out of range, must be positive');
    return withScores(pop(call, key, isMax, count));
  };

const blockingPopCommand =
  (isMax: boolean) =>
  (call: Call, ...args: string[]): Reply | undefined =>
    call.server.waitForKeys(call, args.slice(0, -1), args.at(-1)!, (key) => {
      const [entry] = pop(call, key, isMax, 1);
      return entry === undefined ? undefined : [key, ...flat(entry)];
    });

function popFirstSet(call: Call, options: readonly string[]): (key: string) => Reply | undefined {
  const end = options[0]?.toUpperCase();
  if (end !== 'MIN' && end !== 'MAX') throw syntaxError();
  const count = parseCount(options.slice(1));
  return (key) => {
    const entries = pop(call, key, end === 'MAX', count);
    return entries.length === 0 ? undefined : [key, entries.map(flat)];
  };
}

/** Redis replaces invalid results, such as the sum of Infinity and -Infinity. */
const orZero = (value: number): number => (Number.isNaN(value) ? 0 : value);

type Aggregate = (a: number, b: number) => number;
const AGGREGATES: Readonly<Record<string, Aggregate>> = {
  SUM: (a, b) => orZero(a + b),
  MIN: Math.min,
  MAX: Math.max,
};
type Combination = 'union' | 'inter' | 'diff';

/** Combines sorted sets, and sets whose members have the score 1. */
function combine(
  { db }: Call,
  combination: Combination,
  count: string,
  rest: readonly string[],
): readonly [entries: readonly Scored[], hasScores: boolean] {
  const [keys, words] = splitKeys(count, rest);
  let [weights, aggregate, hasScores] = [keys.map(() => 1), AGGREGATES['SUM']!, false];
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at]!.toUpperCase();
    if (word === 'WEIGHTS' && combination !== 'diff' && at + keys.length < words.length) {
      weights = keys.map((_, index) => parseFloatArgument(words[at + 1 + index]!, 'weight value is not a float'));
      at += keys.length;
    } else if (word === 'AGGREGATE' && combination !== 'diff' && (words[at + 1]?.toUpperCase() ?? '') in AGGREGATES) {
      aggregate = AGGREGATES[words[at + 1]!.toUpperCase()]!;
      at += 1;
    } else if (word === 'WITHSCORES') {
      hasScores = true;
    } else {
      throw syntaxError();
    }
  }
  const inputs = keys.map((key, index) => {
    const members =
      db.entry(key)?.value instanceof Set
        ? [...db.get(key, 'set')!].map((member) => [member, 1] as const)
        : (db.get(key, 'zset')?.sorted() ?? []);
    return new Map(members.map(([member, score]) => [member, orZero(score * weights[index]!)]));
  });
  const result = inputs.reduce((a, b) => {
    if (combination === 'diff') return new Map([...a].filter(([member]) => !b.has(member)));
    const merged = new Map(combination === 'union' ? [...a, ...b] : [...a].filter(([member]) => b.has(member)));
    for (const member of merged.keys())
      if (a.has(member) && b.has(member)) merged.set(member, aggregate(a.get(member)!, b.get(member)!));
    return merged;
  });
  return [new SortedSet(result).sorted(), hasScores];
}

function storeEntries({ db }: Call, key: string, entries: readonly Scored[]): number {
  if (entries.length > 0) db.put(key, new SortedSet(entries), null);
  else db.delete(key);
  return entries.length;
}

const combineCommand =
  (combination: Combination) =>
  (call: Call, count: string, ...rest: string[]): Reply => {
    const [entries, hasScores] = combine(call, combination, count, rest);
    return hasScores ? withScores(entries) : membersOf(entries);
  };

const combineStoreCommand =
  (combination: Combination) =>
  (call: Call, target: string, count: string, ...rest: string[]): number =>
    storeEntries(call, target, combine(call, combination, count, rest)[0]);

export const SORTED_SET_COMMANDS: CommandTable = {
  zadd: [-4, add],
  zincrby: [4, (call, key, amount, member) => add(call, key, 'INCR', amount, member)],
  zrem: [-3, (call, key, ...members) => removeMembers(call, key, members)],
  zcard: [2, (call, key) => read(call, key).size],
  zscore: [
    3,
    (call, key, member) => {
      const score = read(call, key).score(member);
      return score === undefined ? null : double(score);
    },
  ],
  zmscore: [
    -3,
    (call, key, ...members) => {
      const zset = read(call, key);
      return members.map((member) => (zset.score(member) === undefined ? null : double(zset.score(member)!)));
    },
  ],
  zcount: [4, countCommand('score')],
  zlexcount: [4, countCommand('lex')],
  zrank: [3, rankCommand(false)],
  zrevrank: [3, rankCommand(true)],
  zrange: [-4, rangeCommand()],
  zrevrange: [-4, rangeCommand({ isReversed: true })],
  zrangebyscore: [-4, rangeCommand({ unit: 'score' })],
  zrevrangebyscore: [-4, rangeCommand({ unit: 'score', isReversed: true })],
  zrangebylex: [-4, rangeCommand({ unit: 'lex' })],
  zrevrangebylex: [-4, rangeCommand({ unit: 'lex', isReversed: true })],
  zrangestore: [
    -5,
    (call, target, source, start, stop, ...words) => {
      const { hasScores, ...options } = parseRangeOptions(words, undefined);
      if (hasScores) throw syntaxError();
      return storeEntries(call, target, select(read(call, source), { ...options, start, stop } as Range));
    },
  ],
  zremrangebyrank: [4, removeRangeCommand('rank')],
  zremrangebyscore: [4, removeRangeCommand('score')],
  zremrangebylex: [4, removeRangeCommand('lex')],
  zpopmin: [-2, popCommand(false)],
  zpopmax: [-2, popCommand(true)],
  bzpopmin: [-3, blockingPopCommand(false)],
  bzpopmax: [-3, blockingPopCommand(true)],
  zmpop: [
    -4,
    (call, count, ...rest) => {
      const [keys, options] = splitKeys(count, rest);
      const attempt = popFirstSet(call, options);
      for (const key of keys) {
        const reply = attempt(key);
        if (reply !== undefined) return reply;
      }
      return NULL_ARRAY;
    },
  ],
  bzmpop: [
    -5,
    (call, timeout, count, ...rest) => {
      const [keys, options] = splitKeys(count, rest);
      return call.server.waitForKeys(call, keys, timeout, popFirstSet(call, options));
    },
  ],
  zrandmember: [
    -2,
    (call, key, ...options) => {
      const entries = read(call, key).sorted();
      const [count, scores] = options;
      if (count === undefined) return drawMembers(entries, 1)[0]?.[0] ?? null;
      if (options.length > 2 || (scores ?? 'WITHSCORES').toUpperCase() !== 'WITHSCORES') throw syntaxError();
      const drawn = drawMembers(entries, parseInteger(count));
      return scores === undefined ? membersOf(drawn) : withScores(drawn);
    },
  ],
  zunion: [-3, combineCommand('union')],
  zinter: [-3, combineCommand('inter')],
  zdiff: [-3, combineCommand('diff')],
  zunionstore: [-4, combineStoreCommand('union')],
  zinterstore: [-4, combineStoreCommand('inter')],
  zdiffstore: [-4, combineStoreCommand('diff')],
  zscan: [
    -3,
    (call, key, cursor, ...options) =>
      scanCollection(
        read(call, key)
          .sorted()
          .map(([member, score]) => [member, String(score)]),
        ([member]) => member!,
        cursor,
        options,
      ),
  ],
};
