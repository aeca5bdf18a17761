/**
 * The chunk server's protocol decisions, as functions that can be replaced to inject a known bug. All times are on the
 * server's monotonic clock.
 */
import type { Micros } from '@barksim/authoring';
import type { Payload } from '@barksim/authoring/protocols';
import { blocksAreIntact } from '../checksum.ts';
import { isCorrupt } from '../corrupt-blocks.ts';
import type { OrderedMutation } from '../messages.ts';
import { NO_SESSION } from '../messages.ts';
import type { ChunkHandle } from '../metadata/operations.ts';
import type { BarkfsOptions } from '../options.ts';
import { clockMarginMicros } from '../options.ts';
import type { ChunkServerState, HeldLease, MutationInFlight, Replica } from './chunk-server-state.ts';

export type ChunkServerRules = typeof correctChunkServerRules;

export const correctChunkServerRules = {
  /** Whether the server needs to register. It keeps trying until the master replies. */
  mustRegister(state: ChunkServerState): boolean {
    return state.session === NO_SESSION;
  },

  /** Returns the expiry time of a lease that started at `since` (docs/internals/barkfs.md, Clocks). */
  leaseExpiry(since: Micros, options: BarkfsOptions): Micros {
    return since + options.leaseMicros - clockMarginMicros(options);
  },

  /**
   * Whether the server holds the lease for this version, which lets it decide the order of mutations. This is checked
   * in the same handler that applies the mutation, so a pause between events can't separate the two.
   */
  holdsLease(replica: Replica, version: number, now: Micros): boolean {
    const lease = replica.lease;
    return lease !== null && lease.version === version && replica.version === version && now < lease.expiresAt;
  },

  /** Whether to request an extension for a lease that is in use (GFS §3.1). */
  wantsExtension(lease: HeldLease, now: Micros): boolean {
    return now < lease.expiresAt;
  },

  /** Whether a replica may move to `version`. Corrupt replicas may too, so their intact blocks don't go stale. */
  mayAdopt(replica: Replica, version: number): boolean {
    return version >= replica.version;
  },

  /** Whether to obey a command to create a replica. A delayed command must not bring back a deleted replica. */
  mayCreate(state: ChunkServerState, handle: ChunkHandle): boolean {
    return !state.dropped.has(handle);
  },

  /**
   * Whether a secondary should apply a mutation. The version must match, and the serial number must be higher than the
   * last one applied (docs/internals/barkfs.md, Writes).
   */
  acceptsMutation(replica: Replica, mutation: OrderedMutation): boolean {
    return mutation.version === replica.version && mutation.serial > replica.serial && !isCorrupt(replica);
  },

  /** Returns the offset at which a secondary applies a mutation: the one that the primary chose (GFS §3.3). */
  secondaryOffset(_replica: Replica, mutation: OrderedMutation): number {
    return mutation.offset;
  },

  /** Whether a record fits into the chunk. If not, the primary pads the chunk (GFS §3.3). */
  recordFits(replica: Replica, record: Payload, options: BarkfsOptions): boolean {
    return replica.length + record.length <= options.chunkBytes;
  },

  /** Whether all secondaries have applied the mutation. */
  isComplete(mutation: MutationInFlight): boolean {
    return mutation.waitingFor.length === 0;
  },

  /** Whether a replica may serve a read that asks for `version`. With strict consistency, the versions must match. */
  mayServe(replica: Replica, version: number, options: BarkfsOptions): boolean {
    return options.consistency === 'strict' ? replica.version === version : replica.version >= version;
  },

  /** Verifies block-aligned data before it is sent to a client or another server (GFS §5.2). */
  blocksAreIntact,

  /** Returns all blocks that the server should treat as corrupt after finding corruption in `block`. */
  corruptBlocksWith(replica: Replica, block: number): readonly number[] {
    return [...replica.corruptBlocks, block].sort((left, right) => left - right);
  },

  /**
   * Whether to verify the first and last blocks before partially overwriting them. Otherwise, the new checksums would
   * mask existing corruption (GFS §5.2).
   */
  mustVerifyBeforeWrite(): boolean {
    return true;
  },

  /** Whether to obey a delete command. A delayed command may arrive after a new copy has replaced the replica. */
  mayDelete(replica: Replica, version: number, corruptAt: Micros | undefined): boolean {
    if (replica.version > version) return false;
    return corruptAt === undefined || (isCorrupt(replica) && replica.corruptSince <= corruptAt);
  },
};
