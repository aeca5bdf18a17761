/** Tests the database properties that are checked at the end of a run, using a scripted server. */
import { expect, it } from 'vitest';
import { SECOND, type Fault } from '@barksim/sim-core';
import { postgresServer, type PostgresOptions } from '../../src/index.ts';
import { run, scenarioOf } from '../postgres/run-sql.ts';
import { replacePostgres, type Answer } from '../scripted/scripted-postgres.ts';

/** Sends each query on a separate connection, and keeps all of them open. */
async function reportOf(queries: string[], answer?: Answer, options: PostgresOptions = {}, faults: Fault[] = []) {
  replacePostgres(answer);
  const code = `for (const sql of ${JSON.stringify(queries)}) void ask(await connect(), sql);
    await new Promise(() => {})`;
  return (await run(scenarioOf(code, { nodes: { db: postgresServer(options) }, faults }), 'no-faults')).report;
}

const eventually = { 'no jobs': 'select id from job' };

it('passes if all transactions end, and `eventually` finds no rows', async () => {
  expect(await reportOf(['begin; commit'], undefined, { eventually })).toMatchObject({ verdict: 'pass', remarks: [] });
});

it('blames an idle transaction, and names the session that waits for it', async () => {
  const { violations } = await reportOf(['begin; update job set id = 1', 'lock job'], (sql) => {
    if (sql.includes('pg_blocking_pids')) return [{ waiter: 101, holder: 100 }];
    return sql === 'lock job' ? 'waits' : undefined;
  });
  expect(violations[0]!.title).toBe('database/transactions-end: db has an idle transaction');
  expect(violations[0]!.seen).toMatch(
    new RegExp(
      '^in db, transaction 1 from app has been open for .* idle after: ' +
        String.raw`begin; update job set id = 1 -> 1 row\. It is blocking app\. End it`,
    ),
  );
});

it('finds a statement that never finishes', async () => {
  const { violations } = await reportOf(['call work()'], () => 'waits');
  expect(violations[0]!.seen).toMatch(/^in db, app is still running after [^:]+: call work\(\)/);
});

it('only warns of an advisory lock that stays held', async () => {
  const report = await reportOf(['select pg_advisory_lock(7)'], (sql) =>
    sql.includes('pg_locks') ? [{ pid: 100, key: 7 }] : [],
  );
  expect(report).toMatchObject({
    verdict: 'pass',
    remarks: [{ seen: expect.stringContaining('app has held the advisory lock 7 for') }],
  });
});

it.each<[string, Fault[]]>([
  ['db returns (id 1)', []],
  ['db is down', [{ kind: 'crash', nodes: [0], at: SECOND }]],
])('fails `eventually` if %s', async (seen, faults) => {
  const { violations } = await reportOf(['select 1'], () => [{ id: 1 }], { eventually }, faults);
  expect(violations[0]).toMatchObject({ property: 'no jobs', seen: expect.stringContaining(seen) });
  expect(violations[0]!.seen).not.toContain('promoted');
});

it('refuses checks in a database that no client uses', async () => {
  await expect(reportOf(['select 1'], undefined, { eventually, database: 'shop' })).rejects.toThrow(
    'the checks on db run in the database "shop", but its clients use "postgres"',
  );
});
