/**
 * Tracks where replicas are and which chunks have too few or too many. All location changes go through this file, which
 * keeps the following indexes in sync:
 *
 * - `LiveServer.chunks`: the chunks with a replica on that server.
 * - `LeadingState.underReplicated`: the chunks that need more replicas, grouped by how many are missing.
 * - `LeadingState.surplus`: the chunks with replicas to delete.
 * - `LeadingState.inOneRack`: the chunks that would become unavailable if one rack failed.
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { ReplicaReport } from '../messages.ts';
import type { ChunkMetadata } from '../metadata/master-metadata.ts';
import type { ChunkHandle } from '../metadata/operations.ts';
import { assemblySources, usableReplicas } from './damaged-chunks.ts';
import { coordinationOf, currentReplicas, findReplica } from './master-context.ts';
import { isOneRack, type MasterRules } from './master-rules.ts';
import { newCoordination, type ChunkCoordination, type KnownReplica, type Master } from './master-state.ts';

/**
 * Records a replica's state as of `sentAt` on the server's clock. Does nothing if the master has a newer report. A
 * replica of an unknown chunk is recorded so that it can be deleted, which is safe because handles are never reused.
 */
export function recordReplica(
  master: Master,
  server: NodeId,
  { handle, version, digest, corruptBlocks }: ReplicaReport,
  sentAt: Micros,
): void {
  const coordination = coordinationOf(master, handle);
  const known = findReplica(coordination, server);
  if (known === undefined) {
    coordination.replicas.push({ server, version, digest, corruptBlocks: corruptBlocks.slice(), knownAt: sentAt });
    master.leading.servers.get(server)!.chunks.add(handle);
  } else {
    if (sentAt < known.knownAt) return;
    known.knownAt = sentAt;
    known.version = version;
    known.digest = digest;
    known.corruptBlocks = corruptBlocks.slice();
  }
  updateNeed(master, handle);
}

/** Removes and returns a replica that its server has deleted. Does nothing if the master has a newer report. */
export function removeReplica(
  master: Master,
  server: NodeId,
  handle: ChunkHandle,
  sentAt: Micros,
): KnownReplica | undefined {
  const coordination = master.leading.coordination.get(handle);
  const known = coordination === undefined ? undefined : findReplica(coordination, server);
  if (coordination === undefined || known === undefined || sentAt < known.knownAt) return undefined;
  coordination.replicas.splice(coordination.replicas.indexOf(known), 1);
  master.leading.servers.get(server)!.chunks.delete(handle);
  updateNeed(master, handle);
  return known;
}

/** Removes a server and its replicas. */
export function removeServer(master: Master, server: NodeId): void {
  const { coordination: chunks, servers } = master.leading;
  const lost = Array.from(servers.get(server)?.chunks ?? []);
  servers.delete(server);
  for (const handle of lost) {
    const coordination = chunks.get(handle)!;
    coordination.replicas = coordination.replicas.filter((replica) => replica.server !== server);
    updateNeed(master, handle);
  }
}

/** Cancels all work on a removed chunk, except for deleting its replicas. */
export function onChunkRemoved(master: Master, handle: ChunkHandle): void {
  const { coordination, moves } = master.leading;
  moves.delete(handle);
  const { replicas, missing } = coordinationOf(master, handle);
  coordination.set(handle, { ...newCoordination(handle), replicas, missing });
  updateNeed(master, handle);
}

/** Re-evaluates whether a chunk has too few replicas, too many, or all in one rack. Call it after any change. */
export function updateNeed(master: Master, handle: ChunkHandle): void {
  const { leading, rules } = master;
  const coordination = leading.coordination.get(handle);
  if (coordination === undefined) return;
  const chunk = master.machine.chunks.get(handle);
  const current = chunk === undefined ? [] : currentReplicas(rules, coordination, chunk);
  const hasSource = chunk !== undefined && (current.length > 0 || hasOtherSource(coordination, chunk));
  const missing = hasSource ? rules.missingReplicas(current.length, chunk) : 0;
  if (missing !== coordination.missing) {
    while (leading.underReplicated.length <= missing) leading.underReplicated.push(new Set());
    leading.underReplicated[coordination.missing]!.delete(handle);
    if (missing > 0) leading.underReplicated[missing]!.add(handle);
    coordination.missing = missing;
  }
  if (hasSurplus(rules, chunk, coordination.replicas.length, current.length)) leading.surplus.add(handle);
  else leading.surplus.delete(handle);
  if (current.length > 1 && isOneRack(current.map(({ server }) => leading.servers.get(server)!)))
    leading.inOneRack.add(handle);
  else leading.inOneRack.delete(handle);
  if (coordination.replicas.length === 0 && chunk === undefined) leading.coordination.delete(handle);
}

/** Whether a chunk with no good current replica can be rebuilt from intact blocks or recovered from older replicas. */
function hasOtherSource(coordination: ChunkCoordination, chunk: ChunkMetadata): boolean {
  const hasReserve = usableReplicas(coordination.replicas, chunk).some(({ version }) => version < chunk.version);
  return hasReserve || assemblySources(coordination, chunk).length > 0;
}

/** Whether a chunk has more current replicas than its replication goal, or unneeded stale or corrupt ones. */
function hasSurplus(rules: MasterRules, chunk: ChunkMetadata | undefined, known: number, current: number): boolean {
  if (chunk === undefined) return known > 0;
  return current > chunk.replicationGoal || (current < known && rules.mayDeleteBadReplica(current, chunk));
}
