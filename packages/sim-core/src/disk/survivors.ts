/**
 * Decides what a power loss does to each unsynced change, on a simulated disk or in a Linux program's files.
 * `docs/reference/disk-contract.md` has the sources of these rules.
 *
 * Everything except file data goes through a journal, so it survives in order: directory entries, truncations, log
 * records and cells. File data can survive in any order, one sector at a time. Only `unordered` has no shared journal.
 */
import type { RandomStream } from '../random/stream.ts';
import type { Survivors } from '../values/survivors.ts';
import { SECTOR_BYTES } from './damage.ts';

// What can happen to one change.
export const LOST = 0;
export const KEPT = 1;
/** Each sector of a file write is kept or lost, or a log record is unreadable. */
export const TORN = 2;
/** Only the first sectors of a file write are kept. */
export const CUT = 3;
/** A file write is lost, but the file keeps the length that the write gave it. */
export const ONLY_LENGTH = 4;

export type Survival = typeof LOST | typeof KEPT | typeof TORN | typeof CUT | typeof ONLY_LENGTH;

const ANY_SECTORS: readonly Survival[] = [LOST, KEPT, TORN, ONLY_LENGTH];

/** An unsynced change to a simulated or a real file. */
export interface Change {
  /** A `removal` empties a file or removes records from a log, and a `resize` sets any other length. */
  readonly type: 'file-data' | 'record' | 'removal' | 'resize' | 'other';
  /** Any value that identifies the file or log. */
  readonly file: unknown;
  /** Whether later changes can only survive if this one and all earlier ones do. */
  readonly isBarrier?: boolean;
}

export interface Sector {
  readonly offset: number;
  readonly isKept: boolean;
}

/** Randomly decides what happens to each change. `changes` must not be empty, and starts with the oldest. */
export function drawSurvivals(changes: readonly Change[], survives: Survivors, stream: RandomStream): Survival[] {
  if (survives === 'nothing') return changes.map(() => LOST);
  if (survives === 'everything') return changes.map(() => KEPT);
  if (survives === 'prefix') return drawPrefix(changes, stream);
  const { start, end } = drawBatch(changes, stream);
  const drawInBatch = { metadata: drawMetadata, subset: drawSubset, unordered: drawUnordered }[survives];
  const inBatch = drawInBatch(changes.slice(start, end), stream);
  return changes.map((_, position) => (position < start ? KEPT : (inBatch[position - start] ?? LOST)));
}

/** Randomly decides which sectors of a file write survive, given the write's `outcome`. */
export function drawSectors(offset: number, bytes: number, outcome: Survival, stream: RandomStream): Sector[] {
  const start = offset - (offset % SECTOR_BYTES);
  const count = Math.ceil((offset + bytes - start) / SECTOR_BYTES);
  const keptCount = outcome === CUT ? stream.int(0, Math.max(0, count - 1)) : 0;
  return Array.from({ length: count }, (_, position) => ({
    offset: start + position * SECTOR_BYTES,
    isKept: outcome === TORN ? stream.chance(500_000) : outcome === KEPT || position < keptCount,
  }));
}

function drawPrefix(changes: readonly Change[], stream: RandomStream): Survival[] {
  const keptCount = stream.int(0, changes.length - 1);
  return changes.map(({ type }, position) => {
    if (position < keptCount) return KEPT;
    return position === keptCount && type === 'file-data' ? CUT : LOST;
  });
}

/** Picks the changes that the disk was working on when the power failed: those between two barriers. */
function drawBatch(changes: readonly Change[], stream: RandomStream): { start: number; end: number } {
  const starts = [...changes.keys()].filter((position) => position === 0 || changes[position - 1]!.isBarrier === true);
  const batch = stream.int(0, starts.length - 1);
  return { start: starts[batch]!, end: starts[batch + 1] ?? changes.length };
}

function drawMetadata(changes: readonly Change[], stream: RandomStream): Survival[] {
  const ofData = stream.pick<Survival>([LOST, ONLY_LENGTH]);
  return changes.map(({ type }) => (type === 'file-data' ? ofData : KEPT));
}

function drawSubset(changes: readonly Change[], stream: RandomStream): Survival[] {
  const journalEnd = stream.int(0, changes.length);
  // Half of the time, only one write is at risk, as in ALICE. That's the hardest case for a recovery to notice.
  const dataPositions = [...changes.keys()].filter((position) => changes[position]!.type === 'file-data');
  const victim = dataPositions.length > 1 && stream.chance(500_000) ? stream.pick(dataPositions) : undefined;
  const drawData = (position: number): Survival => {
    if (victim === undefined) return stream.pick(ANY_SECTORS);
    return position === victim ? stream.pick<Survival>([LOST, TORN]) : KEPT;
  };
  // Data that was written after a truncation goes to new blocks, so it can't appear among the truncated data.
  const untruncatedFiles = new Set<unknown>();
  return changes.map(({ type, file }, position) => {
    if (type === 'file-data') return untruncatedFiles.has(file) ? LOST : drawData(position);
    if (position < journalEnd) return KEPT;
    if (type === 'removal' || type === 'resize') untruncatedFiles.add(file);
    return LOST;
  });
}

function drawUnordered(changes: readonly Change[], stream: RandomStream): Survival[] {
  const endedFiles = new Set<unknown>();
  return changes.map(({ type, file }) => {
    if (endedFiles.has(file)) return LOST;
    if (type === 'file-data') return stream.pick(ANY_SECTORS);
    if (stream.chance(500_000)) return KEPT;
    endedFiles.add(file);
    return type === 'record' ? stream.pick<Survival>([LOST, TORN]) : LOST;
  });
}
