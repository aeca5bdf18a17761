/**
 * The disk of a node, in a directory. Writes go to the page cache at once. Syncs run in the background, one at a time,
 * and each covers all writes before its start (group commit).
 */
import fs from 'node:fs';
import path from 'node:path';
import { DiskError, type Cell, type Disk, type File, type Log, type Typed } from '@barksim/sim-core';
import { FileStore } from './file-store.ts';
import { Journal } from './journal.ts';
import { withDiskErrors } from './system-calls.ts';
import { ValueStore, type StoredChange } from './value-store.ts';

const DEFAULT_SEGMENT_BYTES = 16 * 2 ** 20;
/** Time from a write until the disk looks for garbage by itself. No sync may follow, and the segment may never fill. */
const SWEEP_DELAY_MILLIS = 5_000;
/** A smaller journal is not worth a new segment. */
const MIN_SWEPT_BYTES = 64 * 2 ** 10;

export interface DiskOwner {
  onPrefetched(timer: Typed): void;
  onSynced(seconds: number, bytes: number): void;
  /** The disk cannot continue. Open it again to recover. */
  onFailure(error: unknown): void;
}

export class RealDisk implements Disk {
  /** Bytes that were written and are not durable yet. */
  unsyncedBytes = 0;
  readonly #directory: string;
  readonly #owner: DiskOwner;
  readonly #journal: Journal<StoredChange>;
  readonly #values: ValueStore;
  readonly #files: FileStore;
  #writtenCount = 0;
  #wantedCount = 0;
  #durableCount = 0;
  readonly #awaiting: { readonly count: number; readonly release: () => void }[] = [];
  #syncing: Promise<void> | undefined;
  #isCollecting = false;
  #removal: Promise<void> | undefined;
  #sweepTimer: NodeJS.Timeout | undefined;
  #isStopped = false;

  /** Recovers from a crash. Everything that the disk then shows is durable. */
  constructor(directory: string, owner: DiskOwner, segmentBytes = DEFAULT_SEGMENT_BYTES) {
    const onWrite = (bytes: number): void => {
      this.#writtenCount += 1;
      this.unsyncedBytes += bytes;
      this.#scheduleSweep();
    };
    this.#directory = directory;
    this.#owner = owner;
    this.#journal = new Journal(path.join(directory, 'journal'), segmentBytes);
    this.#values = new ValueStore(this.#journal, onWrite);
    this.#files = new FileStore(path.join(directory, 'files'), {
      beforeFirstChange: (name) => this.#journal.append(['file', name]),
      onWrite,
      onPrefetched: (timer) => owner.onPrefetched(timer),
    });
    this.#journal.recover((change, place, wasSynced) => {
      this.#values.apply(change, place);
      if (change[0] === 'file' && !wasSynced) this.#files.recover(change[1]);
    });
    this.#journal.markSynced(this.#journal.end);
    this.#scheduleSweep();
  }

  log<Record>(name: string): Log<Record> {
    return this.#values.log(name);
  }

  cell<Value>(name: string): Cell<Value> {
    return this.#values.cell(name);
  }

  cellNames(): readonly string[] {
    return this.#values.cellNames();
  }

  file(name: string): File {
    return this.#files.file(name);
  }

  fileNames(): readonly string[] {
    return this.#files.names();
  }

  freeBytes(): number {
    const { bavail, bsize } = withDiskErrors('read', 'the free space', () => fs.statfsSync(this.#directory));
    return Math.min(bavail * bsize, Number.MAX_SAFE_INTEGER);
  }

  /** Grows with every change of a log or a cell. */
  get position(): number {
    return this.#journal.end;
  }

  /** Whether all writes are durable, and nothing awaits a sync. */
  get isClean(): boolean {
    return this.#durableCount === this.#writtenCount && this.#awaiting.length === 0;
  }

  sync(): void {
    this.#wantedCount = this.#writtenCount;
    if (!this.isClean) this.#syncing ??= this.#syncUntilDone().catch((error) => void this.#fail(error));
  }

  /** Blocks until earlier writes are durable. Operating systems have no other way to order writes to several files. */
  barrier(): void {
    if (this.isClean) return;
    try {
      this.#files.syncNow();
      this.#journal.syncNow();
    } catch (error) {
      throw this.#fail(error);
    }
  }

  /** Calls `release` once all earlier writes are durable: in the order of these calls, and never during one. */
  whenDurable(release: () => void): void {
    this.#awaiting.push({ count: this.#writtenCount, release });
    this.sync();
  }

  /** Does not sync, like the end of a process. */
  async close(): Promise<void> {
    this.#isStopped = true;
    clearTimeout(this.#sweepTimer);
    await this.#syncing;
    await this.#removal;
    this.#journal.close();
  }

  async #syncUntilDone(): Promise<void> {
    do {
      // The other events of this turn of the event loop join the group.
      await new Promise(setImmediate);
      if (this.#durableCount < this.#wantedCount && !this.#isStopped) await this.#syncGroup();
      for (let left = this.#awaiting.length; left > 0 && !this.#isStopped; left -= 1) {
        if (this.#awaiting[0]!.count > this.#durableCount) break;
        this.#awaiting.shift()!.release();
      }
      this.#collectGarbage();
    } while (!this.#isStopped && (this.#durableCount < this.#wantedCount || this.#awaiting.length > 0));
    this.#syncing = undefined;
  }

  async #syncGroup(): Promise<void> {
    const [count, bytes, position] = [this.#writtenCount, this.unsyncedBytes, this.#journal.end];
    const startedAtMillis = performance.now();
    await Promise.all([this.#journal.sync(), this.#files.sync()]);
    if (this.#isStopped) return;
    this.#journal.markSynced(position);
    this.#durableCount = count;
    this.unsyncedBytes -= bytes;
    this.#owner.onSynced((performance.now() - startedAtMillis) / 1_000, bytes);
  }

  get #isMostlyGarbage(): boolean {
    return this.#journal.bytes > 2 * this.#values.liveBytes;
  }

  #scheduleSweep(): void {
    this.#sweepTimer ??= setTimeout(() => this.#sweep(), SWEEP_DELAY_MILLIS).unref();
  }

  /** Collects garbage, including that of the newest segment. */
  #sweep(): void {
    this.#sweepTimer = undefined;
    if (this.#isStopped || !this.#isMostlyGarbage || this.#journal.bytes < MIN_SWEPT_BYTES) return;
    try {
      withDiskErrors('write', 'the journal', () => this.#journal.startSegment());
      this.#collectGarbage();
    } catch (error) {
      if (!(error instanceof DiskError && error.code === 'ENOSPC')) this.#fail(error);
    }
  }

  /** Removes the oldest segment while more than half of the journal is garbage. */
  #collectGarbage(): void {
    const end = this.#journal.oldestSegmentEnd;
    if (this.#isStopped || this.#isCollecting || end === undefined) return;
    if (!this.#isMostlyGarbage) return;
    try {
      withDiskErrors('write', 'the journal', () => this.#values.copyEntriesBefore(end));
    } catch (error) {
      // The next sync tries again. The program may have removed files by then.
      if (error instanceof DiskError && error.code === 'ENOSPC') return;
      throw error;
    }
    this.#isCollecting = true;
    this.whenDurable(() => {
      this.#removal = this.#removeSegment().catch((error) => void this.#fail(error));
    });
  }

  async #removeSegment(): Promise<void> {
    await this.#journal.removeOldestSegment();
    this.#isCollecting = false;
    this.#collectGarbage();
  }

  /** A failed sync is not repeated: the second one could report success for lost data. */
  #fail(cause: unknown): DiskError {
    const error = Object.assign(new DiskError('EIO', 'sync', 'the disk'), { cause });
    this.#isStopped = true;
    this.#owner.onFailure(error);
    return error;
  }
}
