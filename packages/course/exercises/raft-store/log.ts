/** The log of the last exercises, with a snapshot at its beginning. This file is complete. */
import type { NodeId, StoreRequest } from 'barksim';
import type { Store } from './store.ts';

export interface Entry {
  term: number;
  /** Null for the first entry of a leader. It commits the entries of earlier leaders. */
  command: { client: NodeId; request: StoreRequest } | null;
}

/** Stands for the first entries of a log, which are gone. */
export interface Snapshot {
  /** The number of these entries. */
  length: number;
  /** The term of the last one. */
  lastTerm: number;
  /** Their result. */
  store: Store;
}

export interface Log {
  snapshot: Snapshot;
  /** The entries after those of the snapshot. */
  entries: Entry[];
}

/** The end of the leader's log: the entries after the first `before` ones. */
export interface Part {
  /** For followers that need entries which the leader does not have any more. */
  snapshot: Snapshot | null;
  before: number;
  termBefore: number;
  entries: Entry[];
}

export function lengthOf({ snapshot, entries }: Log): number {
  return snapshot.length + entries.length;
}

/** Returns the term of entry number `length`, or 0. */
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

/** Replaces the beginning of the log. The entries after it stay if they belong to it. */
export function install(log: Log, snapshot: Snapshot): void {
  const isSame = termAt(log, snapshot.length) === snapshot.lastTerm;
  log.entries = isSame ? log.entries.slice(snapshot.length - log.snapshot.length) : [];
  log.snapshot = snapshot;
}

/** Returns false if the log before this part is not the same. The first `committed` entries always are. */
export function append(log: Log, committed: number, { before, termBefore, entries }: Part): boolean {
  if (before > committed && termAt(log, before) !== termBefore) return false;
  for (const [at, entry] of entries.entries()) {
    const length = before + at + 1;
    if (length <= committed || termAt(log, length) === entry.term) continue;
    log.entries.splice(length - 1 - log.snapshot.length, Infinity, entry);
  }
  return true;
}

/** Returns how many entries may be the same, if entry number `before` is not. */
export function lengthToTry(log: Log, committed: number, before: number): number {
  let length = Math.min(before - 1, lengthOf(log));
  while (length > committed && termAt(log, length) === termAt(log, before)) length -= 1;
  return length;
}
