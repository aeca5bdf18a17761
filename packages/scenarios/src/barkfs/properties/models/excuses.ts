/**
 * Works out how much data loss the injected faults can explain. Only faults count: if a master chose to delete a
 * replica, for example, that doesn't justify losing its data.
 */
import type { BarkfsOptions, ChunkMetadata } from '@barksim/barkfs-nodes/barkfs';
import type { Fault, NodeId } from '@barksim/authoring';
import { targetsOf, type WorldView } from '@barksim/authoring/protocols';
import { hadDiskFault } from '../../../disk-faults.ts';

/**
 * Whether a fault can make a server lose a replica even though its disk isn't corrupt. A server gives up on a replica
 * it can't read, and a full disk can force it to delete a file before logging the deletion.
 */
function isLikeDamage(fault: Fault): boolean {
  if (fault.kind === 'disk-errors') return fault.operation === 'read';
  return fault.kind === 'misdirected-read' || fault.kind === 'disk-full';
}

function faultsOn(view: WorldView, server: NodeId): Fault[] {
  return (view.startedFaults as readonly Fault[]).filter((fault) => targetsOf(fault).includes(server));
}

/** Returns the number of disks on which BarkFS promises to keep each acknowledged byte. */
export function promisedCopies({ minReplicas }: BarkfsOptions, { replicationGoal }: ChunkMetadata): number {
  return Math.min(minReplicas, replicationGoal);
}

/** Returns how many copies of the chunk must remain, assuming that each server with a disk fault lost one. */
export function requiredCopies(view: WorldView, options: BarkfsOptions, chunk: ChunkMetadata): number {
  return promisedCopies(options, chunk) - options.chunkServers.filter((server) => hadDiskFault(view, server)).length;
}

export function mayHaveCorruptReplicas(view: WorldView, server: NodeId): boolean {
  return hadDiskFault(view, server) || faultsOn(view, server).some(isLikeDamage);
}

/** Whether a fault may have made some of the server's blocks unusable even though they are intact on disk. */
export function mayHideBlocks(view: WorldView, server: NodeId): boolean {
  return faultsOn(view, server).some((fault) => (fault.kind === 'bit-rot' ? fault.failsReads : isLikeDamage(fault)));
}

/** Returns the most bits that faults could have flipped in a file so far. Later writes may have restored them. */
export function countFlips(view: WorldView, server: NodeId, file: string): number {
  return faultsOn(view, server).filter(
    (fault) => fault.kind === 'bit-rot' && fault.failsReads !== true && file.startsWith(fault.filePrefix ?? ''),
  ).length;
}

/** Whether enough servers are down or have had disk faults to take out every promised copy of the chunk. */
export function mayBeUnavailable(view: WorldView, options: BarkfsOptions, chunk: ChunkMetadata): boolean {
  const faulty = options.chunkServers.filter((server) => !view.isUp(server) || mayHaveCorruptReplicas(view, server));
  return faulty.length >= promisedCopies(options, chunk);
}
