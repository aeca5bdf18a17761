/** Fixtures are the rows or documents that tests write directly to a temporary database, and not through the service. */

export interface WriteOrigin {
  /** The process of the client. */
  readonly pid: number;
  /** Wall-clock time. */
  readonly atMillis: number;
}

export type IsDirect = (write: WriteOrigin) => boolean;

export interface RowWrite extends WriteOrigin {
  readonly table: string;
  /** The row stays a string, because JavaScript would round large numbers. Null for an insert. */
  readonly before: string | null;
  /** Null for a delete. */
  readonly after: string | null;
  /** Only PostgreSQL logs it. */
  readonly transaction?: number;
}

/** Why a write is not among the fixtures. */
export type Omission = 'no-table' | 'conflict' | 'invalid' | 'dangling' | 'update';

export interface OmittedWrite {
  readonly table: string;
  readonly omission: Omission;
}

export interface Fixtures {
  /** The option of the server that takes a file with `text`. */
  readonly option: 'sql' | 'documents';
  readonly text: string;
  readonly rowCount: number;
  readonly omitted: readonly OmittedWrite[];
}

type Row = Readonly<Record<'table' | 'after', string>>;

/** Returns each inserted row once, with its last values, and the updates of rows that these writes have not inserted. */
export function applyUpdates(writes: readonly RowWrite[]): { rows: Row[]; omitted: OmittedWrite[] } {
  const [rows, omitted]: [Row[], OmittedWrite[]] = [[], []];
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
