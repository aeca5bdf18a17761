/** Splits a byte stream into messages. HTTP/1 has its own reader instead, because its bodies are streamed. */

/**
 * Returns the end position of the next message, which may be past the available bytes, or undefined if the header is
 * incomplete. If it scans for a delimiter and finds none, it can return `searchedBytes` instead. The next call then
 * receives only the remaining bytes, and `offset` is their position within the message.
 */
export type FindEnd = (bytes: string, offset: number) => number | { readonly searchedBytes: number } | undefined;

export interface Splitter {
  /** Returns the messages that these bytes complete. */
  split(bytes: string): string[];
}

/**
 * Runs in linear time no matter how the input is chunked. V8 concatenates strings lazily but flattens them on the next
 * read, so the framer avoids reading a long message until its last chunk has arrived.
 */
export class Framer implements Splitter {
  readonly #findEnd: FindEnd;
  /** The part of the next message that `findEnd` has already scanned. */
  #searched = '';
  #unread = '';
  /** The end of the next message in `#unread`, once it is known. */
  #end: number | undefined = undefined;

  constructor(findEnd: FindEnd) {
    this.#findEnd = findEnd;
  }

  get isEmpty(): boolean {
    return this.#searched === '' && this.#unread === '';
  }

  add(bytes: string): void {
    this.#unread += bytes;
  }

  /** Returns the next complete message, header included. Prefer it to `split` if a message can change the framing. */
  next(): string | undefined {
    const end = (this.#end ??= this.#search());
    if (end === undefined || this.#unread.length < end) return undefined;
    const message = this.#searched + this.#take(end);
    this.#searched = '';
    this.#end = undefined;
    return message;
  }

  split(bytes: string): string[] {
    const messages: string[] = [];
    this.add(bytes);
    for (let message; (message = this.next()) !== undefined;) messages.push(message);
    return messages;
  }

  #search(): number | undefined {
    const found = this.#unread === '' ? undefined : this.#findEnd(this.#unread, this.#searched.length);
    if (typeof found !== 'object') return found;
    this.#searched += this.#take(found.searchedBytes);
    return undefined;
  }

  #take(length: number): string {
    const bytes = this.#unread.slice(0, length);
    this.#unread = this.#unread.slice(length);
    return bytes;
  }
}
