/**
 * Holds a node's writes until the program syncs the file that they belong to. A runtime that simulates a file system
 * uses this to sync one file at a time. State machines don't, because their syncs cover the whole disk.
 *
 * As on Linux, a write is first *dirty*. Writeback hands it to the disk, and the disk's next sync makes it durable.
 * Dirty writes don't count for `sendWhenDurable` and `whenDurable`, so neither syncs anything on the program's behalf.
 */
import { BLOCK_BYTES } from './damage.ts';
import type { DiskOwner } from './disk-owner.ts';
import { CELL_WRITE, FILE_WRITE, type PendingWrite, type Stored } from './pending-writes.ts';
import type { SimCell } from './sim-cell.ts';
import type { SimDisk } from './sim-disk.ts';
import type { SimFile } from './sim-file.ts';
import { drawSyncFailure } from './sync-outcome.ts';

export interface PageCache {
  /** A new object whenever all dirty writes are saved or lost at once. Use it as a key for what you know about them. */
  readonly epoch: object;
  /** Hands a file's dirty writes to the disk. */
  writeBackFile(name: string): void;
  /** Whether a file has a length that hasn't been handed to the disk yet. */
  hasNewLength(name: string): boolean;
  /** Hands some of the changes to a cell to the disk, which needn't be the oldest ones. */
  writeBackCell<Value>(name: string, writeback: CellWriteback<Value>): void;
  /** Randomly decides whether a `sync-fails` fault hits a sync of this file. If so, the file's dirty data is lost. */
  drawSyncFailure(name: string): boolean;
  /** Loses a file's dirty data, as a failed sync does. Reads still return the data until `evictLostData` is called. */
  failSync(name: string): void;
  /** Drops the data that `failSync` lost from the cache, so that reads return what was saved. */
  evictLostData(): void;
}

export interface CellWriteback<Value> {
  /** The values for the disk, oldest first. */
  readonly written: readonly Value[];
  /** Whether `written` has the change that led to this dirty value. */
  isCovered(dirty: Value): boolean;
  /** Returns a replacement for each value that is dirty by then, so that none of them undoes a written change. */
  listDirty(): readonly Value[];
}

interface DirtyWrite extends PendingWrite {
  /** The write's position among all of the node's writes. */
  readonly number: number;
}

export class SimPageCache implements PageCache {
  /** The number of dirty writes. */
  length = 0;
  epoch = {};
  readonly #disk: SimDisk;
  readonly #owner: DiskOwner;
  /** The dirty writes to each file and cell, oldest first. */
  readonly #dirty = new Map<Stored, DirtyWrite[]>();
  /** The files whose cached bytes a failed sync has lost, and whether `evictLostData` drops those bytes. */
  readonly #failedFiles = new Map<Stored, { readonly isEvictable: boolean }>();
  /** Each file's length at its last writeback, which may not have ended yet. */
  readonly #writtenLengths = new Map<Stored, number>();
  /** See `CellWriteback.listDirty`. Computing these values at every sync would take too long. */
  readonly #dirtyValues = new Map<Stored, () => readonly unknown[]>();
  #nextNumber = 0;

  constructor(disk: SimDisk, owner: DiskOwner) {
    this.#disk = disk;
    this.#owner = owner;
  }

  add(kind: number, file: Stored, index: number, value: unknown): void {
    const given = { kind, file, index, value, isBarrier: false, number: this.#nextNumber };
    const write = kind === FILE_WRITE && this.#failedFiles.has(file) ? widenToPages(given) : given;
    this.#nextNumber += 1;
    this.length += 1;
    const writes = this.#dirty.get(file);
    if (writes === undefined) this.#dirty.set(file, [write]);
    else writes.push(write);
  }

  /** Returns the dirty writes, oldest first. */
  all(): PendingWrite[] {
    const writes = [...this.#dirty].flatMap(([stored, ofStored]) => {
      const values = this.#dirtyValues.get(stored)?.();
      return values === undefined ? ofStored : ofStored.map((write, at) => ({ ...write, value: values[at] }));
    });
    return writes.sort((left, right) => left.number - right.number);
  }

  writeBackFile(name: string): void {
    const file = this.#disk.file(name) as SimFile;
    this.#disk.submit(this.#take(file, () => true));
    this.#writtenLengths.set(file, file.length);
  }

  hasNewLength(name: string): boolean {
    const file = this.#disk.file(name) as SimFile;
    const isTruncated = this.#dirty.get(file)?.some(({ kind }) => kind !== FILE_WRITE) === true;
    return isTruncated || file.length !== (this.#writtenLengths.get(file) ?? file.durableLength);
  }

  writeBackCell<Value>(name: string, { written, isCovered, listDirty }: CellWriteback<Value>): void {
    const file = this.#disk.cell(name) as SimCell;
    this.#take(file, ({ value }) => isCovered(value as Value));
    this.#dirtyValues.set(file, listDirty);
    this.#disk.submit(written.map((value) => ({ kind: CELL_WRITE, file, index: 0, value, isBarrier: false })));
  }

  writeBackAll(): void {
    this.#disk.submit(this.all());
    this.#startEpoch();
  }

  drawSyncFailure(name: string): boolean {
    const { conditions } = this.#disk;
    const failure = conditions === null ? undefined : drawSyncFailure(conditions, this.#owner);
    if (failure === undefined) return false;
    const file = this.#loseData(name, false);
    if (failure.revertsCache) this.#evict(file);
    return true;
  }

  failSync(name: string): void {
    this.#loseData(name, true);
  }

  evictLostData(): void {
    for (const [file, { isEvictable }] of this.#failedFiles) if (isEvictable) this.#evict(file as SimFile);
  }

  /** Empties the cache. */
  clear(): void {
    this.#failedFiles.clear();
    this.#startEpoch();
  }

  #startEpoch(): void {
    this.#dirty.clear();
    this.#dirtyValues.clear();
    this.#writtenLengths.clear();
    this.length = 0;
    this.epoch = {};
  }

  /**
   * Linux marks pages as clean even if writing them failed, so no later sync saves them (Rebello et al., Can
   * Applications Recover from fsync Failures?, USENIX ATC 2020).
   */
  #loseData(name: string, isEvictable: boolean): SimFile {
    const file = this.#disk.file(name) as SimFile;
    this.#take(file, ({ kind }) => kind === FILE_WRITE);
    this.#failedFiles.set(file, { isEvictable });
    return file;
  }

  #evict(file: SimFile): void {
    this.#disk.reload(file);
    this.#failedFiles.delete(file);
    this.#writtenLengths.delete(file);
  }

  /** Removes the matching dirty writes to a file or cell, and returns them. */
  #take(stored: Stored, isTaken: (write: DirtyWrite) => boolean): DirtyWrite[] {
    const writes = this.#dirty.get(stored) ?? [];
    const left = writes.filter((write) => !isTaken(write));
    if (left.length === 0) this.#dirty.delete(stored);
    else this.#dirty.set(stored, left);
    this.length -= writes.length - left.length;
    return writes.filter(isTaken);
  }
}

/** Linux writes whole pages. So a write to a page that a failed sync has lost saves the rest of that page after all. */
function widenToPages(write: DirtyWrite): DirtyWrite {
  const start = write.index - (write.index % BLOCK_BYTES);
  const end = Math.ceil((write.index + (write.value as Uint8Array).length) / BLOCK_BYTES) * BLOCK_BYTES;
  return { ...write, index: start, value: (write.file as SimFile).pristine(start, end - start) };
}
