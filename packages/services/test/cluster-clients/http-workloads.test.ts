/** The clients of `httpRegister` and `httpSet`, with functions in place of the members. */
import { SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { CLIENT_HOST, ClusterClient } from '../../src/cluster-clients/cluster-client.ts';
import { RequestTemplate } from '../../src/cluster-clients/request-template.ts';
import { httpRegister, httpSet } from '../../src/index.ts';
import { HIGHEST } from '../support/extreme-random.ts';

type Member = (path: string, init: RequestInit) => [status: number, body?: string];

const REGISTER = { write: 'PUT kv:80/x {value}', read: 'GET kv:80/x' };
const KEYS = { write: 'PUT kv:80/{key} {value}', read: 'GET kv:80/{key}' };

const refusing: Member = () => [503, 'no leader'];
const down: Member = () => {
  throw new TypeError('fetch failed', { cause: new Error('ECONNREFUSED') });
};

function storing(values = new Map<string, string>()): Member {
  return (path, { method, body }) => {
    if (method === 'PUT') values.set(path, body as string);
    return values.has(path) ? [200, values.get(path)!] : [404];
  };
}

function clusterOf(members: Record<string, Member>) {
  const history: string[] = [];
  let nowMicros = 0;
  const end = (outcome: string) => (id: number, result: unknown) => (history[id] += ` -> ${outcome}: ${result}`);
  const host = {
    history: {
      invoke: (operation: object) => history.push(Object.values(operation).join(' ')) - 1,
      ok: end('ok'),
      fail: end('fail'),
      unknown: end('unknown'),
    },
    patienceMicros: 4 * SECOND,
    nowMicros: () => nowMicros,
    sleep: async (micros: number) => void (nowMicros += micros),
    membersOf: () => Object.keys(members),
    describe: (member: string) => `${member} runs`,
    refuse(problem: string) {
      throw new Error(`at ${nowMicros / SECOND} s: ${problem}`);
    },
    async fetch(url: string, init: RequestInit) {
      const { hostname, pathname } = new URL(url);
      const [status, body = ''] = members[hostname]!(pathname, init);
      return { status, text: async () => body };
    },
  };
  const context: any = { [CLIENT_HOST]: host, attempt: (call: () => unknown) => call() };
  return { context, step: { ...context, id: 'id7', random: HIGHEST }, history };
}

it.each([
  ['{"v":"{value}"}', '{"v":"id1x2"}', 'application/json'],
  ['v={value}', 'v=id1x2', 'application/x-www-form-urlencoded'],
  ['{value}', 'id1x2', 'text/plain'],
])('a template sends %s as %s of type %s', (text, body, type) => {
  expect(new RequestTemplate('write', `PUT kv:81/{key} ${text}`).fill('kv2', 'id1x2')).toEqual([
    'http://kv2:81/key1x2',
    { method: 'PUT', body, headers: { 'content-type': type } },
  ]);
});

it.each([
  ['read', 200, 'id1x1', 'ok'],
  ['read', 404, '', 'missing'],
  ['read', 500, 'absent', 'missing'],
  ['read', 200, 'absent id1x1', 'ok'],
  ['read', 404, 'follower', 'refused'],
  ['write', 200, 'absent', 'ok'],
  ['write', 303, '', 'refused'],
] as const)('a %s that gets %i %j is %s', async (option, status, body, outcome) => {
  const { context } = clusterOf({ kv1: () => [status, body] });
  const client = new ClusterClient(context, 'kv', { missing: /absent/, refusal: /follower/, timeoutMicros: SECOND });
  expect((await client.send(new RequestTemplate(option, REGISTER[option]), 'kv1')).outcome).toBe(outcome);
});

describe('a register', () => {
  const { setup, workload, finalCheck } = httpRegister(REGISTER);

  it('tries the members in turn, with a new value for each, and records every try', async () => {
    const { step, history } = clusterOf({ kv1: storing(), kv2: down, kv3: refusing });
    for (const name of ['read', 'write', 'read']) await workload[name]!(step);
    expect(history).toEqual([
      'read -> fail: kv3 answers 503 "no leader"',
      'read -> ok: null',
      'write id7x1 -> unknown: kv3 answers 503 "no leader"',
      'write id7x2 -> ok: null',
      'read -> fail: kv3 answers 503 "no leader"',
      'read -> ok: id7x2',
    ]);
  });

  it('needs only one member that serves it', async () => {
    const { context, history } = clusterOf({ kv1: storing(), kv2: refusing });
    await setup(context);
    await expect(finalCheck(context)).resolves.toBeUndefined();
    expect(history.filter((line) => line.includes('ok'))).toEqual([
      'write id0x1 -> ok: null',
      'read -> ok: id0x1',
      'write id0x3 -> ok: null',
    ]);
  });

  it.each<[string, Member]>([
    ['a write', refusing],
    ['a read of the written value', () => [200]],
  ])('gives up its setup after half of the patience if %s never succeeds', async (what, kv1) => {
    await expect(setup(clusterOf({ kv1 }).context)).rejects.toThrow(`at 2 s: ${what} never succeeds`);
  });

  it.each<[string, Record<string, Member>]>([
    ['kv2 does not answer (ECONNREFUSED)', { kv1: storing(), kv2: down }],
    ['no member serves a read', { kv1: refusing }],
    ['no member accepts a write', { kv1: () => [404] }],
  ])('fails its final check with: %s', async (message, members) => {
    await expect(finalCheck(clusterOf(members).context)).rejects.toThrow(message);
  });
});

it('a set expects exactly the acknowledged values', async () => {
  const values = new Map<string, string>();
  const { context, step } = clusterOf({ kv1: storing(values), kv2: refusing });
  const { setup, workload, finalCheck } = httpSet(KEYS);
  await setup(context);
  await workload['add']!(step);
  await expect(finalCheck(context)).resolves.toBeUndefined();
  values.clear();
  await expect(finalCheck(context)).rejects.toThrow(/^kv1 lacks acknowledged values, such as id0x1, id0x2, id7x2$/);
});
