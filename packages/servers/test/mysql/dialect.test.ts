/** Tests how barksim interprets MariaDB and MySQL locks and errors, without running a server. */
import { expect, it } from 'vitest';
import type { SqlBatch, SqlError, SqlStatement } from '@barksim/wire';
import { MYSQL_DIALECT as dialect } from '../../src/mysql/dialect.ts';
import { readRowLockWaits } from '../../src/mysql/row-locks.ts';
import type { SessionState } from '../../src/sessions/sql/dialect.ts';
import { scriptedLink } from '../scripted/scripted-server.ts';

const ROW = 'X locks rec but not gap';
const GAP = 'X locks gap before rec';
const INSERT = `${GAP} insert intention`;
const SILENT = { ask: () => undefined };

function transaction(session: number, mode: string, entry = 2): string {
  return (
    `\n---TRANSACTION 7\nMariaDB thread id ${session}` +
    `\nRECORD LOCKS space id 5 page no 3 trx id 7 lock_mode ${mode}\nRecord lock, heap no ${entry}`
  );
}

/** Creates a monitor that returns the same rows for every query. */
function monitorWith(...rows: (string | null)[][]) {
  const asked: string[] = [];
  const ask = (sql: string): SqlBatch => {
    asked.push(sql);
    return { id: '', statements: [], results: [{ tag: 'SELECT', columns: [], rows }] };
  };
  return { ask, asked };
}

it.each([
  [ROW, ROW, true],
  ['S', ROW, true],
  [ROW, 'S', true],
  ['S', 'S', false],
  [GAP, ROW, false],
  [GAP, INSERT, true],
  [ROW, INSERT, false],
  [INSERT, INSERT, false],
  [`${ROW} waiting`, ROW, false],
])('the lock "%s" blocks "%s": %s', (held, wanted, blocks) => {
  expect(readRowLockWaits(transaction(1, held) + transaction(2, `${wanted} waiting`))).toEqual(
    blocks ? [{ waiter: 2, holder: 1 }] : [],
  );
});

it('a session is not blocked by its own locks or by locks on other rows', () => {
  expect(readRowLockWaits(transaction(1, ROW, 3) + transaction(2, 'S') + transaction(2, `${ROW} waiting`))).toEqual([]);
});

it('reads the report once two transactions are open, even if it is binary', () => {
  const report = transaction(1, ROW) + transaction(2, `${ROW} waiting`);
  const sessions = [1, 2].map((pid) => ({ pid, transaction: {} }) as SessionState);
  for (const text of [report, `\\x${Buffer.from(report).toString('hex')}`])
    expect(dialect.findWaits(monitorWith([text]), sessions, sessions)).toEqual([{ waiter: 2, holder: 1 }]);
  expect(dialect.findWaits(SILENT, [], sessions)).toBeUndefined();
  expect(dialect.findWaits(SILENT, [], sessions.slice(1))).toEqual([]);
});

it.each([
  ["select GET_LOCK('it''s', 1)", [], ["it's"]],
  ['select get_lock($2, $1)', ['1', 'job'], ['job']],
  ['select get_lock($1, 1)', [null], []],
  ['select get_lock($1, 1), get_lock($2, 1)', ['a'.repeat(64), 'a'.repeat(65)], ['a'.repeat(64)]],
])('finds the lock names in %s', (text, values, names) => {
  expect(dialect.locksNamedBy({ text, values } as unknown as SqlStatement)).toEqual(names);
});

it.each([
  ['1', [{ waiter: 2, holder: 1 }]],
  ['2', []],
  [null, []],
])('if the holder of a named lock is %s, finds the waits %j', (holder, waits) => {
  const session = { pid: 2, running: { statements: [{ text: "select get_lock('job', 1)" }] } } as SessionState;
  expect(dialect.findWaits(monitorWith([holder]), [session], [session])).toEqual(waits);
});

it.each([
  [0, ['100001', '300007']],
  [1, ['200001', '400007']],
] as const)('gives each table its own range of ids in variant %i', (variant, ids) => {
  const monitor = monitorWith(['a', 'id', 'int', '1'], ['b', 'id', 'int', '7']);
  dialect.shiftIds(monitor, variant);
  expect(monitor.asked[1]!.match(/\d+/g)).toEqual(ids);
});

it('distinguishes data errors from missing tables and invalid queries', () => {
  expect(['1242', '1146', '1064'].map((code) => dialect.causeOf({ code } as SqlError))).toEqual([
    'data',
    'missing',
    'invalid',
  ]);
});

it('is ready once the monitor gets a reply', () => {
  expect([SILENT, monitorWith()].map((monitor) => dialect.isReady!(monitor))).toEqual([false, true]);
});

it('kills a session, or closes its connection if the monitor is busy', () => {
  const { link, requests } = scriptedLink();
  const monitor = monitorWith();
  dialect.terminateSession({ connection: 1, pid: 11 }, link, monitor);
  dialect.terminateSession({ connection: 2, pid: 12 }, link, SILENT);
  expect([monitor.asked, requests]).toMatchObject([['kill 11'], [{ operation: 'close', connection: 2 }]]);
});
