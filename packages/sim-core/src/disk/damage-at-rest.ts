/**
 * Damages durable data with flipped bits, unreadable sectors and misdirected writes. The original data is kept
 * underneath. Damage lasts until the data is rewritten or the fault that caused it ends.
 */
import type { RandomStream } from '../random/stream.ts';
import type { DamagedData } from '../trace/facts.ts';
import { SECTOR_BYTES } from './damage.ts';
import type { MisdirectedWrites } from './disk-conditions.ts';
import { otherSector } from './disk-gate.ts';
import {
  APPEND,
  CELL_WRITE,
  FILE_WRITE,
  replacedData,
  type PendingWrite,
  type PendingWrites,
} from './pending-writes.ts';
import type { SimCell } from './sim-cell.ts';
import type { SimDisk } from './sim-disk.ts';
import type { SimFile } from './sim-file.ts';
import type { SimLog } from './sim-log.ts';

/** Selects data by name prefix. If no prefix is given, the whole disk is selected. */
export interface Places {
  readonly cellPrefix?: string;
  readonly logPrefix?: string;
  readonly filePrefix?: string;
  /** Selects a log's last record, whose damage programs may mistake for a torn write. Default: false. */
  readonly hitsEnd?: boolean;
}

function withDefaults(places: Places): Places {
  const hasPrefix = (places.cellPrefix ?? places.logPrefix ?? places.filePrefix) !== undefined;
  return hasPrefix ? places : { cellPrefix: '', logPrefix: '', filePrefix: '' };
}

/** Picks a random item on the disk whose name matches `places`. Skips logs and files without durable data. */
function pickData(
  disk: SimDisk,
  places: Places,
  stream: RandomStream,
): { cell?: SimCell; log?: SimLog; file?: SimFile } {
  const { cellPrefix, logPrefix, filePrefix } = withDefaults(places);
  const isIn = (prefix: string | undefined, name: string): boolean => prefix !== undefined && name.startsWith(prefix);
  const cells = cellPrefix === undefined ? [] : disk.cellsWithPrefix(cellPrefix);
  const logs = disk
    .allLogs()
    .filter((log) => isIn(logPrefix, log.name) && log.durableLastIndex >= log.durableFirstIndex);
  const files = disk.allFiles().filter((file) => isIn(filePrefix, file.name) && file.durableLength > 0);
  const all = [...cells.map((cell) => ({ cell })), ...logs.map((log) => ({ log })), ...files.map((file) => ({ file }))];
  return all.length === 0 ? {} : all[stream.int(0, all.length - 1)]!;
}

/** Damages the cell, or a record of the log. Returns undefined if there is neither. */
function damageValue(
  { cell, log }: ReturnType<typeof pickData>,
  { hitsEnd }: Places,
  damage: { readonly label: string; readonly code: 'EIO' | 'ECORRUPT' },
  stream: RandomStream,
): DamagedData | undefined {
  cell?.damage({ ...damage, value: undefined });
  if (log === undefined) return cell && { name: cell.name };
  const index = hitsEnd === true ? log.durableLastIndex : stream.int(log.durableFirstIndex, log.durableLastIndex);
  log.damage({ ...damage, index });
  return { name: log.name, index };
}

/** Makes a random log record, stored value or file sector unreadable. Returns undefined if nothing matches `places`. */
export function loseSector(
  disk: SimDisk,
  places: Places,
  label: string,
  stream: RandomStream,
): DamagedData | undefined {
  const { file, ...value } = pickData(disk, places, stream);
  if (file === undefined) return damageValue(value, places, { label, code: 'EIO' }, stream);
  const offset = stream.int(0, Math.ceil(file.durableLength / SECTOR_BYTES) - 1) * SECTOR_BYTES;
  file.damage({ label, offset, length: Math.min(SECTOR_BYTES, file.durableLength - offset), bytes: null });
  return { name: file.name, offset };
}

/** Corrupts a random log record, stored value or file byte. Returns undefined if nothing matches `places`. */
export function flipBit(disk: SimDisk, places: Places, label: string, stream: RandomStream): DamagedData | undefined {
  if (disk.external !== null) {
    const { filePrefix } = withDefaults(places);
    return filePrefix === undefined ? undefined : disk.external.files.flipBit(filePrefix, stream.next() >>> 0, label);
  }
  const { file, ...value } = pickData(disk, places, stream);
  if (file === undefined) return damageValue(value, places, { label, code: 'ECORRUPT' }, stream);
  const offset = stream.int(0, file.durableLength - 1);
  const bytes = file.pristineDurable(offset, 1);
  bytes[0] = bytes[0]! ^ (1 << stream.int(0, 7));
  file.damage({ label, offset, length: 1, bytes });
  return { name: file.name, offset };
}

/** Makes the oldest write durable, possibly at the wrong location. Returns whether it was misdirected. */
export function writeMisdirected(
  pending: PendingWrites,
  chances: readonly MisdirectedWrites[],
  disk: SimDisk,
  stream: RandomStream,
): boolean {
  const write = pending.at(0);
  const before = replacedData(write);
  pending.makeOldestDurable();
  const hit = chances.find(({ ppm, prefix }) => write.file.name.startsWith(prefix) && stream.chance(ppm));
  return hit !== undefined && misdirect(write, before, disk, hit.label, stream);
}

/**
 * Moves a write that just became durable to another record, cell or sector. The intended location reverts to `before`.
 * Returns false if there is nowhere else to put the write.
 */
function misdirect(write: PendingWrite, before: unknown, disk: SimDisk, label: string, stream: RandomStream): boolean {
  if (write.kind === APPEND) {
    const log = write.file as SimLog;
    const index = log.durableLastIndex;
    if (index === log.durableFirstIndex) return false;
    log.damage({ label, index, code: 'ECORRUPT' });
    log.damage({ label, index: stream.int(log.durableFirstIndex, index - 1), code: 'ECORRUPT' });
    return true;
  }
  if (write.kind === CELL_WRITE && write.value !== undefined) {
    const cell = write.file as SimCell;
    const others = disk.cellsWithPrefix('').filter((other) => other !== cell);
    if (others.length === 0) return false;
    stream.pick(others).damage({ label, value: write.value, code: null });
    cell.damage(
      before === undefined ? { label, value: undefined, code: 'ECORRUPT' } : { label, value: before, code: null },
    );
    return true;
  }
  if (write.kind !== FILE_WRITE) return false;
  const file = write.file as SimFile;
  const bytes = write.value as Uint8Array;
  const sectors = Math.ceil(file.durableLength / SECTOR_BYTES);
  if (sectors < 2 || bytes.length === 0) return false;
  const elsewhere = otherSector(write.index, sectors, stream);
  const length = Math.max(0, Math.min(bytes.length, file.durableLength - elsewhere));
  file.damage({ label, offset: write.index, length: bytes.length, bytes: before as Uint8Array });
  if (length > 0) file.damage({ label, offset: elsewhere, length, bytes: bytes.slice(0, length) });
  return true;
}
