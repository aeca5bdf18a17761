/** Snapshots of each kind of node. The node `app` reads them, as the test process does. */
import { createRequire } from 'node:module';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { currentGuest } from '@barksim/processes';
import {
  nodeProcess,
  noteFailedRace,
  prepareSnapshots,
  readSnapshot,
  stub,
  type IdVariant,
  type NodeProcess,
  type Snapshot,
} from '@barksim/services/internal';
import { SECOND, type Fault } from '@barksim/sim-core';
import { SLOW } from '../../../testing/test-kit.ts';
import { redisServer, smtpServer } from '../src/index.ts';
import { needPostgres, needRedis } from './installed-servers.ts';
import { bank, run, scenarioOf, writeFiles } from './postgres/run-sql.ts';

const SQLITE = createRequire(new URL('../../processes/', import.meta.url)).resolve('better-sqlite3');
/** The client waits for this port. */
const port = 5432;
const taken: Snapshot[] = [];

const reader = {
  prepare: (variant: IdVariant = 0) => prepareSnapshots(currentGuest(), { variant }),
  failRace: () => noteFailedRace(currentGuest()),
  snapshot: () => taken.push(readSnapshot(currentGuest())),
};

// A simulated process can't see added globals, but it does share the built-in objects.
beforeAll(() => void Reflect.set(Map, 'reader', reader));
afterAll(() => void Reflect.deleteProperty(Map, 'reader'));

async function read(db: NodeProcess, code: string, faults: Fault[] = []) {
  const { report } = await run(
    scenarioOf(`const { prepare, snapshot } = Map.reader; ${code}; snapshot()`, {
      nodes: { db },
      faults,
      duration: '10s',
    }),
  );
  const snapshots = taken.splice(0);
  if (snapshots.length === 0) throw new Error(`no snapshot: ${report.violations[0]?.seen}`);
  return { report, snapshots, tables: snapshots.at(-1)?.nodes['db'] };
}

function serverFile(code = ''): string {
  const main = `import http from 'node:http'; ${code};
    http.createServer(({ url }, response) => response.writeHead(url === '/refused' ? 402 : 200).end())
      .listen(${port});`;
  return path.join(writeFiles({ 'main.mjs': main }), 'main.mjs');
}

describe('PostgreSQL', SLOW, () => {
  beforeEach((context) => void needPostgres(context));

  it.each([
    [0, '100001'],
    [1, '200001'],
  ])('includes the committed rows, with the ids of variant %i', async (variant, id) => {
    const { tables } = await read(
      bank(),
      `const a = await connect();
      await ask(a, 'create schema app; create table app."Note" (id serial, data jsonb)');
      prepare(${variant});
      await ask(a, 'insert into app."Note" (data) values ($1)', [{ text: 'ü' }]);
      await ask(a, 'begin; delete from app."Note"')`,
    );
    expect(tables!['app.Note']).toEqual([{ id, data: { text: 'ü' } }]);
  });

  it('marks the ids of a sequence that is not shifted, in variant 1', async () => {
    const { tables } = await read(
      bank(),
      `prepare(1); await ask(await connect(),
      'create table tree (id serial primary key, parent int references tree, size int); ' +
        'insert into tree values (default, 1, 1)')`,
    );
    expect(tables!['tree']).toEqual([{ id: 'tree##1', parent: 'tree##1', size: '1' }]);
  });

  it('adds the table name to small ids from before the shift, and to their foreign keys', async () => {
    const { tables } = await read(
      bank(),
      `const a = await connect();
      await ask(a, 'create table users (id serial primary key); ' +
        'create table links (owner int references users); insert into users default values');
      prepare(); await ask(a, 'insert into links values (1)')`,
    );
    expect(tables).toMatchObject({ users: [{ id: 'users#1' }], links: [{ owner: 'users#1' }] });
  });

  it('is unreadable while a table is locked', async () => {
    const { snapshots } = await read(
      bank(),
      `const a = await connect(); prepare();
      await ask(a, 'begin; lock account'); snapshot(); await ask(a, 'commit')`,
    );
    expect(snapshots.map(({ unreadable }) => unreadable)).toEqual([{ db: expect.stringContaining('locked') }, {}]);
  });

  it.each([
    [true, ['database/no-deadlock']],
    [false, []],
  ])('after a deadlock (a request fails: %s), reports the violations %j', async (fails, violations) => {
    const { report } = await read(
      bank(),
      `prepare();
      await Promise.all([1, 2].map(async (id) => {
        const session = await connect();
        await ask(session, 'begin; update account set balance = 0 where id = ' + id);
        await sleep(200);
        await ask(session, 'update account set balance = 0');
        await ask(session, 'rollback');
      }));
      if (${fails}) Map.reader.failRace()`,
    );
    expect(report.violations.map(({ property }) => property)).toEqual(violations);
    expect(report.remarks).toMatchObject([{ title: expect.stringContaining('db has a deadlock at UPDATE account') }]);
  });
});

it('includes Redis keys that do not expire', SLOW, async (context) => {
  needRedis(context);
  const commands = [
    'SET cache 1 EX 99',
    'SET cart:7 [1]',
    'HSET user:1 name ann',
    'RPUSH jobs a a',
    'SELECT 1',
    'ZADD rank 2 ann',
    '',
  ];
  const { tables } = await read(
    redisServer({ port }),
    `import net from 'node:net'; prepare();
    net.connect(${port}, 'db').write(${JSON.stringify(commands.join('\r\n'))}); await sleep(1000)`,
  );
  expect(tables).toEqual({
    'cart:*': [{ key: 'cart:7', value: [1] }],
    'user:*': [{ key: 'user:1', value: { name: 'ann' } }],
    jobs: [
      { key: 'jobs', value: 'a' },
      { key: 'jobs', value: 'a' },
    ],
    rank: [{ key: 'rank', database: 1, member: 'ann', score: '2' }],
  });
});

it('says that a server is down', SLOW, async () => {
  const crash: Fault = { kind: 'crash', nodes: [0], at: 2 * SECOND, until: 8 * SECOND };
  const { snapshots } = await read(smtpServer({ port }), 'prepare(); await sleep(3000)', [crash]);
  expect(snapshots).toEqual([{ nodes: {}, unreadable: { db: 'it is down' } }]);
});

it('includes the calls to a stub that have an effect', async () => {
  const { tables } = await read(
    stub(serverFile()),
    `prepare();
    const call = (method, path, more) => fetch('http://db:${port}' + path, { method, ...more });
    for (const _ of [1, 2]) {
      await call('GET', '/rates');
      await call('POST', '/refused');
      await call('POST', '/sms');
      await call('PUT', '/files/7', { body: '{"size":1}' });
      await call('POST', '/charges', { headers: { 'idempotency-key': 'k' }, body: new URLSearchParams({ cents: 5 }) });
    }`,
  );
  expect(tables).toEqual({
    'POST /sms': [{ path: '/sms' }, { path: '/sms' }],
    'PUT /files/*': [{ path: '/files/7', body: { size: 1 } }],
    'POST /charges': [{ path: '/charges', body: { cents: '5' } }],
  });
});

it("includes the SMTP server's emails", SLOW, async () => {
  const { tables } = await read(
    smtpServer({ port }),
    `import nodemailer from 'nodemailer'; prepare();
    await nodemailer.createTransport({ host: 'db', port: ${port}, ignoreTLS: true })
      .sendMail({ to: 'ann@example.com', subject: 'hi' })`,
  );
  expect(tables).toMatchObject({ mails: [{ to: ['ann@example.com'], subject: 'hi' }] });
});

it.each([
  ['data.db', 'wal', 'begin; delete from posts'],
  ['data.db', 'delete', 'begin; delete from posts'],
  [':memory:', 'memory', ''],
])('includes committed SQLite rows in %s, with journal mode %s', SLOW, async (name, mode, last) => {
  const sql = `pragma journal_mode = ${mode}; create table users (id integer primary key);
    create table posts (author references users, likes);
    insert into users default values; insert into posts values (1, 1); ${last}`;
  const file = serverFile(
    `import Database from ${JSON.stringify(SQLITE)}; new Database('${name}').exec(${JSON.stringify(sql)})`,
  );
  const { tables } = await read(nodeProcess(file), 'prepare()');
  expect(tables).toEqual({ users: [{ id: 'users#1' }], posts: [{ author: 'users#1', likes: '1' }] });
});
