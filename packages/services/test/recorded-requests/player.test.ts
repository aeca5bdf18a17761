/** Replays recordings against a fake service. */
import fs from 'node:fs';
import { SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../../../testing/test-kit.ts';
import { explain } from '../../src/recorded-requests/explain.ts';
import { freshValue, uniquenessOf } from '../../src/recorded-requests/fresh-values.ts';
import { afterRecordings, namesToDraw } from '../../src/recorded-requests/plan-steps.ts';
import { Player } from '../../src/recorded-requests/player.ts';
import { recordedRequests, recordedStepsIn } from '../../src/recorded-requests/recorded-requests.ts';
import { HIGHEST } from '../support/extreme-random.ts';
import { entry, har } from '../support/har.ts';

type Reply = readonly [status: number, body?: unknown];

function load(entries: readonly object[]) {
  const file = `${temporaryFolder('recording-')}/requests.har`;
  fs.writeFileSync(file, har(entries));
  const steps = recordedStepsIn(recordedRequests(file, { baseUrl: 'http://shop/', mails: 'http://shop/mails' }));
  return { steps, recording: [...steps.values()][0]!.recording };
}

/** The service returns these responses in order, and status 200 after that. */
function playerOf(entries: readonly object[], replies: Reply[]) {
  const { recording } = load(entries);
  const sent: string[] = [];
  const client: any = {
    random: HIGHEST,
    sleep: async (micros: number) => sent.push(`waits ${micros / SECOND} s`),
    findVariable: () => undefined,
    onLostRace: ({ status }: { status: number }) => sent.push(`loses with ${status}`),
    async fetch(url: string, { method = 'GET', body = '' } = {}) {
      sent.push(`${method} ${url.replace('http://shop', '')} ${body}`.trim());
      const [status, json = {}] = replies.shift() ?? [200];
      return { status, headers: [], text: async () => JSON.stringify(json) };
    },
  };
  const player = new Player(recording);
  return {
    sent,
    playLast: (mayOverlap = false) => player.playAlone(recording.exchanges.at(-1)!, client, mayOverlap),
    async playAll() {
      for (const exchange of recording.exchanges) await player.playInOrder(exchange, client);
    },
  };
}

const CART = [entry('POST /carts', {}, { body: { id: 1 } }), entry('PUT /carts/1/items'), entry('POST /carts/1/pay')];
const SIGN_UP = entry('POST /users', { body: { email: 'anna@example.com' } });

describe('a request replayed on its own', () => {
  it('gets its values from the requests that it is linked to, and reuses them', async () => {
    const { playLast, sent } = playerOf(CART, [[200, { id: 7 }]]);
    await playLast();
    await playLast();
    expect(sent).toEqual(['POST /carts', 'POST /carts/7/pay', 'POST /carts/7/pay']);
  });

  it('starts over with the related writes if it is refused', async () => {
    const { playLast, sent } = playerOf(CART, [[200, { id: 7 }], [422], [200, { id: 8 }]]);
    expect((await playLast())!.status).toBe(200);
    expect(sent.slice(2)).toEqual(['POST /carts', 'PUT /carts/8/items', 'POST /carts/8/pay']);
  });

  it('is not sent if a prerequisite gets a server error', async () => {
    const { playLast, sent } = playerOf(CART, [[500], [500]]);
    expect([await playLast(), sent]).toEqual([undefined, ['POST /carts', 'POST /carts']]);
  });

  it('switches to a new account after a conflict, and uses a new one from the start next time', async () => {
    const { playLast, sent } = playerOf([SIGN_UP], [[409]]);
    await playLast();
    await playLast();
    expect(sent).toEqual(['anna', 'fzzf', 'fzzf'].map((name) => `POST /users {"email":"${name}@example.com"}`));
  });

  it.each([
    ['POST /a', ['POST /a', 'POST /a', 'loses with 500']],
    ['GET /a', ['GET /a']],
  ])('is sent twice concurrently only if it writes: %s', async (start, expected) => {
    const { playLast, sent } = playerOf([entry(start)], [[200], [500]]);
    await playLast(true);
    expect(sent).toEqual(expected);
  });
});

it('a request waits for a new email to its own address, and uses the code in it', async () => {
  const mail = (name: string, code: number) => ({ to: [`${name}@example.com`], text: `Enter code-${code}` });
  const mails = [mail('anna', 2), mail('bob', 3), mail('ANNA', 4)];
  const entries = [{ ...SIGN_UP, _mails: [mail('anna', 1)] }, entry('GET /verify?code=code-1')];
  const { playAll, sent } = playerOf(entries, [
    [200, mails.slice(0, 1)],
    [200],
    [200, mails.slice(0, 2)],
    [200, mails],
  ]);
  await playAll();
  expect(sent.slice(2)).toEqual(['waits 0 s', 'GET /mails', 'waits 0.1 s', 'GET /mails', 'GET /verify?code=code-4']);
});

it.each([
  ['header', 'idempotency-key', 'abc', 'key'],
  ['header', 'email', 'a@b', undefined],
  ['path', 'items', 'sku7', 'code'],
  ['path', 'api', 'v2', undefined],
  ['body', 'to', 'a@b', 'account'],
  ['body', 'username', 'ann', 'account'],
  ['body', 'title', 'Hi', 'name'],
  ['body', 'sku', 'abc', 'code'],
  ['body', 'room', 'b12', 'code'],
  ['body', 'id', '12', undefined],
  ['body', 'password', 'abc1', undefined],
  ['body', 'color', 'red', undefined],
] as const)('in the %s, %s = %s has the uniqueness %s', (part, name, value, uniqueness) => {
  expect(uniquenessOf({ part, name, value })).toBe(uniqueness);
});

it.each([
  ['order-A0g', 'order-F9z'],
  ['photo12.png', 'phozz99.png'],
  ['a', 'fzzz'],
])('a fresh value keeps the format of %s: %s', (value, fresh) => {
  expect(freshValue(value, HIGHEST)).toBe(fresh);
});

it('a plan starts with the recording, with pauses capped at two seconds', () => {
  const { steps } = load(
    [0, 1, 60].map((seconds, at) => ({ ...CART[at], startedDateTime: new Date(seconds * 1_000) })),
  );
  const drawn = { name: 'own', number: 1, client: 1, atMicros: 11 * SECOND, seed: 0 };
  expect(
    afterRecordings(steps, [drawn], 10 * SECOND).map(({ number, request, atMicros }) => [
      number,
      request,
      atMicros / SECOND,
    ]),
  ).toEqual([
    [1, 1, 10],
    [2, 2, 11],
    [3, 3, 13],
    [4, undefined, 14],
  ]);
});

it('a plan only includes routes with at least one successful request', () => {
  const { steps } = load([entry('GET /a'), entry('GET /a'), entry('GET /b'), entry('GET /c', {}, { status: 404 })]);
  expect(namesToDraw([...steps.keys(), 'own'], steps, { 'GET /a': [1], 'GET /b': [3] })).toEqual(['GET /a', 'own']);
});

const withToken = (token: string) => [entry('GET /a', { headers: { authorization: `Bearer ${token}` } })];
it.each([
  [200, /^gets status 200 with a different outcome \(no way\)$/, [entry('GET /a')]],
  [404, /^gets status 404 instead of 200 \(no way\)\. If your tests omit a route prefix/, [entry('GET /a')]],
  [404, /It needs request 1, which failed to replay$/, CART],
  [401, /It has no cookie or token/, [entry('GET /a')]],
  [403, /Its `authorization` didn't come from an earlier response/, withToken('abc123')],
  [401, /needs the variable KEY/, withToken('masked-KEY-value')],
  [401, /it didn't come from a response/, withToken('masked-credential-0001')],
])('status %i is explained with %s', (status, text, entries) => {
  const exchange = load(entries).recording.exchanges.at(-1)!;
  const reply = { status, headers: {}, body: 'no\n way' };
  expect(explain(exchange, reply, new Map(), { mask: String, findVariable: () => undefined })).toMatch(text);
});
