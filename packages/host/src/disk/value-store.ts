/** Stores a node's logs and cells (named values) in the journal, and keeps an index of them in memory. */
import { DiskError, type Cell, type Log } from '@barksim/sim-core';
import { decode, encode } from '../encoding.ts';
import type { Journal, Place } from './journal.ts';
import { withDiskErrors } from './system-calls.ts';

/** The change that a journal entry records. No entry depends on an earlier one, so old segments can be removed. */
export type StoredChange =
  | readonly [kind: 'record', log: string, index: number]
  | readonly [kind: 'bounds', log: string, firstIndex: number, lastIndex: number]
  /** `createdAt` is the journal position of the first write. `cellNames` sorts by it. */
  | readonly [kind: 'cell', name: string, createdAt: number]
  | readonly [kind: 'no-cell', name: string]
  /** Marks a file that is about to change, so that recovery can sync it if this process never does. */
  | readonly [kind: 'file', name: string];

/** Entries up to this size are also cached in memory. */
const MAX_CACHED_BYTES = 2_048;

interface Stored {
  readonly change: Extract<StoredChange, { 0: 'record' | 'cell' }>;
  place: Place;
  cached: unknown;
}

interface LogIndex {
  first: number;
  last: number;
  readonly records: Map<number, Stored>;
}

export class ValueStore {
  /** Size of the journal entries that are still needed. */
  liveBytes = 0;
  readonly #journal: Journal<StoredChange>;
  readonly #onWrite: (bytes: number) => void;
  readonly #indexes = new Map<string, LogIndex>();
  readonly #logs = new Map<string, Log<any>>();
  readonly #cells = new Map<string, Stored>();

  constructor(journal: Journal<StoredChange>, onWrite: (bytes: number) => void) {
    this.#journal = journal;
    this.#onWrite = onWrite;
  }

  log<Record>(name: string): Log<Record> {
    return this.#logs.getOrInsertComputed(name, () => this.#makeLog(name));
  }

  #makeLog(name: string): Log<unknown> {
    const log = this.#indexOf(name);
    const subject = `log '${name}'`;
    const get = (index: number): unknown => {
      if (!(index >= log.first && index <= log.last))
        throw new RangeError(`${subject} has no record ${index}; expected ${log.first} to ${log.last}`);
      const stored = log.records.get(index);
      return stored?.cached ?? this.#read(stored, `${subject}, record ${index}`);
    };
    return {
      get firstIndex() {
        return log.first;
      },
      get lastIndex() {
        return log.last;
      },
      get,
      append: (record) => {
        this.#write(subject, ['record', name, log.last + 1], record);
        return log.last;
      },
      // There's nothing to write, because recovery already rewrote everything that a failed sync could have lost.
      rewrite: (index) => void get(index),
      truncateFrom: (index) => {
        if (!(index >= log.first))
          throw new RangeError(`${subject} starts at ${log.first}; cannot truncate from ${index}`);
        if (index <= log.last) this.#write(subject, ['bounds', name, log.first, index - 1]);
      },
      compactTo: (index) => {
        if (index > log.first) this.#write(subject, ['bounds', name, index, Math.max(log.last, index - 1)]);
      },
    };
  }

  cell<Value>(name: string): Cell<Value> {
    const subject = `cell '${name}'`;
    const cells = this.#cells;
    return {
      read: () => (cells.has(name) ? (this.#read(cells.get(name), subject) as Value) : undefined),
      write: (value) => this.#write(subject, cells.get(name)?.change ?? ['cell', name, this.#journal.end], value),
      remove: () => {
        if (cells.has(name)) this.#write(subject, ['no-cell', name]);
      },
    };
  }

  cellNames(): string[] {
    const changes = Array.from(this.#cells.values(), ({ change }) => change);
    return changes.sort((left, right) => left[2] - right[2]).map(([, name]) => name);
  }

  /** Updates the index to reflect a journal entry. */
  apply(change: StoredChange, place: Place, cached?: unknown): void {
    switch (change[0]) {
      case 'record': {
        const log = this.#indexOf(change[1]);
        log.last = Math.max(log.last, change[2]);
        return this.#replace(log.records, change[2], { change, place, cached });
      }
      case 'bounds': {
        const log = this.#indexOf(change[1]);
        [, , log.first, log.last] = change;
        for (const index of log.records.keys())
          if (index < log.first || index > log.last) this.#replace(log.records, index, undefined);
        return;
      }
      case 'cell':
        return this.#replace(this.#cells, change[1], { change, place, cached });
      case 'no-cell':
        return this.#replace(this.#cells, change[1], undefined);
      case 'file':
        return;
    }
  }

  /** Copies all live entries before `position` to the end of the journal. */
  copyEntriesBefore(position: number): void {
    for (const [name, { first, last }] of this.#indexes)
      this.#onWrite(this.#journal.append(['bounds', name, first, last]).bytes);
    for (const values of [this.#cells, ...Array.from(this.#indexes.values(), ({ records }) => records)]) {
      for (const stored of values.values()) {
        if (stored.place.position >= position) continue;
        const place = this.#journal.copy(stored.change, stored.place);
        this.liveBytes += place.bytes - stored.place.bytes;
        stored.place = place;
        this.#onWrite(stored.place.bytes);
      }
    }
  }

  #write(subject: string, change: StoredChange, value?: unknown): void {
    const place = withDiskErrors('write', subject, () => this.#journal.append(change, encode(value)));
    this.apply(change, place, place.bytes <= MAX_CACHED_BYTES ? value : undefined);
    this.#onWrite(place.bytes);
  }

  #read(stored: Stored | undefined, subject: string): unknown {
    if (stored?.cached !== undefined) return stored.cached;
    const body = stored && withDiskErrors('read', subject, () => this.#journal.read(stored.place));
    // An encoded value is never empty, so an empty body is the copy of a corrupt one.
    if (stored === undefined || body === undefined || body.length === 0)
      throw new DiskError('ECORRUPT', 'read', subject);
    const value = decode(body);
    if (stored.place.bytes <= MAX_CACHED_BYTES) stored.cached = value;
    return value;
  }

  #replace<Key>(values: Map<Key, Stored>, key: Key, stored: Stored | undefined): void {
    this.liveBytes += (stored?.place.bytes ?? 0) - (values.get(key)?.place.bytes ?? 0);
    if (stored === undefined) values.delete(key);
    else values.set(key, stored);
  }

  #indexOf(name: string): LogIndex {
    return this.#indexes.getOrInsertComputed(name, () => ({ first: 1, last: 0, records: new Map() }));
  }
}
