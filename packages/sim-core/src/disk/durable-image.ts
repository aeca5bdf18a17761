/** Gives observers access to a disk's durable data, which is sure to survive a power loss. */
import type { Payload } from '../values/payload.ts';
import type { DiskErrorCode } from './disk-error.ts';
import type { SimCell } from './sim-cell.ts';
import type { SimFile } from './sim-file.ts';
import type { SimLog } from './sim-log.ts';

export class DurableImage implements DurableView {
  readonly #logs: ReadonlyMap<string, SimLog>;
  readonly #cells: ReadonlyMap<string, SimCell>;
  readonly #files: ReadonlyMap<string, SimFile>;
  /** Caches the last lookup, because observers read the same log millions of times. */
  #recentLog: SimLog | undefined = undefined;

  constructor(
    logs: ReadonlyMap<string, SimLog>,
    cells: ReadonlyMap<string, SimCell>,
    files: ReadonlyMap<string, SimFile>,
  ) {
    this.#logs = logs;
    this.#cells = cells;
    this.#files = files;
  }

  /** Clears the cached lookup. Call this after the disk's logs are replaced. */
  forgetRecent(): void {
    this.#recentLog = undefined;
  }

  #log(name: string): SimLog | undefined {
    if (this.#recentLog === undefined || this.#recentLog.name !== name) this.#recentLog = this.#logs.get(name);
    return this.#recentLog;
  }

  readCell(name: string): unknown {
    return this.#cells.get(name)?.durableValue;
  }

  cellNames(): readonly string[] {
    const names: string[] = [];
    for (const [name, cell] of this.#cells) if (cell.durableValue !== undefined) names.push(name);
    return names;
  }

  logFirstIndex(name: string): number {
    return this.#log(name)?.durableFirstIndex ?? 1;
  }

  logLastIndex(name: string): number {
    return this.#log(name)?.durableLastIndex ?? 0;
  }

  getRecord(name: string, index: number): unknown {
    return this.#log(name)?.durableRecord(index);
  }

  recordError(name: string, index: number): DiskErrorCode | undefined {
    return this.#log(name)?.durableRecordError(index);
  }

  fileNames(): readonly string[] {
    const names: string[] = [];
    for (const [name, file] of this.#files) if (file.durableExists) names.push(name);
    return names;
  }

  fileLength(name: string): number {
    return this.#files.get(name)?.durableLength ?? 0;
  }

  readFile(name: string, offset: number, length: number): Uint8Array | undefined {
    const file = this.#files.get(name);
    return file?.durableExists ? file.readDurable(offset, length) : undefined;
  }

  readPayload(name: string, offset: number, length: number): Payload {
    return this.#files.get(name)?.readDurablePayload(offset, length) ?? '';
  }
}

/**
 * A read-only view of a disk's durable data. Data with detectable damage (`ETORN`, `ECORRUPT`) reads as undefined,
 * while silently damaged data is returned as a program would see it. Bad sectors (`EIO`) are ignored.
 */
export interface DurableView {
  /** Returns the synced value of `disk.cell(name)`, or undefined if it is missing or corrupt. */
  readCell(name: string): any;
  cellNames(): readonly string[];
  /** Returns a log's first durable index, or 1 if the log does not exist. */
  logFirstIndex(name: string): number;
  /** Returns a log's last durable index, or 0 if the log does not exist. */
  logLastIndex(name: string): number;
  /** Returns a durable record, or undefined if it is out of range, torn or corrupt. */
  getRecord(name: string, index: number): any;
  /** Returns the error code that reading the record would produce, if any. */
  recordError(name: string, index: number): DiskErrorCode | undefined;
  fileNames(): readonly string[];
  fileLength(name: string): number;
  /** Returns a copy of the bytes, or undefined if the file does not exist. */
  readFile(name: string, offset: number, length: number): Uint8Array | undefined;
  /** Like `readFile`, but faster. Returns an empty payload if the file does not exist. */
  readPayload(name: string, offset: number, length: number): Payload;
}
