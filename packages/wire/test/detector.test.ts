import { describe, expect, it } from 'vitest';
import { fileKind, graphQlOperation, httpKind } from '../src/calls/call-kinds.ts';
import { CLOSED, type Call } from '../src/calls/call.ts';
import { TLS_HELLO_START } from '../src/connections/connection-reader.ts';
import { namePacket, summarizePacket } from '../src/detector.ts';
import { encodeMessage } from '../src/postgres/messages.ts';
import type { Protocol } from '../src/protocol.ts';
import { linesOf, register, type Step } from './connection.ts';

describe('a new protocol', () => {
  /** A client asks `?name`, and the server replies `=value`. */
  const LOOKUP: Protocol = {
    name: 'lookup',
    replies: 'each',
    isStart: (bytes) => bytes.startsWith('?'),
    summarize: (bytes) => (bytes.startsWith('?') ? `look up ${bytes.slice(1)}` : undefined),
    createReader({ options, emit }) {
      const open: Call[] = [];
      const end = (type: 'reply' | 'break', call: Call, outcome: string): void =>
        emit({ type, call, describe: () => ({ outcome, isFailed: type === 'break' }) });
      return {
        fromClient(bytes) {
          const shown = { title: `look up ${bytes.slice(1)}`, request: { body: '' } };
          open.push({ kind: `lookup to ${options.server}`, describe: () => shown });
          emit({ type: 'call', call: open.at(-1)! });
        },
        fromServer: (bytes) => end('reply', open.shift()!, bytes.slice(1)),
        end: (cause) => open.splice(0).forEach((call) => end('break', call, cause)),
      };
    },
  };
  const steps: Step[] = [
    ['client', '?a'],
    ['client', '?b'],
    ['server', '=1'],
    ['end', CLOSED],
  ];

  it('is treated as plain text until it is registered', () => {
    expect(linesOf(steps)).toEqual(['data to peer: ?a', 'data to peer: ?b', 'reply ?b -> =1']);
  });

  it('is parsed into calls once it is registered', () => {
    register(LOOKUP);
    expect(linesOf(steps)).toEqual([
      'lookup to peer: look up a',
      'lookup to peer: look up b',
      'reply look up a -> 1',
      'break look up b -> connection closed!',
    ]);
    expect(summarizePacket('?a')).toBe('look up a');
  });

  it('is also detected after a TLS handshake and inside a tunnel', () => {
    register(LOOKUP);
    const before: Step[] = [
      ['client', 'CONNECT peer:7 HTTP/1.1\r\n\r\n'],
      ['server', 'HTTP/1.1 200 OK\r\n\r\n'],
      ['client', `${TLS_HELLO_START}{}\n`],
      ['server', `${TLS_HELLO_START}{}\n`],
    ];
    expect(linesOf([...before, ...steps]).slice(2)).toEqual(linesOf(steps));
  });
});

it("parses the server's greeting once the client's bytes identify the protocol", () => {
  const steps: Step[] = [
    ['server', 'INFO {}\r\n'],
    ['client', 'PING\r\n'],
    ['end', 'ECONNRESET'],
  ];
  expect(linesOf(steps)).toEqual(['push INFO {}', 'PING to peer: PING', 'break PING -> sent, then ECONNRESET!']);
});

it('omits ids and secrets from call kinds', () => {
  const kindOf = (bytes: string): string => linesOf([['client', bytes]])[0]!.split(': ')[0]!;
  expect([
    httpKind('shop', 'GET /v1/orders/a7f3/items?token=secret'),
    httpKind('proxy', 'CONNECT shop:443'),
    kindOf('*3\r\n$3\r\nset\r\n$9\r\nlock:job7\r\n$1\r\n1\r\n'),
    kindOf('*2\r\n$4\r\nAUTH\r\n$6\r\nsecret\r\n'),
    kindOf('{"id":3,"type":"vote"}\n'),
    kindOf('PUB orders 2\r\n{}\r\n'),
    kindOf('\0\x01\x02'),
    fileKind('rename', 'data/jobs.json.4711.tmp'),
  ]).toEqual([
    'GET shop/v1/orders/*/items',
    'CONNECT proxy',
    'SET lock:* to peer',
    'AUTH to peer',
    'vote to peer',
    'PUB to peer',
    'data to peer',
    'rename data/jobs.json.*.tmp',
  ]);
});

describe('a packet', () => {
  it('containing HTTP is summarized as its start line and body', () => {
    expect(summarizePacket('GET /a HTTP/1.1\r\nhost: b\r\n\r\n')).toBe('GET /a');
    const chunked = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n';
    expect(summarizePacket(`${chunked}3\r\n{"a\r\n4\r\n":1}\r\n0\r\n\r\n`)).toBe('200 OK  {"a":1}');
    expect(summarizePacket(`${chunked}ff\r\n{"a`)).toBe('200 OK  {"a');
    expect(summarizePacket('PING\r\n')).toBe('PING\r\n');
  });

  it('containing PostgreSQL or Redis traffic is summarized as statements and results', () => {
    expect(summarizePacket(encodeMessage('Q', 'select 1\0'), 'server')).toBe('select 1');
    expect(summarizePacket(encodeMessage('C', 'UPDATE 2\0') + encodeMessage('Z', 'I'), 'client')).toBe('UPDATE 2');
    expect(summarizePacket('*2\r\n$4\r\nauth\r\n$3\r\nkey\r\n*1\r\n$4\r\nPING\r\n', 'server')).toBe('AUTH ***; PING');
    expect(summarizePacket('*2\r\n:1\r\n$-1\r\n', 'client')).toBe('[1, nil]');
    expect(summarizePacket('+OK\r\n$9\r\nabc', 'client')).toBe('OK; …');
    expect(summarizePacket('\0\0\x01\x02', 'client')).toBe('(4 bytes of binary data)');
  });

  it('has a name only if a request or a response starts in it', () => {
    expect(['HTTP/1.1 404 Not Found\r\n', 'the rest'].map((bytes) => namePacket(bytes))).toEqual([
      '404 Not Found',
      undefined,
    ]);
  });
});

it.each([
  ['mutation Pay($id: ID!) {\n  paid: addPayment(id: $id) { id } }', 'mutation addPayment'],
  ['mutation ($order: Order = { id: 7 }) { pay }', 'mutation pay'],
  ['{ order(id: 7) { total } }', 'query order'],
  ['fragment Price on Order { total } query { orders { ...Price } }', 'query orders'],
  ['red shoes', undefined],
])('names the GraphQL document %j after its first field', (query, name) => {
  expect(graphQlOperation(JSON.stringify({ variables: { id: 7 }, query }))).toBe(name);
});

it('names a tRPC call after its procedure', () => {
  expect(httpKind('shop', 'POST /trpc/order.addPaymentToCurrentOrder?batch=1')).toBe(
    'POST shop/trpc/order.addPaymentToCurrentOrder',
  );
});
