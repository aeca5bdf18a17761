/** MySQL and MariaDB packets (see "Client/Server Protocol" in the MySQL source documentation). */
import { decodeUtf8, encodeUtf8 } from '../bytes.ts';
import { Framer } from '../framer.ts';
import type { SqlError } from '../sql/statement.ts';

export interface Packet {
  /** The sequence number, which both sides share. It restarts at 0 for each command. */
  readonly sequence: number;
  readonly body: string;
}

/** The first byte of a command. */
export const COMMAND = {
  quit: '\x01',
  useDatabase: '\x02',
  query: '\x03',
  listFields: '\x04',
  ping: '\x0e',
  changeUser: '\x11',
  prepare: '\x16',
  execute: '\x17',
  sendLongData: '\x18',
  closeStatement: '\x19',
  fetch: '\x1c',
  executeBulk: '\xfa',
} as const;

/** The first byte of a reply. */
export const REPLY = { ok: '\0', requestFile: '\xfb', end: '\xfe', error: '\xff' } as const;

/** A body of this length continues in the next packet. */
export const MAX_BODY_BYTES = 0xff_ff_ff;
export const HEADER_BYTES = 4;
const NULL_VALUE = '\xfb';
/** Maps a length-encoded integer's first byte to its size. Smaller first bytes are the value itself. */
const INTEGER_SIZES: Readonly<Record<number, number>> = { 0xfc: 2, 0xfd: 3, 0xfe: 8 };

/** Encodes a little-endian integer of up to four bytes. */
export function encodeInteger(value: number, length: number): string {
  return String.fromCharCode(...Array.from({ length }, (_, at) => (value >>> (8 * at)) & 255));
}

export function encodePacket(sequence: number, body: string): string {
  return encodeInteger(body.length, 3) + encodeInteger(sequence, 1) + body;
}

export function encodeQuery(sql: string): string {
  return encodePacket(0, COMMAND.query + encodeUtf8(sql));
}

/** Returns the error that a server sends instead of its greeting. */
export function encodeRefusal(code: number, message: string): string {
  return encodePacket(0, REPLY.error + encodeInteger(code, 2) + message);
}

/** Parses an error packet. Uses the MySQL error number as the code, because most errors share one SQLSTATE. */
export function readError(body: string): SqlError {
  const fields = new FieldReader(body, 1);
  const code = String(fields.integer(2));
  return { code, message: decodeUtf8(fields.rest()).replace(/^#\w{5}/, ''), detail: undefined, position: undefined };
}

export function findPacketEnd(bytes: string): number | undefined {
  return bytes.length < HEADER_BYTES ? undefined : HEADER_BYTES + new FieldReader(bytes).integer(3);
}

export function readPacket(bytes: string): Packet {
  return { sequence: bytes.charCodeAt(HEADER_BYTES - 1), body: bytes.slice(HEADER_BYTES) };
}

/** Splits a byte stream into packets, and reassembles bodies that span several packets. */
export class PacketSplitter {
  readonly #framer = new Framer(findPacketEnd);
  #unfinished: Packet | undefined = undefined;

  /** Whether the input so far ends on a packet boundary. */
  get isEmpty(): boolean {
    return this.#framer.isEmpty;
  }

  /** Returns the packets that these bytes complete. */
  add(bytes: string): Packet[] {
    const packets: Packet[] = [];
    for (const part of this.#framer.split(bytes).map(readPacket)) {
      const start = this.#unfinished;
      const packet = start === undefined ? part : { sequence: start.sequence, body: start.body + part.body };
      this.#unfinished = part.body.length === MAX_BODY_BYTES ? packet : undefined;
      if (this.#unfinished === undefined) packets.push(packet);
    }
    return packets;
  }
}

/** Reads a packet's fields in order. Reading past the end yields 0 or an empty string. */
export class FieldReader {
  readonly #body: string;
  #position: number;

  constructor(body: string, position = 0) {
    this.#body = body;
    this.#position = position;
  }

  get isAtEnd(): boolean {
    return this.#position >= this.#body.length;
  }

  /** Reads an unsigned little-endian integer. */
  integer(length: number): number {
    let value = 0;
    for (let at = length - 1; at >= 0; at -= 1) value = value * 256 + (this.#body.charCodeAt(this.#position + at) || 0);
    this.#position += length;
    return value;
  }

  lengthEncodedInteger(): number {
    const first = this.integer(1);
    return first in INTEGER_SIZES ? this.integer(INTEGER_SIZES[first]!) : first;
  }

  bytes(length: number): string {
    const start = this.#position;
    this.#position += length;
    return this.#body.slice(start, this.#position);
  }

  lengthEncodedBytes(): string {
    return this.bytes(this.lengthEncodedInteger());
  }

  /** Reads a column value from a text-protocol row. */
  lengthEncodedBytesOrNull(): string | null {
    if (this.#body[this.#position] !== NULL_VALUE) return this.lengthEncodedBytes();
    this.#position += 1;
    return null;
  }

  /** Reads a null-terminated string. */
  text(): string {
    const end = this.#body.indexOf('\0', this.#position);
    return decodeUtf8(end < 0 ? this.rest() : this.bytes(end + 1 - this.#position).slice(0, -1));
  }

  rest(): string {
    return this.bytes(this.#body.length);
  }
}
