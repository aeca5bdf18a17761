import { SECOND } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { listHoldings } from '../../src/watch/activity/holdings.ts';
import { BodyOutline } from '../../src/watch/body-outline.ts';
import { effectsOf, noteFileCall } from '../../src/watch/effects.ts';
import { patternOfRoute } from '../../src/watch/incoming-requests.ts';
import { LastOutput } from '../../src/watch/last-output.ts';
import { ScriptedProcess } from '../support/scripted-process.ts';

it.each([
  [[], 'it has printed nothing'],
  [['a', 'b', 'c', 'd'], 'its last output: b | c | d'],
  [['panic: no', 'a', 'b'], 'its last output: panic: no | a | b'],
  [['panic: no', 'a', 'b', 'c'], 'its last output: panic: no | a | b | c'],
  [['panic: no', ...'1234567abc'.split('')], 'its last output: panic: no | 1 | 2 | 3 | 4 | 5 | 6 | … | a | b | c'],
  [['panic: no', ...Array(500).fill('a')], 'its last output: a | a | a'],
  [['x'.repeat(401)], `its last output: ${'x'.repeat(400)}…`],
])('keeps three writes, and the start of a recent crash report: case %#', (writes, text) => {
  const output = new LastOutput();
  for (const each of writes) output.add(each);
  expect(output.describe()).toBe(text);
});

it("keeps a body's size and 128 bytes from each end", () => {
  const body = new BodyOutline();
  for (const chunk of ['<', Buffer.alloc(300, '-'), 'é']) body.add(chunk, 'utf8');
  expect(body).toEqual({ bytes: 303, head: '<'.padEnd(128, '-'), tail: '\xc3\xa9'.padStart(128, '-') });
});

it.each([
  ['GET /events', 'GET /events?from=1', true],
  ['GET /events', 'GET /events/1', false],
  ['* /watch/*', 'PUT /watch/a/b', true],
  ['GET /a.b', 'GET /axb', false],
])('the long-lived route %s matches %s: %s', (route, request, matches) => {
  expect(patternOfRoute(route).test(request)).toBe(matches);
});

it('counts only the calls that change a real file', () => {
  const { guest } = new ScriptedProcess();
  for (const [syscall, path] of [
    ['write', '/a'],
    ['unlink', '/a'],
    ['read', '/b'],
    ['write', '/dev/null'],
  ])
    noteFileCall(guest, { syscall, path } as never);
  expect([...effectsOf(guest.machine).fileChanges]).toEqual([['/a', 2]]);
});

it('treats a route as broken only if it used to work', () => {
  const shop = new ScriptedProcess();
  shop.receive('GET /never').answer(500);
  for (const [seconds, status] of [200, 500, 503].entries()) shop.at(seconds).receive('GET /a').answer(status);
  const { requests } = shop.watched;
  expect(requests.brokenRoutes).toEqual([
    ['GET /a', { sinceMicros: SECOND, lastMicros: 2 * SECOND, count: 2, status: 503 }],
  ]);
  expect(requests.countEndedSince(SECOND)).toBe(2);
});

it.each([
  [false, 59, 'immediately'],
  [false, 60, 'if-repeated'],
  [true, 1, 'if-repeated'],
])('a rule that stops a process (has listened: %s) after %i s ends the run %s', (hasListened, seconds, endsRun) => {
  const shop = new ScriptedProcess();
  shop.guest.machine.hasListened = hasListened;
  shop.at(seconds).watched.reportAndRestart({ rule: 'process/no-leak', subject: 'leaks', expected: '', seen: '' });
  expect(shop.findings).toMatchObject([{ subject: 'shop leaks', endsRun }]);
});

it("groups a process's open resources, with lost connections first", () => {
  const shop = new ScriptedProcess();
  shop.at(1).connect('db1');
  shop.connect('db1');
  shop.at(4.5).open('file');
  shop.connect('bank').connection.isAtRest = true;
  shop.timers.push({ isInterval: false, deadline: { wantedMicros: 5_250_400 } });
  expect(listHoldings(shop.guest.machine, 5 * SECOND, () => undefined).map(({ text }) => text)).toEqual([
    'a connection to bank (shop.js:7) whose other end is gone',
    'a timer set by Node.js or a package, due in 250ms',
    'a file log (shop.js:7)',
    '2 connections to db1 (shop.js:7), the first idle for 4s',
  ]);
});
