import { describe, expect, it } from 'vitest';
import { encodeWord } from '../src/bytes.ts';
import { JsonSplitter } from '../src/connections/json-splitter.ts';
import { Framer, type FindEnd } from '../src/framer.ts';
import { GRPC_PREFIX_BYTES, findGrpcEnd } from '../src/http/protobuf.ts';
import { FrameStream } from '../src/http2/frame-stream.ts';
import { FRAME } from '../src/http2/frames.ts';
import { encodeMessage as encodeMongo, findMessageEnd, readMessage } from '../src/mongo/messages.ts';
import { encodePacket, PacketSplitter } from '../src/mysql/packets.ts';
import { PasswordRemover } from '../src/mysql/password-remover.ts';
import { encodeLogin, encodeMessage, MessageSplitter } from '../src/postgres/messages.ts';
import { ValueSplitter } from '../src/redis/values.ts';
import { findFrameEnd, readFrame } from '../src/websocket/frames.ts';

/** Consumes a chunk and returns the values of the messages that it completes. */
type Read = (piece: string) => unknown[];

interface Format {
  /** The bytes that a connection starts with. */
  readonly start?: string;
  encode(value: string): string;
  open(): Read;
}

function framed(findEnd: FindEnd, decode: (message: string) => unknown): Read {
  const framer = new Framer(findEnd);
  return (piece) => framer.split(piece).map(decode);
}

function readRedis(): Read {
  const splitter = new ValueSplitter();
  return (piece) => splitter.add(piece).map(({ text, items }) => text ?? items![1]!.text);
}

const http2Frame = (type: number, payload: string): string =>
  `${encodeWord(payload.length).slice(1)}${String.fromCharCode(type)}\0\0\0\0\0${payload}`;

function webSocketLength({ length }: string): string {
  if (length < 126) return String.fromCharCode(128 + length);
  return length < 2 ** 16 ? `\xfe${encodeWord(length).slice(2)}` : `\xff\0\0\0\0${encodeWord(length)}`;
}

const FORMATS: Readonly<Record<string, Format>> = {
  PostgreSQL: {
    start: encodeLogin({}),
    encode: (value) => encodeMessage('d', value),
    open() {
      const splitter = new MessageSplitter('client');
      return (piece) => splitter.add(piece).flatMap(({ type, body }) => (type === 'd' ? body : []));
    },
  },
  MySQL: {
    encode: (value) => encodePacket(0, value),
    open() {
      const splitter = new PacketSplitter();
      return (piece) => splitter.add(piece).map(({ body }) => body);
    },
  },
  'MySQL with the password removed': {
    start: encodePacket(1, `${'\0'.repeat(32)}shop\0\x04hash`),
    encode: (value) => encodePacket(0, value),
    open() {
      const remover = new PasswordRemover();
      const splitter = new PacketSplitter();
      return (piece) =>
        splitter.add(remover.filter(piece)).flatMap(({ sequence, body }) => (sequence === 0 ? body : []));
    },
  },
  MongoDB: {
    encode: (value) => encodeMongo({ value }),
    open: () => framed(findMessageEnd, (message) => readMessage(message).body['value']),
  },
  'a Redis list': { encode: (value) => `*2\r\n$-1\r\n$${value.length}\r\n${value}\r\n`, open: readRedis },
  'a Redis simple string': { encode: (value) => `+${value}\r\n`, open: readRedis },
  'HTTP/2': {
    start: http2Frame(FRAME.settings, ''),
    encode: (value) => http2Frame(FRAME.data, value),
    open() {
      const values: string[] = [];
      const stream = new FrameStream(false, ({ type, payload }) => type === FRAME.data && values.push(payload));
      return (piece) => {
        stream.read(piece);
        return values.splice(0);
      };
    },
  },
  gRPC: {
    encode: (value) => `\0${encodeWord(value.length)}${value}`,
    open: () => framed(findGrpcEnd, (message) => message.slice(GRPC_PREFIX_BYTES)),
  },
  WebSocket: {
    encode: (value) => `\x82${webSocketLength(value)}mask${value}`,
    open: () => framed(findFrameEnd, (message) => readFrame(message).payload),
  },
  JSON: {
    encode: (value) => `${JSON.stringify([{ value }])}\n`,
    open() {
      const splitter = new JsonSplitter(() => expect.unreachable());
      return (piece) => splitter.split(piece).map((message) => JSON.parse(message)[0].value);
    },
  },
};

function cut(bytes: string, pieceBytes: number): string[] {
  const count = Math.ceil(bytes.length / pieceBytes);
  return Array.from({ length: count }, (_, at) => bytes.slice(at * pieceBytes, (at + 1) * pieceBytes));
}

/**
 * Counts the bytes that V8 may have to copy or scan. V8 flattens a concatenated string on first read, so each chunk
 * is charged the length of the longest string that is read while processing it.
 */
function countTouchedBytes(pieces: readonly string[], read: Read): number {
  const prototype = String.prototype as unknown as Record<string, (...args: unknown[]) => unknown>;
  const originals = ['charCodeAt', 'indexOf', 'slice', 'startsWith'].map((name) => [name, prototype[name]!] as const);
  let longest = 0;
  for (const [name, original] of originals)
    prototype[name] = function (this: string, ...args) {
      longest = Math.max(longest, this.length);
      return original.apply(this, args);
    };
  try {
    return pieces.reduce((sum, piece) => {
      longest = 0;
      read(piece);
      return sum + longest;
    }, 0);
  } finally {
    Object.assign(prototype, Object.fromEntries(originals));
  }
}

describe.each(Object.entries(FORMATS))('%s', (_name, { start = '', encode, open }) => {
  const encodeAll = (values: readonly string[]): string => start + values.map(encode).join('');

  it('yields the same messages no matter how the input is chunked', () => {
    const values = ['a', '', `${'\r"]}$1\\'.repeat(19)}\r`, 'z'];
    const bytes = encodeAll(values);
    const cuttings = Array.from(bytes, (_, at) => [cut(bytes, at + 1), [bytes.slice(0, at), '', bytes.slice(at)]]);
    for (const pieces of cuttings.flat()) expect(pieces.flatMap(open())).toEqual(values);
  });

  it('reads each byte only a few times when a long message arrives in 1,000 chunks', () => {
    const value = 'x'.repeat(100_000);
    const pieces = cut(encodeAll([value]), 100);
    expect(pieces.flatMap(open())).toEqual([value]);
    const touchedBytes = countTouchedBytes(pieces, open());
    expect(touchedBytes).toBeGreaterThan(value.length);
    expect(touchedBytes).toBeLessThan(3 * value.length);
  });
});

it('is empty only between two messages', () => {
  const framer = new Framer((bytes) => bytes.indexOf('\n') + 1 || { searchedBytes: bytes.length });
  const states = ['a', 'b\nc', '\n'].map((piece) => [framer.split(piece), framer.isEmpty]);
  expect(states).toEqual([
    [[], false],
    [['ab\n'], false],
    [['c\n'], true],
  ]);
});
