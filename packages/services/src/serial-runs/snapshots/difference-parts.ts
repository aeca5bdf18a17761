/** Splits a difference between snapshots into the parts that a scenario can accept one by one. */
import { compareRows, type Noise, type RowDifference } from './compare.ts';
import { listRows } from './fields.ts';
import type { Snapshot } from './snapshot.ts';

export interface Part {
  /** The part's name in a title, such as `db.items.stock` or `extra row in db.orders`. */
  readonly name: string;
  readonly table: string;
  /** The field that differs, or the table if a whole row does. */
  readonly data: string;
  readonly row: RowDifference;
}

export function partsOf(row: RowDifference): Part[] {
  const { kind, table, fields } = row;
  if (fields.length === 0)
    return [{ name: kind === 'reference' ? table : `${kind} row in ${table}`, table, data: table, row }];
  return fields.map((field) => {
    const data = `${table}.${field.name}`;
    return { name: data, table, data, row };
  });
}

/**
 * Compares two snapshots, and sorts the parts of the difference into `accepted` and `wrong`. An accepted field can
 * hide a wrong link or pair up the wrong rows, so the comparison is repeated without it.
 */
export function compareParts(
  seen: Snapshot,
  expected: Snapshot,
  noise: Noise,
  isAccepted: (part: Part) => boolean,
): Record<'accepted' | 'wrong', Part[]> {
  const fields: Part[] = [];
  const isRowAccepted = (row: RowDifference): boolean => partsOf(row).every(isAccepted);
  for (;;) {
    const without = [...new Set(fields.map(({ data }) => data))];
    const rows = compareRows(listRows(seen, without), listRows(expected, without), noise, isRowAccepted);
    const parts = rows.flatMap(partsOf);
    const accepted = parts.filter(isAccepted);
    const more = accepted.filter(({ data, table }) => data !== table && !without.includes(data));
    if (more.length === 0)
      return { accepted: [...fields, ...accepted], wrong: parts.filter((part) => !isAccepted(part)) };
    fields.push(...more);
  }
}
