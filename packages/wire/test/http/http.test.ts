import { expect, it } from 'vitest';
import { CLOSED, GIVEN_UP, type Call, type CallEvent } from '../../src/calls/call.ts';
import { HTTP } from '../../src/http/http.ts';
import { MessageReader } from '../../src/http/message-reader.ts';
import { eventsOf, linesOf, type Step } from '../connection.ts';

const GET: Step = ['client', 'GET /orders/7 HTTP/1.1\r\nHost: shop\r\n\r\n'];

it.each([1, 3, 1_000])('finds the ends of responses that arrive in %i-byte chunks', (size) => {
  const text = [
    'HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 12\r\n\r\nHTTP/1.1 500',
    'HTTP/1.1 204 No Content\r\n\r\n',
    'HTTP/1.1 201 Created\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n\r\n\r\n0\r\nTrailer: 1\r\n\r\n',
    'HTTP/1.0 404 Not Found\r\n\r\nuntil the close',
  ].join('');
  const seen: unknown[] = [];
  const reader = new MessageReader('response', {
    onHead: (status) => seen.push(status) > 0,
    onBody() {},
    onComplete: () => seen.push('end'),
  });
  for (let at = 0; at < text.length; at += size) reader.read(text.slice(at, at + size));
  expect(seen).toEqual([200, 'end', 204, 'end', 201, 'end', 404]);
  reader.end();
  expect(seen.at(-1)).toBe('end');
});

it.each([1, 1_000])('emits a push for each server-sent event, in %i-byte chunks', (pieceBytes) => {
  const head = 'HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\n';
  const body = 'id: 1\r\ndata: a\r\n\r\n: ping\n\ndata: b\n\ndata: c\n';
  const lines = linesOf([GET, ['server', head + body]], { pieceBytes });
  expect(lines.slice(1)).toEqual(['push id: 1\r\ndata: a', 'push data: b']);
});

it('combines a request and its response into one call', () => {
  const events = eventsOf([
    ['client', 'POST /orders HTTP/1.1\r\n'],
    ['client', 'Host: shop\r\nContent-Length: 18\r\n\r\n'],
    ['client', 'GET /in/a HTTP/1.1'],
    ['server', 'HTTP/1.1 201 Created\r\nContent-Length: 2\r\n\r\n{}'],
  ]);
  expect(events.filter(({ type }) => type === 'call')).toHaveLength(1);
  const last = events.find((event) => event.type === 'reply') as Extract<CallEvent, { call: Call; describe: unknown }>;
  expect(last.call.http).toMatchObject({ host: 'shop', status: 201, hasLength: true });
  expect(last.call.describe()).toMatchObject({ title: 'POST /orders', request: { body: 'GET /in/a HTTP/1.1' } });
  expect(last.describe()).toEqual({
    outcome: '201 Created',
    status: '201 Created',
    statusCode: 201,
    statusPhrase: 'Created',
    isFailed: false,
    reply: { head: 'Content-Length: 2', body: '{}' },
  });
});

it.each([
  ['Content-Length: 9\r\n', CLOSED, 'break GET /orders/7 -> 200 OK, cut off after 3 of 9 bytes: connection closed!'],
  ['Content-Length: 9\r\n', GIVEN_UP, 'break GET /orders/7 -> 200 OK, caller gave up after 3 of 9 bytes!'],
  ['', CLOSED, 'reply GET /orders/7 -> 200 OK'],
  ['', 'ECONNRESET', 'break GET /orders/7 -> 200 OK, cut off after 3 bytes: ECONNRESET!'],
])('distinguishes truncated bodies from complete ones: %j, %s', (header, cause, line) => {
  expect(linesOf([GET, ['server', `HTTP/1.1 200 OK\r\n${header}\r\nabc`], ['end', cause]]).at(-1)).toBe(line);
});

it('lets a fault truncate only the body, and reports whether the client can detect it', () => {
  expect(HTTP.findCut!('HTTP/1.1 200 OK\r\n\r\nabc')).toEqual({ minBytes: 19, isNoticeable: false });
  expect(HTTP.findCut!(HTTP.refuse!('503 Busy', 'later'))).toMatchObject({ isNoticeable: true });
});

it.each([1, Infinity])('reads WebSocket frames after an upgrade, in %d-byte chunks', (pieceBytes) => {
  const steps: Step[] = [
    GET,
    ['server', 'HTTP/1.1 101 Switching Protocols\r\nUpgrade: WebSocket\r\n\r\n\x81\x05hello'],
    ['client', '\x81\x82\x01\x02\x03\x04ik'],
    ['end', CLOSED],
  ];
  expect(linesOf(steps, { pieceBytes }).slice(1)).toEqual([
    'reply GET /orders/7 -> 101 Switching Protocols',
    'push hello',
    'data to peer: frame hi',
    'push the end of the WebSocket: connection closed',
  ]);
});

it.each<[string, Step[]]>([
  ['an empty line after a body', [['client', 'POST /a HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}\r\n\r\n']]],
  ['a body without a length', [['client', 'POST /a HTTP/1.1\r\n\r\n{"token":"abcdefgh"}']]],
  [
    'a body that contains an empty line and has no declared length',
    [['client', 'POST /a HTTP/1.1\r\n\r\nDear\r\n\r\nBob']],
  ],
  [
    'a body that is never sent',
    [['client', 'POST /a HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 500\r\n\r\n']],
  ],
])('finds the next request after %s', (_, steps) => {
  const refusal: Step = ['server', 'HTTP/1.1 417 Expectation Failed\r\nContent-Length: 0\r\n\r\n'];
  expect(linesOf([...steps, refusal, GET])).toEqual([
    'POST peer/a: POST /a',
    'reply POST /a -> 417 Expectation Failed!',
    'GET peer/orders/*: GET /orders/7',
  ]);
});

it("treats a request embedded in another request's body as body data", () => {
  const upload: Step = ['client', `PUT /a HTTP/1.1\r\nContent-Length: ${GET[1].length}\r\n\r\n`];
  expect(linesOf([upload, GET])).toEqual(['PUT peer/a: PUT /a']);
});

it('limits buffering for headers that never end', () => {
  let longest = 0;
  const reader = new MessageReader('request', {
    onHead: () => true,
    onPartialHead: ({ length }) => void (longest = Math.max(longest, length)),
    onBody() {},
    onComplete() {},
  });
  for (let count = 0; count < 1_000; count += 1) reader.read('x'.repeat(1_000));
  expect(longest).toBeLessThan(100_000);
});
