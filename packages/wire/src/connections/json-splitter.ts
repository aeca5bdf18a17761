/** Splits a byte stream into JSON objects and arrays, whether newline-delimited, concatenated or length-prefixed. */
import { Framer, type FindEnd, type Splitter } from '../framer.ts';

/** Matches a message's prefix: a 4-byte length in either byte order, a decimal length, or just whitespace. */
// oxlint-disable-next-line no-control-regex -- Lengths are binary.
const PREFIX = /^(?:\0[^]{3}|[^]{3}\0|\s*(?:\d+[^\d\0]\n?)??(?![^]{0,3}\0))(?=[{[])/;
const LENGTH_BYTES = 4;
const MAX_PREFIX_BYTES = 16;

export class JsonSplitter implements Splitter {
  readonly #refuse: () => never;
  readonly #framer = new Framer((bytes, offset) => this.#findEnd(bytes, offset));
  #prefixBytes = 0;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;

  /** Calls `refuse` if the bytes are not JSON. */
  constructor(refuse: () => never) {
    this.#refuse = refuse;
  }

  /** Returns the messages that these bytes complete, without length prefixes or surrounding whitespace. */
  split(bytes: string): string[] {
    const messages: string[] = [];
    this.#framer.add(bytes);
    for (let message; (message = this.#framer.next()) !== undefined;) messages.push(message.slice(this.#prefixBytes));
    return messages;
  }

  #findEnd(bytes: string, offset: number): ReturnType<FindEnd> {
    if (offset > 0) return this.#search(bytes, 0);
    const start = PREFIX.exec(bytes)?.[0].length;
    if (start === undefined) return bytes.trim().length > MAX_PREFIX_BYTES ? this.#refuse() : undefined;
    this.#prefixBytes = start;
    this.#depth = 0;
    this.#isInString = this.#isEscaped = false;
    const end = this.#search(bytes, start);
    // An apparent bracket may still turn out to be part of a length prefix.
    return typeof end === 'number' || bytes.length > start + LENGTH_BYTES ? end : undefined;
  }

  #search(bytes: string, start: number): ReturnType<FindEnd> {
    for (let at = start; at < bytes.length; at += 1) {
      const char = bytes[at];
      if (this.#isEscaped) this.#isEscaped = false;
      else if (char === '"') this.#isInString = !this.#isInString;
      else if (this.#isInString) this.#isEscaped = char === '\\';
      else if (char === '{' || char === '[') this.#depth += 1;
      else if ((char === '}' || char === ']') && --this.#depth === 0) return at + 1;
    }
    return { searchedBytes: bytes.length };
  }
}
