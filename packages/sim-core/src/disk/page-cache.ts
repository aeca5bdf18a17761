/**
 * Holds a node's writes until the program syncs the file that they belong to. A runtime that simulates a file system
 * uses this to sync one file at a time. State machines don't, because their syncs cover the whole disk.
 *
 * As on Linux, a write is first *dirty*. Writeback hands it to the disk, and the disk's next sync makes it durable.
 * Dirty writes don't count for `sendWhenDurable` and `whenDurable`, so neither syncs anything on the program's behalf.
 */
import type { DiskOwner } from './disk-owner.ts';
import { FILE_WRITE, type PendingWrite, type Stored } from './pending-writes.ts';
import type { SimCell } from './sim-cell.ts';
import type { SimDisk } from './sim-disk.ts';
import type { SimFile } from './sim-file.ts';
import { drawSyncFailure } from './sync-outcome.ts';

export interface PageCache {
  /** Hands a file's dirty writes to the disk. */
  writeBackFile(name: string): void;
  /** Hands a cell's dirty values to the disk, up to the last one that is covered. Returns whether that was all. */
  writeBackCell<Value>(name: string, isCovered: (value: Value) => boolean): boolean;
  /** Randomly decides whether a `sync-fails` fault hits a sync of this file. If so, the file's dirty data is lost. */
  drawSyncFailure(name: string): boolean;
  /** Loses a file's dirty data, as a failed sync does. Reads still return the data until the program ends. */
  failSync(name: string): void;
}

interface DirtyWrite extends PendingWrite {
  /** The write's position among all of the node's writes. */
  readonly number: number;
}

export class SimPageCache implements PageCache {
  /** The number of dirty writes. */
  length = 0;
  readonly #disk: SimDisk;
  readonly #owner: DiskOwner;
  /** The dirty writes to each file and cell, oldest first. */
  readonly #dirty = new Map<Stored, DirtyWrite[]>();
  /** The files to evict from the cache when the program ends. */
  readonly #failedFiles = new Set<SimFile>();
  #nextNumber = 0;

  constructor(disk: SimDisk, owner: DiskOwner) {
    this.#disk = disk;
    this.#owner = owner;
  }

  add(kind: number, file: Stored, index: number, value: unknown): void {
    const write = { kind, file, index, value, isBarrier: false, number: this.#nextNumber };
    this.#nextNumber += 1;
    this.length += 1;
    const writes = this.#dirty.get(file);
    if (writes === undefined) this.#dirty.set(file, [write]);
    else writes.push(write);
  }

  /** Returns the dirty writes, oldest first. */
  all(): PendingWrite[] {
    return [...this.#dirty.values()].flat().sort((left, right) => left.number - right.number);
  }

  writeBackFile(name: string): void {
    this.#disk.submit(this.#take(this.#disk.file(name) as SimFile, () => true));
  }

  writeBackCell<Value>(name: string, isCovered: (value: Value) => boolean): boolean {
    const cell = this.#disk.cell(name) as SimCell;
    const last = this.#dirty.get(cell)?.findLast(({ value }) => isCovered(value as Value));
    if (last !== undefined) this.#disk.submit(this.#take(cell, ({ number }) => number <= last.number));
    return !this.#dirty.has(cell);
  }

  writeBackAll(): void {
    this.#disk.submit(this.all());
    this.clear();
  }

  drawSyncFailure(name: string): boolean {
    const { conditions } = this.#disk;
    const failure = conditions === null ? undefined : drawSyncFailure(conditions, this.#owner);
    if (failure === undefined) return false;
    const file = this.#loseData(name);
    if (failure.revertsCache) this.#evict(file);
    return true;
  }

  failSync(name: string): void {
    this.#failedFiles.add(this.#loseData(name));
  }

  /** Evicts the pages that `failSync` lost, so that a program that stops on the error restarts from what was saved. */
  onProgramEnd(): void {
    for (const file of this.#failedFiles) this.#evict(file);
    this.#failedFiles.clear();
  }

  /** Forgets all dirty writes. */
  clear(): void {
    this.#dirty.clear();
    this.length = 0;
  }

  /**
   * Linux marks pages as clean even if writing them failed, so no later sync saves them (Rebello et al., Can
   * Applications Recover from fsync Failures?, USENIX ATC 2020).
   */
  #loseData(name: string): SimFile {
    const file = this.#disk.file(name) as SimFile;
    this.#take(file, ({ kind }) => kind === FILE_WRITE);
    return file;
  }

  #evict(file: SimFile): void {
    file.reload(this.#disk.listUnsynced().filter((write) => write.file === file));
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
