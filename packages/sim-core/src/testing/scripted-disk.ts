/** A disk for tests of a single node. The test decides when writes become durable, and what goes wrong. */
import type { Cell, Disk, File, Log } from '../disk/disk.ts';
import { SimDisk } from '../disk/sim-disk.ts';
import type { SimFile } from '../disk/sim-file.ts';
import type { SimLog } from '../disk/sim-log.ts';
import { deepFreeze } from '../fingerprint/deep-freeze.ts';
import type { Typed } from '../values/ids.ts';
import { SeededStreams } from '../random/seeded-streams.ts';
import type { Micros } from '../values/time.ts';

/** A disk whose syncs end when the test says so. */
export class ScriptedDisk implements Disk {
  readonly #disk: SimDisk;

  /** `setTimer` sets a timer of the node, when it reads ahead. */
  constructor(setTimer: (timer: Typed, delay: Micros) => void) {
    const streams = new SeededStreams('scripted disk');
    const owner = {
      seal: <T>(value: T): T => deepFreeze(value),
      scheduleSyncEnd: () => undefined,
      scheduleReadEnd: setTimer,
      isSeenByProgram: () => true,
      stream: (kind: string) => streams.stream(kind),
      hadEffect: () => undefined,
    };
    this.#disk = new SimDisk(owner, { syncMinMicros: 1, syncMaxMicros: 1 }, streams.stream('disk'));
  }

  log<Record>(name: string): Log<Record> {
    return this.#disk.log(name);
  }

  cell<Value>(name: string): Cell<Value> {
    return this.#disk.cell(name);
  }

  cellNames(): readonly string[] {
    return this.#disk.cellNames();
  }

  file(name: string): File {
    return this.#disk.file(name);
  }

  fileNames(): readonly string[] {
    return this.#disk.fileNames();
  }

  freeBytes(): number {
    return this.#disk.freeBytes();
  }

  /** Does nothing. The test calls `endSync`. */
  sync(): void {}

  barrier(): void {
    this.#disk.barrier();
  }

  /** Whether all writes are durable. */
  get isClean(): boolean {
    return this.#disk.isClean;
  }

  /** Makes all writes durable. */
  endSync(): void {
    this.#disk.makeAllDurable();
  }

  /** Loses all writes since the last sync. Reads still return them until the power is lost. */
  failSync(): void {
    this.#disk.addConditions().syncFailures.push({ ppm: 1_000_000, revertsCache: false });
    this.#disk.sync();
    this.#disk.endSync();
    this.#disk.markFailureReported();
    this.#disk.restore();
  }

  /** Loses all writes since the last sync, as in a crash of the machine. */
  losePower(): void {
    this.#disk.losePower();
  }

  /** As `losePower`, but a random half of the writes survives, and another one is torn. */
  losePowerDuringSync(): void {
    const conditions = this.#disk.addConditions();
    conditions.scatterPpm = 500_000;
    conditions.tears = true;
    this.#disk.losePower();
    this.#disk.restore();
  }

  /** Writes that need more space fail with ENOSPC, until `makeSpace`. */
  fill(): void {
    this.#disk.addConditions().capacityBytes = 0;
  }

  makeSpace(): void {
    this.#disk.restore();
  }

  /** Reads of the first byte of a file fail with EIO, until it is written again. */
  damageFile(name: string): void {
    (this.#disk.file(name) as SimFile).damage({ label: 'scripted', offset: 0, length: 1, bytes: null });
  }

  /** Makes a record of a log unreadable, until it is written again. */
  damageRecord(log: string, index: number, code: 'ECORRUPT' | 'ETORN'): void {
    (this.#disk.log(log) as SimLog).damage({ label: 'scripted', index, code });
  }
}
