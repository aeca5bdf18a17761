/** Tests SQL checks and the built-in database rules. */
import { beforeEach, describe, expect, it } from 'vitest';
import { SECOND, type ReportedViolation } from '@barksim/sim-core';
import { postgresServer } from '../../src/index.ts';
import { needPostgres } from '../installed-servers.ts';
import { bank, client, printedBy, run, scenarioOf, writeFiles } from './run-sql.ts';

beforeEach(needPostgres);

const NO_DEBT = { 'no debt': 'select * from account where balance < 0' };
const STAY = 'await new Promise(() => {})';

const inOrder = (...statements: string[]): string =>
  `const a = await connect(); for (const sql of ${JSON.stringify(statements)}) await a.query(sql);`;
const setBalance = (balance: number): string => `update account set balance = ${balance} where id = 1`;

async function violationOf(...args: Parameters<typeof scenarioOf>): Promise<ReportedViolation | undefined> {
  return (await run(scenarioOf(...args))).report.violations[0];
}

describe('a query in `always`', () => {
  const nodes = { db: bank({ always: NO_DEBT }) };

  it('sees each commit, and names it', async () => {
    const violation = await violationOf(inOrder(setBalance(-5), setBalance(5)), { nodes });
    expect(violation).toMatchObject({ property: 'no debt', nodes: ['db'] });
    expect(violation!.seen).toContain(`db returns (id 1, balance -5) after app: ${setBalance(-5)} -> 1 row`);
  });

  it('sees every commit within a single query', async () => {
    const code = inOrder(`begin; ${setBalance(-5)}; commit; begin; ${setBalance(5)}; commit`);
    expect((await violationOf(code, { nodes }))?.property).toBe('no debt');
  });

  it('is a scenario error if its table is missing without faults', async () => {
    const scenario = scenarioOf(inOrder('select 1'), { nodes: { db: postgresServer({ always: NO_DEBT }) } });
    await expect(run(scenario, 'no-faults')).rejects.toThrow(
      'fails with error 42P01: relation "account" does not exist',
    );
  });

  it('ignores uncommitted data, and waits for a locked table', async () => {
    const code = inOrder('begin', 'lock account', setBalance(-5), 'select pg_sleep(3)', setBalance(5), 'commit');
    expect((await run(scenarioOf(code, { nodes }))).report.verdict).toBe('pass');
  });

  it('is violated if the data makes it fail', async () => {
    const db = bank({ always: { share: 'select * from account where 1000 / balance > 10' } });
    const violation = await violationOf(inOrder(setBalance(0)), { nodes: { db } });
    expect(violation).toMatchObject({ property: 'share', seen: expect.stringMatching(/division by zero after app/) });
  });

  it('does not change how long the commits take', async () => {
    const code = `const a = await connect();
    for (let n = 0; n < 8; n += 1) {
      const start = performance.now();
      await a.query('${setBalance(1)}');
      print(Math.round(performance.now() - start));
    }`;
    expect(await printedBy(code, { nodes })).toEqual(await printedBy(code));
  });

  it('keeps running after a crash and a deploy', async () => {
    const faults = [
      { kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND },
      { kind: 'deploy', nodes: [0], at: 3 * SECOND, until: 4 * SECOND },
    ] as const;
    const violation = await violationOf(`await sleep(6000); ${inOrder(setBalance(-5))}`, { nodes, faults });
    expect(violation?.property).toBe('no debt');
  });

  it('waits for a table that the program creates, and counts as not run if the table never appears', async () => {
    const empty = { nodes: { db: postgresServer({ always: NO_DEBT }) } };
    const code = inOrder('create table account (balance int)', 'insert into account values (-1)');
    expect((await violationOf(code, empty))?.property).toBe('no debt');
    expect((await run(scenarioOf(inOrder('select 1'), empty))).report.tested.checks['no debt']).toBe(0);
  });

  it.each([
    ['selec 1', 'fails with error 42601'],
    ["select * from account where id = 'one'", 'fails with error 22P02'],
    ['delete from account', 'fails with error 25006'],
    ['select 1 where false; select 2 where false', 'is not a single SELECT'],
  ])('is a scenario error if it is `%s`', async (wrong, problem) => {
    await expect(violationOf('', { nodes: { db: bank({ always: { wrong } }) } })).rejects.toMatchObject({
      name: 'ScenarioError',
      message: expect.stringContaining(`the check 'wrong' ${problem}`),
    });
  });
});

describe('a query in `eventually`', () => {
  it('only has to hold at the end, and the run waits for it', async () => {
    const nodes = { db: bank({ eventually: NO_DEBT }) };
    const late = await run(scenarioOf(inOrder(setBalance(-5), 'select pg_sleep(14)', setBalance(5)), { nodes }));
    expect(late.report.verdict).toBe('pass');
    expect(late.report.simulatedMicros).toBeGreaterThan(14 * SECOND);
    const never = await violationOf(inOrder(setBalance(-5)), { nodes, duration: '2s' });
    expect(never).toMatchObject({
      property: 'no debt',
      seen: expect.stringContaining('db returns (id 1, balance -5)'),
    });
  });

  it('is violated if its table is never created', async () => {
    const violation = await violationOf('', { nodes: { db: postgresServer({ eventually: NO_DEBT }) }, duration: '2s' });
    expect(violation?.seen).toContain('relation "account" does not exist');
  });

  it('is checked on every server that defines it', async () => {
    const nodes = { db: bank({ eventually: NO_DEBT }), other: bank({ eventually: NO_DEBT }) };
    const code = `await ask(await connect({ host: 'other' }), '${setBalance(-5)}')`;
    expect((await violationOf(code, { nodes, duration: '2s' }))?.seen).toContain('other returns (id 1, balance -5)');
  });

  it('is checked on a server that a known bug swaps in', async () => {
    const [nodes, replaced] = [1, 2].map(() => ({ db: bank({ eventually: NO_DEBT }) }));
    const scenario = scenarioOf(inOrder(setBalance(-5)), { nodes, bugs: { other: replaced! }, duration: '2s' });
    expect((await run(scenario, '1', { bug: 'other' })).report.violations[0]?.property).toBe('no debt');
  });
});

describe('the built-in rules', () => {
  const waiter = client(`await sleep(500); ${inOrder(setBalance(2))}`);

  it('find a transaction that stays open, and the sessions that wait for it', async () => {
    const violation = await violationOf(inOrder('begin', setBalance(1)) + STAY, { nodes: { waiter } });
    expect(violation?.property).toBe('database/transactions-end');
    expect(violation!.seen).toMatch(
      /transaction 1 from app has been open for .*balance = 1 .*\. It is blocking waiter\./,
    );
  });

  it('warn of an advisory lock that is released on another connection', async () => {
    const unlock = "await ask(await connect(), 'select pg_advisory_unlock(42)');";
    const { report } = await run(scenarioOf(inOrder('select pg_advisory_lock(42)') + unlock + STAY));
    expect(report).toMatchObject({
      verdict: 'pass',
      remarks: [{ title: expect.stringMatching(/^database\/locks-end/) }],
    });
    expect(report.remarks![0]!.seen).toContain('app has held the advisory lock 42 for');
  });

  it('miss an advisory lock that only a function takes, but a pg_locks query finds it', async () => {
    const folder = writeFiles({ 'take.sql': 'create function take() returns void return pg_advisory_lock(42)' });
    const sql = `${folder}/take.sql`;
    const code = inOrder('select take()') + STAY;
    const eventually = { 'no lock': "select * from pg_locks where locktype = 'advisory'" };
    expect(await violationOf(code, { nodes: { db: postgresServer({ sql }) } })).toBeUndefined();
    expect((await violationOf(code, { nodes: { db: postgresServer({ sql, eventually }) } }))?.property).toBe('no lock');
  });

  it('accept a client that loses power during a transaction', async () => {
    const first = inOrder('select pg_advisory_lock(42)', 'begin', setBalance(1));
    const { report, told } = await run(
      scenarioOf(`if (Date.now() % 10_000 < 1_000) { ${first} ${STAY} }`, {
        nodes: { waiter },
        faults: [{ kind: 'crash', nodes: [1], at: SECOND, until: 2 * SECOND }],
      }),
    );
    expect(report.verdict).toBe('pass');
    expect(told).toContain('transaction 2 from app rolls back because its session ends');
    expect(told).toContainEqual(expect.stringContaining(`waiter: ${setBalance(2)} -> 1 row`));
  });

  it('accept a client that is always in some transaction, and holds some lock', async () => {
    const round = inOrder('begin', 'select pg_advisory_lock(1)', 'select pg_sleep(2)', 'commit');
    expect((await run(scenarioOf(`for (;;) { ${round} await a.end(); }`))).report.verdict).toBe('pass');
  });
});
