/** Cuts one direction of a connection into messages. Only HTTP/1 has a reader of its own, because its bodies are streams. */

/**
 * Returns the position at which the next message ends, which may be beyond the bytes, or undefined if its header is
 * incomplete. A message without a length has to be searched for its end. After a search in vain, the function returns
 * `searchedBytes`, and is called again with the bytes after those. `offset` is then their position in the message.
 */
export type FindEnd = (bytes: string, offset: number) => number | { readonly searchedBytes: number } | undefined;

export interface Splitter {
  /** Returns the messages that end in these bytes. */
  split(bytes: string): string[];
}

/**
 * Takes linear time, however the bytes are cut. V8 appends to a string without a copy, but copies all of it at the next
 * read. So nothing reads a long message until its last piece has arrived.
 */
export class Framer implements Splitter {
  readonly #findEnd: FindEnd;
  /** The start of the next message, as far as `findEnd` has searched it. */
  #searched = '';
  #unread = '';
  /** The end of the next message in `#unread`, once it is known. */
  #end: number | undefined = undefined;

  constructor(findEnd: FindEnd) {
    this.#findEnd = findEnd;
  }

  /** Whether `next` has returned all bytes. */
  get isEmpty(): boolean {
    return this.#searched === '' && this.#unread === '';
  }

  add(bytes: string): void {
    this.#unread += bytes;
  }

  /** Returns the next complete message, with its header. Use it if one message changes the framing of the next. */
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
