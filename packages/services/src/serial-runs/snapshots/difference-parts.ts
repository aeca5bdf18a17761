/** Splits a difference between snapshots into the parts that a scenario can accept one by one. */
import { compareSnapshots, type Noise, type RowDifference } from './compare.ts';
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
    return [{ name: `${kind === 'reference' ? 'mislinked' : kind} row in ${table}`, table, data: table, row }];
  return fields.map((field) => {
    const data = `${table}.${field.name}`;
    return { name: data, table, data, row };
  });
}

/**
 * Compares two snapshots, and sorts the parts of the difference into `accepted` and `wrong`. An accepted part can hide
 * a wrong link or pair up the wrong rows, so the comparison is repeated without its data.
 */
export function compareParts(
  seen: Snapshot,
  expected: Snapshot,
  noise: Noise,
  isAccepted: (part: Part) => boolean,
): Record<'accepted' | 'wrong', Part[]> {
  const accepted: Part[] = [];
  const without: string[] = [];
  for (;;) {
    const wrong: Part[] = [];
    for (const part of compareSnapshots(seen, expected, noise, without).rows.flatMap(partsOf))
      (isAccepted(part) ? accepted : wrong).push(part);
    const kept = new Set([...without, ...wrong.map(({ table }) => table)]);
    const more = new Set(accepted.map(({ data }) => data).filter((data) => !kept.has(data)));
    if (more.size === 0) return { accepted, wrong };
    without.push(...more);
  }
}
