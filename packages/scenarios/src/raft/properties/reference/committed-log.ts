/**
 * The committed entries, each with its expected effect on the key-value store. To keep memory bounded, entries are
 * discarded once every node has them in a durable snapshot.
 */
import type { LogEntry, RaftState } from '@barksim/barkfs-nodes/raft';

export interface LogRow {
  readonly index: number;
  readonly entry: LogEntry;
  /** The operation's key, set when the entry is applied. -1 for a no-op. */
  key: number;
  /** Value of the key after the operation, or `ABSENT`. */
  valueAfter: number;
  /** False for no-ops, duplicates, and operations from expired sessions. */
  tookEffect: boolean;
  /** A hash of the expected values and client sessions after this entry. */
  digest: number;
  /** A hash of the open sessions and the latest entry timestamp, or 0 if sessions never expire. */
  expiryDigest: number;
}

export interface CommittedLog {
  /** Log index of the first row. */
  first: number;
  lastCommitted: number;
  rows: LogRow[];
}

export function newCommittedLog(): CommittedLog {
  return { first: 1, lastCommitted: 0, rows: [] };
}

export function rowAt(table: CommittedLog, index: number): LogRow | undefined {
  const position = index - table.first;
  return position >= 0 && position < table.rows.length ? table.rows[position] : undefined;
}

/** Adds any entries that this node has committed and the table doesn't have yet. */
export function addCommitted(table: CommittedLog, { log, baseIndex, commitIndex }: RaftState): void {
  for (let index = table.lastCommitted + 1; index <= commitIndex; index += 1) {
    const entry = log[index - baseIndex - 1];
    if (entry === undefined) return;
    const row = { index, entry, key: -1, valueAfter: -1, tookEffect: false, digest: 0, expiryDigest: 0 };
    table.rows[index - table.first] = row;
    table.lastCommitted = index;
  }
}

export function removeRowsBelow(table: CommittedLog, index: number): void {
  if (index <= table.first) return;
  table.rows = table.rows.slice(index - table.first);
  table.first = index;
}
