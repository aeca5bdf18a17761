/**
 * Applies faults to a program's individual reads and writes: I/O errors, misdirected reads and a full disk. Reads made
 * by checks are unaffected. A healthy disk only uses `admitCall`.
 */
import { estimateBytes } from '../plain-data/estimate-bytes.ts';
import type { RandomStream } from '../random/stream.ts';
import type { DiskMethod, Interference } from '../values/calls.ts';
import { SECTOR_BYTES } from './damage.ts';
import type { DiskConditions, OperationChance } from './disk-conditions.ts';
import { DiskError } from './disk-error.ts';
import type { DiskOwner } from './disk-owner.ts';
import type { Stored } from './pending-writes.ts';
import type { SimCell } from './sim-cell.ts';
import type { SimDisk } from './sim-disk.ts';
import type { SimFile } from './sim-file.ts';
import type { SimLog } from './sim-log.ts';

export class DiskGate {
  /** Whether any `call-fault` is active. */
  watchesCalls = false;
  readonly #disk: SimDisk;
  readonly #owner: DiskOwner;

  constructor(disk: SimDisk, owner: DiskOwner) {
    this.#disk = disk;
    this.#owner = owner;
  }

  /** Throws DiskError if the read fails. */
  admitLogRead(log: SimLog, index: number, conditions: DiskConditions): void {
    if (!this.#owner.isSeenByProgram()) return;
    this.#refuseReads(log, conditions);
    if (log.lastIndex > log.firstIndex && this.#hits(conditions.misdirectedReads, log.name, 'misdirected-read')) {
      // The checksum covers the index, so the log detects the wrong record.
      throw new DiskError('ECORRUPT', 'read', `${log.subject}, record ${index}`);
    }
  }

  /** Returns `cell`, or another cell if a fault misdirects the read. Throws DiskError if the read fails. */
  admitCellRead(cell: SimCell, conditions: DiskConditions): SimCell {
    if (!this.#owner.isSeenByProgram()) return cell;
    this.#refuseReads(cell, conditions);
    if (conditions.misdirectedReads.length === 0) return cell;
    const others = this.#disk.cellsWithPrefix('').filter((other) => other !== cell);
    if (others.length === 0 || !this.#hits(conditions.misdirectedReads, cell.name, 'misdirected-read')) return cell;
    return this.#owner.stream('misdirected-read').pick(others);
  }

  /** Returns the offset to read, which is in another sector if the read is misdirected. May throw DiskError. */
  admitFileRead(file: SimFile, offset: number, conditions: DiskConditions): number {
    if (!this.#owner.isSeenByProgram()) return offset;
    this.#refuseReads(file, conditions);
    const sectors = Math.ceil(file.length / SECTOR_BYTES);
    if (sectors < 2 || !this.#hits(conditions.misdirectedReads, file.name, 'misdirected-read')) return offset;
    return otherSector(offset, sectors, this.#owner.stream('misdirected-read'));
  }

  /** Randomly decides whether a `disk-errors` fault makes an operation on this log, cell or file fail. */
  drawError(operation: 'read' | 'write', name: string, { errors }: DiskConditions): boolean {
    return this.#hits(errors[operation], name, 'disk-errors', `${operation}-errors`);
  }

  #refuseReads(file: Stored, conditions: DiskConditions): void {
    if (this.drawError('read', file.name, conditions)) throw new DiskError('EIO', 'read', file.subject);
  }

  /** Throws DiskError if the write fails. */
  admitWrite(file: Stored, addedBytes: number, conditions: DiskConditions): void {
    if (this.drawError('write', file.name, conditions)) throw new DiskError('EIO', 'write', file.subject);
    if (addedBytes <= 0 || conditions.capacityBytes === Infinity) return;
    const freeBytes = this.#disk.freeBytes();
    if (addedBytes <= freeBytes) return;
    this.#owner.hadEffect('disk-full');
    throw new DiskError('ENOSPC', 'write', file.subject, freeBytes);
  }

  /**
   * Applies any `call-fault` to a state machine's write. Throws DiskError if the write fails. If the fault stops the
   * node instead, returns it, and the caller must call `stopCaller` after the write.
   */
  admitCall(method: DiskMethod, file: Stored): Interference | undefined {
    // V8 only inlines a write if this is short.
    return this.watchesCalls ? this.#interceptCall(method, file) : undefined;
  }

  #interceptCall(method: DiskMethod, file: Stored): Interference | undefined {
    const interference = this.#owner.beginCall(method, file.name);
    if (interference === undefined) return undefined;
    if (interference.action === 'fail') throw new DiskError('EIO', 'write', file.subject);
    if (interference.action === 'cut-write') throw new DiskError('ENOSPC', 'write', file.subject, 0);
    return interference;
  }

  /** Decides whether any fault hits an operation. Each matching fault uses a random number, even if another has hit. */
  #hits(chances: readonly OperationChance[], name: string, kind: string, stream = kind): boolean {
    let isHit = false;
    for (const { ppm, prefix } of chances) {
      if (name.startsWith(prefix) && this.#owner.stream(stream).chance(ppm)) isHit = true;
    }
    if (isHit) this.#owner.hadEffect(kind);
    return isHit;
  }
}

/** Returns the same offset within another sector of the file. */
export function otherSector(offset: number, sectors: number, stream: RandomStream): number {
  const own = Math.floor(offset / SECTOR_BYTES);
  const other = stream.int(0, sectors - 2);
  return (other < own ? other : other + 1) * SECTOR_BYTES + (offset % SECTOR_BYTES);
}

/** Returns the total size of a disk's contents in bytes, including unsynced writes. */
export function bytesOf(logs: Iterable<SimLog>, cells: Iterable<SimCell>, files: Iterable<SimFile>): number {
  let bytes = 0;
  for (const log of logs) for (const record of log.records) bytes += estimateBytes(record);
  for (const cell of cells) if (cell.exists) bytes += estimateBytes(cell.pristine);
  for (const file of files) bytes += file.length;
  return bytes;
}
