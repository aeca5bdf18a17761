/** The packets of MySQL's protocol (its source documentation, "Client/Server Protocol"). MariaDB has the same ones. */
import { decodeUtf8, encodeUtf8 } from '../bytes.ts';
import { Framer } from '../framer.ts';
import type { SqlError } from '../sql/statement.ts';

export interface Packet {
  /** Counts the packets of both sides, from 0 for each command. */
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
/** The length of a packed integer, by its first byte. A smaller first byte is the integer itself. */
const PACKED_LENGTHS: Readonly<Record<number, number>> = { 0xfc: 2, 0xfd: 3, 0xfe: 8 };

/** Returns up to four bytes, the least significant first. */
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

/** The code is the number of the error, because most errors share one SQLSTATE. */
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

/** Cuts the bytes of one direction into packets, and joins the parts of a long body. */
export class PacketSplitter {
  readonly #framer = new Framer(findPacketEnd);
  #unfinished: Packet | undefined = undefined;

  /** Whether the bytes so far end with a packet. */
  get isEmpty(): boolean {
    return this.#framer.isEmpty;
  }

  /** Returns the packets that end in these bytes. */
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

/** Reads the fields of a packet in their order. Beyond its end, numbers are 0 and texts are empty. */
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

  /** Unsigned, with the least significant byte first. */
  integer(length: number): number {
    let value = 0;
    for (let at = length - 1; at >= 0; at -= 1) value = value * 256 + (this.#body.charCodeAt(this.#position + at) || 0);
    this.#position += length;
    return value;
  }

  packedInteger(): number {
    const first = this.integer(1);
    return first in PACKED_LENGTHS ? this.integer(PACKED_LENGTHS[first]!) : first;
  }

  bytes(length: number): string {
    const start = this.#position;
    this.#position += length;
    return this.#body.slice(start, this.#position);
  }

  /** Reads a length, and that number of bytes. */
  packedBytes(): string {
    return this.bytes(this.packedInteger());
  }

  /** Reads a column of a row in text form. */
  packedBytesOrNull(): string | null {
    if (this.#body[this.#position] !== NULL_VALUE) return this.packedBytes();
    this.#position += 1;
    return null;
  }

  /** Reads a text that ends with a zero byte. */
  text(): string {
    const end = this.#body.indexOf('\0', this.#position);
    return decodeUtf8(end < 0 ? this.rest() : this.bytes(end + 1 - this.#position).slice(0, -1));
  }

  rest(): string {
    return this.bytes(this.#body.length);
  }
}
