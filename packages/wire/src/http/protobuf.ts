/** Displays protobuf messages without a schema. Only strings are shown, since other fields would be meaningless. */
import { decodeUtf8, isText, readUnsigned } from '../bytes.ts';
import { Framer, type FindEnd } from '../framer.ts';

/** The size of a gRPC message's prefix, which holds a compression flag and the length. */
export const GRPC_PREFIX_BYTES = 5;
const MAX_DEPTH = 20;
const WIRE_TYPE = { varint: 0, fixed64: 1, lengthDelimited: 2, fixed32: 5 };

/** Formats a body as in `(protobuf: "jobs/7", "app2")`. Returns undefined if it isn't valid protobuf content. */
export function showProtobuf(contentType: string, body: string): string | undefined {
  const isGrpc = /^application\/grpc(?:\+proto)?(?:;|$)/.test(contentType);
  if (body === '' || !(isGrpc || /^application\/(?:x-)?protobuf\b/.test(contentType))) return undefined;
  const messages = (isGrpc ? splitMessages(body) : [body]).map((message) => findStrings(message, 0));
  if (messages.length === 0 || messages.includes(undefined)) return undefined;
  const strings = [...new Set(messages.flat())].map((text) => JSON.stringify(text));
  return strings.length === 0 ? `(${body.length} bytes of protobuf)` : `(protobuf: ${strings.join(', ')})`;
}

export const findGrpcEnd: FindEnd = (bytes) =>
  bytes.length < GRPC_PREFIX_BYTES ? undefined : GRPC_PREFIX_BYTES + readUnsigned(bytes, 1, 4);

/** Returns the complete gRPC messages in a body, stopping at the first compressed one. */
function splitMessages(body: string): string[] {
  const framer = new Framer((bytes) => (bytes[0] === '\0' ? findGrpcEnd(bytes, 0) : undefined));
  return framer.split(body).map((message) => message.slice(GRPC_PREFIX_BYTES));
}

/** Returns the strings in a message and its nested messages, or undefined if the bytes aren't a valid message. */
function findStrings(message: string, depth: number): string[] | undefined {
  const strings: string[] = [];
  let at = 0;
  const readVarint = (): number => {
    let value = 0;
    for (let scale = 1, byte = 128; byte >= 128; scale *= 128) {
      byte = message.charCodeAt(at++);
      value += (byte % 128) * scale;
    }
    return value;
  };
  while (at < message.length) {
    const tag = readVarint();
    const type = tag % 8;
    if (tag < 8) return undefined;
    if (type === WIRE_TYPE.varint) readVarint();
    else if (type === WIRE_TYPE.fixed64) at += 8;
    else if (type === WIRE_TYPE.fixed32) at += 4;
    else if (type === WIRE_TYPE.lengthDelimited) {
      const length = readVarint();
      for (const text of stringsOfField(message.slice(at, at + length), depth)) strings.push(text);
      at += length;
    } else return undefined;
  }
  return at === message.length ? strings : undefined;
}

/** Returns the strings in a length-delimited field, guessing from its first byte if it is a nested message. */
function stringsOfField(bytes: string, depth: number): string[] {
  const texts = bytes !== '' && isText(bytes) ? [decodeUtf8(bytes)] : [];
  if (depth === MAX_DEPTH || (texts.length > 0 && bytes[0]! >= ' ')) return texts;
  return findStrings(bytes, depth + 1) ?? texts;
}
