/** Finds where the HTTP/1 requests or responses on a connection start and end (RFC 9112, section 6.3). */

export interface MessageEvents {
  /** Called for each request (with status 0) and each final or 101 response. Return false if no body follows. */
  onHead(status: number, head: string): boolean;
  /** Called with the head received so far when a chunk ends partway through it. */
  onPartialHead?(text: string): void;
  onBody(bytes: string): void;
  /** Receives a body that has no declared length and ends when the connection closes, and any bytes after `stop`. */
  onRest?(bytes: string): void;
  onComplete(): void;
}

/** An unfinished head or line is discarded once it exceeds this size. For comparison, Node.js accepts 16 KB. */
const MAX_TEXT_BYTES = 64 * 1_024;

export class MessageReader {
  readonly #isRequest: boolean;
  readonly #events: MessageEvents;
  /** The part that the parser expects next. `rest` lasts until the connection closes. */
  #part: 'head' | 'body' | 'chunk-size' | 'chunk' | 'trailers' | 'rest' = 'head';
  /** A partially received head or line. */
  #text = '';
  /** The bytes remaining in the current body or chunk. */
  #bytesLeft = 0;

  constructor(kind: 'request' | 'response', events: MessageEvents) {
    this.#isRequest = kind === 'request';
    this.#events = events;
  }

  read(bytes: string): void {
    let rest: string | undefined = this.#text + bytes;
    this.#text = '';
    while (rest !== undefined && rest !== '' && this.#part !== 'rest') rest = this.#readPart(rest);
    if (rest !== undefined && rest !== '') this.#events.onRest?.(rest);
  }

  /** Signals that the server closed the connection, which completes a body that has no declared length. */
  end(): void {
    if (this.#part === 'rest') this.#complete();
  }

  /** Discards the incomplete message, so that the next bytes start a new one. */
  restart(): void {
    this.#part = 'head';
    this.#text = '';
  }

  /** Passes all further bytes to `onRest`. Call it in `onComplete`. */
  stop(): void {
    this.#part = 'rest';
  }

  /** Consumes the current part. Returns the remaining input, or undefined if more is needed. */
  #readPart(text: string): string | undefined {
    if (this.#part === 'body' || this.#part === 'chunk') {
      const length = Math.min(text.length, this.#bytesLeft);
      const contentBytes = this.#part === 'body' ? length : Math.min(length, this.#bytesLeft - '\r\n'.length);
      if (contentBytes > 0) this.#events.onBody(text.slice(0, contentBytes));
      this.#bytesLeft -= length;
      if (this.#bytesLeft === 0 && this.#part === 'body') this.#complete();
      else if (this.#bytesLeft === 0) this.#part = 'chunk-size';
      return text.slice(length);
    }
    // Empty lines are allowed between messages.
    if (this.#part === 'head' && text.startsWith('\r\n')) return text.slice('\r\n'.length);
    const delimiter = this.#part === 'head' ? '\r\n\r\n' : '\r\n';
    const end = text.indexOf(delimiter);
    if (end < 0) {
      this.#text = text.length > MAX_TEXT_BYTES ? '' : text;
      if (this.#part === 'head') this.#events.onPartialHead?.(text);
      return undefined;
    }
    if (this.#part === 'head') this.#readHead(text.slice(0, end));
    else this.#readLine(text.slice(0, end));
    return text.slice(end + delimiter.length);
  }

  #readHead(head: string): void {
    const status = Number(/^HTTP\/1\.[01] (\d{3})\b/.exec(head)?.[1] ?? 0);
    if (!this.#isRequest && status < 200 && status !== 101) return;
    const length = /\r\ncontent-length: *(\d+)/i.exec(head)?.[1] ?? (this.#isRequest ? '0' : undefined);
    const hasBody = this.#events.onHead(status, head) && ![101, 204, 304].includes(status);
    this.#bytesLeft = Number(length);
    if (hasBody && /\r\ntransfer-encoding:.*chunked/i.test(head)) this.#part = 'chunk-size';
    else if (!hasBody || this.#bytesLeft === 0) this.#complete();
    else this.#part = length === undefined ? 'rest' : 'body';
  }

  #readLine(line: string): void {
    if (this.#part === 'trailers') return line === '' ? this.#complete() : undefined;
    const size = Number.parseInt(line, 16);
    this.#bytesLeft = size + '\r\n'.length;
    this.#part = size > 0 ? 'chunk' : 'trailers';
  }

  #complete(): void {
    this.#part = 'head';
    this.#events.onComplete();
  }
}
