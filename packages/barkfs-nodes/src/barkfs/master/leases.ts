/** Grants and extends leases (docs/internals/barkfs.md, Leases). To revoke one, see `startFence`. */
import type { NodeId } from '@barksim/authoring';
import { NO_SERVER, type ChunkVersion, type HeldLeaseReport } from '../messages.ts';
import type { ChunkMetadata } from '../metadata/master-metadata.ts';
import { sendOrder } from './master-context.ts';
import type { ChunkCoordination, GrantedLease, Master, VersionRound } from './master-state.ts';

/** Returns the current version's lease, even if expired, or null if its primary is unknown or being replaced. */
export function currentLease({ lease, round }: ChunkCoordination, chunk: ChunkMetadata): GrantedLease | null {
  return round === null && lease?.version === chunk.version && lease.primary !== NO_SERVER ? lease : null;
}

export function grantLease(
  master: Master,
  coordination: ChunkCoordination,
  round: VersionRound,
  previous: NodeId,
): void {
  const { rules, host } = master;
  const primary = rules.choosePrimary(round.adopted, previous, host.random);
  coordination.lease = {
    primary,
    version: round.version,
    replicas: round.adopted.slice(),
    grantedAt: host.clock.monotonic(),
    expiresAt: rules.leaseExpiry(host.clock.monotonic(), master.options.barkfs),
    confirmed: false,
  };
  host.probe.sometimes('barkfs/lease-granted');
  if (previous !== NO_SERVER && previous !== primary) host.probe.sometimes('barkfs/primary-changed');
  sendLease(master, coordination);
}

/** Resends `grant-lease` if the primary hasn't confirmed its lease yet. */
export function checkLease(master: Master, coordination: ChunkCoordination): void {
  const chunk = master.machine.chunks.get(coordination.handle);
  if (chunk !== undefined && currentLease(coordination, chunk)?.confirmed === false) sendLease(master, coordination);
}

function sendLease(master: Master, { handle, lease }: ChunkCoordination): void {
  const { primary, version, replicas } = lease!;
  const secondaries = replicas.filter((server) => server !== primary);
  sendOrder(master, primary, { type: 'grant-lease', handle, version, secondaries });
}

/** Records who holds a lease that an earlier leader granted. Otherwise, writes would stall until the lease expired. */
export function acceptHeldLease(
  master: Master,
  server: NodeId,
  { handle, version, secondaries }: HeldLeaseReport,
): void {
  const coordination = master.leading.coordination.get(handle);
  const lease = coordination?.lease;
  if (coordination === undefined || lease === null || lease === undefined) return;
  const isKnown = lease.primary !== NO_SERVER || version !== master.machine.chunks.get(handle)?.version;
  if (isKnown || lease.version !== version) return;
  master.host.probe.sometimes('barkfs/lease-taken-over');
  coordination.lease = { ...lease, primary: server, replicas: [server, ...secondaries], confirmed: true };
}

/**
 * Extends the leases that are still valid. The master counts the extension from now, while the primary counts from when
 * it sent the request (docs/internals/barkfs.md, Clocks).
 */
export function extendLeases(master: Master, requested: readonly ChunkVersion[], server: NodeId): ChunkVersion[] {
  const { rules, host } = master;
  const extended: ChunkVersion[] = [];
  const now = host.clock.monotonic();
  for (const { handle, version } of requested) {
    const chunk = master.machine.chunks.get(handle);
    const coordination = master.leading.coordination.get(handle);
    if (chunk === undefined || coordination === undefined || coordination.lease === null) continue;
    if (rules.mayExtend(coordination, chunk, server, version, now)) {
      coordination.lease.expiresAt = rules.leaseExpiry(now, master.options.barkfs);
      extended.push({ handle, version });
      host.probe.sometimes('barkfs/lease-extended');
    }
  }
  return extended;
}
