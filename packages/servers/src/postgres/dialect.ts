/** The queries and error codes that barksim uses to monitor PostgreSQL. */
import type { IdVariant } from '@barksim/services/internal';
import { encodeLogin, encodeMessage, PostgresConversation } from '@barksim/wire/postgres';
import type { Asker, Dialect } from '../sessions/sql/dialect.ts';
import { IDS_PER_RANGE } from '../sessions/sql/tables.ts';

/** The errors for a missing table, column, schema or function. */
const UNDEFINED_OBJECT = ['42P01', '42703', '3F000', '42883'];
/** Error classes caused by the data: too many rows, data exceptions such as division by zero, and `raise`. */
const DATA_ERROR = /^(?:21|22|P0)/;

/** Matches calls that take a session-level advisory lock. It misses locks taken inside SQL functions. */
const SESSION_LOCK = /pg_(?:try_)?advisory_lock/i;
const HELD_LOCKS = `select pid, case objsubid when 1 then (classid::int8 << 32 | objid::int8)::text
  else '(' || classid::int4 || ', ' || objid::int4 || ')' end \
from pg_locks where locktype = 'advisory' and granted order by 1, 2`;

/** Lists all tables except those owned by extensions. Partitions are read through their parent table. */
const LIST_TABLES = `select case nspname when 'public' then '' else nspname || '.' end || relname,
  format('select * from %s %I.%I', case relkind when 'r' then 'only' end, nspname, relname), c.oid
  from pg_class c join pg_namespace n on n.oid = relnamespace
  where relkind in ('r', 'p') and not relispartition and nspname !~ '^(pg_|information_schema$)'
  and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype = 'e') \
order by 1`;
const LIST_ID_COLUMNS = `with ids as (select refobjid as owner, refobjsubid as number,
    (pg_sequence_last_value(seqrelid) < ${IDS_PER_RANGE})::int as is_unshifted
    from pg_depend join pg_sequence on seqrelid = objid where classid = 'pg_class'::regclass and refobjsubid > 0)
  select attrelid, attname, owner::regclass::text, is_unshifted from pg_attribute join (
    select owner as holder, number, owner, is_unshifted from ids union
    select conrelid, conkey[array_position(confkey, number::int2)], owner, is_unshifted \
from pg_constraint join ids on confrelid = owner
  ) c on (attrelid, attnum) = (holder, number) order by 1, 2, 3`;

export const POSTGRES_DIALECT: Dialect = {
  follow: (events) => new PostgresConversation(events),
  encodeLogin: (database) => [
    encodeLogin({
      user: 'postgres',
      database,
      application_name: 'barksim',
      // barksim's own session must not block clients, and timeouts meant for them must not apply to it.
      default_transaction_read_only: 'on',
      default_transaction_isolation: 'repeatable read',
      lock_timeout: '1ms',
      idle_session_timeout: '0',
    }),
  ],
  encodeQuery: (sql) => encodeMessage('Q', `${sql}\0`),
  // On SIGTERM, PostgreSQL would wait for its clients to disconnect.
  stopSignal: 'SIGINT',
  waitsForClient: true,
  refusal: encodeMessage('E', 'SFATAL\0VFATAL\0C53300\0Msorry, too many clients already\0\0'),
  // This has the same effect as `pg_terminate_backend`.
  terminateSession: ({ connection }, link) => link.signal('SIGTERM', connection),
  deadlockCode: '40P01',
  loginOptions: { '28000': 'user', '3D000': 'database' },
  causeOf({ code, position }) {
    // An invalid literal causes the same class of error, but that error includes a position in the query.
    if (DATA_ERROR.test(code) && position === undefined) return 'data';
    return UNDEFINED_OBJECT.includes(code) ? 'missing' : 'invalid';
  },
  findWaits(monitor, waiting) {
    const pids = waiting.map(({ pid }) => pid ?? 0);
    const sql = `select pid, unnest(pg_blocking_pids(pid)) from unnest(array[${pids}]) pid order by 1, 2`;
    const rows = monitor.ask(sql)?.results[0]?.rows ?? [];
    return rows.map(([waiter, holder]) => ({ waiter: Number(waiter), holder: Number(holder) }));
  },
  locksNamedBy: ({ text }) => SESSION_LOCK.exec(text) ?? [],
  findLocks: (monitor) =>
    monitor.ask(HELD_LOCKS)?.results[0]?.rows.map(([pid, key]) => ({ key: key!, holder: Number(pid) })),
  listTables: LIST_TABLES,
  listIdColumns: LIST_ID_COLUMNS,
  shiftIds: shiftSequences,
};

/**
 * Gives each sequence its own range of ids, so that ids from different tables never collide. Skips sequences that count
 * down or would overflow. The commit is asynchronous, so it takes no virtual time.
 */
function shiftSequences(monitor: Asker, variant: IdVariant): void {
  monitor.ask(`set transaction read write; set local synchronous_commit = off;
    select setval(format('%I.%I', schemaname, sequencename), shifted::int8) from (
      select *, coalesce(last_value, start_value - 1)::numeric
        + ${IDS_PER_RANGE} * (2 * row_number() over (order by schemaname, sequencename) - ${1 - variant}) as shifted
      from pg_sequences where increment_by > 0) s
    where shifted + ${IDS_PER_RANGE} < max_value`);
}
