import { expect, it } from 'vitest';
import { JsonSplitter } from '../../src/connections/json-splitter.ts';
import { PayloadReader } from '../../src/connections/payload-reader.ts';
import type { Protocol } from '../../src/protocol.ts';
import { register } from '../connection.ts';

const newReader = () => new PayloadReader(() => new JsonSplitter(() => expect.unreachable()));
const JSON_TEXT = `{"text":"}\\"${'x'.repeat(109)}"}`;

it.each([
  ['lines', `${JSON_TEXT}\n`],
  ['nothing between them', JSON_TEXT],
  ['a big-endian length that looks like a brace', `\0\0\0{${JSON_TEXT}`],
  ['a little-endian length', `|\0\0\0${JSON_TEXT}`],
  ['a little-endian length that looks like a brace', `{\0\0\0${JSON_TEXT}`],
  ['a decimal length', `123#${JSON_TEXT}`],
])('finds JSON messages with %s, byte by byte', (_name, frame) => {
  const reader = newReader();
  const found = frame
    .repeat(2)
    .split('')
    .flatMap((byte) => reader.read('client', byte));
  expect(found.map(({ bytes }) => bytes)).toEqual([JSON_TEXT, JSON_TEXT]);
});

it('expects no body in the response to a HEAD request', () => {
  const reader = newReader();
  const head = 'HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\n';
  reader.read('client', 'HEAD /a HTTP/1.1\r\n\r\nGET /b HTTP/1.1\r\n\r\n');
  expect(reader.read('server', `${head}${head}{}`).map(({ bytes }) => bytes)).toEqual(['', '{}']);
});

it('pairs an HTTP response with its request', () => {
  const reader = newReader();
  const [request] = reader.read('client', 'POST /vote HTTP/1.1\r\ncontent-length: 2\r\n\r\n{}');
  expect(reader.read('server', 'HTTP/1.1 200 OK\r\n\r\nyes')).toEqual([]);
  expect(reader.close()).toEqual([{ type: 'http', path: '/vote', status: 200, bytes: 'yes', request }]);
});

it('reassembles and unmasks WebSocket fragments', () => {
  const reader = newReader();
  reader.read('client', 'GET / HTTP/1.1\r\nupgrade: websocket\r\n\r\n');
  expect(reader.read('server', 'HTTP/1.1 101 OK\r\nupgrade: websocket\r\n\r\n\x81\x02hi')).toEqual([
    { type: 'websocket', bytes: 'hi' },
  ]);
  expect(reader.read('client', '\x01\x81\x01\0\0\0`\x89\0\x80\x01b')).toEqual([{ type: 'websocket', bytes: 'ab' }]);
});

it('waits for the rest of a request line that was truncated by a reset', () => {
  const reader = new PayloadReader(() => expect.unreachable());
  expect(reader.read('client', 'POST /append-entries HTTP')).toEqual([]);
  const found = reader.read('client', '/1.1\r\ncontent-length: 2\r\n\r\n{}');
  expect(found).toEqual([{ type: 'http', path: '/append-entries', bytes: '{}' }]);
});

it("waits for the rest of an HTTP/2 server's initial SETTINGS frame", () => {
  const reader = new PayloadReader(() => expect.unreachable());
  expect(reader.read('server', '\0\0\0\x04\0\0\0\0')).toEqual([]);
  expect(reader.read('client', 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n')).toEqual([]);
});

it('falls back to the splitter after an upgrade to an unknown protocol', () => {
  const reader = newReader();
  reader.read('client', 'GET / HTTP/1.1\r\nupgrade: raft\r\n\r\n');
  const found = reader.read('server', 'HTTP/1.1 101 OK\r\nupgrade: raft\r\n\r\n{}\n');
  expect(found).toEqual([{ type: 'tcp', bytes: '{}' }]);
});

it('detects a newly registered protocol even if its first message is split', () => {
  const shouting: Protocol = {
    name: 'shouting',
    replies: 'unknown',
    isStart: (bytes) => bytes.startsWith('!!'),
    isCutStart: (bytes) => bytes === '!',
    createReader: () => expect.unreachable(),
    readPayloads: ({ emit }) => ({ client: (bytes) => emit({ type: 'tcp', bytes: bytes.slice(2) }), server() {} }),
  };
  register(shouting);
  const reader = new PayloadReader(() => expect.unreachable());
  expect(['!', '!hi'].flatMap((bytes) => reader.read('client', bytes))).toEqual([{ type: 'tcp', bytes: 'hi' }]);
});
