/**
 * Messages in version 3 of the PostgreSQL protocol (see "Frontend/Backend Protocol" in the manual). Like all data on
 * simulated connections, they are binary strings with one character per byte.
 */
import { decodeUtf8, encodeUtf8, encodeWord, readUnsigned, toHex } from '../bytes.ts';
import { Framer } from '../framer.ts';

export interface PostgresMessage {
  /** The one-letter message type. Empty for the client's startup messages, which are untyped. */
  readonly type: string;
  readonly body: string;
}

/** The size of the length field. A message's length includes this field but not the type byte. */
const LENGTH_BYTES = 4;
const VERSION_3 = '\0\x03';
/** The prefix of a cancellation or encryption request. */
const SPECIAL_REQUEST = '\x04\xd2';

/** Whether these are the first bytes that a PostgreSQL client sends. */
export function isPostgresStart(bytes: string): boolean {
  return bytes.startsWith('\0\0') && [VERSION_3, SPECIAL_REQUEST].includes(bytes.slice(4, 6));
}

/** Whether this is a StartupMessage, which opens a session. */
export function isLogin({ type, body }: PostgresMessage): boolean {
  return type === '' && body.startsWith(VERSION_3);
}

/** Frames a message, encoding `body` as UTF-8. */
export function encodeMessage(type: string, body: string): string {
  const bytes = encodeUtf8(body);
  return type + encodeWord(LENGTH_BYTES + bytes.length) + bytes;
}

export function encodeLogin(parameters: Readonly<Record<string, string>>): string {
  return encodeMessage('', `${VERSION_3}\0\0${Object.entries(parameters).flat().join('\0')}\0\0`);
}

export class MessageSplitter {
  readonly #framer = new Framer((bytes) => this.#findEnd(bytes));
  #typeLength: number;

  constructor(sender: 'client' | 'server') {
    this.#typeLength = sender === 'client' ? 0 : 1;
  }

  /** Returns the messages that these bytes complete. */
  add(bytes: string): PostgresMessage[] {
    const messages: PostgresMessage[] = [];
    this.#framer.add(bytes);
    for (let whole; (whole = this.#framer.next()) !== undefined;) {
      const message = { type: whole.slice(0, this.#typeLength), body: whole.slice(this.#typeLength + LENGTH_BYTES) };
      if (isLogin(message)) this.#typeLength = 1;
      messages.push(message);
    }
    return messages;
  }

  #findEnd(bytes: string): number | undefined {
    const start = this.#typeLength;
    if (bytes.length < start + LENGTH_BYTES) return undefined;
    // The length is signed. Clamping is safe, because the server closes the connection if the length is invalid.
    return start + Math.max(LENGTH_BYTES, readUnsigned(bytes, start, LENGTH_BYTES) | 0);
  }
}

/** Reads a message's fields in order. Reading past the end yields 0 or an empty string. */
export class BodyReader {
  readonly #body: string;
  #position = 0;

  constructor(body: string) {
    this.#body = body;
  }

  /** Reads an unsigned 16-bit or signed 32-bit integer. */
  integer(length: 2 | 4): number {
    return readUnsigned(this.bytes(length), 0, length) | 0;
  }

  bytes(length: number): string {
    this.#position += length;
    return this.#body.slice(this.#position - length, this.#position);
  }

  /** Reads a null-terminated string. */
  text(): string {
    const end = this.#body.indexOf('\0', this.#position);
    return decodeUtf8(this.bytes(Math.max(end, this.#position) + 1 - this.#position).slice(0, -1));
  }

  /** Reads a count, followed by that many items. */
  list<Item>(readItem: (position: number) => Item): Item[] {
    return Array.from({ length: this.integer(2) }, (_, position) => readItem(position));
  }

  /** Reads a parameter or column value. Binary values are formatted in hex, like a `bytea`. */
  value(isBinary: boolean): string | null {
    const length = this.integer(4);
    if (length < 0) return null;
    const bytes = this.bytes(length);
    return isBinary ? `\\x${toHex(bytes)}` : decodeUtf8(bytes);
  }
}
