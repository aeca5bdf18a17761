/**
 * Applies a power loss to a simulated disk's unsynced writes. The crash normally says what survives (`survivors.ts`).
 * If it doesn't, these faults can let writes survive:
 *
 * - `partial-sync`: a random number of the oldest writes survive.
 * - `reordered-writes`: each write survives with some probability. With `survivors: 'metadata'`, file and log data is
 *   always lost. A log still keeps its records in order.
 * - `torn-write`: like `partial-sync`, but the next write is torn. A torn log record is unreadable. Each sector of a
 *   torn file write is written or missing. Rewriting a log record in place cannot tear it, because the bytes do not
 *   change.
 *
 * Sectors are atomic, and data only survives if an earlier change that emptied its file or shortened its log does.
 * `docs/reference/disk-contract.md` has the sources of these rules.
 */
import type { RandomStream } from '../random/stream.ts';
import type { Survivors } from '../values/survivors.ts';
import { ByteImage } from './byte-image.ts';
import { SECTOR_BYTES } from './damage.ts';
import type { DiskConditions } from './disk-conditions.ts';
import type { DiskOwner } from './disk-owner.ts';
import {
  APPEND,
  CELL_WRITE,
  COMPACT,
  FILE_REMOVE,
  FILE_TRUNCATE,
  FILE_WRITE,
  REWRITE,
  TRUNCATE,
  type PendingWrite,
  type PendingWrites,
  type Stored,
} from './pending-writes.ts';
import type { SimCell } from './sim-cell.ts';
import { applyToImage, SimFile } from './sim-file.ts';
import { NOT_WRITTEN, type SimLog } from './sim-log.ts';
import { CUT, drawSurvivals, KEPT, LOST, ONLY_LENGTH, TORN, type Change, type Survival } from './survivors.ts';

const REMOVALS: ReadonlySet<number> = new Set([TRUNCATE, COMPACT, FILE_REMOVE]);

export interface SurvivorCounts {
  /** Number of writes that survived completely. */
  readonly kept: number;
  readonly torn: number;
}

/** Makes the surviving writes durable and discards the rest. */
export function writeBackPartially(
  pending: PendingWrites,
  survives: Survivors,
  conditions: DiskConditions,
  stream: RandomStream,
): SurvivorCounts {
  const writes = pending.all();
  const outcomes =
    survives === 'nothing'
      ? drawOutcomes(writes, conditions, stream)
      : drawSurvivals(writes.map(toChange), survives, stream);
  const cachedBytes = new CachedBytes();
  let kept = 0;
  let torn = 0;
  for (const [position, write] of writes.entries()) {
    const outcome = outcomes[position]!;
    const cached = cachedBytes.follow(write, outcome);
    if (outcome === KEPT) kept += 1;
    if (cached !== undefined && write.kind === FILE_WRITE && outcome !== LOST) {
      pending.dropOldest();
      writeSectors(write, cached, outcome, stream);
      if (outcome === TORN) torn += 1;
    } else if (outcome === KEPT) {
      pending.makeOldestDurable();
    } else if (outcome === TORN && tear(pending, write, conditions.tearsCells)) {
      torn += 1;
    } else {
      pending.dropOldest();
      if (write.kind === APPEND) (write.file as SimLog).loseAppend();
    }
  }
  return { kept, torn };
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
  const start = write.index - (write.index % SECTOR_BYTES);
  const writeEnd = write.index + (write.value as Uint8Array).length;
  if (outcome === ONLY_LENGTH) {
    if (writeEnd > target.durableLength) target.makeTruncateDurable(writeEnd);
    return;
  }
  const lastSector = Math.max(0, Math.ceil((writeEnd - start) / SECTOR_BYTES) - 1);
  const end = outcome === CUT ? start + stream.int(0, lastSector) * SECTOR_BYTES : writeEnd;
  for (let offset = start; offset < end; offset += SECTOR_BYTES) {
    if (outcome === TORN && !stream.chance(500_000)) continue;
    // If a truncation was lost, the file is longer on the disk. The rest of the cached sector is zeros.
    const sector = new Uint8Array(Math.min(SECTOR_BYTES, Math.max(cached.length, target.durableLength) - offset));
    sector.set(cached.read(offset, SECTOR_BYTES));
    target.makeWriteDurable(offset, sector);
  }
}

/** Updates the coverage counters of the faults that let unsynced writes survive a power loss. */
export function countEffects({ kept, torn }: SurvivorCounts, conditions: DiskConditions, owner: DiskOwner): void {
  if (kept > 0 && conditions.keepsPrefix) owner.hadEffect('partial-sync');
  if (kept > 0 && conditions.scatterPpm > 0) owner.hadEffect('reordered-writes');
  if (torn > 0) owner.hadEffect('torn-write');
}

/** Tears the oldest write, which is to a log or cell. If the write is atomic, does nothing and returns false. */
function tear(pending: PendingWrites, write: PendingWrite, tearsCells: boolean): boolean {
  if (write.kind === APPEND || (write.kind === REWRITE && write.index > (write.file as SimLog).durableLastIndex)) {
    const log = write.file as SimLog;
    pending.makeOldestDurable();
    log.damageDurable({ label: NOT_WRITTEN, index: log.durableLastIndex, code: 'ETORN' });
    return true;
  }
  if (write.kind === CELL_WRITE && tearsCells && write.value !== undefined) {
    pending.makeOldestDurable();
    (write.file as SimCell).damageDurable({ label: NOT_WRITTEN, value: undefined, code: 'ECORRUPT' });
    return true;
  }
  return false;
}

/** Randomly decides whether the active faults keep, lose or tear each unsynced change. */
export function drawUnderFaults(
  changes: readonly Change[],
  conditions: DiskConditions,
  stream: RandomStream,
): Survival[] {
  const { keepsPrefix, scatterPpm, scattersData, tears } = conditions;
  const length = keepsPrefix || tears ? stream.int(0, changes.length) : 0;
  const outcomes: Survival[] = changes.map((_, position) => (position < length ? KEPT : LOST));
  if (scatterPpm > 0) {
    for (const [position, change] of changes.entries()) {
      const survives = stream.chance(scatterPpm);
      if (survives && (scattersData || !isData(change))) outcomes[position] = KEPT;
    }
  }
  if (tears && length < changes.length && outcomes[length] === LOST) outcomes[length] = TORN;
  keepEarlierRemovals(changes, outcomes);
  return outcomes;
}

/** Data that was written after a removal goes to new blocks, so it can't appear in the file without that removal. */
function keepEarlierRemovals(changes: readonly Change[], outcomes: Survival[]): void {
  const filesWithData = new Set<unknown>();
  for (let position = changes.length - 1; position >= 0; position -= 1) {
    const change = changes[position]!;
    if (isData(change) && outcomes[position] !== LOST) filesWithData.add(change.file);
    const mayTruncate = change.type === 'removal' || change.type === 'resize';
    if (mayTruncate && filesWithData.has(change.file)) outcomes[position] = KEPT;
  }
}

function isData({ type }: Change): boolean {
  return type === 'file-data' || type === 'record';
}

function drawOutcomes(writes: readonly PendingWrite[], conditions: DiskConditions, stream: RandomStream): Survival[] {
  const outcomes = drawUnderFaults(writes.map(toChange), conditions, stream);
  loseAfterMissingRecords(writes, outcomes);
  loseAfterBarriers(writes, outcomes);
  return outcomes;
}

function toChange({ kind, file, index, isBarrier }: PendingWrite): Change {
  if (kind === FILE_WRITE) return { type: 'file-data', file, isBarrier };
  if (kind === APPEND || kind === REWRITE) return { type: 'record', file, isBarrier };
  if (kind === FILE_TRUNCATE) return { type: index === 0 ? 'removal' : 'resize', file, isBarrier };
  return { type: REMOVALS.has(kind) ? 'removal' : 'other', file, isBarrier };
}

/** Ends each log at its first unsynced record that is lost or torn, as the real host does when it recovers. */
function loseAfterMissingRecords(writes: readonly PendingWrite[], outcomes: Survival[]): void {
  const endedLogs = new Set<Stored>();
  for (const [position, { kind, file }] of writes.entries()) {
    if (kind !== APPEND && kind !== REWRITE) continue;
    if (endedLogs.has(file)) outcomes[position] = LOST;
    else if (outcomes[position] !== KEPT) endedLogs.add(file);
  }
}

/** Discards all writes after a barrier if a write before it does not survive. */
function loseAfterBarriers(writes: readonly PendingWrite[], outcomes: number[]): void {
  const barrier = writes.findIndex(
    ({ isBarrier }, position) => isBarrier && outcomes.slice(0, position + 1).some((outcome) => outcome !== KEPT),
  );
  if (barrier >= 0) outcomes.fill(LOST, barrier + 1);
}
