/** Reads the commands and replies of Redis as text, for people (RESP2 and RESP3). */
import { shownBytes } from '../bytes.ts';
import { sha1 } from './sha1.ts';

const MILLISECOND = 1_000;
const SECOND = 1_000_000;
/** As in the kind of an `EVALSHA`. */
const HASH_LENGTH = 7;

export interface RedisValue {
  /** Its first character, such as `*` for a list. */
  readonly type: string;
  /** A value has either a text or items. `nil` has neither. */
  readonly text?: string;
  readonly items?: readonly RedisValue[];
  /** The position after it. */
  readonly end: number;
}

/** Returns undefined if the value is not complete. `bytes` has one character for each byte. */
export function readRedisValue(bytes: string, start = 0): RedisValue | undefined {
  const lineEnd = bytes.indexOf('\r\n', start);
  if (lineEnd < 0) return undefined;
  const [type, line] = [bytes[start]!, bytes.slice(start + 1, lineEnd)];
  let end = lineEnd + 2;
  const count = /^\d+$/.test(line) ? Number(line) : -1;
  if (!'$=!*%~>'.includes(type)) return type === '_' ? { type, end } : { type, text: line, end };
  if (count < 0) return { type, end };
  if ('$=!'.includes(type))
    return bytes.length < end + count + 2
      ? undefined
      : { type, text: bytes.slice(end, end + count), end: end + count + 2 };
  const items: RedisValue[] = [];
  while (items.length < (type === '%' ? 2 * count : count)) {
    const item = readRedisValue(bytes, end);
    if (item === undefined) return undefined;
    items.push(item);
    end = item.end;
  }
  return { type, items, end };
}

function showWord(bytes: string): string {
  const text = shownBytes(bytes);
  return text === '' || /\s/.test(text) ? `'${text}'` : text;
}

function wordsOf({ items = [] }: RedisValue): string[] {
  return items.map(({ text = '' }) => text);
}

/** Returns the position of the Lua source among the words of a command, or -1. */
function findSource([name = '', second = '', ...rest]: readonly string[]): number {
  if (/^EVAL(?:_RO)?$/i.test(name)) return 1;
  return /^(?:SCRIPT|FUNCTION) LOAD$/i.test(`${name} ${second}`) && rest.length > 0 ? rest.length + 1 : -1;
}

/** Returns the Lua source that a command contains, if any. */
export function scriptOf(command: RedisValue): string | undefined {
  const words = wordsOf(command);
  const source = words[findSource(words)];
  return source && shownBytes(source);
}

/** Names a script by the start of its SHA-1, so that `EVAL` and `EVALSHA` show the same name. */
function showWords(words: readonly string[]): string[] {
  const sourceAt = findSource(words);
  const hashAt = /^EVALSHA(?:_RO)?$/i.test(words[0] ?? '') ? 1 : -1;
  return words.map((word, at) => {
    if (at !== sourceAt && at !== hashAt) return showWord(word);
    const hash = at === hashAt ? word : sha1(word);
    return `(script ${showWord(hash.slice(0, HASH_LENGTH))})`;
  });
}

/** Returns how long a command may wait for data, or undefined if it does not block. 0 is without a limit. */
export function findBlockingMicros(command: RedisValue): number | undefined {
  const [name = '', ...args] = wordsOf(command).map((word) => word.toUpperCase());
  const micros = (count: string | undefined, unit: number): number => Math.round(Number(count) * unit) || 0;
  if (/^B[LZ]MPOP$/.test(name)) return micros(args[0], SECOND);
  if (/^B(?:[LR]POP|RPOPLPUSH|LMOVE|ZPOPM(?:IN|AX))$/.test(name)) return micros(args.at(-1), SECOND);
  const blockAt = /^XREAD(?:GROUP)?$/.test(name) ? args.slice(0, args.indexOf('STREAMS')).lastIndexOf('BLOCK') : -1;
  return blockAt < 0 ? undefined : micros(args[blockAt + 1], MILLISECOND);
}

/** Returns such as `SET lock:7 a NX` or `EVAL (script cae3681) 1 lock:7`. The arguments after `AUTH` are masked. */
export function describeCommand(value: RedisValue): string {
  const [name = value.text ?? '', ...args] = showWords(wordsOf(value));
  const command = name.toUpperCase();
  const shown = command === 'AUTH' ? 0 : command === 'HELLO' ? 2 : Infinity;
  return [command, ...args.map((word, at) => (at < shown ? word : '*'.repeat(word.length)))].join(' ');
}

/** Returns such as `OK`, `nil` or `[a, 1]`. */
export function describeReply({ type, text, items }: RedisValue): string {
  if (items !== undefined) return `[${items.map(describeReply).join(', ')}]`;
  if (text === undefined) return 'nil';
  return type === '$' ? showWord(text) : shownBytes(text);
}
