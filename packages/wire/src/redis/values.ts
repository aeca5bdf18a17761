/** Parses RESP2 and RESP3, the Redis wire formats. */
import { Framer, type FindEnd } from '../framer.ts';

export interface RedisValue {
  /** The type byte, such as `*` for a list. */
  readonly type: string;
  /** A value has either `text` or `items`, except for `nil`, which has neither. */
  readonly text?: string;
  readonly items?: readonly RedisValue[];
}

const LINE_END = '\r\n';
const ZERO = '0'.charCodeAt(0);
const TEXT_TYPES = '$=!';
const LIST_TYPES = '*%~>';
/** The maximum length of a header line, such as `$5` for a bulk string or `*3` for a list. */
const MAX_HEADER_BYTES = 24;

/** Splits a byte stream into values. A long list is parsed only once, no matter how many chunks it arrives in. */
export class ValueSplitter {
  readonly #framer = new Framer(findPartEnd);
  /** The incomplete lists, outermost first. */
  readonly #lists: { readonly type: string; readonly items: RedisValue[]; readonly count: number }[] = [];

  /** Whether the input so far ends partway through a value. */
  get isInValue(): boolean {
    return !this.#framer.isEmpty || this.#lists.length > 0;
  }

  /** Returns the values that these bytes complete. */
  add(bytes: string): RedisValue[] {
    const values: RedisValue[] = [];
    for (const part of this.#framer.split(bytes)) {
      const type = part[0]!;
      const lineEnd = part.indexOf(LINE_END);
      const isText = TEXT_TYPES.includes(type);
      const isList = LIST_TYPES.includes(type);
      const count = isText || isList ? readCount(part, lineEnd) : undefined;
      if (!isText && !isList && type !== '_') this.#complete({ type, text: part.slice(1, lineEnd) }, values);
      else if (count === undefined) this.#complete({ type }, values);
      else if (isText) this.#complete({ type, text: part.slice(lineEnd + LINE_END.length, -LINE_END.length) }, values);
      else if (count === 0) this.#complete({ type, items: [] }, values);
      else this.#lists.push({ type, items: [], count: type === '%' ? 2 * count : count });
    }
    return values;
  }

  /** Adds a finished value to the enclosing list, or to `values` if it is at the top level. */
  #complete(value: RedisValue, values: RedisValue[]): void {
    let complete = value;
    for (let list; (list = this.#lists.at(-1)) !== undefined; complete = this.#lists.pop()!)
      if (list.items.push(complete) < list.count) return;
    values.push(complete);
  }
}

/** Finds the end of the next part, which is either a single line or a bulk string with its header. */
export function findPartEnd(bytes: string, offset: number): ReturnType<FindEnd> {
  const lineEnd = bytes.indexOf(LINE_END);
  // Rescan the last byte next time, because it may be the first half of a CRLF.
  if (lineEnd < 0) return bytes.length > MAX_HEADER_BYTES + 1 ? { searchedBytes: bytes.length - 1 } : undefined;
  const length = offset === 0 && TEXT_TYPES.includes(bytes[0]!) ? readCount(bytes, lineEnd) : undefined;
  return lineEnd + LINE_END.length + (length === undefined ? 0 : length + LINE_END.length);
}

/** Returns the length from a bulk string or list header, or undefined for `nil`. */
function readCount(bytes: string, lineEnd: number): number | undefined {
  if (lineEnd === 1 || lineEnd > MAX_HEADER_BYTES) return undefined;
  let count = 0;
  for (let at = 1; at < lineEnd; at += 1) {
    const digit = bytes.charCodeAt(at) - ZERO;
    if (digit < 0 || digit > 9) return undefined;
    count = 10 * count + digit;
  }
  return count;
}

/** Returns the words of a command, whether it was sent as a list of strings or inline. */
export function wordsOf({ type, text = '', items }: RedisValue): string[] {
  return items?.map((item) => item.text ?? '') ?? (type + text).trim().split(/\s+/);
}
