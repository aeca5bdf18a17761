/** Works out what can be salvaged from a chunk with no good replica (docs/internals/barkfs.md, Corrupt blocks). */
import type { Micros, NodeId } from '@barksim/authoring';
import { allBlocks, corruptOnAll, isCorrupt } from '../corrupt-blocks.ts';
import type { ChunkMetadata, MasterMetadata } from '../metadata/master-metadata.ts';
import type { ChunkHandle } from '../metadata/operations.ts';
import { coordinationOf } from './master-context.ts';
import type { ChunkCoordination, KnownReplica, LeadingState, MasterNode } from './master-state.ts';

/**
 * Returns the replicas that have received all acknowledged writes, even if some of their blocks are now corrupt. These
 * are the replicas at `settledVersion` or later. If they are all corrupt, older replicas also qualify, provided that
 * their digest matches a current replica's.
 */
export function usableReplicas(replicas: readonly KnownReplica[], chunk: ChunkMetadata): KnownReplica[] {
  const usable = replicas.filter(({ version }) => chunk.version > 0 && version >= chunk.settledVersion);
  // While the chunk is leased, a reported digest may predate some acknowledged writes.
  if (chunk.isLeased || !usable.every(isCorrupt)) return usable;
  const digests = usable.filter(({ version }) => version >= chunk.version).map(({ digest }) => digest);
  return replicas.filter((replica) => usable.includes(replica) || digests.includes(replica.digest));
}

/** Returns the corrupt replicas of the current version. */
export function corruptCurrentReplicas({ replicas }: ChunkCoordination, chunk: ChunkMetadata): KnownReplica[] {
  return usableReplicas(replicas, chunk).filter((replica) => isCorrupt(replica) && replica.version >= chunk.version);
}

/** Returns the servers whose corrupt replicas can be combined into an intact copy, or an empty array if they can't. */
export function assemblySources(coordination: ChunkCoordination, chunk: ChunkMetadata): NodeId[] {
  const replicas = corruptCurrentReplicas(coordination, chunk);
  return corruptOnAll(replicas).length > 0 ? [] : replicas.map(({ server }) => server);
}

/** Whether any block has no intact copy on a registered server. A server that is down may still have one. */
export function lacksBlock({ replicas }: ChunkCoordination, chunk: ChunkMetadata): boolean {
  const usable = usableReplicas(replicas, chunk);
  return usable.length === 0 || corruptOnAll(usable).length > 0;
}

/** Returns the blocks with no intact copy, or an empty array if an unreachable server might still have a replica. */
export function findLostBlocks(master: MasterNode, chunk: ChunkMetadata, now: Micros): number[] {
  const { servers, absentReplicas, fullyReported, pendingReplicas, settledAt } = master.leading;
  const coordination = coordinationOf(master, chunk.handle);
  if (chunk.version === 0 || now < settledAt || !lacksBlock(coordination, chunk)) return [];
  const { chunkServers, masterTimeoutMicros } = master.options.barkfs;
  // Knowing as many replicas as the goal proves nothing, because one of them may have replaced the missing server's.
  if (!chunkServers.every((server) => fullyReported.has(server))) return [];
  // A clone may have copied the block before it became corrupt.
  const isCloning = (server: NodeId): boolean => pendingReplicas.get(server)?.handles.includes(chunk.handle) === true;
  if (coordination.clone !== null || chunkServers.some(isCloning)) return [];
  // Count replicas on dead or unresponsive servers even if they look stale, because their reports may be outdated.
  const isSilent = ({ server }: KnownReplica): boolean => now - servers.get(server)!.heardAt > masterTimeoutMicros;
  const usable = usableReplicas(coordination.replicas, chunk);
  const candidates = [
    ...coordination.replicas.filter((replica) => usable.includes(replica) || isSilent(replica)),
    ...Array.from(absentReplicas.values()).flatMap((replicas) => replicas.get(chunk.handle) ?? []),
  ];
  return candidates.length > 0 ? corruptOnAll(candidates) : allBlocks(master.options.barkfs);
}

/** The current replicas of a chunk on registered servers. */
export interface ReplicaSummary {
  readonly good: readonly NodeId[];
  /** The servers whose replicas have corrupt blocks. Their other blocks are still used. */
  readonly corrupt: readonly NodeId[];
  /** Whether any block has no intact copy on a registered server. */
  readonly isUnavailable: boolean;
}

/**
 * Returns the leader's view of a chunk's replicas. The chunk must have been written to.
 *
 * @example
 * import { describeReplicas, type MasterState } from 'barkfs/nodes';
 *
 * function isReadable({ leading, machine }: MasterState, handle: number): boolean {
 *   return leading !== null && !describeReplicas(leading, machine, handle).isUnavailable;
 * }
 */
export function describeReplicas(leading: LeadingState, metadata: MasterMetadata, handle: ChunkHandle): ReplicaSummary {
  const coordination = leading.coordination.get(handle)!;
  const chunk = metadata.chunks.get(handle)!;
  const current = coordination.replicas.filter(({ version }) => version >= chunk.version);
  return {
    good: current.filter((replica) => !isCorrupt(replica)).map(({ server }) => server),
    corrupt: current.filter(isCorrupt).map(({ server }) => server),
    isUnavailable: lacksBlock(coordination, chunk),
  };
}
