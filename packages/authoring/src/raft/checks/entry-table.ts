/**
 * Every log entry that any node has held. The checks compare each log with this table rather than with all the other
 * logs. A log index only gets a row once the checks have seen an entry at that index on some node.
 */

export interface KnownEntry {
  readonly term: number;
  entry: unknown;
  /** The term of the previous entry, or `NO_TERM` if that entry was never observed. */
  termBefore: number;
  /** The first node that held this entry. */
  holder: number;
  /** The next entry with the same index but a different term. */
  next: KnownEntry | undefined;
  /** The first node that committed this entry, or `NOBODY`. The next two fields say when. */
  committedBy: number;
  committedInTerm: number;
  committedInEvent: number;
}

export interface EntryTable {
  /** The log index that `rows[0]` corresponds to. */
  first: number;
  /** For each log index, a linked list of the entries seen there. The committed entry, if any, comes first. */
  rows: (KnownEntry | undefined)[];
  /** The highest committed index, or -1 if nothing is committed. */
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

/** Records an entry at a log index, which must be at least `table.first`. */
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

/** Moves an entry to the front of the linked list for its log index. */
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
  // Wait until half the rows can go, which amortizes the cost of copying the rest.
  if ((index - table.first) * 2 <= table.rows.length) return;
  table.rows = table.rows.slice(index - table.first);
  table.first = index;
}
