/** The log from the previous exercises, extended with snapshots. This file is complete. */
import type { NodeId, StoreRequest } from 'barksim';
import type { Store } from './store.ts';

export interface Entry {
  term: number;
  /** Null for a new leader's first entry, which exists only to commit entries from earlier terms. */
  command: { client: NodeId; request: StoreRequest } | null;
}

/** Replaces the entries that were removed from the start of the log. */
export interface Snapshot {
  /** The number of entries that the snapshot covers. */
  length: number;
  /** The term of the last entry that it covers. */
  lastTerm: number;
  /** The store after executing those entries. */
  store: Store;
}

export interface Log {
  snapshot: Snapshot;
  /** The entries that follow the snapshot. */
  entries: Entry[];
}

/** The tail of the leader's log, starting after entry number `before`. */
export interface Part {
  /** Set if the follower needs entries that the leader has already removed. */
  snapshot: Snapshot | null;
  before: number;
  termBefore: number;
  entries: Entry[];
}

export function lengthOf({ snapshot, entries }: Log): number {
  return snapshot.length + entries.length;
}

/** Returns the term of entry number `length`, or 0 if it is unknown. */
export function termAt({ snapshot, entries }: Log, length: number): number {
  return length === snapshot.length ? snapshot.lastTerm : (entries[length - snapshot.length - 1]?.term ?? 0);
}

export function partAfter(log: Log, length: number): Part {
  const { snapshot, entries } = log;
  const before = Math.max(length, snapshot.length);
  return {
    snapshot: length < snapshot.length ? snapshot : null,
    before,
    termBefore: termAt(log, before),
    entries: entries.slice(before - snapshot.length),
  };
}

/** Replaces the start of the log with a snapshot. Later entries are kept only if the log matches the snapshot. */
export function install(log: Log, snapshot: Snapshot): void {
  const isSame = termAt(log, snapshot.length) === snapshot.lastTerm;
  log.entries = isSame ? log.entries.slice(snapshot.length - log.snapshot.length) : [];
  log.snapshot = snapshot;
}

/** Adds the leader's entries. Returns false if the logs differ before them. Committed entries always match. */
export function append(log: Log, committed: number, { before, termBefore, entries }: Part): boolean {
  if (before > committed && termAt(log, before) !== termBefore) return false;
  for (const [at, entry] of entries.entries()) {
    const length = before + at + 1;
    if (length <= committed || termAt(log, length) === entry.term) continue;
    log.entries.splice(length - 1 - log.snapshot.length, Infinity, entry);
  }
  return true;
}

/** Returns how many entries might still match, given that entry number `before` doesn't. */
export function lengthToTry(log: Log, committed: number, before: number): number {
  let length = Math.min(before - 1, lengthOf(log));
  while (length > committed && termAt(log, length) === termAt(log, before)) length -= 1;
  return length;
}
