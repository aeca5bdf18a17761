/** The values of Redis's protocol (RESP2 and RESP3). */

export interface RedisValue {
  /** Its first character, such as `*` for a list. */
  readonly type: string;
  /** A value has either a text or items. `nil` has neither. */
  readonly text?: string;
  readonly items?: readonly RedisValue[];
}

/** Cuts the bytes of one direction into values. It reads a long list only once, however many pieces it has. */
export class ValueSplitter {
  #unread = '';
  /** The size of the incomplete text with its header, once that has arrived. */
  #neededBytes = 0;
  /** The incomplete lists, outermost first. */
  readonly #lists: { readonly type: string; readonly items: RedisValue[]; readonly count: number }[] = [];

  /** Whether the last bytes have ended within a value. */
  get isInValue(): boolean {
    return this.#unread !== '' || this.#lists.length > 0;
  }

  /** Returns the values that end in these bytes. */
  add(added: string): RedisValue[] {
    const bytes = (this.#unread += added);
    const values: RedisValue[] = [];
    if (bytes.length < this.#neededBytes) return values;
    this.#neededBytes = 0;
    let start = 0;
    for (let lineEnd; (lineEnd = bytes.indexOf('\r\n', start)) >= 0;) {
      const [type, line] = [bytes[start]!, bytes.slice(start + 1, lineEnd)];
      const [isText, isList] = ['$=!'.includes(type), '*%~>'.includes(type)];
      const count = (isText || isList) && /^\d+$/.test(line) ? Number(line) : -1;
      const end = lineEnd + 2 + (isText && count >= 0 ? count + 2 : 0);
      if (bytes.length < end) {
        this.#neededBytes = end - start;
        break;
      }
      start = end;
      if (count < 0) this.#complete(isText || isList || type === '_' ? { type } : { type, text: line }, values);
      else if (isText) this.#complete({ type, text: bytes.slice(lineEnd + 2, end - 2) }, values);
      else if (count === 0) this.#complete({ type, items: [] }, values);
      else this.#lists.push({ type, items: [], count: type === '%' ? 2 * count : count });
    }
    this.#unread = bytes.slice(start);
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

/** Returns the words of a command: a list of texts, or an inline command. */
export function wordsOf({ type, text = '', items }: RedisValue): string[] {
  return items?.map((item) => item.text ?? '') ?? (type + text).trim().split(/\s+/);
}
