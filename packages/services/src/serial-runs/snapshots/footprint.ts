/** Guesses whether two requests touch different rows, to decide which races can be combined into one run. */
import { listRows, type TableRow } from './fields.ts';
import type { Snapshot } from './snapshot.ts';

export interface Footprint {
  /** The table and the key of each written row. */
  readonly rows: readonly string[];
  readonly deletedKeys: readonly string[];
  /** The values in the written rows. */
  readonly cells: readonly string[];
}

export function footprintOf(before: Snapshot, after: Snapshot, restless: readonly string[]): Footprint {
  const earlier = listRows(before, restless);
  const later = listRows(after, restless);
  const removed = without(earlier, later, JSON.stringify);
  const added = without(later, earlier, JSON.stringify);
  const written = [...removed, ...added];
  return {
    rows: written.map(nameOf),
    deletedKeys: without(removed, added, nameOf).map(keyOf),
    cells: written.flatMap(({ row }) => Object.values(row).map((cell) => JSON.stringify(cell))),
  };
}

/** Whether two requests write the same row, or one deletes a row that the other refers to. */
export function overlap(one: Footprint, other: Footprint): boolean {
  const share = (left: readonly string[], right: readonly string[]): boolean =>
    without(left, right, String).length < left.length;
  return share(one.rows, other.rows) || share(one.deletedKeys, other.cells) || share(other.deletedKeys, one.cells);
}

function without<Item>(items: readonly Item[], others: readonly Item[], textOf: (item: Item) => string): Item[] {
  const texts = new Set(others.map((each) => textOf(each)));
  return items.filter((each) => !texts.has(textOf(each)));
}

function keyOf({ row }: TableRow): string {
  return JSON.stringify(row['id'] ?? row['_id'] ?? Object.values(row)[0]);
}

function nameOf(each: TableRow): string {
  return `${each.table} ${keyOf(each)}`;
}
