import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { isDirectWrite, readTraffic, type Traffic } from '../../src/record/exchanges.ts';
import { exchangeOf } from '../support/exchanges.ts';
import { projectWith } from '../support/project-folder.ts';

const PORTS = { shop: 80, bank: 81, injected: undefined };

/** Returns the events for one request from process 2 to process 1, ending with the response. */
function call(id: string, handler: keyof typeof PORTS, caller?: string, atMillis = 0): object[] {
  const ports = { port: PORTS[handler], clientPort: 50_000 };
  return [
    { kind: 'connect', pid: 2, caller, ...ports },
    { kind: 'request', id, pid: 1, handler, atMillis, ...ports },
    { kind: 'request-body', id, base64: btoa(id) },
    { kind: 'response', id, status: 200 },
  ];
}

function trafficOf(calls: object[][], servicePort?: number): Traffic {
  const lines = calls.flat().map((event) => JSON.stringify(event));
  const folder = projectWith({ events: [...lines, '{"cut off by a kill'].join('\n') });
  return readTraffic(path.join(folder, 'events'), servicePort);
}

it.each([
  [
    'a handler called by another handler is a mock',
    [call('a', 'shop'), call('b', 'bank', 'shop'), call('c', 'bank')],
    undefined,
    ['a', 'bc', ''],
  ],
  ["the scenario's port selects the service", [call('a', 'shop'), call('b', 'bank')], 81, ['b', 'a', '']],
  ['a port without requests selects nothing', [call('a', 'shop'), call('b', 'bank')], 3000, ['ab', '', '']],
  [
    'a call from the service to itself is left out',
    [call('a', 'shop'), call('b', 'shop', 'shop')],
    undefined,
    ['a', '', ''],
  ],
  ['a request without a response is set aside', [call('a', 'shop').slice(0, -1)], undefined, ['', '', 'a']],
  [
    'requests are ordered by start time',
    [call('a', 'shop', undefined, 2), call('b', 'shop', undefined, 1)],
    80,
    ['ba', '', ''],
  ],
])('%s', (_claim, calls, port, ids) => {
  const { exchanges, others, unanswered } = trafficOf(calls, port);
  expect([exchanges, others, unanswered].map((list) => list.map(({ id }) => id).join(''))).toEqual(ids);
});

it('timestamps events with the same clock as the temporary servers', () => {
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(performance, 'now').mockReturnValue(500);
  vi.spyOn(process.hrtime, 'bigint').mockReturnValue(9_000_000_000n);
  const [exchange] = trafficOf([call('a', 'shop', undefined, 8_900)]).exchanges;
  expect(exchange!.atMillis - performance.timeOrigin).toBeCloseTo(400);
});

it("captures a request's body and client, even without TCP", () => {
  expect(trafficOf([call('a', 'shop'), call('b', 'injected')]).exchanges).toMatchObject([
    { clientPid: 2, bodies: { 'request-body': [Buffer.from('a')], 'response-body': [] } },
    { clientPid: 1 },
  ]);
});

it.each([
  [1, 99, true],
  [1, 100, false],
  [1, 110, false],
  [1, 111, true],
  [2, 105, true],
  [2, 200, true],
  [2, 201, false],
])('a write by process %i at %i ms is direct if process 1 serves at 100 and 200 ms: %s', (pid, atMillis, isDirect) => {
  expect(isDirectWrite([exchangeOf({ atMillis: 100 }), exchangeOf({ atMillis: 200 })], { pid, atMillis })).toBe(
    isDirect,
  );
});

it('a process that only serves requests makes no direct writes', () => {
  expect(isDirectWrite([exchangeOf({ atMillis: 100, clientPid: 2 })], { pid: 1, atMillis: 50 })).toBe(false);
});
