/** The disk as a program sees it. This is a part of the node contract, so real hosts implement it too. */
import type { Typed } from '../values/ids.ts';
import type { Payload } from '../values/payload.ts';

/**
 * The disk of a node, with logs, cells and files. Durable data survives a crash.
 *
 * Reads and writes may throw a `DiskError`. A failed write changes nothing. If a handler does not catch the error, the
 * program stops and restarts later.
 *
 * A write is durable once a sync that started after it has ended. A healthy disk makes writes durable in order. A fault
 * may reorder or tear the writes that a power loss interrupts.
 */
export interface Disk {
  /** Returns the log of that name. An unknown log is empty. Do not store the returned object in the state. */
  log<Record = unknown>(name: string): Log<Record>;
  /** Returns the cell of that name. */
  cell<Value = unknown>(name: string): Cell<Value>;
  /** Names of the cells that have a value, in order of creation. */
  cellNames(): readonly string[];
  /** Returns the file of that name. The first write or truncation creates it. */
  file(name: string): File;
  /** Names of the existing files, in order of creation. */
  fileNames(): readonly string[];
  /** Returns the free space. A simulated disk has `Number.MAX_SAFE_INTEGER` bytes, unless a fault limits it. */
  freeBytes(): number;
  /** Starts to make all earlier writes durable. Does nothing if there are none. */
  sync(): void;
  /** Orders writes without waiting: later ones can only become durable if all earlier ones do. */
  barrier(): void;
}

/**
 * A list of records that grows at the end. Indexes start at 1 and do not change when the log is compacted. Each record
 * has a checksum, so reading a damaged record throws a `DiskError`.
 */
export interface Log<Record> {
  /** Index of the oldest record, or `lastIndex + 1` if the log is empty. */
  readonly firstIndex: number;
  /** Index of the newest record, or `firstIndex - 1` if the log is empty. */
  readonly lastIndex: number;
  /**
   * Returns a record. Throws RangeError outside `firstIndex..lastIndex`, and DiskError if the record is unreadable:
   *
   * - `ETORN`: the record was never written completely. At the end of the log, it was never durable. Before intact
   *   records, a sync may have reported it as durable by mistake.
   * - `ECORRUPT`: the record was complete, and was damaged later.
   *
   * To repair the log, truncate it and append the records again.
   */
  get(index: number): Record;
  /** Adds a record and returns its index. */
  append(record: Record): number;
  /**
   * Writes an existing record again. Use this after a restart, if a sync may have failed before: a record can then be
   * readable from the cache without being on disk. Throws what `get` throws.
   */
  rewrite(index: number): void;
  /** Removes the record at `index` and all later ones. Throws RangeError if `index` is below `firstIndex`. */
  truncateFrom(index: number): void;
  /** Removes all records below `index`. If `index` is past the end, the log is empty and continues at `index`. */
  compactTo(index: number): void;
}

/**
 * A single value. Writes are atomic: after a crash, the cell has either the old or the new value. After bit rot, `read`
 * throws `ECORRUPT`. A misdirected read or write can still give it another valid value.
 */
export interface Cell<Value> {
  read(): Value | undefined;
  write(value: Value): void;
  /** Removes the value, so that `read` returns undefined. Needs a sync to be durable, like a write. */
  remove(): void;
}

/**
 * A file of bytes, without checksums. `read` and `write` copy the bytes. Handlers may use typed arrays, but states and
 * messages must not contain them: use a `Payload`.
 */
export interface File {
  /** Length in bytes, or 0 if the file does not exist. */
  readonly length: number;
  /** Returns up to `length` bytes from `offset`, fewer at the end of the file. */
  read(offset: number, length: number): Uint8Array;
  /** Like `read`, for messages, records and states. */
  readPayload(offset: number, length: number): Payload;
  /**
   * Loads a range into the page cache, and then calls `onTimer` with `timer`. Reads in that handler do not wait for the
   * disk, and show all writes up to then. Other reads may block the program until the disk replies. Errors only show
   * when the program reads. A crash cancels the timer.
   */
  prefetch<Timer extends Typed>(offset: number, length: number, timer: Timer): void;
  /** Overwrites bytes from `offset`. Fills a gap after the old end with zeros. */
  write(offset: number, bytes: Uint8Array): void;
  /** Shortens the file, or extends it with zeros. */
  truncate(length: number): void;
  /** Removes the file. Needs a sync to be durable, like a write. */
  remove(): void;
}
