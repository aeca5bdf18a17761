/** Tests SQL checks, built-in database rules and migrations against the real MariaDB or MySQL. */
import { beforeEach, expect, it } from 'vitest';
import { mysqlServer } from '../../src/index.ts';
import { needMysql } from '../installed-servers.ts';
import { bank, printedBy, run, scenarioOf, writeFiles } from './run-mysql.ts';

beforeEach(needMysql);

const NO_DEBT = { 'no debt': 'select * from account where balance < 0' };
const STAY = 'await new Promise(() => {})';
const inSession = (sql: string): string => `await ask(await connect(), "${sql}");`;

it('checks a table again after it is unlocked', async () => {
  const code = inSession('lock tables account write; update account set balance = -1; do sleep(3); unlock tables');
  const { report } = await run(scenarioOf(code, { nodes: { db: bank({ always: NO_DEBT }) } }));
  expect(report.violations[0]?.seen).toContain('after app: unlock tables');
});

it('waits for a table that the program creates, and for a query in `eventually`', async () => {
  const db = bank({ eventually: { 'no jobs': 'select * from job' } });
  expect(
    await printedBy(inSession('create table job select 1 id; do sleep(12); delete from job'), { nodes: { db } }),
  ).toEqual([]);
});

it('refuses a check that writes', async () => {
  const scenario = scenarioOf('', { nodes: { db: bank({ always: { wrong: 'delete from account' } }) } });
  await expect(run(scenario)).rejects.toThrow("the check 'wrong' fails with error 1792");
});

it('finds a transaction that stays open after an error, and shows who waits for its gap lock', async () => {
  const code =
    inSession('begin; delete from account where id = 7; selec') + inSession('insert into account values (8, 0)');
  const { report, told } = await run(scenarioOf(code + STAY));
  expect(told).toContain('app waits for a lock held by transaction 1 from app: insert into account values (8, 0)');
  expect(report.violations[0]).toMatchObject({
    property: 'database/transactions-end',
    seen: expect.stringContaining('is idle after: selec -> error 1064'),
  });
});

it('warns of a named lock that stays held, and shows who waits for it', async () => {
  const { report, told } = await run(scenarioOf(inSession("select get_lock('job', 1)").repeat(2) + STAY));
  expect(told).toContain("app waits for a lock held by app: select get_lock('job', 1)");
  expect(report.remarks?.[0]?.seen).toContain("app has held the advisory lock 'job' for");
});

function migratedWith(url: string) {
  const cwd = writeFiles({
    'migrate.mjs': `import mysql from 'mysql2/promise';
      const session = await mysql.createConnection(${url});
      await session.query('create table done select 7 id');
      await session.end();`,
  });
  return mysqlServer({
    user: 'shop',
    database: 'my-shop',
    migrate: { command: 'node migrate.mjs', inputs: [cwd], cwd },
  });
}

it('runs a migration', async () => {
  const code = "print(await ask(await connect({ user: 'shop', database: 'my-shop' }), 'select * from done'))";
  expect(await printedBy(code, { nodes: { db: migratedWith('process.env.DATABASE_URL') } })).toEqual(['7']);
});

it('says which option a migration needs', async () => {
  const db = migratedWith("'mysql://shop:anything@production/other'");
  await expect(run(scenarioOf('', { nodes: { db } }))).rejects.toThrow("the server's `database` option");
});
