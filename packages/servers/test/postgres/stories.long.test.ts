/** Tests how stories describe the real PostgreSQL's transactions. */
import { beforeEach, expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { needPostgres } from '../installed-servers.ts';
import { bank, run, scenarioOf } from './run-sql.ts';

beforeEach(needPostgres);

const WITHDRAW = 'update account set balance = balance - 60 where id = 1';

it('shows a commit before the statement that waited for it, and names both in a violation', async () => {
  const code = `const [a, b] = [await connect(), await connect()];
    await ask(b, 'begin; ${WITHDRAW}');
    await Promise.all([ask(a, 'begin; ${WITHDRAW}'), sleep(100).then(() => ask(b, 'commit'))]);
    await ask(a, 'commit');`;
  const db = bank({ always: { 'no debt': 'select balance from account\n where balance < 0' } });
  const { told, report } = await run(scenarioOf(code, { nodes: { db } }));
  expect(told.slice(-3).map((line) => line.replace(/ \[.*/, ''))).toEqual([
    'transaction 1 from app: commit',
    `transaction 2 from app: begin; ${WITHDRAW} -> 1 row`,
    'transaction 2 from app: commit',
  ]);
  expect(report.violations[0]).toMatchObject({
    expected: 'no rows from: select balance from account where balance < 0',
    seen: 'db returns (balance -20) after transaction 2 from app commits; it overlaps with transaction 1 from app',
    about: [
      ...[2, 1].map((transaction) => ({ type: 'session', client: 'app', transaction })),
      { type: 'query', names: expect.arrayContaining(['account', 'balance']) },
    ],
  });
});

it("lists an `eventually` check's tables in its violation", async () => {
  const db = bank({ eventually: { 'all is paid out': 'select balance from account where balance > 0' } });
  const { report } = await run(scenarioOf(`await ask(await connect(), '${WITHDRAW}');`, { nodes: { db } }));
  expect(report.violations[0]!.about).toEqual([{ type: 'query', names: expect.arrayContaining(['account']) }]);
});

it('shows what a crash did to a transaction, and does not reuse its number', async () => {
  const code = `await ask(await connect(), 'begin'); await sleep(3000); await ask(await connect(), 'begin');`;
  const { told } = await run(
    scenarioOf(code, { faults: [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }] }),
  );
  expect(told.slice(0, 3)).toEqual([
    'transaction 1 from app: begin',
    'transaction 1 from app is rolled back because it was still open at the crash',
    'transaction 2 from app: begin',
  ]);
});
