/** Functions used throughout the master to look up replicas and send commands. */
import type { NodeId } from '@barksim/authoring';
import { isCorrupt } from '../corrupt-blocks.ts';
import type { OrderBody } from '../messages.ts';
import type { ChunkMetadata } from '../metadata/master-metadata.ts';
import type { ChunkHandle } from '../metadata/operations.ts';
import type { MasterRules } from './master-rules.ts';
import {
  isBusy,
  newCoordination,
  type ChunkCoordination,
  type KnownReplica,
  type Master,
  type MasterNode,
} from './master-state.ts';

export function coordinationOf({ leading }: MasterNode, handle: ChunkHandle): ChunkCoordination {
  if (!leading.coordination.has(handle)) leading.coordination.set(handle, newCoordination(handle));
  return leading.coordination.get(handle)!;
}

/** Returns the replicas that contain every acknowledged write. */
export function currentReplicas(
  rules: MasterRules,
  coordination: ChunkCoordination,
  chunk: ChunkMetadata,
): KnownReplica[] {
  return coordination.replicas.filter((replica) => rules.replicaIsCurrent(replica, chunk));
}

export function currentServers(rules: MasterRules, coordination: ChunkCoordination, chunk: ChunkMetadata): NodeId[] {
  return currentReplicas(rules, coordination, chunk).map((replica) => replica.server);
}

/**
 * Returns the servers with reserve replicas, which missed a version change but no acknowledged write. The master falls
 * back on them if no current replica is left.
 */
export function reserveServers({ replicas }: ChunkCoordination, { settledVersion, version }: ChunkMetadata): NodeId[] {
  return replicas
    .filter((replica) => !isCorrupt(replica) && replica.version >= settledVersion && replica.version < version)
    .map((replica) => replica.server);
}

export function findReplica(coordination: ChunkCoordination, server: NodeId): KnownReplica | undefined {
  return coordination.replicas.find((replica) => replica.server === server);
}

/** Stops checking a chunk on every tick once it has no pending work. */
export function endChecksIfIdle({ leading, host }: Master, coordination: ChunkCoordination): void {
  if (!isBusy(coordination, host.clock.monotonic())) leading.busy.delete(coordination.handle);
}

/** Returns a chunk server's session, or undefined if the server isn't registered. */
export function sessionOf(master: MasterNode, server: NodeId): number | undefined {
  return master.leading.servers.get(server)?.session;
}

/** Sends a command, tagged with the server's session. Does nothing if the server isn't registered. */
export function sendOrder(master: Master, server: NodeId, order: OrderBody): void {
  const session = sessionOf(master, server);
  if (session !== undefined) master.host.send(server, { session, term: master.currentTerm, ...order });
}

/** Stops waiting for a chunk's clone. The target isn't told, and may already have all the data that it needs. */
export function abandonClone({ leading }: MasterNode, coordination: ChunkCoordination): void {
  const { target } = coordination.clone!;
  const handles = [...(leading.pendingReplicas.get(target)?.handles ?? []), coordination.handle];
  leading.pendingReplicas.set(target, { handles, staleUntil: leading.servers.get(target)?.newestSentAt ?? 0 });
  coordination.clone = null;
}
