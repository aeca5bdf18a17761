/** The real PostgreSQL as its clients see it, in runs without faults. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { postgresServer } from '../../src/index.ts';
import { needPostgres } from '../installed-servers.ts';
import { bank, printedBy, run, scenarioOf, writeFiles } from './run-sql.ts';

const TWO_SESSIONS = 'const [a, b] = [await connect(), await connect()];';
const lock = (id: number): string => `select id from account where id = ${id} for update`;

describe('the server', () => {
  beforeEach(needPostgres);

  it('uses virtual time, including for sleeps and timeouts', async () => {
    const printed = await printedBy(
      `${TWO_SESSIONS}
      print(await ask(a, "select to_char(now(), 'YYYY-MM-DD HH24:MI')"));
      print(await timed(ask(a, 'select 1 from pg_sleep(3)')));
      print(Math.abs((await ask(a, 'select extract(epoch from clock_timestamp()) * 1000')) - Date.now()) < 20);
      await ask(a, 'set statement_timeout = 300');
      print(await timed(ask(a, 'select pg_sleep(1)')));
      await ask(b, 'set idle_in_transaction_session_timeout = 900; begin');
      for (const millis of [800, 200]) print(await sleep(millis).then(() => b.failure));`,
      { startDate: '2031-05-06T07:08:00Z' },
    );
    expect(printed).toEqual([
      '2031-05-06 07:08',
      '1 after 3000 ms',
      'true',
      '57014 after 300 ms',
      'undefined',
      '25P03',
    ]);
  });

  it('draws all random values from the seed, and starts each run with the same data', async () => {
    const scenario = scenarioOf(`
      const a = await connect();
      print(await ask(a, 'create extension pgcrypto; create extension "uuid-ossp"; ' +
        'insert into payment default values returning id'));
      for (const source of ['random()', 'gen_random_uuid()', 'uuid_generate_v4()', 'uuid_generate_v1()',
        'uuid_generate_v1mc()', "gen_salt('bf')"])
        print(await ask(a, 'select ' + source));`);
    const first = await run(scenario, '1');
    const other = await run(scenario, '2');
    const again = await run(scenario, '1');
    expect(first.printed).toHaveLength(7);
    expect(again.printed).toEqual(first.printed);
    expect(other.printed.filter((value) => first.printed.includes(value))).toEqual(['1']);
  });

  it('has real locks, and shows who waits for whom', async () => {
    const { printed, told } = await run(
      scenarioOf(`${TWO_SESSIONS}
      await ask(a, 'begin; ${lock(1)}');
      print(await ask(b, 'select id from account order by id limit 1 for update skip locked'));
      print(await timed(ask(b, 'set local lock_timeout = 700; ${lock(1)}')));
      await ask(b, 'begin; ${lock(2)}');
      print(...(await Promise.all([timed(ask(a, '${lock(2)}')), sleep(100).then(() => ask(b, '${lock(1)}'))])));
      await ask(a, 'rollback; select pg_advisory_lock(7)');
      sleep(200).then(() => a.end());
      print(await ask(b, 'select pg_try_advisory_lock(7)'),
        await timed(ask(b, 'select 1 from pg_advisory_lock(7)')));`),
    );
    expect(printed).toEqual(['2', '55P03 after 700 ms', '40P01 after 1000 ms 1', 'false 1 after 200 ms']);
    expect(told).toContain(`transaction 1 from app waits for a lock held by transaction 4 from app: ${lock(2)}`);
    expect(told).toContain(`transaction 4 from app waits for a lock held by transaction 1 from app: ${lock(1)}`);
    expect(told).toContainEqual(expect.stringMatching(/^transaction 1 from app: .* error 40P01: deadlock detected/));
  });

  it('names the statement that holds a lock outside a transaction', async () => {
    const holder = 'select pg_advisory_xact_lock(7), pg_sleep(1)';
    const { told } = await run(
      scenarioOf(`${TWO_SESSIONS}
      await Promise.all([ask(a, '${holder}'), sleep(100).then(() => ask(b, 'select pg_advisory_xact_lock(7)'))]);`),
    );
    expect(told).toContain(`app waits for a lock held by app (running \`${holder}\`): select pg_advisory_xact_lock(7)`);
  });

  it('cancels statements, terminates sessions and delivers notifications', async () => {
    const printed = await printedBy(`${TWO_SESSIONS}
      const request = new a.connection.constructor();
      sleep(100).then(() => request.on('connect', () => request.cancel(a.processID, a.secretKey)).connect(5432, 'db'));
      print(await timed(ask(a, 'select pg_sleep(9)')));
      await ask(a, 'listen news');
      a.on('notification', ({ payload }) => print(payload));
      await ask(b, "begin; notify news, 'lost'; rollback; notify news, 'committed'");
      await sleep(100);
      await ask(b, 'select pg_terminate_backend($1)', [a.processID]);
      print(await sleep(100).then(() => a.failure));`);
    expect(printed).toEqual(['57014 after 100 ms', 'committed', '57P01']);
  });

  it('passes values and COPY data that are larger than a socket buffer', async () => {
    const { printed, told } = await run(
      scenarioOf(`
      const a = await connect();
      const large = 'aé'.repeat(200_000);
      print((await ask(a, 'select $1::text', [large])) === large);
      const copy = (text, handlers) => new Promise((done) => a.query({
        submit: (connection) => connection.query(text), handleCommandComplete() {},
          handleReadyForQuery: done, ...handlers,
      }));
      const rows = '12345678\\n'.repeat(30_000);
      await copy('copy payment (amount) from stdin', {
        handleCopyInResponse: (connection) =>
          (connection.sendCopyFromChunk(Buffer.from(rows)), connection.endCopyFrom()),
      });
      let copied = '';
      await copy('copy (select amount from payment limit 2) to stdout',
        { handleCopyData: ({ chunk }) => (copied += chunk) });
      print(JSON.stringify(copied));`),
    );
    expect(printed).toEqual(['true', '"12345678\\n12345678\\n"']);
    expect(told).toContainEqual(expect.stringMatching(/^app: copy payment \(amount\) from stdin -> 30000 rows/));
  });

  it('does not count a connection whose login fails as answered', async () => {
    const { report } = await run(scenarioOf("await connect({ database: 'shpo' }).catch(() => {}); await sleep(100)"));
    expect(Object.keys(report.tested.nodes['app']!['app']!.requests['db']!)).toEqual([
      expect.stringMatching(/^login fails with .*"shpo" does not exist/),
    ]);
  });

  it('reports once which option would fix a failed login', async () => {
    const code = `for (const login of [{ user: 'bob' }, { user: 'bob' }, { database: 'shpo' }])
    await connect(login).catch(() => {})`;
    expect((await run(scenarioOf(code))).told.filter((line) => line.includes('app'))).toEqual([
      expect.stringContaining(
        'The user "bob" was rejected. If it does not exist, set it in the server\'s `user` option',
      ),
      expect.stringContaining(
        'The database "shpo" was rejected. If it does not exist, set it in the server\'s `database` option',
      ),
    ]);
  });

  it('is separate from a second one with the same options', async () => {
    const printed = await printedBy(
      `const [a, b] = [await connect(), await connect({ host: 'other' })];
      await ask(a, 'update account set balance = 0');
      for (const session of [a, b]) print(await ask(session, 'select sum(balance) from account'));`,
      { nodes: { other: bank() } },
    );
    expect(printed).toEqual(['0', '200']);
  });
});

describe('the setup', () => {
  beforeEach(needPostgres);

  it('runs the migration and then the SQL files, and again only if an input changes', async (context) => {
    const folder = writeFiles({
      'migration.txt': 'create table item (name text);',
      '1.sql': "insert into item values ('tea');",
      '2.sql': "update item set name = name || 'pot';",
      '2.down.sql': 'drop table item;',
    });
    const input = path.join(folder, 'migration.txt');
    const psql = path.join(path.dirname(fs.realpathSync(needPostgres(context).binary)), 'psql');
    // Each run of the command stores a different id in the database.
    const mark = `create table run as select '$(cat /proc/sys/kernel/random/uuid)' as id`;
    const migrate = { command: `${psql} -f ${input} -c "${mark}" "$DATABASE_URL"`, inputs: [input] };
    // A node with another name gets a new server, whose image comes from the cache.
    const readIn = (host: string): Promise<readonly string[]> =>
      printedBy(
        `const a = await connect({ host: '${host}', user: 'clerk', password: 'any', database: 'shop' });
        print(await ask(a, 'select current_user, current_database(), * from item'));
        print(await ask(a, 'table run'));`,
        { nodes: { [host]: postgresServer({ user: 'clerk', database: 'shop', migrate, sql: folder }) } },
      );
    const first = await readIn('db');
    expect(first).toEqual(['clerk shop teapot', expect.stringMatching(/^[\w-]{36}$/)]);
    expect(await readIn('other')).toEqual(first);
    fs.writeFileSync(input, 'create table item (name text, price int default 5);');
    expect(await readIn('db')).toEqual(['clerk shop teapot 5', expect.not.stringContaining(first[1]!)]);
  });

  it('shows the error from a failing SQL file', async () => {
    const sql = path.join(writeFiles({ 'broken.sql': 'select 1;\ncreate table item (name txet);' }), 'broken.sql');
    await expect(printedBy('', { nodes: { db: postgresServer({ sql }) } })).rejects.toThrow(
      /broken\.sql failed with exit status 3\. Its output:\n.*broken\.sql:2: ERROR: {2}type "txet" does not exist/,
    );
  });

  it('refuses a migration that never uses the database', async () => {
    const db = postgresServer({ migrate: { command: 'echo nothing to do', inputs: ['test/postgres/schema.sql'] } });
    await expect(printedBy('', { nodes: { db } })).rejects.toThrow(
      /without connecting to the database[^]*nothing to do/,
    );
  });
});
