/** Reads all tables in a database for a snapshot. */
import type { IdVariant, Tables } from '@barksim/services/internal';
import { describeSqlError, type SqlBatch } from '@barksim/wire';
import type { Asker, Dialect } from './dialect.ts';

export const IDS_PER_RANGE = 100_000;

/**
 * Returns the tables, or a string explaining why they can't be read right now. Small ids and their foreign keys are
 * qualified with the table name (`users#7`) to make them unique. If `shiftIds` didn't move a sequence and `variant` is
 * 1, its ids get a second `#`. They then differ between the variants, which marks them as generated.
 */
export function readTables(dialect: Dialect, monitor: Asker, variant: IdVariant): Tables | string {
  const listed = resultsOf(monitor.ask(dialect.listTables));
  if (typeof listed === 'string') return listed;
  const tables = listed[0]!.rows;
  const results = tables.length === 0 ? [] : resultsOf(monitor.ask(tables.map(([, query]) => query).join(';')));
  if (typeof results === 'string') return results;
  const ids = resultsOf(monitor.ask(dialect.listIdColumns));
  if (typeof ids === 'string') return ids;
  return Object.fromEntries(
    results.map(({ columns, rows }, at) => {
      const [name, , key] = tables[at]!;
      const own = columns.map((column) => ids[0]!.rows.find((each) => each[0] === key && each[1] === column));
      const entryOf = (value: string | null, column: number) => [columns[column], markId(value, own[column], variant)];
      return [name, rows.map((row) => Object.fromEntries(row.map(entryOf)))];
    }),
  );
}

/** `idColumn` is the column's row in the result of `listIdColumns`, if it has one. */
function markId(
  value: string | null,
  idColumn: readonly (string | null)[] | undefined,
  variant: IdVariant,
): string | null {
  if (value === null || idColumn === undefined) return value;
  const [, , owner, isUnshifted] = idColumn;
  if (isUnshifted === '1') return `${owner}#${'#'.repeat(variant)}${value}`;
  return Number(value) < IDS_PER_RANGE ? `${owner}#${value}` : value;
}

function resultsOf(batch: SqlBatch | undefined): SqlBatch['results'] | string {
  if (batch === undefined) return 'a table is locked, or the server is starting or out of connections';
  return batch.error === undefined ? batch.results : describeSqlError(batch.error);
}
