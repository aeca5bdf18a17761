/**
 * A table of all log entries that any node has held. The checks compare the log of a node with this table, instead of
 * with the logs of all other nodes.
 *
 * Entries that every node has in a durable snapshot are removed, so that the table does not grow with the run.
 */
import type { LogEntry } from '@barksim/barkfs-nodes/raft';

interface SeenEntry {
  readonly index: number;
  /** The same object as in the logs, messages and disks, except after a restore from a checkpoint. */
  entry: LogEntry;
  /** Term of the previous entry. */
  termBefore: number;
}

export interface LogRow extends SeenEntry {
  /** Term of the leader that committed the entry, or 0 if it is not committed. */
  committedBy: number;
  /** Index of the event in which that leader committed the entry. */
  committedIn: number;
  /** Key of the operation, once the entry is applied. -1 for a no-op. */
  key: number;
  /** Value of the key after the operation, or `ABSENT`. */
  valueAfter: number;
  /** False for no-ops, duplicates, and operations of expired sessions. */
  tookEffect: boolean;
  /** Digest of the reference store after the entry. */
  digest: number;
  /** Digest of the open sessions and of the log time, or 0 if sessions never expire. */
  expiryDigest: number;
}

export interface LogTable {
  /** Log index of the first row. */
  first: number;
  /** Last index that a leader has committed. */
  lastCommitted: number;
  /** One row per index. If nodes hold different entries, the row has the committed one as soon as it is known. */
  rows: LogRow[];
  /** Conflicting entries: same index as a row, but another term. */
  others: SeenEntry[];
}

export function newLogTable(): LogTable {
  return { first: 1, lastCommitted: 0, rows: [], others: [] };
}

export function rowAt(table: LogTable, index: number): LogRow | undefined {
  const position = index - table.first;
  return position >= 0 && position < table.rows.length ? table.rows[position] : undefined;
}

export function committedRowAt(table: LogTable, index: number): LogRow | undefined {
  return index <= table.lastCommitted ? rowAt(table, index) : undefined;
}

/** Whether an entry is in the table, is new, or differs from the known entry of its index and term. */
export type Comparison = 'known' | 'new' | 'different';

/**
 * Compares an entry, and the term before it, with the known entry of the same index and term. Adds new entries. Entries
 * that were removed from the table count as known.
 */
export function compareEntry(table: LogTable, index: number, entry: LogEntry, termBefore: number): Comparison {
  const position = index - table.first;
  if (position < 0) return 'known';
  if (position === table.rows.length) {
    addRow(table, index, entry, termBefore);
    return 'new';
  }
  const row = table.rows[position]!;
  if (row.entry.term !== entry.term) return compareWithOthers(table, index, entry, termBefore);
  return isSame(row, entry, termBefore) ? 'known' : 'different';
}

function isSame(seen: SeenEntry, entry: LogEntry, termBefore: number): boolean {
  return seen.termBefore === termBefore && (seen.entry === entry || hasSameContent(seen.entry, entry));
}

function hasSameContent(seen: LogEntry, entry: LogEntry): boolean {
  return (
    seen.sequence === entry.sequence &&
    seen.client === entry.client &&
    seen.session === entry.session &&
    seen.stampMicros === entry.stampMicros &&
    JSON.stringify(seen.command) === JSON.stringify(entry.command)
  );
}

export function addRow(table: LogTable, index: number, entry: LogEntry, termBefore: number): void {
  table.rows.push({
    index,
    entry,
    termBefore,
    committedBy: 0,
    committedIn: 0,
    key: -1,
    valueAfter: -1,
    tookEffect: false,
    digest: 0,
    expiryDigest: 0,
  });
}

function compareWithOthers(table: LogTable, index: number, entry: LogEntry, termBefore: number): Comparison {
  const other = otherEntry(table, index, entry.term);
  if (other !== undefined) return isSame(other, entry, termBefore) ? 'known' : 'different';
  table.others.push({ index, entry, termBefore });
  return 'new';
}

/** Whether a node has held a conflicting entry of that term. */
export function hasConflicting(table: LogTable, index: number, term: number): boolean {
  return otherEntry(table, index, term) !== undefined;
}

/** Searches backwards, because logs differ at their ends. */
function otherEntry(table: LogTable, index: number, term: number): SeenEntry | undefined {
  const { others } = table;
  for (let at = others.length - 1; at >= 0; at -= 1) {
    const other = others[at]!;
    if (other.index === index && other.entry.term === term) return other;
  }
  return undefined;
}

/** Marks the next entry, of `term`, as committed by the leader of `byTerm` in event `inEvent`. */
export function commitNext(table: LogTable, term: number, byTerm: number, inEvent: number): void {
  table.lastCommitted += 1;
  const row = rowAt(table, table.lastCommitted)!;
  if (row.entry.term !== term) swapWithOther(table, row, term);
  row.committedBy = byTerm;
  row.committedIn = inEvent;
}

/** Moves the conflicting entry of `term` into the row. */
function swapWithOther(table: LogTable, row: LogRow, term: number): void {
  const other = otherEntry(table, row.index, term);
  if (other === undefined) return;
  const { entry, termBefore } = row;
  row.entry = other.entry;
  row.termBefore = other.termBefore;
  other.entry = entry;
  other.termBefore = termBefore;
}

export function removeRowsBelow(table: LogTable, index: number): void {
  const count = index - table.first;
  if (count <= 0) return;
  table.first = index;
  table.rows = table.rows.slice(count);
  table.others = table.others.filter((other) => other.index >= index);
}
