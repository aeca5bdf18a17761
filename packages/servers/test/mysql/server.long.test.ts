/** The real MariaDB or MySQL, as its clients, checks and stories see it. */
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { currentGuest } from '@barksim/processes';
import { prepareSnapshots, readSnapshot } from '@barksim/services/internal';
import { SECOND } from '@barksim/sim-core';
import { needMysql } from '../installed-servers.ts';
import { bank, printedBy, run, scenarioOf } from './run-mysql.ts';

beforeEach(needMysql);

const withdraw = (id: number): string => `update account set balance = balance - 60 where id = ${id}`;
const TWO_SESSIONS = 'const [a, b] = [await connect(), await connect()];';

it("accepts any password for an existing user, and applies that user's privileges", async () => {
  const printed = await printedBy(`const a = await connect({ user: 'reader' });
    print(await ask(a, 'select sum(balance) from account'), await ask(a, 'delete from account'));
    await a.changeUser({ user: 'root', password: 'another' });
    print(await ask(a, 'call pay(5); select * from payment'));
    print(await ask(await connect({ compress: true }), 'select 7'));
    await connect({ user: 'nobody' }).catch(() => print('refused'));`);
  expect(printed).toEqual(['200 ER_TABLEACCESS_DENIED_ERROR', '1 5', '7', 'refused']);
});

it('reports once which option would fix a failed login', async () => {
  const code = `for (const login of [{ user: 'bob' }, { user: 'bob' }, { database: 'shpo' }])
    await connect(login).catch(() => {})`;
  expect((await run(scenarioOf(code))).told.filter((line) => line.includes('app'))).toEqual([
    expect.stringContaining('The user "bob" was rejected. If it does not exist, set it in the server\'s `user` option'),
    expect.stringContaining(
      'The database "shpo" was rejected. If it does not exist, set it in the server\'s `database` option',
    ),
  ]);
});

it('shows who waits for whom, names both in a violation, and replays from its server recording', async () => {
  const code = `${TWO_SESSIONS} await ask(b, 'begin; ${withdraw(1)}');
    await Promise.all([ask(a, 'begin; ${withdraw(1)}; commit'), sleep(50).then(() => ask(b, 'commit'))]);`;
  const db = bank({ always: { 'no debt': 'select balance from `account` where balance < 0' } });
  const scenario = scenarioOf(code, { nodes: { db } });
  const { told, report } = await run(scenario);
  expect(told.slice(-4).map((line) => line.replace(/ \[.*/, ''))).toEqual([
    `transaction 2 from app waits for a lock held by transaction 1 from app: ${withdraw(1)}`,
    'transaction 1 from app: commit',
    `transaction 2 from app: ${withdraw(1)} -> 1 row`,
    'transaction 2 from app: commit',
  ]);
  expect(report.violations[0]?.seen).toBe(
    'db returns (balance -20) after transaction 2 from app commits; it overlaps with transaction 1 from app',
  );
  const replay = await run(scenario, '1', { plan: { ...report.plan, serverRecordings: report.serverRecordings! } });
  expect([replay.told, replay.report.hasLeftRecordings]).toEqual([told, undefined]);
});

it('warns of a deadlock, which aborts its transaction', async () => {
  const code = `${TWO_SESSIONS} await ask(a, 'begin; ${withdraw(1)}'); await ask(b, 'begin; ${withdraw(2)}');
    await Promise.all([ask(a, '${withdraw(2)}; commit'), sleep(50).then(() => ask(b, '${withdraw(1)}; commit'))]);
    await new Promise(() => {})`;
  expect((await run(scenarioOf(code))).report).toMatchObject({
    verdict: 'pass',
    remarks: [{ seen: expect.stringMatching(/aborts transaction \d from app in a deadlock with transaction \d/) }],
  });
});

it('keeps what was committed before a crash, and rolls back the rest', async () => {
  const printed = await printedBy(
    `await ask(await connect(), '${withdraw(1)}; begin; ${withdraw(2)}');
    await sleepUntil(5000);
    print(await ask(await connect(), 'select balance from account order by id for update'));`,
    { faults: [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }] },
  );
  expect(printed).toEqual(['40 100']);
});

it('does not pass `eventually` while the server recovers', async () => {
  const db = bank({ eventually: { closed: 'select id from account' } });
  const crash = { kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND - 1 } as const;
  const code = "await ask(await connect(), 'select 1')";
  const { report } = await run(scenarioOf(code, { nodes: { db }, faults: [crash], duration: '2s' }));
  expect(report.violations[0]?.seen).toContain('db is still starting');
});

it('snapshots the committed rows, with shifted or marked ids', async () => {
  let tables: unknown;
  // A simulated process can't see added globals, but it does share the built-in objects.
  Reflect.set(Map, 'reader', {
    prepare: () => prepareSnapshots(currentGuest(), { variant: 1 }),
    snapshot: () => (tables = readSnapshot(currentGuest())),
  });
  onTestFinished(() => void Reflect.deleteProperty(Map, 'reader'));
  await printedBy(`const a = await connect(); Map.reader.prepare();
    await ask(a, 'call pay(5)');
    await ask(a, 'create table tree (id int auto_increment key, parent int, size int, ' +
      'foreign key (parent) references tree (id))');
    await ask(a, 'insert into tree values (1, 1, 1); begin; delete from payment');
    Map.reader.snapshot()`);
  expect(tables).toMatchObject({
    unreadable: {},
    nodes: {
      db: { payment: [{ id: '200001', amount: '5' }], tree: [{ id: 'tree##1', parent: 'tree##1', size: '1' }] },
    },
  });
});
