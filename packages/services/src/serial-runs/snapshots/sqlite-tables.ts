/**
 * Reads a machine's SQLite databases. In a snapshot, each id must identify one row across all tables. For other
 * databases we give each id sequence its own range, but rowids don't come from a sequence. We therefore prefix rowids
 * and declared foreign keys with the table name, as in `users#7`.
 */
import path from 'node:path/posix';
import {
  copyDatabases,
  queryCopy,
  type Guest,
  type Machine,
  type SqliteQuery,
  type SqliteValue,
} from '@barksim/processes';
import { toText } from '../../watch/activity/sqlite-tracer.ts';
import type { Cell, IdVariant, Row, Tables } from './snapshot.ts';

const TABLES =
  "select name from pragma_table_list where schema = 'main' and type = 'table' and name not glob 'sqlite_*'";
const ROWID_COLUMNS = `
  with tables as (${TABLES}), rowids as (
    select t.name as owner, c.name from tables t, pragma_table_info(t.name) c where c.pk > 0
    group by t.name having count(*) = 1 and c.type like 'integer')
  select t.name as owner, k."from" as name, r.owner as target from tables t, pragma_foreign_key_list(t.name) k, rowids r
  where r.owner = k."table" collate nocase and coalesce(k."to", r.name) = r.name collate nocase
  union all select owner, name, owner from rowids`;

/** Returns the tables, or the reason why they can't be read, or undefined if the machine has no database. */
export function readSqlite(reader: Guest, machine: Machine, variant: IdVariant): Tables | string | undefined {
  const copies = copyDatabases(machine, machine.main.project);
  if (typeof copies === 'string') return copies;
  if (copies.length === 0) return undefined;
  const tables = new Map<string, Row[]>();
  for (const copy of copies) {
    const found = queryCopy(reader, copy, (query) => readTables(query, variant));
    if (typeof found === 'string') return `${copy.name}: ${found}`;
    const source = copies.length > 1 && { '(database)': path.basename(copy.name) };
    for (const [name, rows] of found)
      tables.set(name, [...(tables.get(name) ?? []), ...rows.map((row) => ({ ...row, ...source }))]);
  }
  return Object.fromEntries(tables);
}

function readTables(query: SqliteQuery, variant: IdVariant): [name: string, rows: Row[]][] {
  const rowids = query(ROWID_COLUMNS);
  return query(TABLES).map(({ name: table }) => {
    const own = rowids.filter(({ owner }) => owner === table);
    const read = ([column, value]: [string, SqliteValue]): [string, Cell] => {
      const target = own.find(({ name }) => name === column)?.['target'];
      return [
        column,
        target === undefined || value === null ? toText(value) : `${target}#${'#'.repeat(variant)}${value}`,
      ];
    };
    const rows = query(`select * from "${String(table).replaceAll('"', '""')}"`);
    return [String(table), rows.map((row) => Object.fromEntries(Object.entries(row).map(read)))];
  });
}
