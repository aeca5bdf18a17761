/**
 * The decisions of the master. A known bug replaces one of these functions. Times are on the master's monotonic clock.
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

export interface MasterRules {
  /**
   * Whether a message is handled only once a majority has confirmed that the master still leads
   * (docs/internals/barkfs.md, Leadership). Changes are not, because a majority has to accept them anyway.
   */
  needsConfirmation(message: BarkfsMessage): boolean;
  /**
   * Returns when the leases of earlier leaders expire, for a leader that is elected now (docs/internals/barkfs.md,
   * Leases).
   */
  earlierLeaseExpiry(now: Micros, options: BarkfsOptions): Micros;
  /** Whether the master removes a server because it has stopped sending heartbeats. */
  serverIsSilent(server: LiveServer, now: Micros, options: BarkfsOptions): boolean;
  /** Whether a replica has all acknowledged writes (GFS §4.5). */
  replicaIsCurrent(replica: KnownReplica, chunk: ChunkMetadata): boolean;
  /** Returns a version that was never proposed before (docs/internals/barkfs.md, Versions). */
  nextVersion(chunk: ChunkMetadata): number;
  /** Whether the proposed version can become current: all replicas of the round have persisted it. */
  roundIsComplete(round: VersionRound): boolean;
  /**
   * Whether a chunk with this many replicas may be written. `dfs.namenode.replication.min` is the same limit in HDFS.
   */
  hasEnoughReplicas(count: number, chunk: ChunkMetadata, options: BarkfsOptions): boolean;
  /** Whether a fence with this many replicas makes all others useless. One lost disk must not lose the chunk. */
  fenceSettles(count: number, chunk: ChunkMetadata, options: BarkfsOptions): boolean;
  /** Returns when a lease that is granted or extended now expires at the master (docs/internals/barkfs.md, Clocks). */
  leaseExpiry(now: Micros, options: BarkfsOptions): Micros;
  /** Whether the old primary can no longer write: its lease has expired, or it has adopted a higher version. */
  leaseIsOver(lease: GrantedLease | null, adopted: readonly NodeId[], now: Micros): boolean;
  /** Whether the server holds a valid lease on the current version. */
  mayExtend(
    coordination: ChunkCoordination,
    chunk: ChunkMetadata,
    server: NodeId,
    version: number,
    now: Micros,
  ): boolean;
  /** Chooses a primary among current replicas. Prefers the previous one. */
  choosePrimary(replicas: readonly NodeId[], previous: NodeId, random: RandomStream): NodeId;
  /** Returns the candidates that are not draining and that add a second rack, as far as there are any (GFS §4.2). */
  suitableServers(candidates: readonly ServerLoad[], holders: readonly ServerLoad[]): readonly ServerLoad[];
  /** Whether to move a replica for balance. The difference must shrink, or the replica would move back (GFS §4.3). */
  isWorthMoving(from: ServerLoad, to: ServerLoad, options: BarkfsOptions): boolean;
  /** Whether the replicas of a round must have the same data (docs/internals/barkfs.md, Strict reads). */
  needsEqualReplicas(options: BarkfsOptions): boolean;
  /**
   * Whether a primary may be writing at the current version. It must then be fenced before cloning
   * (docs/internals/barkfs.md, Re-replication).
   */
  mustFenceBeforeClone(chunk: ChunkMetadata): boolean;
  /** Chunks that miss more replicas are cloned first (GFS §4.3). */
  missingReplicas(current: number, chunk: ChunkMetadata): number;
  /** Whether the master gives up a clone that may have failed. */
  cloneIsLost(clone: ActiveClone, now: Micros, options: BarkfsOptions): boolean;
  /** Whether a chunk has enough good replicas to delete its stale and corrupt ones. */
  mayDeleteBadReplica(current: number, chunk: ChunkMetadata): boolean;
}

export interface ServerLoad {
  readonly server: NodeId;
  readonly rack: number;
  readonly isDraining: boolean;
  readonly replicas: number;
  readonly freeBytes: number;
}

export const correctMasterRules: MasterRules = {
  needsConfirmation(message) {
    const { type } = message;
    return type !== 'change-namespace' && type !== 'open-session' && type !== 'drain' && type !== 'purge-orphans';
  },

  earlierLeaseExpiry(now, options) {
    return now + options.leaseMicros + clockMarginMicros(options);
  },

  serverIsSilent(server, now, options) {
    return now - server.heardAt > options.serverTimeoutMicros;
  },

  replicaIsCurrent(replica, chunk) {
    return !isCorrupt(replica) && chunk.version > 0 && replica.version >= chunk.version;
  },

  nextVersion(chunk) {
    return chunk.proposedVersion + 1;
  },

  roundIsComplete(round) {
    return round.adopted.length === round.servers.length;
  },

  hasEnoughReplicas(count, chunk, options) {
    return count >= Math.min(options.minReplicas, chunk.replicationGoal);
  },

  fenceSettles(count, chunk, options) {
    return count >= Math.min(options.minReplicas, chunk.replicationGoal);
  },

  leaseExpiry(now, options) {
    return now + options.leaseMicros + clockMarginMicros(options);
  },

  leaseIsOver(lease, adopted, now) {
    return lease === null || now > lease.expiresAt || (lease.primary !== NO_SERVER && adopted.includes(lease.primary));
  },

  mayExtend(coordination, chunk, server, version, now) {
    const lease = coordination.lease;
    return (
      lease !== null &&
      lease.primary === server &&
      lease.version === version &&
      chunk.version === version &&
      now <= lease.expiresAt &&
      coordination.round === null
    );
  },

  choosePrimary(replicas, previous, random) {
    return replicas.includes(previous) ? previous : random.pick(replicas);
  },

  suitableServers(candidates, holders) {
    const staying = holders.filter(({ isDraining }) => !isDraining);
    const active = prefer(candidates, ({ isDraining }) => !isDraining);
    return staying.length > 0 && isOneRack(staying) ? prefer(active, ({ rack }) => rack !== staying[0]!.rack) : active;
  },

  isWorthMoving(from, to, options) {
    if (from.replicas - to.replicas < options.rebalanceDifference) return false;
    // The log of the target needs space too.
    return spaceClass(to.freeBytes - 2 * options.chunkBytes) >= spaceClass(from.freeBytes);
  },

  needsEqualReplicas(options) {
    return options.consistency === 'strict';
  },

  mustFenceBeforeClone(chunk) {
    return !isFenced(chunk);
  },

  missingReplicas(current, chunk) {
    return Math.max(0, chunk.replicationGoal - current);
  },

  cloneIsLost(clone, now, options) {
    return now - clone.startedAt > options.cloneTimeoutMicros + cloneMicros(options, options.chunkBytes);
  },

  mayDeleteBadReplica(current, chunk) {
    return current >= chunk.replicationGoal;
  },
};

export function isOneRack(servers: readonly { readonly rack: number }[]): boolean {
  return servers.every(({ rack }) => rack === servers[0]!.rack);
}

/** Returns the number of binary digits. Placement ignores smaller differences of free space, which change all the time. */
export function spaceClass(bytes: number): number {
  const high = Math.floor(bytes / 0x1_0000_0000);
  return high > 0 ? 64 - Math.clz32(high) : 32 - Math.clz32(Math.max(0, bytes));
}

function prefer(candidates: readonly ServerLoad[], isPreferred: (load: ServerLoad) => boolean): readonly ServerLoad[] {
  const preferred = candidates.filter(isPreferred);
  return preferred.length > 0 ? preferred : candidates;
}
