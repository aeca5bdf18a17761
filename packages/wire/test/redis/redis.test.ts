import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { describeCommand } from '../../src/redis/command-text.ts';
import { sha1 } from '../../src/redis/sha1.ts';
import { linesOf, type Step } from '../connection.ts';

const list = (...words: string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

it.each([1, 7, Infinity])('pairs pipelined commands with their replies, in %d-byte chunks', (pieceBytes) => {
  const steps: Step[] = [
    ['client', list('ping')],
    ['client', list('get', 'user:7') + list('scan', '0') + list('incr', 'a')],
    ['server', `+PONG\r\n$4\r\na\r\nb\r\n*2\r\n$1\r\n0\r\n${list('x', 'y')}-ERR no\r\n`],
  ];
  expect(linesOf(steps, { pieceBytes })).toEqual([
    'PING to peer: PING',
    'GET user:* to peer: GET user:7',
    'SCAN to peer: SCAN 0',
    'INCR a to peer: INCR a',
    'reply PING -> PONG',
    "reply GET user:7 -> 'a\r\nb'",
    'reply SCAN 0 -> [0, [x, y]]',
    'reply INCR a -> ERR no!',
  ]);
});

it('does not treat pub/sub messages as replies', () => {
  const steps: Step[] = [
    ['client', list('subscribe', 'a', 'b') + list('ping')],
    ['server', list('subscribe', 'a') + list('subscribe', 'b') + list('message', 'a', 'hi')],
    ['end', 'ECONNRESET'],
  ];
  expect(linesOf(steps).slice(2)).toEqual([
    'reply SUBSCRIBE a b -> [subscribe, b]',
    'push [message, a, hi]',
    'break PING -> ECONNRESET!',
  ]);
});

it('classifies commands', () => {
  expect(describeCommand(['hget', 'a', 'b'])).toMatchObject({ isRead: true });
  expect(describeCommand(['client', 'setname', 'a'])).toMatchObject({ isHandshake: true });
  expect(describeCommand(['blpop', 'jobs', '1.5'])).toMatchObject({ blocksMicros: 1_500_000 });
});

it('identifies a script by its hash, and locates its arguments', () => {
  const { title, request, dataStart, scriptArguments } = describeCommand(['eval', 'return 1', '1', 'lock', 'a b']);
  expect([title, request.head]).toEqual(["EVAL (script e0e1f9f) 1 lock 'a b'", 'return 1']);
  expect(scriptArguments!.map(({ start }) => title.slice(start))).toEqual(["lock 'a b'", "'a b'"]);
  expect(title.slice(dataStart)).toBe("1 lock 'a b'");
});

it('reports which script arguments are text', () => {
  const { scriptArguments } = describeCommand(['eval', 'return 1', '1', 'lock', '\x93\x01job7']);
  expect(scriptArguments!.map(({ isText }) => isText)).toEqual([true, false]);
});

it.each([0, 3, 55, 56, 64, 1_000])('computes the SHA-1 of %i bytes as Node.js does', (length) => {
  const bytes = ''.padEnd(length, 'a\xff\0');
  expect(sha1(bytes)).toBe(createHash('sha1').update(bytes, 'latin1').digest('hex'));
});

it('reads module commands and deeply nested replies', () => {
  const steps: Step[] = [
    ['client', list('json.get', 'user:7')],
    ['server', `${'*1\r\n'.repeat(20_000)}:1\r\n`],
  ];
  expect(linesOf(steps)).toEqual([
    'JSON.GET user:* to peer: JSON.GET user:7',
    `reply JSON.GET user:7 -> ${'['.repeat(21)}…${']'.repeat(21)}`,
  ]);
});
