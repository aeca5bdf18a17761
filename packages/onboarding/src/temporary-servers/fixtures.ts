/** Fixtures are the rows or documents that tests write directly to a temporary database, bypassing the service. */

export interface WriteOrigin {
  /** The client's process id. */
  readonly pid: number;
  /** The wall-clock time of the write. */
  readonly atMillis: number;
}

export type IsDirect = (write: WriteOrigin) => boolean;

export interface RowWrite extends WriteOrigin {
  readonly table: string;
  /** The old row, or null for an insert. Rows stay strings because parsing them would round large numbers. */
  readonly before: string | null;
  /** The new row, or null for a delete. */
  readonly after: string | null;
  /** The transaction id, which is only logged for PostgreSQL. */
  readonly transaction?: number;
}

/** The reason a write was left out of the fixtures. */
export type Omission = 'no-table' | 'conflict' | 'invalid' | 'dangling' | 'update';

export interface OmittedWrite {
  readonly table: string;
  readonly omission: Omission;
}

export interface Fixtures {
  /** The server option that loads these fixtures once they are saved to a file. */
  readonly option: 'sql' | 'documents';
  readonly text: string;
  readonly rowCount: number;
  readonly omitted: readonly OmittedWrite[];
}

type Row = Readonly<Record<'table' | 'after', string>>;

/** Returns each inserted row once, with its final values. `omitted` lists updates to rows that already existed. */
export function applyUpdates(writes: readonly RowWrite[]): { rows: Row[]; omitted: OmittedWrite[] } {
  const rows: Row[] = [];
  const omitted: OmittedWrite[] = [];
  const positions = new Map<string, number>();
  for (const { table, before, after } of writes) {
    if (after === null) continue;
    const position = before === null ? rows.length : positions.get(table + before);
    if (position === undefined) {
      omitted.push({ table, omission: 'update' });
      continue;
    }
    rows[position] = { table, after };
    positions.set(table + after, position);
  }
  return { rows: [...new Map(rows.map((row) => [row.table + row.after, row])).values()], omitted };
}
