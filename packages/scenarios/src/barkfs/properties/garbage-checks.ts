/** Checks that removed files and stale replicas free their space, once faults have ended. */
import type { ChunkHandle, MasterMetadata } from '@barksim/barkfs-nodes/barkfs';
import { formatMicros, SECOND, type Micros, type NodeId } from '@barksim/authoring';
import { findLeadingMaster } from '../masters.ts';
import { mayHaveCorruptReplicas } from './models/excuses.ts';
import type { ObserverContext } from './observer-context.ts';
import { chunkOf, ledgerOf, serverStateOf } from './observer-context.ts';
import { GARBAGE_DELETED } from './property-names.ts';

/** Enough time for chunk servers to register after the last fault, and to delete replicas. */
const BOUND_MICROS = 4 * SECOND;

/** Called at the end of the run. */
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
        `stale replicas, and those of removed chunks, are deleted within ${formatMicros(BOUND_MICROS)}`,
        `${view.nameOf(server)} still has chunk ${handle}, which is garbage since ${formatMicros(removedAt)}`,
        [server],
      );
      return;
    }
  }
  const leader = findLeadingMaster(view, options);
  if (leader !== undefined) checkExpiredFiles(context, leader.node, leader.metadata);
}

/** Returns when a full set of good replicas got a higher version than this one, or Infinity. */
function replacedAt(context: ObserverContext, handle: ChunkHandle, version: number): Micros {
  const chunk = chunkOf(context, handle);
  if (chunk === undefined || version >= chunk.version) return Infinity;
  const { servers } = context.state.proposals.get(handle)!;
  const isGood = (server: NodeId): boolean =>
    context.view.isUp(server) && !mayHaveCorruptReplicas(context.view, server);
  return servers.filter(isGood).length < chunk.replicationGoal ? Infinity : ledgerOf(context, handle).grantedAtMicros;
}

/** Files expire by the clock of the leading master. */
function checkExpiredFiles({ report, view }: ObserverContext, leader: NodeId, metadata: MasterMetadata): void {
  const wallMicros: Micros = view.wallClockOf(leader);
  for (const { fileId, keepUntilWall } of metadata.files.values()) {
    if (keepUntilWall === null || wallMicros - keepUntilWall < BOUND_MICROS) continue;
    const expected = `deleted files are removed within ${formatMicros(BOUND_MICROS)} after they expire`;
    const seen = `file ${fileId} expired ${formatMicros(wallMicros - keepUntilWall)} ago`;
    report.violation(GARBAGE_DELETED, expected, seen, [leader]);
    return;
  }
}
