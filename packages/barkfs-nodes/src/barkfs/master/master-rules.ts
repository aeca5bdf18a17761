/**
 * The master's protocol decisions, as functions that can be replaced to inject a known bug. All times are on the
 * master's monotonic clock.
 */
import type { Micros, NodeId, RandomStream } from '@barksim/authoring';
import { isCorrupt } from '../corrupt-blocks.ts';
import { NO_SERVER, type BarkfsMessage } from '../messages.ts';
import { isFenced } from '../metadata/chunks.ts';
import type { ChunkMetadata } from '../metadata/master-metadata.ts';
import type { BarkfsOptions } from '../options.ts';
import { clockMarginMicros, cloneMicros } from '../options.ts';
import type {
  ActiveClone,
  ChunkCoordination,
  GrantedLease,
  KnownReplica,
  LiveServer,
  VersionRound,
} from './master-state.ts';

export type MasterRules = typeof correctMasterRules;

export interface ServerLoad {
  readonly server: NodeId;
  readonly rack: number;
  readonly isDraining: boolean;
  readonly replicas: number;
  readonly freeBytes: number;
}

export const correctMasterRules = {
  /**
   * Whether a majority must confirm that this master is still the leader before it handles the message
   * (docs/internals/barkfs.md, Leadership). Changes skip this step, because a majority has to accept them anyway.
   */
  needsConfirmation(message: BarkfsMessage): boolean {
    const { type } = message;
    return type !== 'change-namespace' && type !== 'open-session' && type !== 'drain' && type !== 'purge-orphans';
  },

  /**
   * Returns the time by which a newly elected leader can be sure that its predecessors' leases have expired
   * (docs/internals/barkfs.md, Leases).
   */
  earlierLeaseExpiry(now: Micros, options: BarkfsOptions): Micros {
    return now + options.leaseMicros + clockMarginMicros(options);
  },

  /** Whether a server has gone without a heartbeat for long enough to be declared dead. */
  serverIsSilent(server: LiveServer, now: Micros, options: BarkfsOptions): boolean {
    return now - server.heardAt > options.serverTimeoutMicros;
  },

  /** Whether a replica has all acknowledged writes (GFS §4.5). */
  replicaIsCurrent(replica: KnownReplica, chunk: ChunkMetadata): boolean {
    return !isCorrupt(replica) && chunk.version > 0 && replica.version >= chunk.version;
  },

  /** Returns a version that has never been proposed before (docs/internals/barkfs.md, Versions). */
  nextVersion(chunk: ChunkMetadata): number {
    return chunk.proposedVersion + 1;
  },

  /** Whether every replica that was sent the proposed version has persisted it, so that it can become current. */
  roundIsComplete(round: VersionRound): boolean {
    return round.adopted.length === round.servers.length;
  },

  /** Whether `count` replicas are enough to allow writes. HDFS calls this limit `dfs.namenode.replication.min`. */
  hasEnoughReplicas(count: number, chunk: ChunkMetadata, options: BarkfsOptions): boolean {
    return count >= Math.min(options.minReplicas, chunk.replicationGoal);
  },

  /** Whether `count` replicas at a new version are enough to stop keeping the older replicas as a fallback. */
  fenceSettles(count: number, chunk: ChunkMetadata, options: BarkfsOptions): boolean {
    return count >= Math.min(options.minReplicas, chunk.replicationGoal);
  },

  /** Returns the master's expiry time for a lease granted or extended now (docs/internals/barkfs.md, Clocks). */
  leaseExpiry(now: Micros, options: BarkfsOptions): Micros {
    return now + options.leaseMicros + clockMarginMicros(options);
  },

  /** Whether the old primary can no longer write: its lease has expired, or it has adopted a higher version. */
  leaseIsOver(lease: GrantedLease | null, adopted: readonly NodeId[], now: Micros): boolean {
    return lease === null || now > lease.expiresAt || (lease.primary !== NO_SERVER && adopted.includes(lease.primary));
  },

  /** Whether the server holds a valid lease on the current version. */
  mayExtend(
    coordination: ChunkCoordination,
    chunk: ChunkMetadata,
    server: NodeId,
    version: number,
    now: Micros,
  ): boolean {
    const lease = coordination.lease;
    if (lease === null || now > lease.expiresAt) return false;
    const isHolder = lease.primary === server && lease.version === version;
    return isHolder && chunk.version === version && coordination.round === null;
  },

  /** Chooses a primary from the current replicas, preferring the previous primary. */
  choosePrimary(replicas: readonly NodeId[], previous: NodeId, random: RandomStream): NodeId {
    return replicas.includes(previous) ? previous : random.pick(replicas);
  },

  /** Filters servers for a new replica, preferring those that aren't draining and that add a second rack (GFS §4.2). */
  suitableServers(candidates: readonly ServerLoad[], holders: readonly ServerLoad[]): readonly ServerLoad[] {
    const staying = holders.filter(({ isDraining }) => !isDraining);
    const active = prefer(candidates, ({ isDraining }) => !isDraining);
    return staying.length > 0 && isOneRack(staying) ? prefer(active, ({ rack }) => rack !== staying[0]!.rack) : active;
  },

  /** Whether moving a replica would improve the balance, rather than just reverse the imbalance (GFS §4.3). */
  isWorthMoving(from: ServerLoad, to: ServerLoad, options: BarkfsOptions): boolean {
    if (from.replicas - to.replicas < options.rebalanceDifference) return false;
    // The target needs space for its log too.
    return spaceClass(to.freeBytes - 2 * options.chunkBytes) >= spaceClass(from.freeBytes);
  },

  /** Whether replicas must have identical data to share a new version (docs/internals/barkfs.md, Strict reads). */
  needsEqualReplicas(options: BarkfsOptions): boolean {
    return options.consistency === 'strict';
  },

  /**
   * Whether the chunk must be fenced before it is cloned, because a primary might still be writing to it
   * (docs/internals/barkfs.md, Re-replication).
   */
  mustFenceBeforeClone(chunk: ChunkMetadata): boolean {
    return !isFenced(chunk);
  },

  /** Returns how many replicas the chunk is missing. Chunks that are missing the most are cloned first (GFS §4.3). */
  missingReplicas(current: number, chunk: ChunkMetadata): number {
    return Math.max(0, chunk.replicationGoal - current);
  },

  /** Whether a clone has taken so long that the master should abandon it. */
  cloneIsLost(clone: ActiveClone, now: Micros, options: BarkfsOptions): boolean {
    return now - clone.startedAt > options.cloneTimeoutMicros + cloneMicros(options, options.chunkBytes);
  },

  /** Whether a chunk has enough good replicas to delete its stale and corrupt ones. */
  mayDeleteBadReplica(current: number, chunk: ChunkMetadata): boolean {
    return current >= chunk.replicationGoal;
  },
};

export function isOneRack(servers: readonly { readonly rack: number }[]): boolean {
  return servers.every(({ rack }) => rack === servers[0]!.rack);
}

/** Returns the bit length of `bytes`, so that placement can ignore the constant small fluctuations in free space. */
export function spaceClass(bytes: number): number {
  const high = Math.floor(bytes / 0x1_0000_0000);
  return high > 0 ? 64 - Math.clz32(high) : 32 - Math.clz32(Math.max(0, bytes));
}

function prefer(candidates: readonly ServerLoad[], isPreferred: (load: ServerLoad) => boolean): readonly ServerLoad[] {
  const preferred = candidates.filter(isPreferred);
  return preferred.length > 0 ? preferred : candidates;
}
