/** Tests SQL session tracking, using a scripted server. */
import { describe, expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { encodeLogin, encodeMessage } from '@barksim/wire/postgres';
import type { ExplainFailure } from '../../src/images/migration.ts';
import type { SqlOptions } from '../../src/index.ts';
import { POSTGRES_DIALECT as dialect } from '../../src/postgres/dialect.ts';
import { POSTGRES_MIGRATION } from '../../src/postgres/main.ts';
import { SQL } from '../../src/sessions/sql/sql-checks.ts';
import { SqlProtocol } from '../../src/sessions/sql/sql-protocol.ts';
import { recordingHost } from '../scripted/recording-host.ts';
import { encodeResult, postgresScript, type Result } from '../scripted/scripted-postgres.ts';
import { scriptedLink } from '../scripted/scripted-server.ts';

const UPDATE = 'update account set balance = 0';
const CHECK = 'select id from debt';
const always = { 'no debt': CHECK };
const errorOf = (code: string): Result => ({ code, message: 'no' });

const checkQueriesOf = (checks: SqlOptions['always'] = {}) =>
  Object.fromEntries(Object.entries(checks).map(([name, text]) => [name, SQL.parseCheck(text)]));

/** `results` maps a substring of a statement to the server's result. */
function start(options: SqlOptions = {}, previous?: SqlProtocol) {
  const results: Record<string, Result | 'waits' | undefined> = {};
  const { link, requests } = scriptedLink(
    postgresScript((sql) => Object.entries(results).find(([part]) => sql.includes(part))?.[1]),
  );
  const { host, node } = recordingHost();
  const checks = { always: checkQueriesOf(options.always), eventually: checkQueriesOf(options.eventually) };
  const protocol = new SqlProtocol(
    { ...checks, dialect, database: 'postgres', locate: () => undefined },
    link,
    host,
    previous,
  );

  function connect(client: string, login: Record<string, string> = {}) {
    const session = protocol.openSession(client);
    const connection = link.connect({
      onData: (bytes) => session.fromServer!(bytes),
      onClose: () => session.onClose!(),
    });
    const send = (bytes: string): void => {
      session.fromClient!(bytes);
      link.send(connection, bytes);
    };
    send(encodeLogin({ user: 'postgres', ...login }));
    return (...queries: string[]): void => {
      for (const sql of queries) {
        send(dialect.encodeQuery(sql));
        protocol.afterInput(false);
      }
    };
  }

  function tickAt(micros: number): number | undefined {
    node.nowMicros = micros;
    link.tick();
    return protocol.afterInput(true);
  }

  return { protocol, link, requests, node, results, connect, tickAt };
}

describe('sessions', () => {
  it('number their transactions, and omit statements that drivers send automatically', () => {
    const { connect, node } = start();
    connect('app')('begin', UPDATE, 'commit', 'discard all', 'select oid from pg_catalog.pg_type', UPDATE, 'begin');
    expect(node.notes).toEqual([
      'transaction 1 from app: begin',
      `transaction 1 from app: ${UPDATE} -> 1 row`,
      'transaction 1 from app: commit',
      `app: ${UPDATE} -> 1 row`,
      'transaction 5 from app: begin',
    ]);
  });

  it.each<[string, Result | undefined, object]>([
    ['begin', undefined, { isFailed: false, result: '' }],
    ['commit', undefined, { result: '' }],
    ['commit', { tag: 'ROLLBACK' }, { result: 'rolled back after an error' }],
    ['rollback', undefined, { result: '' }],
    [CHECK, [], { isFailed: false }],
    [CHECK, [{ id: 1 }], { returned: { count: 1 } }],
    [UPDATE, errorOf('23514'), { isFailed: true, result: 'error 23514: no' }],
  ])('describe %s with the result %j', (sql, result, fact) => {
    const { connect, node, results } = start();
    results[sql] = result;
    connect('app')(sql);
    expect(node.facts).toMatchObject([fact]);
    expect('returned' in node.facts[0]!).toBe('returned' in fact);
  });

  function blockAnn() {
    const server = start();
    const ann = server.connect('ann');
    const bob = server.connect('bob');
    server.node.nowMicros = 1_000;
    bob('begin');
    Object.assign(server.results, { [UPDATE]: 'waits', pg_blocking_pids: [{ waiter: 100, holder: 101 }] });
    ann(UPDATE);
    return { ...server, bob };
  }

  it('show a wait once, and the commit before the statement that it unblocks', () => {
    const { protocol, node, results, bob } = blockAnn();
    bob('discard plans');
    expect(protocol.isServing()).toBe(true);
    node.nowMicros = 21_700;
    results[UPDATE] = undefined;
    bob('commit');
    expect(protocol.isServing()).toBe(false);
    expect(node.notes.slice(1)).toEqual([
      `ann waits for a lock held by transaction 1 from bob: ${UPDATE}`,
      'transaction 1 from bob: commit',
      `ann: ${UPDATE} -> 1 row [after 20ms]`,
    ]);
  });

  it('warn of a deadlock, which becomes a violation if a request fails', () => {
    const { protocol, node, results, tickAt } = blockAnn();
    results[UPDATE] = errorOf('40P01');
    tickAt(SECOND);
    protocol.noteFailedRace();
    protocol.noteFailedRace();
    const seen = expect.stringContaining(`db1 aborts ann in a deadlock with transaction 1 from bob: ${UPDATE}.`);
    expect(node.findings).toMatchObject([
      { subject: 'has a deadlock at UPDATE account', seen, isWarning: true },
      { subject: 'has a deadlock at UPDATE account, and a request fails', seen },
    ]);
  });

  it('show what was in progress after a crash, and never reuse a number', () => {
    const before = blockAnn();
    before.connect('idle');
    const { connect, node } = start({}, before.protocol);
    connect('app')('begin');
    expect(node.facts).toMatchObject([
      { type: 'session-lost', session: { client: 'ann' }, batch: { sql: UPDATE } },
      { type: 'session-lost', session: { client: 'bob', transaction: 1 } },
      { type: 'statement', session: { transaction: 3 } },
    ]);
  });

  it('show their end only if it rolls back a transaction', () => {
    const { protocol, connect, link, node } = start();
    connect('ann');
    connect('bob')('begin');
    for (const connection of [0, 1]) link.close(connection);
    expect(node.notes.slice(1)).toEqual(['transaction 1 from bob rolls back because its session ends']);
    expect(protocol.watch.sessions.size).toBe(0);
  });

  it('explain a failed login once', () => {
    const { connect, node } = start();
    connect('app', { user: 'nobody' });
    connect('app', { user: 'nobody' });
    expect(node.notes).toEqual([expect.stringContaining('refuses a login from app. The user "nobody" was rejected')]);
  });

  it('remember when they acquired each advisory lock', () => {
    const { protocol, connect, results, tickAt } = start();
    results['pg_locks'] = [{ pid: 100, key: 7 }];
    connect('app')('select pg_advisory_lock(7)');
    results['pg_locks'] = [7, 8].map((key) => ({ pid: 100, key }));
    tickAt(SECOND);
    expect(protocol.watch.locks).toMatchObject([
      { key: '7', sinceMicros: 0 },
      { key: '8', sinceMicros: SECOND },
    ]);
  });

  it('do not need an extra connection unless there are checks, locks or waits', () => {
    const { connect, requests, results, tickAt } = start();
    results['commit'] = 'waits';
    connect('ann')(UPDATE);
    connect('bob')('begin', 'commit');
    expect(tickAt(SECOND)).toBeUndefined();
    expect(requests.filter(({ operation }) => operation === 'open')).toHaveLength(2);
  });
});

describe('a check', () => {
  it('runs after each transaction, and once a second', () => {
    const { connect, node, tickAt } = start({ always });
    expect([0, SECOND - 1, SECOND].map(tickAt)).toEqual([SECOND, SECOND, 2 * SECOND]);
    connect('app')('begin', UPDATE, 'commit');
    expect([node.checks, node.violations]).toEqual([{ 'no debt': 3 }, []]);
  });

  it('names the commit that violates it, and overlapping explicit transactions that wrote', () => {
    const { connect, node, results } = start({ always });
    const ann = connect('ann');
    ann('begin');
    connect('bob')('begin', UPDATE, 'commit', 'begin', 'commit', 'begin', UPDATE, 'rollback', UPDATE);
    results[CHECK] = [{ id: 1 }];
    ann(UPDATE, 'commit');
    expect(node.violations).toMatchObject([
      {
        expected: `no rows from: ${CHECK}`,
        seen: 'db1 returns (id 1) after transaction 1 from ann commits; it overlaps with transaction 2 from bob',
        about: [{ client: 'ann' }, { client: 'bob' }, { type: 'query' }],
      },
    ]);
  });

  it('runs again after a late reply, and still names the cause', () => {
    const { connect, node, results, tickAt } = start({ always });
    results[CHECK] = 'waits';
    connect('app')(UPDATE);
    expect(node.checks).toEqual({ 'no debt': 0 });
    results[CHECK] = [{ id: 1 }];
    tickAt(1);
    expect(node.violations).toMatchObject([{ seen: `db1 returns (id 1) after app: ${UPDATE} -> 1 row` }]);
  });

  it.each<[Result | 'waits', number, string | undefined]>([
    [[], 1, undefined],
    [errorOf('22012'), 1, "the check's query in db1 fails with error 22012: no"],
    [errorOf('42P01'), 0, "the check's query in db1 fails with error 42P01: no"],
    ['waits', 0, "the check's query in db1 gets no reply, because of a lock or the connection limit"],
  ])('with the result %j, is decided %i times', (result, count, problem) => {
    const { protocol, node, results, tickAt } = start({ always, eventually: { paid: CHECK } });
    const { problemsAtTheEnd } = protocol.watch.checks;
    expect(problemsAtTheEnd.get('paid')).toBe('db1 is still starting');
    results[CHECK] = result;
    tickAt(0);
    expect([node.checks['no debt'], problemsAtTheEnd.get('paid')]).toEqual([count, problem]);
  });

  it.each([
    ['selec', 'fails with error 42601'],
    [UPDATE, 'is not a single SELECT'],
    ['SELECT 1; SELECT 2', 'is not a single SELECT'],
  ])('is refused if it is `%s`', (wrong, problem) => {
    const { results, tickAt } = start({ always: { wrong } });
    results['selec'] = errorOf('42601');
    expect(() => tickAt(0)).toThrow(`the check 'wrong' ${problem}`);
  });

  it('is rejected if a client has connected and its table is still missing', () => {
    const { protocol, connect, results, tickAt } = start({ always });
    const refuse = (): void => protocol.watch.checks.refuseBlindChecks();
    results[CHECK] = errorOf('42P01');
    tickAt(0);
    expect(refuse).not.toThrow();
    connect('app')(UPDATE);
    expect(refuse).toThrow("the check 'no debt' fails with error 42P01");
    results[CHECK] = [];
    tickAt(SECOND);
    expect(refuse).not.toThrow();
  });
});

it.each<[Result | 'waits', string[]]>([
  [[{ id: 1 }], ['id', '--', '1', '(1 row)']],
  [
    [
      { id: 100, name: 'a' },
      { id: 2, name: null },
    ],
    ['id  | name', '----+-----', '100 | a', '2   | NULL', '(2 rows)'],
  ],
  [{ tag: 'SET' }, ['SET']],
  [errorOf('42601'), ['error 42601: no']],
  ['waits', ['no reply: the server is starting or out of connections, or the query would block']],
])("formats the result %j of a debugger's query", (result, lines) => {
  const { protocol, link, results } = start();
  results[CHECK] = result;
  expect(protocol.query(link, CHECK)).toEqual(lines);
});

describe('a snapshot', () => {
  const listed = { [dialect.listTables]: [{ name: 'debt', query: CHECK, key: 9 }] };

  it.each([
    [7, 0, 1, 'users#7'],
    [100_000, 0, 1, '100000'],
    [100_000, 1, 0, 'users#100000'],
    [7, 1, 1, 'users##7'],
    [null, 1, 1, null],
  ] as const)('reads the id %s (unshifted: %i, variant %i) as %s', (id, isUnshifted, variant, expected) => {
    const { protocol, connect, results } = start();
    const ids = [{ table: 9, column: 'id', owner: 'users', isUnshifted }];
    Object.assign(results, listed, { [CHECK]: [{ id, size: 7 }], [dialect.listIdColumns]: ids });
    connect('app', { database: 'shop' })(UPDATE);
    const rows = [{ id: expected, size: '7' }];
    expect(protocol.readTables(variant)).toEqual({ debt: rows, 'shop.debt': rows });
  });

  it.each([
    ['waits', 'a table is locked, or the server is starting or out of connections'],
    [errorOf('42501'), 'error 42501: no'],
  ])('says why a table is unreadable: %j', (result, reason) => {
    const { protocol, results } = start();
    Object.assign(results, listed, { [CHECK]: result });
    expect(protocol.readTables(0)).toBe(reason);
  });
});

it.each([
  ['no table', '', ' The last statement that failed: drop table a -> error 42000: no table.'],
  ['no table', 'Error: no table', ''],
  ['role "a" does not exist', '', ' To create a dump without roles, use `pg_dump --no-owner --no-privileges`.'],
  ['unrecognized configuration', '', ' It may need a newer server: set the `version` option.'],
])('explains the error %j from a migration that printed %j', (message, printed, explanation) => {
  const replies: (ExplainFailure | undefined)[] = [];
  const tap = POSTGRES_MIGRATION.follow((explain) => replies.push(explain));
  tap.fromClient!(encodeLogin({ user: 'postgres' }));
  tap.fromServer!(encodeMessage('Z', 'I'));
  tap.fromClient!(dialect.encodeQuery('drop table a'));
  expect(tap.describeRunning()).toBe('drop table a');
  tap.fromServer!(encodeResult({ code: '42000', message }));
  tap.onClose!();
  expect(replies.map((explain) => explain?.(printed))).toEqual([undefined, explanation]);
});
