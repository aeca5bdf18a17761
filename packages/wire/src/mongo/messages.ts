/** MongoDB messages (see "MongoDB Wire Protocol" in the manual). Compression is not supported. */
import { readInt32 } from '../bytes.ts';
import { BsonReader, encodeDocument, encodeInt32, type BsonDocument } from './bson.ts';

export interface MongoMessage {
  readonly id: number;
  /** Whether the sender will continue without waiting for a reply, as it does after a write with `w: 0`. */
  readonly hasMoreToCome: boolean;
  /** The message body, with document sequences merged in as arrays. Empty if the message can't be parsed. */
  readonly body: BsonDocument;
}

/** The message types: OP_MSG, plus the legacy OP_QUERY and OP_REPLY, which drivers use only for the handshake. */
const OPCODE = { reply: 1, query: 2004, message: 2013 };
const FLAG = { checksum: 1, moreToCome: 2 };
const HEADER_BYTES = 16;
const MAX_MESSAGE_BYTES = 48_000_000;
/** The number of bytes between a reply's header and its document. */
const REPLY_PREFIX_BYTES = { reply: 20, message: 5 };

const opcodeOf = (message: string): number => readInt32(message, 12);

export function isMongoStart(bytes: string): boolean {
  const length = readInt32(bytes, 0);
  return length > HEADER_BYTES && length <= MAX_MESSAGE_BYTES && Object.values(OPCODE).includes(opcodeOf(bytes));
}

export function encodeMessage(body: BsonDocument, id = 0): string {
  // The three zeros are `responseTo`, the flags and the section kind.
  return withLength(`${[id, 0, OPCODE.message, 0].map(encodeInt32).join('')}\0${encodeDocument(body)}`);
}

/** Replaces the document in a reply. The reply must not have a checksum. */
export function replaceReply(reply: string, body: BsonDocument): string {
  const start = HEADER_BYTES + REPLY_PREFIX_BYTES[opcodeOf(reply) === OPCODE.reply ? 'reply' : 'message'];
  return withLength(reply.slice(4, start) + encodeDocument(body));
}

function withLength(rest: string): string {
  return encodeInt32(4 + rest.length) + rest;
}

export function findMessageEnd(bytes: string): number | undefined {
  return bytes.length < HEADER_BYTES ? undefined : Math.max(HEADER_BYTES, readInt32(bytes, 0));
}

export function readMessage(bytes: string): MongoMessage {
  const id = readInt32(bytes, 4);
  const opcode = opcodeOf(bytes);
  const hasMoreToCome = opcode === OPCODE.message && (readInt32(bytes, HEADER_BYTES) & FLAG.moreToCome) !== 0;
  try {
    return { id, hasMoreToCome, body: readBody(opcode, new BsonReader(bytes.slice(HEADER_BYTES))) };
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return { id, hasMoreToCome, body: {} };
  }
}

function readBody(opcode: number, reader: BsonReader): BsonDocument {
  switch (opcode) {
    case OPCODE.message:
      return readSections(reader);
    case OPCODE.reply:
      reader.bytes(REPLY_PREFIX_BYTES.reply);
      return reader.document();
    case OPCODE.query: {
      reader.int32();
      const [$db] = reader.name().split('.');
      // Ignore `numberToSkip` and `numberToReturn`.
      reader.bytes(8);
      return { ...reader.document(), $db };
    }
    default:
      return {};
  }
}

function readSections(reader: BsonReader): BsonDocument {
  const checksumBytes = (reader.int32() & FLAG.checksum) === 0 ? 0 : 4;
  let body: BsonDocument = {};
  // The command name must remain the first field, so sequences go last.
  while (reader.restBytes > checksumBytes)
    body = reader.byte() === 0 ? { ...reader.document(), ...body } : { ...body, ...readSequence(reader) };
  return body;
}

function readSequence(reader: BsonReader): BsonDocument {
  const section = new BsonReader(reader.bytes(reader.int32() - 4));
  const name = section.name();
  const documents: BsonDocument[] = [];
  while (section.restBytes > 0) documents.push(section.document());
  return { [name]: documents };
}
