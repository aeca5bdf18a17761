/**
 * Decides which unsynced writes survive a power loss. Without faults, none do.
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

const DATA_WRITES: ReadonlySet<number> = new Set([APPEND, REWRITE, FILE_WRITE]);
const REMOVALS: ReadonlySet<number> = new Set([TRUNCATE, COMPACT, FILE_REMOVE]);

export const LOST = 0;
export const KEPT = 1;
export const TORN = 2;

export type Survival = typeof LOST | typeof KEPT | typeof TORN;

/** An unsynced change to a simulated or a real file. */
export interface Change {
  /** A `removal` empties a file, or removes records from a log. All remaining metadata counts as `other`. */
  readonly type: 'data' | 'removal' | 'other';
  /** Any value that identifies the file or log. */
  readonly file: unknown;
}

export interface Survivors {
  /** Number of writes that survived completely. */
  readonly kept: number;
  readonly torn: number;
}

/** Makes the surviving writes durable and discards the rest. */
export function writeBackPartially(
  pending: PendingWrites,
  conditions: DiskConditions,
  stream: RandomStream,
): Survivors {
  const writes = pending.all();
  const outcomes = drawOutcomes(writes, conditions, stream);
  const cachedBytes = new CachedBytes();
  let kept = 0;
  let torn = 0;
  for (const [position, write] of writes.entries()) {
    const outcome = outcomes[position]!;
    const cached = cachedBytes.follow(write, outcome);
    if (outcome === KEPT) kept += 1;
    if (cached !== undefined && write.kind === FILE_WRITE && outcome !== LOST) {
      pending.dropOldest();
      writeSectors(write, cached, () => outcome === KEPT || stream.chance(500_000));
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

/** Copies the sectors that a file write touches from the cache to the disk. */
function writeSectors({ file, index, value }: PendingWrite, cached: ByteImage, survives: () => boolean): void {
  const target = file as SimFile;
  const end = index + (value as Uint8Array).length;
  for (let offset = index - (index % SECTOR_BYTES); offset < end; offset += SECTOR_BYTES) {
    if (!survives()) continue;
    // If a truncation was lost, the file is longer on the disk. The rest of the cached sector is zeros.
    const sector = new Uint8Array(Math.min(SECTOR_BYTES, Math.max(cached.length, target.durableLength) - offset));
    sector.set(cached.read(offset, SECTOR_BYTES));
    target.makeWriteDurable(offset, sector);
  }
}

/** Updates the coverage counters of the faults that let unsynced writes survive a power loss. */
export function countEffects({ kept, torn }: Survivors, conditions: DiskConditions, owner: DiskOwner): void {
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

/** Randomly decides whether each unsynced change is kept, lost or torn. */
export function drawSurvival(changes: readonly Change[], conditions: DiskConditions, stream: RandomStream): Survival[] {
  const { keepsPrefix, scatterPpm, scattersData, tears } = conditions;
  const length = keepsPrefix || tears ? stream.int(0, changes.length) : 0;
  const outcomes: Survival[] = changes.map((_, position) => (position < length ? KEPT : LOST));
  if (scatterPpm > 0) {
    for (const [position, { type }] of changes.entries()) {
      const survives = stream.chance(scatterPpm);
      if (survives && (scattersData || type !== 'data')) outcomes[position] = KEPT;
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
    const { type, file } = changes[position]!;
    if (type === 'data' && outcomes[position] !== LOST) filesWithData.add(file);
    if (type === 'removal' && filesWithData.has(file)) outcomes[position] = KEPT;
  }
}

function drawOutcomes(writes: readonly PendingWrite[], conditions: DiskConditions, stream: RandomStream): Survival[] {
  const outcomes = drawSurvival(writes.map(toChange), conditions, stream);
  loseAfterMissingRecords(writes, outcomes);
  loseAfterBarriers(writes, outcomes);
  return outcomes;
}

function toChange({ kind, file, index }: PendingWrite): Change {
  if (DATA_WRITES.has(kind)) return { type: 'data', file };
  const isRemoval = REMOVALS.has(kind) || (kind === FILE_TRUNCATE && index === 0);
  return { type: isRemoval ? 'removal' : 'other', file };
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
