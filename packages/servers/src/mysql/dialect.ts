/** The queries and error numbers that barksim uses to monitor both MariaDB and MySQL. */
import type { IdVariant } from '@barksim/services/internal';
import { MILLISECOND, SECOND } from '@barksim/sim-core';
import type { SqlStatement } from '@barksim/wire';
import {
  encodeLogin,
  encodeQuery,
  encodeRefusal,
  MysqlConversation,
  PasswordRemover,
  withBackslashes,
} from '@barksim/wire/mysql';
import type { AdvisoryLock, Asker, Dialect, LockWait, SessionState } from '../sessions/sql/dialect.ts';
import { IDS_PER_RANGE } from '../sessions/sql/tables.ts';
import { ADMINISTRATOR } from './options.ts';
import { readRowLockWaits } from './row-locks.ts';

/** The errors for a missing database, column, table or function, and for a table that has just changed. */
const UNDEFINED_OBJECT = ['1046', '1049', '1054', '1146', '1305', '1412'];
/** Errors caused by the data: too many rows, SIGNAL, overflow and invalid JSON. */
const DATA_ERRORS = ['1172', '1242', '1644', '1690', '3141'];

/** Session settings for barksim's own connection. Only MySQL executes the `!80000` comment; MariaDB skips it. */
const MONITOR_SETTINGS = `set session transaction isolation level repeatable read, read only;
  set autocommit = 1, lock_wait_timeout = 1, wait_timeout = 31536000 /*!80000 , information_schema_stats_expiry = 0 */`;

/** Matches `get_lock` with a literal or a parameter. It misses lock names that the server computes. */
const GET_LOCK = /\bget_lock\s*\(\s*(?:'((?:[^']|'')+)'|\$(\d+))\s*,/gi;
/** MySQL rejects longer lock names. */
const MAX_LOCK_NAME_LENGTH = 64;

const IN_DATABASE = "table_schema = database() and database() <> 'mysql'";
const LIST_TABLES = `select table_name, concat('select * from \`', replace(table_name, '\`', '\`\`'), '\`'), table_name
  from information_schema.tables where ${IN_DATABASE} and table_type in ('BASE TABLE', 'SYSTEM VERSIONED') order by 1`;
const COUNTERS = `select table_name, column_name, data_type, coalesce(auto_increment, 1) as next_id
  from (select table_name, column_name, data_type from information_schema.columns \
where ${IN_DATABASE} and extra like '%auto_increment%') c
  join (select table_name, auto_increment from information_schema.tables where ${IN_DATABASE}) t using (table_name)`;
const LIST_ID_COLUMNS = `with ids as (select table_name as owner, column_name as name, \
next_id < ${IDS_PER_RANGE} as is_unshifted from (${COUNTERS}) n)
  select owner, name, owner as target, is_unshifted from ids union
  select table_name, column_name, owner, is_unshifted from information_schema.key_column_usage
  join ids on (referenced_table_name, referenced_column_name) = (owner, name) where ${IN_DATABASE} order by 1, 2, 3`;

export const MYSQL_DIALECT: Dialect<MysqlConversation> = {
  follow: (events) => new MysqlConversation(events),
  createLoginFilter() {
    const remover = new PasswordRemover();
    return { adaptInput: (bytes) => remover.filter(bytes), adaptOutput: (bytes) => remover.filterReply(bytes) };
  },
  encodeLogin: (database, { greeting }) => [
    encodeLogin(ADMINISTRATOR, greeting!.method),
    encodeQuery(`${MONITOR_SETTINGS}; use ${quoteName(database)}`),
  ],
  encodeQuery,
  headStartMicros: 10 * SECOND,
  // The server starts listening a while before it accepts connections.
  isReady: (monitor) => monitor.ask('do 1') !== undefined,
  refusal: encodeRefusal(1040, 'Too many connections'),
  terminateSession({ connection, pid = 0 }, link, monitor) {
    // If barksim's own connection is still busy with an earlier query, just close the client's connection.
    if (monitor.ask(`kill ${pid}`) === undefined) link.close(connection);
  },
  replyTimeoutMicros: 100 * MILLISECOND,
  deadlockCode: '1213',
  // MariaDB hides unknown users by responding as it would for a real account, which may require a Unix socket (1698).
  loginOptions: { 1045: 'user', 1698: 'user', 1049: 'database' },
  causeOf({ code }) {
    if (DATA_ERRORS.includes(code)) return 'data';
    return UNDEFINED_OBJECT.includes(code) ? 'missing' : 'invalid';
  },
  waitMonitorDatabase: 'mysql',
  findWaits: (monitor, waiting, all) =>
    findRowLockWaits(monitor, all)?.concat(waiting.flatMap((session) => findAdvisoryWaits(monitor, session))),
  locksNamedBy,
  findLocks,
  listTables: LIST_TABLES,
  listIdColumns: LIST_ID_COLUMNS,
  shiftIds,
};

export function quoteName(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``;
}

export function quoteText(text: string): string {
  return `'${withBackslashes(text)}'`;
}

function findRowLockWaits(monitor: Asker, sessions: readonly SessionState[]): LockWait[] | undefined {
  if (sessions.filter(({ transaction }) => transaction !== undefined).length < 2) return [];
  const report = monitor.ask('show engine innodb status')?.results[0]?.rows[0]?.at(-1);
  if (typeof report !== 'string') return undefined;
  // The report quotes statements, so it may contain binary data and arrive hex-encoded.
  return readRowLockWaits(report.startsWith('\\x') ? Buffer.from(report.slice(2), 'hex').toString() : report);
}

function findAdvisoryWaits(monitor: Asker, { pid, running }: SessionState): LockWait[] {
  const names = running?.statements.flatMap(locksNamedBy) ?? [];
  const locks = names.length === 0 ? [] : (findLocks(monitor, names) ?? []);
  return locks.flatMap(({ holder }) => (holder === pid ? [] : { waiter: pid!, holder }));
}

function locksNamedBy({ text, values }: SqlStatement): string[] {
  return [...text.matchAll(GET_LOCK)]
    .map(([, literal, number]) => literal?.replaceAll("''", "'") ?? values[Number(number) - 1] ?? '')
    .filter(({ length }) => length > 0 && length <= MAX_LOCK_NAME_LENGTH);
}

function findLocks(monitor: Asker, names: readonly string[]): AdvisoryLock[] | undefined {
  const keys = names.map(quoteText);
  const holders = monitor.ask(`select ${keys.map((key) => `is_used_lock(${key})`).join(', ')}`)?.results[0]?.rows[0];
  return holders?.flatMap((holder, at) => (holder === null ? [] : { key: keys[at]!, holder: Number(holder) }));
}

/**
 * Gives each auto-increment column its own range, so that ids are unique across tables. Skips types smaller than `int`,
 * which would overflow.
 */
function shiftIds(monitor: Asker, variant: IdVariant): void {
  const counters = monitor.ask(`${COUNTERS} where data_type in ('int', 'bigint') order by 1`)?.results[0]?.rows ?? [];
  const changes = counters.map(([table, , , nextId], at) => {
    const shifted = BigInt(nextId!) + BigInt(IDS_PER_RANGE * (2 * at + 1 + variant));
    return `alter table ${quoteName(table!)} auto_increment = ${shifted};`;
  });
  if (changes.length > 0)
    monitor.ask(`set session transaction read write; ${changes.join(' ')} set session transaction read only`);
}
