/** Tests what clients see when faults hit the real PostgreSQL. */
import { beforeEach, expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, MILLISECOND, SECOND, type Fault } from '@barksim/sim-core';
import { WorldSource } from '@barksim/sim-core/internal';
import { needPostgres } from '../installed-servers.ts';
import { bank, client, printedBy, run, scenarioOf } from './run-sql.ts';

beforeEach(needPostgres);

const DURING = { nodes: [0], at: SECOND, until: 2 * SECOND };
const AT_ONCE = { nodes: [0], at: SECOND };
const sleepUntil = (millis: number): string => `await sleep(${millis} - performance.now());`;

it.each<[Fault, RegExp]>([
  [{ kind: 'crash', ...DURING }, /^ECONNRESET$/],
  [{ kind: 'crash', ...AT_ONCE, until: SECOND + 1 }, /^ECONNRESET$/],
  [{ kind: 'deploy', ...DURING }, /^57P01$/],
  [{ kind: 'terminated-sessions', ...AT_ONCE }, /^57P01$/],
])('keeps what was committed, and rolls back the rest: %j', async (fault, error) => {
  const printed = await printedBy(
    `const a = await connect();
    await ask(a, 'update account set balance = 1 where id = 1');
    await ask(a, 'begin; update account set balance = 2 where id = 2');
    ${sleepUntil(5_000)}
    await ask(a, 'commit');
    print(a.failure);
    print(await ask(await connect(), 'select balance from account order by id for update'));`,
    { faults: [fault] },
  );
  expect(printed).toEqual([expect.stringMatching(error), '1 100']);
});

it.each([
  ['on', '1'],
  ['off', '0'],
])('with synchronous_commit %s, keeps %s of the last commits after a crash', async (setting, count) => {
  const printed = await printedBy(
    `const a = await connect();
    await ask(a, 'set synchronous_commit = ${setting}');
    await ask(a, 'insert into payment (amount) values (1)');
    ${sleepUntil(980)}
    print(await ask(a, 'insert into payment (amount) values (2)'));
    ${sleepUntil(3_000)}
    print(await ask(await connect(),
      'select count(*) filter (where amount = 1), count(*) filter (where amount = 2) from payment'));`,
    { faults: [{ kind: 'crash', ...DURING }] },
  );
  expect(printed).toEqual(['ok', `1 ${count}`]);
});

it('gets every supported fault if the scenario does not specify any', async () => {
  const code = `for (;; await sleep(300)) {
    const a = await connect().catch(() => {});
    if (a) await ask(a, 'insert into payment default values; select pg_sleep(0.2)').then(() => a.end());
  }`;
  // A server that only a service calls and that writes no simulated files could be mistaken for a stub and spared.
  const scenario = defineScenario({ name: 'default-faults', nodes: { db: bank(), worker: client(code) } });
  const hitsServer = (fault: Fault): boolean =>
    fault.kind === 'call-fault' ? fault.call?.endsWith(' to db') === true : 'nodes' in fault && fault.nodes.includes(0);
  const plans = await callFromEventLoop(() =>
    Array.from({ length: 200 }, (_, seed) => new WorldSource(scenario, String(seed), {}).plan),
  );
  const kinds = new Set(plans.flatMap(({ faults }) => faults.filter(hitsServer).map(({ kind }) => kind)));
  expect([...kinds]).toEqual(
    expect.arrayContaining([
      'crash',
      'pause',
      'slow-commits',
      'terminated-sessions',
      'too-many-connections',
      'call-fault',
    ]),
  );
});

it('replies after a pause', async () => {
  const code = `const a = await connect(); ${sleepUntil(1_200)} print(await timed(ask(a, 'select 1')));`;
  expect(await printedBy(code, { faults: [{ kind: 'pause', ...DURING }] })).toEqual(['1 after 800 ms']);
});

it('hides a slow commit from readers and holds its locks until it finishes', async () => {
  const printed = await printedBy(
    `const [a, b] = [await connect(), await connect()];
    ${sleepUntil(1_100)}
    const update = timed(ask(a, 'update account set balance = 1 where id = 1'));
    await sleep(100);
    print(await timed(ask(b, 'select balance from account where id = 1')));
    print(await timed(ask(b, 'begin; select balance from account where id = 1 for update')));
    print(await update);`,
    { faults: [{ kind: 'slow-commits', ...DURING, extraMicros: 500 * MILLISECOND }] },
  );
  expect(printed).toEqual(['100 after 0 ms', '1 after 400 ms', 'ok after 500 ms']);
});

it.each([
  // For these two, the server syncs its log in the background. With checksums (version 18), even reads write to it.
  ['select 1', undefined],
  ['begin; insert into payment default values; rollback', undefined],
  ['insert into payment default values', 1],
])('only counts slow-commits as effective for a commit that writes: %s', async (sql, count) => {
  const faults: Fault[] = [{ kind: 'slow-commits', ...DURING, extraMicros: 500 * MILLISECOND }];
  const { report } = await run(scenarioOf(`${sleepUntil(1_100)} await ask(await connect(), '${sql}')`, { faults }));
  expect(report.coverage['effect/slow-commits']).toBe(count);
});

it('refuses new sessions with the same error as a full server, and keeps serving existing ones', async () => {
  const tryToConnect = `print(await connect().then(() => 'ok', (e) => [e.severity, e.code, e.message].join(' ')));`;
  const imitated = await printedBy(
    `const a = await connect();
    ${sleepUntil(1_500)} ${tryToConnect} print(await ask(a, 'select 1'));
    ${sleepUntil(2_500)} ${tryToConnect}`,
    { faults: [{ kind: 'too-many-connections', ...DURING }] },
  );
  const db = bank({ settings: { max_connections: 1, superuser_reserved_connections: 0 } });
  const [real] = await printedBy(`await connect(); ${tryToConnect}`, { nodes: { db } });
  expect(real).toMatch(/^FATAL 53300 /);
  expect(imitated).toEqual([real, '1', 'ok']);
});

it.each([
  ['lose-reply', '1'],
  ['fail', '0'],
] as const)('gives the client the same error for %s at COMMIT, with %s rows committed', async (action, count) => {
  const call = 'COMMIT (after INSERT payment) to db';
  const printed = await printedBy(
    `const a = await connect();
    for (const sql of ['begin', 'insert into payment default values', 'commit']) print(await ask(a, sql));
    await sleep(100);
    print(await ask(await connect(), 'select count(*) from payment'));`,
    { faults: [{ kind: 'call-fault', nodes: [1], at: 0, until: SECOND, call, action }] },
  );
  expect(printed).toEqual(['ok', 'ok', 'ECONNRESET', count]);
});
