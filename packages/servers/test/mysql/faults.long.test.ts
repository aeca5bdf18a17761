/** Tests what clients see when faults hit the real MariaDB or MySQL. */
import { beforeEach, expect, it } from 'vitest';
import { MILLISECOND, SECOND, type Fault } from '@barksim/sim-core';
import { needMysql } from '../installed-servers.ts';
import { printedBy } from './run-mysql.ts';

beforeEach(needMysql);

const DURING = { nodes: [0], at: SECOND, until: 2 * SECOND };

it.each<Fault>([
  { kind: 'crash', nodes: [0], at: SECOND, until: SECOND + 1 },
  { kind: 'deploy', ...DURING },
  { kind: 'terminated-sessions', nodes: [0], at: SECOND },
])('keeps what was committed, and rolls back the rest: $kind', async (fault) => {
  const printed = await printedBy(
    `const a = await connect();
    await ask(a, 'update account set balance = 1 where id = 1; begin; update account set balance = 2 where id = 2');
    await sleepUntil(9000);
    print(await ask(a, 'commit'));
    print(await ask(await connect(), 'select balance from account order by id for update'));`,
    { faults: [fault] },
  );
  expect(printed).toEqual([expect.not.stringMatching(/^ok/), '1 100']);
});

it('hides a slow commit from readers and holds its locks until it finishes', async () => {
  const printed = await printedBy(
    `const [a, b] = [await connect(), await connect()];
    await sleepUntil(1100);
    ask(a, 'update account set balance = 1 where id = 1');
    await sleep(100);
    for (const lock of ['', 'for update'])
      print(await ask(b, 'select balance from account where id = 1 ' + lock), performance.now() > 1600);`,
    { faults: [{ kind: 'slow-commits', ...DURING, extraMicros: 500 * MILLISECOND }] },
  );
  expect(printed).toEqual(['100 false', '1 true']);
});

it('refuses new sessions with the same error as a server that really is full', async () => {
  const fill = 'try { for (;;) await connect(); } catch ({ errno, message }) { print(errno, message); }';
  const printed = await printedBy(
    `await ask(await connect(), 'set global max_connections = 10');
    await sleepUntil(1500); ${fill} await sleepUntil(2500); ${fill}`,
    { faults: [{ kind: 'too-many-connections', ...DURING }] },
  );
  expect(printed).toEqual(['1040 Too many connections', '1040 Too many connections']);
});

it.each([
  ['lose-reply', '1'],
  ['fail', '0'],
] as const)('gives the client the same error for %s at COMMIT, with %s rows committed', async (action, count) => {
  const call = 'COMMIT (after INSERT payment) to db';
  const printed = await printedBy(
    `const a = await connect();
    await a.beginTransaction();
    await a.execute('insert into \`payment\` (amount) values (?)', [5]);
    print(await ask(a, 'commit'));
    await sleep(100);
    print(await ask(await connect(), 'select count(*) from payment'));`,
    { faults: [{ kind: 'call-fault', nodes: [1], at: 0, until: SECOND, call, action }] },
  );
  expect(printed).toEqual(['ECONNRESET', count]);
});
