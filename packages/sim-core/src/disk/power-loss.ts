/**
 * Applies a power loss to a simulated disk's unsynced writes. `survivors.ts` decides which of them survive.
 * `docs/reference/disk-contract.md` has the sources of the rules.
 */
import type { RandomStream } from '../random/stream.ts';
import type { Survivors } from '../values/survivors.ts';
import { ByteImage } from './byte-image.ts';
import { SECTOR_BYTES } from './damage.ts';
import {
  APPEND,
  COMPACT,
  FILE_REMOVE,
  FILE_TRUNCATE,
  FILE_WRITE,
  REWRITE,
  TRUNCATE,
  type PendingWrite,
  type PendingWrites,
} from './pending-writes.ts';
import { applyToImage, SimFile } from './sim-file.ts';
import { NOT_WRITTEN, type SimLog } from './sim-log.ts';
import { drawSectors, drawSurvivals, KEPT, LOST, ONLY_LENGTH, type Change, type Survival } from './survivors.ts';

const REMOVALS: ReadonlySet<number> = new Set([TRUNCATE, COMPACT, FILE_REMOVE]);

/** Makes the surviving writes durable and discards the rest. */
export function writeBackPartially(pending: PendingWrites, survives: Survivors, stream: RandomStream): void {
  const writes = pending.all();
  const outcomes = drawSurvivals(writes.map(toChange), survives, stream);
  const cachedBytes = new CachedBytes();
  for (const [position, write] of writes.entries()) {
    const outcome = outcomes[position]!;
    const cached = cachedBytes.follow(write, outcome);
    if (outcome === LOST) {
      pending.dropOldest();
    } else if (cached !== undefined && write.kind === FILE_WRITE) {
      pending.dropOldest();
      writeSectors(write, cached, outcome, stream);
    } else if (outcome === KEPT) {
      pending.makeOldestDurable();
    } else {
      tearRecord(pending, write);
    }
  }
}

/**
 * Replays the page cache's view of each file, from the first change that doesn't survive. The disk gets whole sectors
 * from the cache, so a surviving write also saves the earlier writes to its sectors.
 */
class CachedBytes {
  readonly #images = new Map<SimFile, ByteImage>();

  /** Returns the file's cached bytes after the write, or undefined if they equal the durable ones. */
  follow(write: PendingWrite, outcome: Survival): ByteImage | undefined {
    const { file } = write;
    if (!(file instanceof SimFile)) return undefined;
    let image = this.#images.get(file);
    if (image === undefined) {
      if (outcome === KEPT) return undefined;
      image = new ByteImage();
      image.load(file.durableSave().durable);
      this.#images.set(file, image);
    }
    applyToImage(write, image);
    return image;
  }
}

/** Copies the surviving sectors of a file write from the cache to the disk. */
function writeSectors(write: PendingWrite, cached: ByteImage, outcome: Survival, stream: RandomStream): void {
  const target = write.file as SimFile;
  const bytes = (write.value as Uint8Array).length;
  if (outcome === ONLY_LENGTH && write.index + bytes > target.durableLength)
    target.makeTruncateDurable(write.index + bytes);
  for (const { offset, isKept } of drawSectors(write.index, bytes, outcome, stream)) {
    if (!isKept) continue;
    // If a truncation was lost, the file is longer on the disk. The rest of the cached sector is zeros.
    const sector = new Uint8Array(Math.min(SECTOR_BYTES, Math.max(cached.length, target.durableLength) - offset));
    sector.set(cached.read(offset, SECTOR_BYTES));
    target.makeWriteDurable(offset, sector);
  }
}

/** Leaves the oldest write's record unreadable. Rewriting a durable record can't tear it, since no byte changes. */
function tearRecord(pending: PendingWrites, { kind, file, index }: PendingWrite): void {
  const log = file as SimLog;
  if (kind === REWRITE && index <= log.durableLastIndex) return pending.dropOldest();
  pending.makeOldestDurable();
  log.damageDurable({ label: NOT_WRITTEN, index: log.durableLastIndex, code: 'ETORN' });
}

function toChange({ kind, file, index, isBarrier }: PendingWrite): Change {
  if (kind === FILE_WRITE) return { type: 'file-data', file, isBarrier };
  if (kind === APPEND || kind === REWRITE) return { type: 'record', file, isBarrier };
  if (kind === FILE_TRUNCATE) return { type: index === 0 ? 'removal' : 'resize', file, isBarrier };
  return { type: REMOVALS.has(kind) ? 'removal' : 'other', file, isBarrier };
}
