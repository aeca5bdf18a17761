/**
 * Names the parts of a snapshot, such as the table `db.users` or the field `db.users.address.city`. Array elements
 * share their array's name.
 */
import type { Cell, Row, Snapshot } from './snapshot.ts';

export interface TableRow {
  readonly table: string;
  readonly row: Row;
}

const isList = (cell: Cell): cell is readonly Cell[] => Array.isArray(cell);

export function isRecord(cell: Cell | undefined): cell is Row {
  return typeof cell === 'object' && cell !== null && !isList(cell);
}

export function listTables({ nodes }: Snapshot): [table: string, rows: readonly Row[]][] {
  return Object.entries(nodes).flatMap(([node, tables]) =>
    Object.entries(tables).map(([name, rows]): [string, readonly Row[]] => [`${node}.${name}`, rows]),
  );
}

/** Returns all rows, without the tables and fields that are named in `without`. */
export function listRows(snapshot: Snapshot, without: readonly string[] = []): TableRow[] {
  const keep = (cell: Cell, field: string): Cell | undefined => (without.includes(field) ? undefined : cell);
  return listTables(snapshot)
    .filter(([table]) => !without.includes(table))
    .flatMap(([table, rows]) => rows.map((row) => ({ table, row: mapFields({ table, row }, keep) })));
}

/** Maps every object and value in a row, outermost first. Returning undefined removes the field. */
export function mapFields({ table, row }: TableRow, replace: (cell: Cell, field: string) => Cell | undefined): Row {
  const mapCell = (cell: Cell, field: string): Cell | undefined => {
    const replaced = replace(cell, field);
    if (replaced !== undefined && isList(replaced)) return replaced.map((each) => mapCell(each, field) ?? null);
    return isRecord(replaced) ? mapFields({ table: field, row: replaced }, replace) : replaced;
  };
  const entries = Object.entries(row).map(([key, cell]) => [key, mapCell(cell, `${table}.${key}`)]);
  return Object.fromEntries(entries.filter(([, cell]) => cell !== undefined));
}

/** Returns the objects and values in a row, at any depth. */
export function listFields(row: TableRow): { readonly field: string; readonly cell: Cell }[] {
  const fields: { field: string; cell: Cell }[] = [];
  mapFields(row, (cell, field) => {
    if (!isList(cell)) fields.push({ field, cell });
    return cell;
  });
  return fields;
}

/** Returns the objects and values in all rows of a snapshot. */
export function fieldsOf(snapshot: Snapshot): ReturnType<typeof listFields> {
  return listRows(snapshot).flatMap(listFields);
}

/** Returns a copy of a snapshot in which `replace` has supplied each table's name and rows. */
export function mapTables(
  snapshot: Snapshot,
  replace: (table: string, rows: readonly Row[], node: string) => [string, readonly Row[]],
): Snapshot {
  const nodes = Object.entries(snapshot.nodes).map(([node, tables]) => [
    node,
    Object.fromEntries(Object.entries(tables).map(([table, rows]) => replace(table, rows, node))),
  ]);
  return { ...snapshot, nodes: Object.fromEntries(nodes) };
}

export function mapCells(snapshot: Snapshot, replace: (cell: Cell) => Cell): Snapshot {
  return mapTables(snapshot, (table, rows) => [table, rows.map((row) => mapFields({ table, row }, replace))]);
}

/** Returns a copy of a snapshot with its tables and its object keys, at any depth, renamed. */
export function mapNames(snapshot: Snapshot, rename: (name: string) => string): Snapshot {
  const renameKeys = (row: Row): Row =>
    Object.fromEntries(Object.entries(row).map(([key, cell]) => [rename(key), cell]));
  const renamed = mapTables(snapshot, (table, rows) => [rename(table), rows.map(renameKeys)]);
  return mapCells(renamed, (cell) => (isRecord(cell) ? renameKeys(cell) : cell));
}

/** Returns a snapshot's distinct table names and object keys. */
export function listNames(snapshot: Snapshot): string[] {
  const names = new Set<string>();
  mapNames(snapshot, (name) => {
    names.add(name);
    return name;
  });
  return [...names];
}

/** Serializes a value in a way that doesn't depend on the order of its keys or elements. */
export function unorderedText(cell: Cell | undefined): string {
  if (typeof cell !== 'object' || cell === null) return JSON.stringify(cell) ?? '';
  if (isList(cell)) return `[${cell.map(unorderedText).sort().join()}]`;
  const members = Object.entries(cell).map(([key, each]) => `${JSON.stringify(key)}:${unorderedText(each)}`);
  return `{${members.sort().join()}}`;
}
