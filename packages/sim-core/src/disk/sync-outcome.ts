/** Determines how a sync ends and applies the result to the writes that it covers. */
import { writeMisdirected } from './damage-at-rest.ts';
import type { DiskConditions } from './disk-conditions.ts';
import type { DiskOwner } from './disk-owner.ts';
import type { PendingWrites } from './pending-writes.ts';
import type { SimDisk } from './sim-disk.ts';

/** The writes are durable. */
export const DONE = 0;
/** The sync reports success, but nothing has become durable. */
export const LIE = 1;
/** The writes are lost, but reads from the page cache still return them. */
const FAILED = 2;
/** The writes are lost, and the page cache reverts to the durable data. */
export const FAILED_AND_REVERTED = 3;

/** Draws the outcome of a sync. A failure takes precedence over a falsely reported success. */
export function drawSyncOutcome(conditions: DiskConditions, owner: DiskOwner, canFail: boolean): number {
  const isLie = drawLie(conditions, owner);
  const failure = canFail ? drawSyncFailure(conditions, owner) : undefined;
  if (failure !== undefined) return failure.revertsCache ? FAILED_AND_REVERTED : FAILED;
  if (isLie) owner.hadEffect('sync-lies');
  return isLie ? LIE : DONE;
}

/**
 * Returns how a sync fails, or undefined if it doesn't. Every active fault draws a random number, so that removing one
 * fault does not change the others.
 */
export function drawSyncFailure(
  { syncFailures }: DiskConditions,
  owner: DiskOwner,
): { readonly revertsCache: boolean } | undefined {
  const hits = syncFailures.filter(({ ppm }) => owner.stream('sync-fails').chance(ppm));
  if (hits.length === 0) return undefined;
  owner.hadEffect('sync-fails');
  return { revertsCache: hits.some(({ revertsCache }) => revertsCache) };
}

export function drawLie({ syncLies }: DiskConditions, owner: DiskOwner): boolean {
  let isLie = false;
  for (const ppm of syncLies) if (owner.stream('sync-lies').chance(ppm)) isLie = true;
  return isLie;
}

/** Makes the oldest writes durable, until `left` writes remain. */
export function writeBack(pending: PendingWrites, left: number, disk: SimDisk, owner: DiskOwner): void {
  const misdirected = disk.conditions?.misdirectedWrites;
  while (pending.length > left) {
    if (misdirected === undefined || misdirected.length === 0) pending.makeOldestDurable();
    else if (writeMisdirected(pending, misdirected, disk, owner.stream('misdirected-write')))
      owner.hadEffect('misdirected-write');
  }
}

/**
 * Discards the oldest writes after a failed sync, until `left` writes remain. As on Linux, the pages count as clean,
 * and a later sync does not write them (Rebello et al., Can Applications Recover from fsync Failures?, USENIX ATC
 * 2020).
 */
export function loseWrites(pending: PendingWrites, left: number): void {
  while (pending.length > left) pending.loseOldest();
}
