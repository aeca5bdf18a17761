/** Reads all tables of a database for a snapshot. */
import type { IdVariant, Tables } from '@barksim/services/internal';
import { describeSqlError } from '@barksim/wire';
import type { SqlBatch } from '@barksim/wire/postgres';
import type { Monitor } from './monitor.ts';

const IDS_PER_RANGE = 100_000;
/** A partitioned table has the rows of its partitions. The tables of extensions are left out. */
const LIST_TABLES = `select case nspname when 'public' then '' else nspname || '.' end || relname,
  format('select * from %s %I.%I', case relkind when 'r' then 'only' end, nspname, relname), c.oid
  from pg_class c join pg_namespace n on n.oid = relnamespace
  where relkind in ('r', 'p') and not relispartition and nspname !~ '^(pg_|information_schema$)'
  and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype = 'e') order by 1`;
/** The columns whose sequence is in use and not shifted, and the foreign keys to them. */
const LIST_ID_COLUMNS = `with ids as (select refobjid as owner, refobjsubid as number from pg_depend join pg_sequence on seqrelid = objid
    where classid = 'pg_class'::regclass and refobjsubid > 0 and pg_sequence_last_value(seqrelid) < ${IDS_PER_RANGE})
  select attrelid, attname from pg_attribute where (attrelid, attnum) in (select * from ids union
    select conrelid, conkey[array_position(confkey, number::int2)] from pg_constraint join ids on confrelid = owner) order by 1, 2`;

/**
 * Returns the reason if the tables cannot be read now. Variant 1 has a `#` before the ids from sequences that are not
 * shifted, so that they count as generated too.
 */
export function readTables(monitor: Monitor, variant: IdVariant): Tables | string {
  const listed = resultsOf(monitor.ask(LIST_TABLES));
  if (typeof listed === 'string') return listed;
  const tables = listed[0]!.rows;
  const results = tables.length === 0 ? [] : resultsOf(monitor.ask(tables.map(([, query]) => query).join(';')));
  if (typeof results === 'string') return results;
  const marked = variant === 0 ? [] : resultsOf(monitor.ask(LIST_ID_COLUMNS));
  if (typeof marked === 'string') return marked;
  return Object.fromEntries(
    results.map(({ columns, rows }, at) => {
      const [name, , oid] = tables[at]!;
      const areMarked = columns.map((column) => marked[0]?.rows.some((each) => each[0] === oid && each[1] === column));
      const entryOf = (value: string | null, column: number) => [
        columns[column],
        value !== null && areMarked[column] ? `#${value}` : value,
      ];
      return [name, rows.map((row) => Object.fromEntries(row.map(entryOf)))];
    }),
  );
}

/** Leaves the sequences that count down or have no room. The commit waits for no sync, so that it ends at once. */
export function shiftSequences(monitor: Monitor, variant: IdVariant): void {
  monitor.ask(`set transaction read write; set local synchronous_commit = off;
    select setval(format('%I.%I', schemaname, sequencename), shifted::int8) from (
      select *, coalesce(last_value, start_value - 1)::numeric
        + ${IDS_PER_RANGE} * (2 * row_number() over (order by schemaname, sequencename) - ${1 - variant}) as shifted
      from pg_sequences where increment_by > 0) s
    where shifted + ${IDS_PER_RANGE} < max_value`);
}

function resultsOf(batch: SqlBatch | undefined): SqlBatch['results'] | string {
  if (batch === undefined) return 'a table is locked, or the server is starting or full';
  return batch.error === undefined ? batch.results : describeSqlError(batch.error);
}
