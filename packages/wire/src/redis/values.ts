/** The values of Redis's protocol (RESP2 and RESP3). */
import { Framer, type FindEnd } from '../framer.ts';

export interface RedisValue {
  /** Its first character, such as `*` for a list. */
  readonly type: string;
  /** A value has either a text or items. `nil` has neither. */
  readonly text?: string;
  readonly items?: readonly RedisValue[];
}

const LINE_END = '\r\n';
const ZERO = '0'.charCodeAt(0);
const TEXT_TYPES = '$=!';
const LIST_TYPES = '*%~>';
/** A longer line is not the header of a text or a list. */
const MAX_HEADER_BYTES = 24;

/** Cuts the bytes of one direction into values. It reads a long list only once, however many pieces it has. */
export class ValueSplitter {
  readonly #framer = new Framer(findPartEnd);
  /** The incomplete lists, outermost first. */
  readonly #lists: { readonly type: string; readonly items: RedisValue[]; readonly count: number }[] = [];

  /** Whether the last bytes have ended within a value. */
  get isInValue(): boolean {
    return !this.#framer.isEmpty || this.#lists.length > 0;
  }

  /** Returns the values that end in these bytes. */
  add(bytes: string): RedisValue[] {
    const values: RedisValue[] = [];
    for (const part of this.#framer.split(bytes)) {
      const [type, lineEnd] = [part[0]!, part.indexOf(LINE_END)];
      const [isText, isList] = [TEXT_TYPES.includes(type), LIST_TYPES.includes(type)];
      const count = isText || isList ? readCount(part, lineEnd) : undefined;
      if (!isText && !isList && type !== '_') this.#complete({ type, text: part.slice(1, lineEnd) }, values);
      else if (count === undefined) this.#complete({ type }, values);
      else if (isText) this.#complete({ type, text: part.slice(lineEnd + LINE_END.length, -LINE_END.length) }, values);
      else if (count === 0) this.#complete({ type, items: [] }, values);
      else this.#lists.push({ type, items: [], count: type === '%' ? 2 * count : count });
    }
    return values;
  }

  /** Adds a value to its list, or else to `values`. */
  #complete(value: RedisValue, values: RedisValue[]): void {
    let complete = value;
    for (let list; (list = this.#lists.at(-1)) !== undefined; complete = this.#lists.pop()!)
      if (list.items.push(complete) < list.count) return;
    values.push(complete);
  }
}

/** A part is one line, or the header of a text with that text. */
export function findPartEnd(bytes: string, offset: number): ReturnType<FindEnd> {
  const lineEnd = bytes.indexOf(LINE_END);
  // The last byte may be the first half of the line's end.
  if (lineEnd < 0) return bytes.length > MAX_HEADER_BYTES + 1 ? { searchedBytes: bytes.length - 1 } : undefined;
  const length = offset === 0 && TEXT_TYPES.includes(bytes[0]!) ? readCount(bytes, lineEnd) : undefined;
  return lineEnd + LINE_END.length + (length === undefined ? 0 : length + LINE_END.length);
}

/** Returns the number in the header of a text or a list, or undefined for `nil`. */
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

/** Returns the words of a command: a list of texts, or an inline command. */
export function wordsOf({ type, text = '', items }: RedisValue): string[] {
  return items?.map((item) => item.text ?? '') ?? (type + text).trim().split(/\s+/);
}
