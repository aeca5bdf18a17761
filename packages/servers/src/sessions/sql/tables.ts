/** Reads all tables in a database, so that its contents can be compared across runs. */
import type { IdVariant, Tables } from '@barksim/services/internal';
import { describeSqlError, type SqlBatch } from '@barksim/wire';
import type { Asker, Dialect } from './dialect.ts';

export const IDS_PER_RANGE = 100_000;

/**
 * Returns all tables, or a string explaining why they can't be read right now.
 *
 * Ids below `IDS_PER_RANGE` can occur in several tables, so they get a prefix, as in `users#7`.
 *
 * To recognize generated ids, barksim does two runs (`variant` 0 and 1) with different id ranges and looks for values
 * that differ. If a column's range can't be changed, its ids are made to differ by writing `users##7` in variant 1.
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

/** Prefixes an id with its table if other tables could have the same id. `idColumn` is a row from `listIdColumns`. */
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
