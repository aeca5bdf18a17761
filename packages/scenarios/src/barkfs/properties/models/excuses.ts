/** The excuses that injected faults provide. Nothing here depends on which replicas the master has chosen or given up. */
import type { BarkfsOptions, ChunkMetadata } from '@barksim/barkfs-nodes/barkfs';
import type { Fault, FaultKind, NodeId } from '@barksim/authoring';
import { targetsOf, type WorldView } from '@barksim/authoring/protocols';
import { hadDiskFault } from '../../../disk-faults.ts';

/** A server gives up a replica that it cannot read. A full disk may force it to delete a file before its log says so. */
const LIKE_DAMAGE: readonly FaultKind[] = ['read-errors', 'misdirected-read', 'disk-full'];

/** Returns the number of disks that BarkFS promises to have each acknowledged byte on. */
export function promisedCopies({ minReplicas }: BarkfsOptions, { replicationGoal }: ChunkMetadata): number {
  return Math.min(minReplicas, replicationGoal);
}

/** Returns how many of the promised copies must be left, if each damaged disk has lost one. */
export function requiredCopies(view: WorldView, options: BarkfsOptions, chunk: ChunkMetadata): number {
  return promisedCopies(options, chunk) - options.chunkServers.filter((server) => hadDiskFault(view, server)).length;
}

export function mayHaveCorruptReplicas(view: WorldView, server: NodeId): boolean {
  return hadDiskFault(view, server, LIKE_DAMAGE);
}

/** Whether a fault may have made blocks of the server unusable, although its disk shows them intact. */
export function mayHideBlocks(view: WorldView, server: NodeId): boolean {
  const kinds: readonly string[] = [...LIKE_DAMAGE, 'latent-sector'];
  return view.startedFaults.some((fault) => kinds.includes(fault.kind) && targetsOf(fault).includes(server));
}

/** Returns how many bits of a file faults may have flipped so far. A later write may have restored them. */
export function countFlips(view: WorldView, server: NodeId, file: string): number {
  return (view.startedFaults as readonly Fault[]).filter(
    (fault) => fault.kind === 'bit-rot' && fault.node === server && file.startsWith(fault.filePrefix ?? ''),
  ).length;
}

/** Whether enough servers are down or had faults of their disks to take all promised copies away. */
export function mayBeUnavailable(view: WorldView, options: BarkfsOptions, chunk: ChunkMetadata): boolean {
  const faulty = options.chunkServers.filter((server) => !view.isUp(server) || mayHaveCorruptReplicas(view, server));
  return faulty.length >= promisedCopies(options, chunk);
}
