/** Distinguishes random values in a database's seed data from values that requests generate. */
import { learnVarying } from './compare.ts';
import { fieldsOf, mapTables, unorderedText } from './fields.ts';
import type { Snapshot } from './snapshot.ts';

/** The data before and after a run's requests. */
interface Change {
  readonly initial?: Snapshot;
  readonly state: Snapshot;
}

/**
 * Returns the fields that differ between two runs only because the database was seeded with random values. Excludes
 * fields whose differing values also appear in rows that requests wrote.
 */
export function findOnlySeeded(one: Change, other: Change): string[] {
  const written = writtenBy(one);
  const generated = new Set(learnVarying(written, writtenBy(other)));
  const values = new Set(fieldsOf(written).flatMap(({ field, cell }) => (generated.has(field) ? [cell] : [])));
  for (const { field, cell } of fieldsOf(one.state)) if (cell !== null && values.has(cell)) generated.add(field);
  return learnVarying(one.state, other.state).filter((field) => !generated.has(field));
}

/** Returns the rows that are new or changed. */
function writtenBy({ initial, state }: Change): Snapshot {
  return mapTables(state, (table, rows, node) => {
    const old = new Set(initial?.nodes[node]?.[table]?.map(unorderedText));
    return [table, rows.filter((row) => !old.has(unorderedText(row)))];
  });
}
