/**
 * Decides which unsynced writes survive a power loss. Without faults, none do.
 *
 * - `partial-sync`: a random number of the oldest writes survive.
 * - `reordered-writes`: each write survives with some probability. With `survivors: 'metadata'`, file and log data is
 *   always lost. A lost append followed by a surviving one leaves an unreadable record in the log. Truncations and
 *   compactions survive if a later append to the log does.
 * - `torn-write`: like `partial-sync`, but the next write is torn. A torn log record is unreadable. Each sector of a
 *   torn file write is written, missing or garbled, as in FoundationDB's non-durable files. Rewriting a log record in
 *   place cannot tear it, because the bytes do not change.
 */
import type { RandomStream } from '../random/stream.ts';
import { SECTOR_BYTES } from './damage.ts';
import type { DiskConditions } from './disk-conditions.ts';
import type { DiskOwner } from './disk-owner.ts';
import {
  APPEND,
  CELL_WRITE,
  COMPACT,
  FILE_WRITE,
  REWRITE,
  TRUNCATE,
  type PendingWrite,
  type PendingWrites,
} from './pending-writes.ts';
import type { SimCell } from './sim-cell.ts';
import type { SimFile } from './sim-file.ts';
import { NOT_WRITTEN, type SimLog } from './sim-log.ts';

const DATA_WRITES: ReadonlySet<number> = new Set([APPEND, REWRITE, FILE_WRITE]);

export const LOST = 0;
export const KEPT = 1;
export const TORN = 2;

export type Survival = typeof LOST | typeof KEPT | typeof TORN;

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
  let kept = 0;
  let torn = 0;
  for (const [position, write] of writes.entries()) {
    if (outcomes[position] === KEPT) {
      pending.makeOldestDurable();
      kept += 1;
    } else if (outcomes[position] === TORN && tear(pending, write, conditions.tearsCells, stream)) {
      torn += 1;
    } else {
      pending.dropOldest();
      if (write.kind === APPEND) (write.file as SimLog).loseAppend();
    }
  }
  return { kept, torn };
}

/** Updates the coverage counters of the faults that let unsynced writes survive a power loss. */
export function countEffects({ kept, torn }: Survivors, conditions: DiskConditions, owner: DiskOwner): void {
  if (kept > 0 && conditions.keepsPrefix) owner.hadEffect('partial-sync');
  if (kept > 0 && conditions.scatterPpm > 0) owner.hadEffect('reordered-writes');
  if (torn > 0) owner.hadEffect('torn-write');
}

/** Makes part of the oldest write durable. If the write is atomic, does nothing and returns false. */
function tear(pending: PendingWrites, write: PendingWrite, tearsCells: boolean, stream: RandomStream): boolean {
  if (write.kind === APPEND || (write.kind === REWRITE && write.index > (write.file as SimLog).durableLastIndex)) {
    const log = write.file as SimLog;
    pending.makeOldestDurable();
    log.damageDurable({ label: NOT_WRITTEN, index: log.durableLastIndex, code: 'ETORN' });
    return true;
  }
  if (write.kind === FILE_WRITE) {
    pending.dropOldest();
    tearFileWrite(write.file as SimFile, write.index, write.value as Uint8Array, stream);
    return true;
  }
  if (write.kind === CELL_WRITE && tearsCells && write.value !== undefined) {
    pending.makeOldestDurable();
    (write.file as SimCell).damageDurable({ label: NOT_WRITTEN, value: undefined, code: 'ECORRUPT' });
    return true;
  }
  return false;
}

/** Tears a file write. Each sector is written (40%), missing (40%) or garbled (20%). */
function tearFileWrite(file: SimFile, offset: number, bytes: Uint8Array, stream: RandomStream): void {
  let at = 0;
  while (at < bytes.length) {
    const end = Math.min(bytes.length, at + SECTOR_BYTES - ((offset + at) % SECTOR_BYTES));
    const outcome = stream.int(0, 4);
    if (outcome < 2) file.makeWriteDurable(offset + at, bytes.slice(at, end));
    else if (outcome === 4) file.makeWriteDurable(offset + at, garbled(bytes.slice(at, end), stream));
    at = end;
  }
}

/** Overwrites a prefix, a suffix or all of `bytes` with random data. */
function garbled(bytes: Uint8Array, stream: RandomStream): Uint8Array {
  const side = stream.int(0, 2);
  const border = stream.int(0, bytes.length - 1);
  const from = side === 0 ? border : 0;
  const to = side === 1 ? border + 1 : bytes.length;
  for (let at = from; at < to; at += 1) bytes[at] = stream.next() & 0xff;
  return bytes;
}

/** Randomly decides whether each unsynced write is kept, lost or torn. `areData` is false for metadata writes. */
export function drawSurvival(
  areData: readonly boolean[],
  conditions: DiskConditions,
  stream: RandomStream,
): Survival[] {
  const { keepsPrefix, scatterPpm, scattersData, tears } = conditions;
  const length = keepsPrefix || tears ? stream.int(0, areData.length) : 0;
  const outcomes: Survival[] = areData.map((_, position) => (position < length ? KEPT : LOST));
  if (scatterPpm > 0) {
    for (const [position, isData] of areData.entries()) {
      const survives = stream.chance(scatterPpm);
      if (survives && (scattersData || !isData)) outcomes[position] = KEPT;
    }
  }
  if (tears && length < areData.length && outcomes[length] === LOST) outcomes[length] = TORN;
  return outcomes;
}

function drawOutcomes(writes: readonly PendingWrite[], conditions: DiskConditions, stream: RandomStream): Survival[] {
  const areData = writes.map(({ kind }) => DATA_WRITES.has(kind));
  const outcomes = drawSurvival(areData, conditions, stream);
  // An append can only survive if the truncations and compactions before it do.
  const survivingLogs = new Set<unknown>();
  for (let position = writes.length - 1; position >= 0; position -= 1) {
    const { kind, file } = writes[position] as PendingWrite;
    if (kind === APPEND && outcomes[position] !== LOST) survivingLogs.add(file);
    if ((kind === TRUNCATE || kind === COMPACT) && survivingLogs.has(file)) outcomes[position] = KEPT;
  }
  loseAfterBarriers(writes, outcomes);
  return outcomes;
}

/** Discards all writes after a barrier if a write before it does not survive. */
function loseAfterBarriers(writes: readonly PendingWrite[], outcomes: number[]): void {
  const barrier = writes.findIndex(
    ({ isBarrier }, position) => isBarrier && outcomes.slice(0, position + 1).some((outcome) => outcome !== KEPT),
  );
  if (barrier >= 0) outcomes.fill(LOST, barrier + 1);
}
