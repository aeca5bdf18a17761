/** Reads the commands and replies of Redis as text, for people (RESP2 and RESP3). */
import { shownBytes } from '@barksim/sim-core';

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
  const text = shownBytes(Buffer.from(bytes, 'latin1'));
  return text === '' || /\s/.test(text) ? `'${text}'` : text;
}

/** Returns such as `SET lock:7 a NX`. The arguments after `AUTH` are masked. */
export function describeCommand({ items, text = '' }: RedisValue): string {
  const [name = text, ...args] = (items ?? []).map((item) => showWord(item.text ?? ''));
  const command = name.toUpperCase();
  const shown = command === 'AUTH' ? 0 : command === 'HELLO' ? 2 : Infinity;
  return [command, ...args.map((word, at) => (at < shown ? word : '*'.repeat(word.length)))].join(' ');
}

/** Returns such as `OK`, `nil` or `[a, 1]`. */
export function describeReply({ type, text, items }: RedisValue): string {
  if (items !== undefined) return `[${items.map(describeReply).join(', ')}]`;
  if (text === undefined) return 'nil';
  return type === '$' ? showWord(text) : shownBytes(Buffer.from(text, 'latin1'));
}
