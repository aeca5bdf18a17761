/**
 * Turns the rows that tests write into SQL that runs after the migrations. Triggers copy each row to a MyISAM table,
 * where it survives rollbacks, truncation and dropped databases. Rows are stored as `a = '1', b = NULL`.
 */
import { digestOf } from '@barksim/processes';
import {
  quoteMysqlName as quoteName,
  quoteMysqlText as quoteText,
  type MysqlAdministrator,
} from '@barksim/servers/internal';
import { applyUpdates, type Fixtures, type Omission, type RowWrite } from './fixtures.ts';

export interface Table {
  readonly database: string;
  readonly name: string;
  /** The table's columns, excluding generated ones. */
  readonly columns: { readonly name: string; readonly type: string }[];
}

export const CREATE_LOG = `create database barksim_log;
  create table barksim_log.committed (at_millis double) engine = InnoDB;
  create table barksim_log.writes (session bigint, at_millis double, name blob, old_row longblob, new_row longblob)
    engine = MyISAM`;

const NOW_MILLIS = 'unix_timestamp(sysdate(6)) * 1000';
const IS_USER_SCHEMA = "not in ('mysql', 'sys', 'information_schema', 'performance_schema', 'barksim_log')";
const LIST_COLUMNS = `select table_schema, table_name, column_name, data_type from information_schema.columns
  where table_schema ${IS_USER_SCHEMA} and coalesce(generation_expression, '') = '' order by ordinal_position`;
const LIST_TABLES = `select table_schema, table_name from information_schema.tables
  where table_schema ${IS_USER_SCHEMA} and table_type <> 'VIEW' and table_type <> 'SEQUENCE'`;
const LIST_TRIGGERS = `select trigger_schema, trigger_name from information_schema.triggers
  where trigger_schema ${IS_USER_SCHEMA} and left(trigger_name, 8) = 'barksim_'`;
const BINARY_TYPE = /binary|blob|geom|point|linestring|polygon|vector/;

const LOAD_SETTINGS = "set time_zone = '+00:00', sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO';";
/** Maps MySQL error codes to the reason for omitting a row. */
const OMISSIONS: Readonly<Record<string, Omission>> = { 1062: 'conflict', 1146: 'no-table', 1452: 'dangling' };

export function listTables(administrator: MysqlAdministrator): Table[] {
  const columns = administrator.run<[string, string, string, string]>(LIST_COLUMNS);
  return administrator.run<[string, string]>(LIST_TABLES).map(([database, name]) => ({
    database,
    name,
    columns: columns.flatMap((row) => (row[0] === database && row[1] === name ? { name: row[2], type: row[3] } : [])),
  }));
}

/** Updates each table's logging triggers to match its columns. MySQL has no DDL triggers that could do this for us. */
export function watchTables(administrator: MysqlAdministrator): void {
  const wanted = new Map(
    listTables(administrator).flatMap((table) =>
      ['insert', 'update', 'delete'].map((event) => triggerOf(table, event)),
    ),
  );
  const existing = administrator.run<[string, string]>(LIST_TRIGGERS).map((names) => names.map(quoteName).join('.'));
  for (const name of existing) if (!wanted.delete(name)) administrator.attempt(`drop trigger ${name}`);
  for (const [name, definition] of wanted) administrator.attempt(`create trigger ${name} ${definition}`);
}

function triggerOf({ database, name, columns }: Table, event: string): [name: string, definition: string] {
  const rowOf = (version: string): string => {
    const assignments = columns.map((column) => {
      const literal = literalOf(`${version}.${quoteName(column.name)}`, column.type);
      return `concat(${quoteText(`${quoteName(column.name)} = `)}, cast(${literal} as binary))`;
    });
    return `concat_ws(', ', ${assignments.join(', ')})`;
  };
  // The error handler lets a write succeed even if the same batch just dropped a column that the trigger reads.
  const definition = `after ${event} on ${quoteName(database)}.${quoteName(name)} for each row begin
    declare old_row, new_row longblob;
    declare continue handler for sqlexception begin end;
    set old_row = ${event === 'insert' ? 'null' : rowOf('old')},
      new_row = ${event === 'delete' ? 'null' : rowOf('new')};
    insert into barksim_log.writes values (connection_id(), ${NOW_MILLIS}, ${quoteText(name)}, old_row, new_row);
    if not (old_row <=> new_row) then insert into barksim_log.committed values (${NOW_MILLIS}); end if;
  end`;
  return [[database, `barksim_${digestOf(definition)}`].map(quoteName).join('.'), definition];
}

/** Returns a SQL expression that formats a value as a SQL literal. */
function literalOf(value: string, type: string): string {
  if (BINARY_TYPE.test(type)) return `if(${value} is null, 'NULL', concat('x', quote(hex(${value}))))`;
  if (type === 'bit') return `coalesce(${value} + 0, 'NULL')`;
  const inUtc = type === 'timestamp' ? `convert_tz(${value}, @@time_zone, '+00:00')` : value;
  return `quote(convert(${inUtc} using utf8mb4))`;
}

/** Reads the clients' writes from the log table. `pids` maps session ids to client process ids. */
export function readWrites(administrator: MysqlAdministrator, pids: ReadonlyMap<number, number>): RowWrite[] {
  const decode = (hex: string): string =>
    Buffer.from(hex, 'hex').toString().replaceAll('\r', '\\r').replaceAll('\n', '\\n');
  return administrator
    .run<[string, string, string, string | null, string | null]>(
      'select session, at_millis, name, hex(old_row), hex(new_row) from barksim_log.writes',
    )
    .filter(([session]) => pids.has(Number(session)))
    .map(([session, atMillis, table, before, after]) => ({
      pid: pids.get(Number(session))!,
      atMillis: Number(atMillis),
      table,
      before: before && decode(before),
      after: after && decode(after),
    }));
}

/** Exports the rows that the migrated database accepts, ordered so that referenced rows come first. */
export function exportFixtures(writes: readonly RowWrite[], migrated: MysqlAdministrator, database: string): Fixtures {
  const { rows, omitted } = applyUpdates(writes);
  const inserts: string[] = [];
  const open = new Map(rows.map((row) => [row, 'dangling' as Omission]));
  migrated.run(`${LOAD_SETTINGS} use ${quoteName(database)}`);
  for (let earlierSize = Infinity; open.size < earlierSize;) {
    earlierSize = open.size;
    for (const row of rows.filter((each) => open.get(each) === 'dangling')) {
      const insert = `insert into ${quoteName(row.table)} set ${row.after};`;
      const { error } = migrated.attempt(insert);
      if (error !== undefined) {
        open.set(row, OMISSIONS[error.code] ?? 'invalid');
        continue;
      }
      open.delete(row);
      inserts.push(insert);
    }
  }
  return {
    option: 'sql',
    text: inserts.length === 0 ? '' : [LOAD_SETTINGS, ...inserts, ''].join('\n'),
    rowCount: inserts.length,
    omitted: [...Array.from(open, ([{ table }, omission]) => ({ table, omission })), ...omitted],
  };
}
