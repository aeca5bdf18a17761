/** Checks that the space used by removed files and stale replicas is reclaimed once the faults end. */
import type { ChunkHandle, MasterMetadata } from '@barksim/barkfs-nodes/barkfs';
import { formatMicros, SECOND, type Micros, type NodeId } from '@barksim/authoring';
import { findLeadingMaster } from '../masters.ts';
import { mayHaveCorruptReplicas } from './models/excuses.ts';
import type { ObserverContext } from './observer-context.ts';
import { chunkOf, ledgerOf, serverStateOf } from './observer-context.ts';
import { GARBAGE_DELETED } from './property-names.ts';

/** Enough time for chunk servers to register after the last fault, and to delete replicas. */
const BOUND_MICROS = 4 * SECOND;

/** Checks that no garbage is left at the end of the run. */
export function checkGarbage(context: ObserverContext): void {
  const { options, quietFromMicros, report, state, view } = context;
  if (quietFromMicros === null || view.nowMicros < quietFromMicros + BOUND_MICROS) return;
  for (const server of options.chunkServers) {
    if (!view.isUp(server)) continue;
    for (const { handle, version } of serverStateOf(context, server).replicas.values()) {
      const removedAt = state.removedChunks.get(handle) ?? replacedAt(context, handle, version);
      if (view.nowMicros - removedAt < BOUND_MICROS) continue;
      report.violation(
        GARBAGE_DELETED,
        `stale replicas and replicas of removed chunks are deleted within ${formatMicros(BOUND_MICROS)}`,
        `${view.nameOf(server)} still has chunk ${handle}, which has been garbage since ${formatMicros(removedAt)}`,
        [server],
      );
      return;
    }
  }
  const leader = findLeadingMaster(view, options);
  if (leader !== undefined) checkExpiredFiles(context, leader.node, leader.metadata);
}

/** Returns the time when a full set of good replicas superseded `version`, or Infinity if that hasn't happened. */
function replacedAt(context: ObserverContext, handle: ChunkHandle, version: number): Micros {
  const chunk = chunkOf(context, handle);
  if (chunk === undefined || version >= chunk.version) return Infinity;
  const { servers } = context.state.proposals.get(handle)!;
  const isGood = (server: NodeId): boolean =>
    context.view.isUp(server) && !mayHaveCorruptReplicas(context.view, server);
  return servers.filter(isGood).length < chunk.replicationGoal ? Infinity : ledgerOf(context, handle).grantedAtMicros;
}

/** Checks that expired files have been removed. Expiry is based on the leader's clock. */
function checkExpiredFiles({ report, view }: ObserverContext, leader: NodeId, metadata: MasterMetadata): void {
  const wallMicros: Micros = view.wallClockOf(leader);
  for (const { fileId, keepUntilWall } of metadata.files.values()) {
    if (keepUntilWall === null || wallMicros - keepUntilWall < BOUND_MICROS) continue;
    const expected = `deleted files are removed within ${formatMicros(BOUND_MICROS)} of expiring`;
    const seen = `file ${fileId} expired ${formatMicros(wallMicros - keepUntilWall)} ago`;
    report.violation(GARBAGE_DELETED, expected, seen, [leader]);
    return;
  }
}
