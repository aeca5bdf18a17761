/** The disk as a program sees it. This is part of the node contract, so real hosts implement it too. */
import type { Typed } from '../values/ids.ts';
import type { Payload } from '../values/payload.ts';

/**
 * A node's disk, which holds logs, files and cells (single named values). Durable data survives a crash.
 *
 * Reads and writes may throw a `DiskError`. A failed write changes nothing. If a handler does not catch the error, the
 * program stops and restarts later.
 *
 * A write is durable once a sync that started after it completes. A power loss can keep some of the unsynced writes. On
 * a healthy disk, log records and cells then survive whole and in order, but a file can keep any of its sectors.
 */
export interface Disk {
  /** Returns the named log, which is empty if it doesn't exist yet. Don't store the returned object in the state. */
  log<Record = unknown>(name: string): Log<Record>;
  /** Returns the cell with this name: a slot for one value, such as the current term, that is written atomically. */
  cell<Value = unknown>(name: string): Cell<Value>;
  /** Returns the names of the values stored with `cell(name).write()`, in order of creation. */
  cellNames(): readonly string[];
  /** Returns the named file. The first write or truncation creates it. */
  file(name: string): File;
  /** Names of the existing files, in order of creation. */
  fileNames(): readonly string[];
  /** Returns the free space. A simulated disk has `Number.MAX_SAFE_INTEGER` bytes, unless a fault limits it. */
  freeBytes(): number;
  /** Starts making all earlier writes durable. Does nothing if no writes are pending. */
  sync(): void;
  /** Orders writes without waiting for a sync: later writes can only become durable if all earlier writes do. */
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
   * - `ETORN`: the record was never written completely. If it is at the end of the log, it was never durable. If intact
   *   records follow it, a sync may have wrongly reported it as durable.
   * - `ECORRUPT`: the record was complete, and was damaged later.
   *
   * To repair the log, truncate it and append the records again.
   */
  get(index: number): Record;
  /** Adds a record and returns its index. */
  append(record: Record): number;
  /**
   * Writes an existing record to disk again. Use this after a restart if an earlier sync may have failed, because a
   * record can then be in the page cache without being on disk. Throws the same errors as `get`.
   */
  rewrite(index: number): void;
  /** Removes the record at `index` and all later ones. Throws RangeError if `index` is below `firstIndex`. */
  truncateFrom(index: number): void;
  /**
   * Removes all records below `index`. If `index` is past the end, the log becomes empty and the next record is
   * appended at `index`.
   */
  compactTo(index: number): void;
}

/**
 * A slot on disk that holds one value. Writes are atomic: after a crash, it has either the old or the new value. After
 * bit rot, `read` throws `ECORRUPT`. A misdirected read or write can still yield a wrong but valid-looking value.
 */
export interface Cell<Value> {
  read(): Value | undefined;
  write(value: Value): void;
  /** Removes the value, so that `read` returns undefined. The removal is not durable until the next sync. */
  remove(): void;
}

/**
 * A file of bytes, without checksums. `read` and `write` copy the bytes. Handlers may use typed arrays, but states and
 * messages must not contain them. Use a `Payload` there instead.
 */
export interface File {
  /** Length in bytes, or 0 if the file does not exist. */
  readonly length: number;
  /** Returns up to `length` bytes from `offset`, fewer at the end of the file. */
  read(offset: number, length: number): Uint8Array;
  /** Like `read`, but returns a `Payload`, which can be stored in messages, records and state. */
  readPayload(offset: number, length: number): Payload;
  /**
   * Loads a range into the page cache, then calls `onTimer` with `timer`. Reads in that handler don't wait for the disk
   * and see all writes so far, whereas other reads may block the program. Errors only surface when the program reads
   * the data. A crash cancels the timer.
   */
  prefetch<Timer extends Typed>(offset: number, length: number, timer: Timer): void;
  /** Writes bytes at `offset`. Writing past the end of the file fills the gap with zeros. */
  write(offset: number, bytes: Uint8Array): void;
  /** Shortens the file, or extends it with zeros. */
  truncate(length: number): void;
  /** Removes the file. The removal is not durable until the next sync. */
  remove(): void;
}
