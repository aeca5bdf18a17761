/** Tests the page for a service that calls real PostgreSQL, Redis and HTTP servers. Building it needs no servers. */
import fs from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { linkPackages, writeProject } from '../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support files are not exported
import { needPostgres, needRedis } from '../../servers/test/installed-servers.ts';
import { closeBrowser, openPage, readContent } from './support/open-page.ts';
import { failureOfSeed, writePage } from './support/write-page.ts';

/** The program computes these secrets at runtime, so they could only leak into the page through its calls. */
const SECRETS = { sql: '19-13-21-17-19', redis: '23-15-16-20-27' };

/** Two transfers lock the same rows in opposite order. */
const PROJECT = {
  'schema.sql':
    'create table account (id int, balance int, password text); insert into account values (1, 50), (2, 50);',
  'bank.mjs': `import { once } from 'node:events';
import net from 'node:net';
import pg from 'pg';
const spell = (word) => [...word].map((letter) => parseInt(letter, 36)).join('-');
async function command(...words) {
  const socket = net.connect(6379, 'cache');
  socket.write('*' + words.length + '\\r\\n' + words.map((w) => '$' + w.length + '\\r\\n' + w + '\\r\\n').join(''));
  await once(socket, 'data').catch(() => {});
  socket.destroy();
}
const store = (name) =>
  fetch('http://archive/' + name, { method: 'PUT', body: 'x'.repeat(140_000) }).then((reply) => reply.text());
await store('logo');
await command('AUTH', spell('nfgkr'));
await command('SET', 'visits', '41');
await command('GET', 'visits');
await command('LPUSH', 'visits', 'x');
await command('INCR', 'visits');
await store('report');
const [one, other] = [1, 2].map(() => new pg.Client('postgres://postgres@db'));
for (const client of [one, other]) await client.connect();
await one.query('update account set password = $1 where id = $2', [spell('jdlhj'), 1]);
await one.query('select id, balance, password from account order by id');
const add = (db, id, amount) => db.query('update account set balance = balance + $1 where id = $2', [amount, id]);
for (const client of [one, other]) await client.query('begin');
await add(one, 1, -10);
await add(other, 2, -20);
await Promise.all([add(one, 2, 10), add(other, 1, 20)]);`,
  'archive.mjs': `import http from 'node:http';
http.createServer((request, response) => request.resume().on('end', () => response.end())).listen(80);`,
  'bank.sim.mjs': `import { defineScenario } from '@barksim/authoring';
import { nodeProcess } from '@barksim/services';
import { postgresServer, redisServer } from '@barksim/servers';
const faultOn = (call, action) => ({ kind: 'call-fault', nodes: ['bank'], at: 0, call, action, durationMicros: 5_000 });
export default defineScenario({
  name: 'bank',
  nodes: {
    db: postgresServer({ sql: 'schema.sql' }),
    cache: redisServer(),
    archive: nodeProcess('archive.mjs'),
    bank: nodeProcess('bank.mjs', { waitFor: ['db:5432', 'cache:6379', 'archive:80'] }),
  },
  faults: [faultOn('INCR visits to cache', 'lose-reply'), faultOn('PUT archive/report', 'delay-reply')],
});`,
};

const WITHOUT_SERVER = { BARKSIM_POSTGRES: '/none', CC: '/none', BARKSIM_CACHE: '/dev/null/none' };

afterAll(closeBrowser);

let file: string;
let page: Page;

beforeEach(async (context) => {
  needPostgres(context);
  needRedis(context);
  if (file === undefined) {
    writeProject(PROJECT);
    linkPackages(['@barksim', 'pg']);
    const failure = await failureOfSeed('bank.sim.mjs', '1');
    expect(failure.violation.seen).toContain('deadlock detected');
    file = await writePage('bank.sim.mjs', failure, WITHOUT_SERVER);
  }
  page ??= await openPage(context, file, { viewport: { width: 1_440, height: 900 } });
  await page.getByRole('searchbox').fill('');
  await page.getByRole('tab', { name: 'Requests' }).click();
});

const rowOf = (name: string): Locator => page.getByRole('grid', { name: 'Requests' }).getByRole('row', { name });

/** Selects a call, and returns the text of its details. */
async function select(name: string): Promise<string> {
  await rowOf(name).click();
  return page.getByRole('region', { name: 'Selected request' }).innerText();
}

describe('SQL', () => {
  it('is labeled by transaction, including lock waits', async () => {
    await page.getByRole('searchbox').fill('transaction from');
    const events = page.getByRole('listbox', { name: 'Events' });
    await page.getByRole('searchbox').press('Enter');
    expect(await events.getByRole('option', { selected: true }).innerText()).toContain('transaction');
    const rows = await events.locator('.event').all();
    const text = (await Promise.all(rows.map((row) => row.getAttribute('title')))).join('\n');
    expect(text).toMatch(/transaction 3 from bank: .*balance \+ -10 where id = 1 -> 1 row/);
    expect(text).toMatch(/transaction 4 from bank: .*balance \+ -20 where id = 2 -> 1 row/);
    expect(text).toMatch(
      /transaction 3 from bank waits for a lock held by transaction 4 from bank: .*\+ 10 where id = 2/,
    );
    expect(text).toMatch(
      /transaction 4 from bank waits for a lock held by transaction 3 from bank: .*\+ 20 where id = 1/,
    );
  });

  it('has a lane for each of the racing transactions', async () => {
    expect((await page.locator('.head').allInnerTexts()).slice(-2)).toEqual(['T3', 'T4']);
  });

  it('uses the same transaction numbers in the request table', async () => {
    const transactionsOf = (name: string): Promise<string[]> => rowOf(name).locator('.of-transaction').allInnerTexts();
    expect(await transactionsOf('Duration')).toEqual(['Transaction']);
    expect(await transactionsOf('begin')).toEqual(['3', '4']);
    const names = ['select id', 'SET visits', '+ -10', '+ -20', '+ 10', '+ 20'];
    expect((await Promise.all(names.map(transactionsOf))).flat()).toEqual(['', '', '3', '4', '3', '4']);
    expect(await select('+ -20')).toContain('bank → db · transaction 4');
  });

  it('is shown with its parameters, rows and errors', async () => {
    expect(await select('balance + -10')).toContain(
      'update account\nset balance = balance + $1\nwhere id = $2\n-- $1 = -10\n-- $2 = 1',
    );
    expect(await select('select id')).toMatch(
      /2 rows .*\s+\(id 1, balance 50, .*\)\n\(id 2, balance 50, password NULL\)/,
    );
    expect(await select('error 40P01')).toContain('deadlock detected');
  });
});

it('shows Redis commands with their replies and errors', async () => {
  expect(await rowOf('SET visits 41').innerText()).toMatch(/bank → cache\s+SET visits 41\s+OK\s+\d+\.\d ms/);
  expect(await select('GET visits')).toMatch(/REPLY\s+"?41/);
  expect(await rowOf('LPUSH visits').locator('.bad').innerText()).toContain('WRONGTYPE');
});

it('leaks no secrets from parameters, rows or commands', async () => {
  expect(await select('set password')).toContain(`-- $1 = '${'*'.repeat(SECRETS.sql.length)}'`);
  expect(await select('AUTH *')).toContain('*'.repeat(SECRETS.redis.length));
  const text = fs.readFileSync(file, 'utf8') + readContent(file);
  expect(Object.values(SECRETS).filter((secret) => text.includes(secret))).toEqual([]);
});

it('marks a targeted fault only for the duration of its call', async () => {
  expect(await rowOf('INCR visits').innerText()).toContain(
    'Fault: bank sends INCR visits to cache, but the connection is reset',
  );
  const { faults, activity } = JSON.parse(readContent(file)).runs[0].precomputed.run;
  const calls = activity.calls.filter(({ fault }: any) => fault !== undefined);
  expect(calls).toHaveLength(2);
  expect(faults).toMatchObject(
    calls.map(({ start, end }: any) => ({ atMicros: start.atMicros, untilMicros: end.atMicros, nodes: [3] })),
  );
});

it('marks truncated bodies, and keeps more of the body for important calls', async () => {
  for (const [name, length] of [
    ['PUT /logo', 8_000],
    ['PUT /report', 32_000],
  ] as const) {
    const [, body, note] = /(x{100,})…\s+(.*)/.exec(await select(name))!;
    expect([body!.length, note]).toEqual([length, 'Truncated. The full body is 140,000 bytes.']);
  }
});

it('gives the events more room when the panes are hidden', async () => {
  const height = async (): Promise<number> => (await page.getByRole('listbox').boundingBox())!.height;
  const before = await height();
  await page.getByRole('button', { name: 'Hide' }).click();
  expect(await height()).toBeGreaterThan(before + 200);
  await page.getByRole('tab', { name: 'Requests' }).click();
  expect(await height()).toBe(before);
});
