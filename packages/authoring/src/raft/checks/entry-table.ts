/**
 * All log entries that any node has held. The checks compare a log with this table, instead of with all other logs. An
 * index has no row if no view has shown it.
 */

export interface KnownEntry {
  readonly term: number;
  entry: unknown;
  /** The term of the previous entry, or `NO_TERM` if no view has shown it. */
  termBefore: number;
  /** The first node that held it. */
  holder: number;
  /** An entry with the same index and another term. */
  next: KnownEntry | undefined;
  /** The first node that committed it, or `NOBODY`. Then the term of that node, and the event. */
  committedBy: number;
  committedInTerm: number;
  committedInEvent: number;
}

export interface EntryTable {
  /** The index of the first row. */
  first: number;
  /** Each row is a linked list. A committed entry is at its head. */
  rows: (KnownEntry | undefined)[];
  /** -1 if nothing is committed. */
  lastCommitted: number;
}

export function rowAt({ first, rows }: EntryTable, index: number): KnownEntry | undefined {
  return index >= first && index - first < rows.length ? rows[index - first] : undefined;
}

export function findEntry(table: EntryTable, index: number, term: number): KnownEntry | undefined {
  let known = rowAt(table, index);
  while (known !== undefined && known.term !== term) known = known.next;
  return known;
}

export function committedAt(table: EntryTable, index: number): KnownEntry | undefined {
  const known = rowAt(table, index);
  return known !== undefined && known.committedBy >= 0 ? known : undefined;
}

/** Returns the last index in the range whose entry was committed in `term` or before, or -1. */
export function findCommittedBy(table: EntryTable, term: number, from: number, to: number): number {
  for (let index = Math.min(to, table.lastCommitted); index >= Math.max(from, table.first); index -= 1) {
    if ((committedAt(table, index)?.committedInTerm ?? Infinity) <= term) return index;
  }
  return -1;
}

/** The index must not be below the first row. */
export function addEntry(table: EntryTable, index: number, known: KnownEntry): void {
  const { rows, first } = table;
  while (rows.length < index - first) rows.push(undefined);
  const head = rowAt(table, index);
  if (head === undefined) {
    rows[index - first] = known;
  } else {
    known.next = head.next;
    head.next = known;
  }
}

/** Moves an entry of the row to its head. */
export function moveToHead(table: EntryTable, index: number, known: KnownEntry): void {
  const head = rowAt(table, index)!;
  if (head === known) return;
  let previous = head;
  while (previous.next !== known) previous = previous.next!;
  previous.next = known.next;
  known.next = head;
  table.rows[index - table.first] = known;
}

export function removeRowsBelow(table: EntryTable, index: number): void {
  // Copying the rest must not cost more than adding the removed rows did.
  if ((index - table.first) * 2 <= table.rows.length) return;
  table.rows = table.rows.slice(index - table.first);
  table.first = index;
}
