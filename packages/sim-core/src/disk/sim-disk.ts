/**
 * A node's disk, with a page cache and a durable image. A power loss discards the cache. A killed process leaves both
 * intact. One sync runs at a time and covers all writes made before it started (group commit).
 *
 * The model focuses on which data survives. It leaves out:
 *
 * - Background writeback. Writes stay unsynced indefinitely, so a missing sync is caught quickly. Each power loss
 *   decides which of them survive (`survivors.ts`).
 * - Per-file syncs for state machines. Their syncs cover the whole disk, so a single counter tracks what is durable.
 *   Node.js processes sync one file at a time, through `page-cache.ts`.
 * - Read and write latency, because handlers cannot block. Everything fits in the cache. Only syncs and `File.prefetch`
 *   take time, and on a healthy disk their duration does not depend on the amount of data.
 * - Block layout and capacity, since programs see neither on a healthy disk. Faults damage records, cells and file
 *   sectors directly, and `disk-full` sets a capacity.
 *
 * Writes are numbered. A write is durable once `durableCount` has reached its number.
 */
import { estimateBytes } from '../plain-data/estimate-bytes.ts';
import { DELAY, type DelayShape } from '../random/delay.ts';
import type { Stream } from '../random/stream.ts';
import * as s from '../validation/schema.ts';
import type { Survivors } from '../values/survivors.ts';
import { SECOND, WIDEST_SPREAD, type Micros } from '../values/time.ts';
import { DiskConditions } from './disk-conditions.ts';
import { bytesOf, DiskGate } from './disk-gate.ts';
import type { DiskOwner } from './disk-owner.ts';
import type { Cell, Disk, File, Log } from './disk.ts';
import { DurableImage } from './durable-image.ts';
import { ExternalDisk, type ExternalFiles } from './external-files.ts';
import { SimPageCache, type PageCache } from './page-cache.ts';
import {
  CELL_WRITE,
  FILE_REMOVE,
  FILE_TRUNCATE,
  FILE_WRITE,
  PendingWrites,
  type PendingWrite,
  type Stored,
} from './pending-writes.ts';
import { writeBackPartially } from './power-loss.ts';
import { ReadTimer } from './read-timer.ts';
import { SimCell, type CellSave } from './sim-cell.ts';
import { SimFile, type FileSave } from './sim-file.ts';
import { SimLog, type LogSave } from './sim-log.ts';
import { DONE, drawSyncOutcome, FAILED_AND_REVERTED, LIE, loseWrites, writeBack } from './sync-outcome.ts';
import { SyncTimer } from './sync-timer.ts';

/** A disk's contents as plain data. */
export interface DiskImage {
  readonly logs: readonly (readonly [string, LogSave])[];
  readonly cells: readonly (readonly [string, CellSave])[];
  readonly files: readonly (readonly [string, FileSave])[];
}

/** The part of a disk that is needed to copy its files while the node is down. */
export interface StoppedDisk {
  save(): DiskImage;
  usePageCache(): Pick<PageCache, 'evictLostData'>;
}

export class SimDisk implements Disk {
  writtenCount = 0;
  durableCount = 0;
  /** Extra sync latency from active `slow-disk` faults. */
  extraSyncMicros: Micros = 0;
  /**
   * Extra sync latency from `crash-callee` faults. Checkpoints omit it, because these faults only occur in runs with
   * connections, which can't be checkpointed.
   */
  heldSyncMicros: Micros = 0;
  /** The effects of active faults, or null if the disk is healthy. */
  conditions: DiskConditions | null = null;
  /** Number of power losses so far. Used to discard sync completions that were scheduled before the last one. */
  powerLossCount = 0;
  /** Set if the node also has files outside the simulation. */
  external: ExternalDisk | null = null;
  readonly syncTimer: SyncTimer;
  readonly readTimer: ReadTimer;
  readonly #owner: DiskOwner;
  readonly #options: DiskOptions;
  readonly #stream: Stream;
  readonly gate: DiskGate;
  readonly #logs = new Map<string, SimLog>();
  readonly #cells = new Map<string, SimCell>();
  readonly #files = new Map<string, SimFile>();
  /** A read-only view of the data that would survive a power loss, for checks. */
  readonly durable = new DurableImage(this.#logs, this.#cells, this.#files);
  /** Caches the last lookup, because programs use the same log and cell repeatedly. */
  #recentLog: SimLog | undefined = undefined;
  #recentCell: SimCell | undefined = undefined;
  readonly #pending = new PendingWrites();
  /** Set if the program syncs one file at a time. Writes then only reach `#pending` once it asks for them. */
  #pageCache: SimPageCache | null = null;
  /** Sequence number of the last write covered by the current sync, or -1 if no sync is in progress. */
  #syncCovers = -1;
  /** Sequence number of the last write that a sync was requested for. */
  #syncWanted = 0;
  /** Sequence number of the last write whose sync has ended, successfully or not. */
  #endedCount = 0;
  /** Whether a sync failed and the program has not been notified yet, for example because it is paused. */
  #hasUnreportedFailure = false;
  /** Size of the cached data, or -1 if it must be computed. */
  #usedBytes = -1;
  /** Earlier durable states, by the label of the `rollback-disk` fault that will restore them. */
  #images = new Map<string, DiskImage>();

  constructor(owner: DiskOwner, options: DiskOptions, stream: Stream) {
    s.checkValue(options, DISK_OPTIONS, 'disk');
    this.#owner = owner;
    this.#options = options;
    this.#stream = stream;
    this.gate = new DiskGate(this, owner);
    this.syncTimer = new SyncTimer(owner);
    this.readTimer = new ReadTimer(owner, options.readDelay);
  }

  log<Record>(name: string): Log<Record> {
    if (this.#recentLog !== undefined && this.#recentLog.name === name) return this.#recentLog as Log<Record>;
    let log = this.#logs.get(name);
    if (log === undefined) {
      log = new SimLog(name, this);
      this.#logs.set(name, log);
    }
    this.#recentLog = log;
    return log as Log<Record>;
  }

  cell<Value>(name: string): Cell<Value> {
    if (this.#recentCell !== undefined && this.#recentCell.name === name) return this.#recentCell as Cell<Value>;
    let cell = this.#cells.get(name);
    if (cell === undefined) {
      cell = new SimCell(name, this);
      this.#cells.set(name, cell);
    }
    this.#recentCell = cell;
    return cell as Cell<Value>;
  }

  file(name: string): File {
    let file = this.#files.get(name);
    if (file === undefined) {
      file = new SimFile(name, this);
      this.#files.set(name, file);
    }
    return file;
  }

  cellNames(): readonly string[] {
    return namesOf(this.#cells);
  }

  fileNames(): readonly string[] {
    return namesOf(this.#files);
  }

  freeBytes(): number {
    const capacityBytes = this.conditions?.capacityBytes ?? Infinity;
    return capacityBytes === Infinity ? Number.MAX_SAFE_INTEGER : Math.max(0, capacityBytes - this.usedBytes);
  }

  sync(): void {
    if (this.#pending.length === 0) return;
    this.#syncWanted = this.writtenCount;
    if (this.#syncCovers < 0) this.#startSync();
  }

  barrier(): void {
    this.#pending.addBarrier();
  }

  attachFiles(files: ExternalFiles): ExternalDisk {
    this.external = new ExternalDisk(files, this, this.#owner);
    return this.external;
  }

  /** From now on, a sync only covers the writes that the returned page cache has handed to the disk. */
  usePageCache(): PageCache {
    this.#pageCache ??= new SimPageCache(this, this.#owner);
    return this.#pageCache;
  }

  /** Starts a sync of everything, including dirty writes in the page cache. */
  syncEverything(): void {
    this.#pageCache?.writeBackAll();
    this.sync();
  }

  /**
   * Completes the syncs that a process has run ahead of. A call such as `fsyncSync` returns before its sync ends, and
   * puts a barrier behind it. Call this when the process shows that it got past them, in a way that can't be delayed.
   */
  finishBlockingSyncs(): void {
    if (this.#pageCache === null || this.isClean || !this.#pending.hasBarrier) return;
    if (this.conditions === null || drawSyncOutcome(this.conditions, this.#owner, false) === DONE)
      this.makeAllDurable();
    this.durableCount = this.writtenCount;
    this.#endedCount = this.writtenCount;
  }

  /** How long a program stays down after it exits or is stopped by a disk error. */
  get restartMicros(): Micros {
    return this.#options.restartMicros ?? SECOND;
  }

  /** Makes the writes that a sync would cover durable immediately, such as the scenario's initial data. */
  makeAllDurable(): void {
    writeBack(this.#pending, 0, this, this.#owner);
    this.#pending.tidy();
    this.durableCount = this.writtenCount;
    this.#endedCount = this.writtenCount;
  }

  /** Whether all writes are durable, as far as the program knows. Dirty writes in the page cache don't count. */
  get isClean(): boolean {
    return this.writtenCount === this.durableCount;
  }

  /** Like `writtenCount`, but includes dirty writes. */
  get changeCount(): number {
    return this.writtenCount + (this.#pageCache?.length ?? 0);
  }

  get hasUnsyncedChanges(): boolean {
    return this.changeCount !== this.durableCount;
  }

  /** Returns the writes that a power loss could undo. Dirty writes come last. */
  listUnsynced(): PendingWrite[] {
    return [...this.#pending.all(), ...(this.#pageCache?.all() ?? [])];
  }

  #startSync(): void {
    this.#syncCovers = this.#syncWanted;
    const { syncMinMicros, syncMaxMicros } = this.#options;
    const latency = this.#stream.int(syncMinMicros, syncMaxMicros) + this.extraSyncMicros + this.heldSyncMicros;
    if (this.extraSyncMicros > 0) this.#owner.hadEffect('slow-disk');
    const tie = this.#stream.next() >>> 12;
    if (this.conditions === null) this.#owner.scheduleSyncEnd(latency, tie);
    else this.syncTimer.start(latency, tie, this.conditions);
  }

  /** Resumes delayed reads and syncs after the fault that blocked them ends. */
  resume(nowMicros: Micros): void {
    this.readTimer.resume(this.conditions);
    this.syncTimer.resume(nowMicros, this.conditions, this.#syncCovers >= 0);
  }

  /**
   * Completes the sync in progress and starts the next one if requested. Returns false if the sync failed. `mustFail`
   * is for a `call-fault`. It also reverts the cache, so that a program that stops recovers from what was saved.
   */
  endSync(mustFail = false): boolean {
    // The page cache decides whether a sync fails when it starts, because a blocking call has to throw right away.
    const canFail = this.#pageCache === null;
    const drawn = this.conditions === null ? DONE : drawSyncOutcome(this.conditions, this.#owner, canFail);
    const outcome = mustFail ? FAILED_AND_REVERTED : drawn;
    const left = this.writtenCount - this.#syncCovers;
    if (outcome === DONE) writeBack(this.#pending, left, this, this.#owner);
    else if (outcome !== LIE) this.#lose(left, outcome === FAILED_AND_REVERTED || this.#pending.hasBarrier);
    this.#pending.tidy();
    const isFailed = outcome !== DONE && outcome !== LIE;
    if (this.#syncCovers > this.#endedCount) this.#endedCount = this.#syncCovers;
    if (isFailed) this.#hasUnreportedFailure = true;
    if (!this.#hasUnreportedFailure) this.durableCount = this.#endedCount;
    this.#syncCovers = -1;
    if (this.#syncWanted > this.#endedCount) this.#startSync();
    return !isFailed;
  }

  /** Stops waiting for the writes that a failed sync lost. Call this once the program is notified or dies. */
  markFailureReported(): void {
    if (!this.#hasUnreportedFailure) return;
    this.#hasUnreportedFailure = false;
    this.durableCount = this.#endedCount;
  }

  /** Discards a failed sync's writes. `revertsCache` also resets the page cache, which discards all later writes. */
  #lose(left: number, revertsCache: boolean): void {
    if (!revertsCache) return loseWrites(this.#pending, left);
    this.#pending.clear();
    this.#syncCovers = this.writtenCount;
    this.#syncWanted = this.writtenCount;
    this.#revertCache();
  }

  // Called by logs, cells and files.

  seal<T>(value: T): T {
    return this.#owner.seal(value);
  }

  isSeenByProgram(): boolean {
    return this.#owner.isSeenByProgram();
  }

  admitWriteOf(file: Stored, value: unknown, replaced: unknown): void {
    this.admitWrite(file, estimateBytes(value) - (replaced === undefined ? 0 : estimateBytes(replaced)));
  }

  /** Throws DiskError if the write fails. `addedBytes` is 0 if the change in size is unknown. */
  admitWrite(file: Stored, addedBytes: number): void {
    this.gate.admitWrite(file, addedBytes, this.conditions as DiskConditions);
    if (addedBytes === 0) this.#usedBytes = -1;
    else if (this.#usedBytes >= 0) this.#usedBytes += addedBytes;
  }

  /** The estimated size of the disk's contents, including unsynced writes. */
  get usedBytes(): number {
    if (this.#usedBytes < 0) this.#usedBytes = bytesOf(this.#logs.values(), this.#cells.values(), this.#files.values());
    return this.#usedBytes;
  }

  /** Moves the cell to the end, so that cells are ordered by their first write, not by their first lookup. */
  noteCellCreated(cell: SimCell): void {
    this.#cells.delete(cell.name);
    this.#cells.set(cell.name, cell);
  }

  noteFileCreated(file: SimFile): void {
    this.#files.delete(file.name);
    this.#files.set(file.name, file);
  }

  /** Adds a write to the list of unsynced writes. The caller has already applied it to the page cache. */
  note(kind: number, file: Stored, index: number, value: unknown): void {
    if (this.#pageCache !== null) return this.#pageCache.add(kind, file, index, value);
    this.#pending.add(kind, file, index, value);
    this.writtenCount += 1;
  }

  /** Takes over writes from the page cache, so that the next sync covers them. */
  submit(writes: readonly PendingWrite[]): void {
    for (const { kind, file, index, value } of writes) this.#pending.add(kind, file, index, value);
    this.writtenCount += writes.length;
  }

  /** Rebuilds a file's cached bytes from the durable ones and its unsynced writes. */
  reload(file: SimFile): void {
    file.reload(this.listUnsynced().filter((write) => write.file === file));
    this.#usedBytes = -1;
  }

  /** Discards the cache. Unsynced writes are lost, except for those that `survives` keeps. */
  losePower(survives: Survivors = 'nothing'): void {
    this.#pageCache?.writeBackAll();
    this.#pageCache?.clear();
    if (survives !== 'nothing' && this.#pending.length > 0)
      writeBackPartially(this.#pending, survives, this.#owner.stream('power-loss'));
    this.powerLossCount += 1;
    this.readTimer.clear();
    this.#revertCache();
    this.#pending.clear();
    this.#syncCovers = -1;
    this.syncTimer.clear();
    this.markFailureReported();
    this.writtenCount = this.durableCount;
    this.#syncWanted = this.durableCount;
  }

  /** Handles a process kill. The cache and the current sync survive, but any queued sync is canceled. */
  killProcess(): void {
    this.finishBlockingSyncs();
    this.readTimer.clear();
    this.markFailureReported();
    this.#syncWanted = this.#syncCovers >= 0 ? this.#syncCovers : this.durableCount;
  }

  #allStored(): Stored[] {
    return [...this.#logs.values(), ...this.#cells.values(), ...this.#files.values()];
  }

  #revertCache(): void {
    for (const stored of this.#allStored()) stored.losePower();
    this.#usedBytes = -1;
  }

  /** Erases the disk. A sync in progress still reports success, although its data is lost. */
  wipe(): void {
    this.#usedBytes = -1;
    for (const stored of this.#allStored()) stored.wipe();
    this.external?.files.wipe();
    this.#pageCache?.clear();
    this.#pending.clear();
    this.durableCount = this.writtenCount;
    this.#endedCount = this.writtenCount;
    this.#syncWanted = this.writtenCount;
  }

  /** Resets the disk to healthy behavior. Data that is already corrupt stays corrupt. */
  restore(): void {
    this.extraSyncMicros = 0;
    this.conditions = null;
    // A healthy disk does not track its size.
    this.#usedBytes = -1;
  }

  /** Returns the disk conditions, creating them if needed, so that a fault can add its effects. */
  addConditions(): DiskConditions {
    this.conditions ??= new DiskConditions();
    return this.conditions;
  }

  /** Removes the damage caused by one fault. */
  repair(label: string): void {
    this.external?.files.repair(label);
    for (const stored of this.#allStored()) stored.repair(label);
  }

  /** Saves the synced data for `rollBack`, without corruption. Lost and torn log records stay unreadable. */
  takeImage(label: string): void {
    this.#images.set(label, {
      logs: Array.from(this.#logs, ([name, log]) => [name, log.durableSave()]),
      cells: Array.from(this.#cells, ([name, cell]) => [name, cell.durableSave()]),
      files: Array.from(this.#files, ([name, file]) => [name, file.durableSave()]),
    });
  }

  /** Replaces the disk's contents with the image saved by `takeImage`. Returns false if there is no such image. */
  rollBack(label: string): boolean {
    const image = this.#images.get(label);
    if (image === undefined) return false;
    this.#images.delete(label);
    this.wipe();
    this.#loadFiles(image);
    return true;
  }

  /** The existing cells (named values on the disk) whose names have this prefix, in the order of their first write. */
  cellsWithPrefix(prefix: string): SimCell[] {
    return [...this.#cells.values()].filter((cell) => cell.name.startsWith(prefix) && cell.exists);
  }

  allLogs(): SimLog[] {
    return [...this.#logs.values()];
  }

  allFiles(): SimFile[] {
    return [...this.#files.values()];
  }

  save() {
    return {
      writtenCount: this.changeCount,
      durableCount: this.durableCount,
      powerLossCount: this.powerLossCount,
      syncCovers: this.#syncCovers,
      syncWanted: this.#syncWanted,
      endedCount: this.#endedCount,
      hasUnreportedFailure: this.#hasUnreportedFailure,
      syncTimer: this.syncTimer.save(),
      stalledReads: this.readTimer.save(),
      logs: Array.from(this.#logs, ([name, log]) => [name, log.save()] as const),
      cells: Array.from(this.#cells, ([name, cell]) => [name, cell.save()] as const),
      files: Array.from(this.#files, ([name, file]) => [name, file.save()] as const),
      pending: this.listUnsynced().map((write) => ({ ...write, file: write.file.name })),
      images: [...this.#images],
    };
  }

  load(saved: ReturnType<SimDisk['save']>): void {
    this.#logs.clear();
    this.#cells.clear();
    this.#files.clear();
    this.#recentLog = undefined;
    this.#recentCell = undefined;
    this.durable.forgetRecent();
    this.#usedBytes = -1;
    this.#loadFiles(saved);
    this.#pending.clear();
    for (const { kind, file, index, value, isBarrier } of saved.pending) {
      this.#pending.add(kind, this.#storedFor(kind, file), index, value);
      if (isBarrier) this.#pending.addBarrier();
    }
    this.writtenCount = saved.writtenCount;
    this.durableCount = saved.durableCount;
    this.powerLossCount = saved.powerLossCount;
    this.#syncCovers = saved.syncCovers;
    this.#syncWanted = saved.syncWanted;
    this.#endedCount = saved.endedCount;
    this.#hasUnreportedFailure = saved.hasUnreportedFailure;
    this.syncTimer.load(saved.syncTimer);
    this.readTimer.load(saved.stalledReads);
    this.#images = new Map(saved.images);
  }

  #loadFiles(image: DiskImage): void {
    for (const [name, log] of image.logs) (this.log(name) as SimLog).load(log);
    for (const [name, cell] of image.cells) (this.cell(name) as SimCell).load(cell);
    for (const [name, file] of image.files) (this.file(name) as SimFile).load(file);
  }

  #storedFor(kind: number, name: string): Stored {
    if (kind === CELL_WRITE) return this.cell(name) as SimCell;
    if (kind === FILE_WRITE || kind === FILE_TRUNCATE || kind === FILE_REMOVE) return this.file(name) as SimFile;
    return this.log(name) as SimLog;
  }
}

function namesOf(stored: ReadonlyMap<string, SimCell | SimFile>): string[] {
  const names: string[] = [];
  for (const [name, each] of stored) if (each.exists) names.push(name);
  return names;
}

export interface DiskOptions {
  /** The minimum sync latency. Each sync takes a uniformly random time between this and `syncMaxMicros`. */
  readonly syncMinMicros: Micros;
  readonly syncMaxMicros: Micros;
  /** Duration of `File.prefetch`. Default: 50 to 150 microseconds. Other reads take no time. */
  readonly readDelay?: DelayShape;
  /** Delay before restarting a program that exited or hit an uncaught disk error. Default: 1 second. */
  readonly restartMicros?: Micros;
}

const DISK_FIELDS = s.fields(
  { syncMinMicros: s.micros, syncMaxMicros: s.micros },
  { readDelay: DELAY, restartMicros: s.micros },
);
export const DISK_OPTIONS = s.ordered(DISK_FIELDS, 'syncMinMicros', 'syncMaxMicros', WIDEST_SPREAD);
