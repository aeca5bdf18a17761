/**
 * The messages of PostgreSQL's protocol, version 3 (its manual, "Frontend/Backend Protocol"). Like all bytes on
 * simulated connections, they are texts with one character for each byte.
 */
import { decodeUtf8, encodeUtf8, encodeWord, readUnsigned, toHex } from '../bytes.ts';
import { Framer } from '../framer.ts';

export interface PostgresMessage {
  /** One letter. Empty for the first messages of a client, which have none. */
  readonly type: string;
  readonly body: string;
}

/** The length of a message counts these bytes, but not its type. */
const LENGTH_BYTES = 4;
const VERSION_3 = '\0\x03';
/** Starts a request to cancel a statement, or to encrypt the connection. */
const SPECIAL_REQUEST = '\x04\xd2';

/** Whether these are the first bytes that a client of PostgreSQL sends. */
export function isPostgresStart(bytes: string): boolean {
  return bytes.startsWith('\0\0') && [VERSION_3, SPECIAL_REQUEST].includes(bytes.slice(4, 6));
}

/** Whether a message without a type asks for a session. */
export function isLogin({ type, body }: PostgresMessage): boolean {
  return type === '' && body.startsWith(VERSION_3);
}

/** `body` is Unicode text. */
export function encodeMessage(type: string, body: string): string {
  const bytes = encodeUtf8(body);
  return type + encodeWord(LENGTH_BYTES + bytes.length) + bytes;
}

export function encodeLogin(parameters: Readonly<Record<string, string>>): string {
  return encodeMessage('', `${VERSION_3}\0\0${Object.entries(parameters).flat().join('\0')}\0\0`);
}

/** Cuts the bytes of one direction into messages. */
export class MessageSplitter {
  readonly #framer = new Framer((bytes) => this.#findEnd(bytes));
  #typeLength: number;

  constructor(sender: 'client' | 'server') {
    this.#typeLength = sender === 'client' ? 0 : 1;
  }

  /** Returns the messages that end in these bytes. */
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
    // The length is signed. The server ends a connection with an impossible one.
    return start + Math.max(LENGTH_BYTES, readUnsigned(bytes, start, LENGTH_BYTES) | 0);
  }
}

/** Reads the fields of a message in their order. Beyond its end, numbers are 0 and texts are empty. */
export class BodyReader {
  readonly #body: string;
  #position = 0;

  constructor(body: string) {
    this.#body = body;
  }

  /** Signed if it has four bytes. */
  integer(length: 2 | 4): number {
    return readUnsigned(this.bytes(length), 0, length) | 0;
  }

  bytes(length: number): string {
    this.#position += length;
    return this.#body.slice(this.#position - length, this.#position);
  }

  /** Reads a text that ends with a zero byte. */
  text(): string {
    const end = this.#body.indexOf('\0', this.#position);
    return decodeUtf8(this.bytes(Math.max(end, this.#position) + 1 - this.#position).slice(0, -1));
  }

  /** Reads a number of items, and then the items. */
  list<Item>(readItem: (position: number) => Item): Item[] {
    return Array.from({ length: this.integer(2) }, (_, position) => readItem(position));
  }

  /** Reads a parameter or a column. A binary one is written like a `bytea`. */
  value(isBinary: boolean): string | null {
    const length = this.integer(4);
    if (length < 0) return null;
    const bytes = this.bytes(length);
    return isBinary ? `\\x${toHex(bytes)}` : decodeUtf8(bytes);
  }
}
