/** Roles that faults can target. They are resolved when the fault starts. */
import type { ChunkServerState } from '@barksim/barkfs-nodes/barkfs';
import type { NodeId, NodeView } from '@barksim/authoring';
import type { FaultOptions } from '@barksim/authoring/protocols';
import { findLeadingMaster } from './masters.ts';
import { clusterOptions, type BarkfsSettings } from './settings.ts';

export const barkfsRoles: NonNullable<FaultOptions<string, any, BarkfsSettings>['roles']> = {
  /** The chunk server whose lease expires last. */
  primary: ({ cs }) => findPrimary(cs)?.primary,
  /** The first secondary of the lease that expires last. */
  secondary: ({ cs }) => findPrimary(cs)?.secondary,
  /** The master that is currently the leader. */
  leader: (_nodes, { view, settings }) => findLeadingMaster(view, clusterOptions(settings))?.node,
};

/**
 * Returns a number that changes with the server's session or replica versions. A `late-delivery` fault holds messages
 * until it changes.
 */
export function chunkServerEpoch({ session, replicas }: ChunkServerState): number {
  let epoch = session;
  for (const { version } of replicas.values()) epoch += version;
  return epoch;
}

interface LeaseHolder {
  readonly primary: NodeId;
  readonly secondary: NodeId | undefined;
  readonly remainingMicros: number;
}

function findPrimary(servers: readonly NodeView<ChunkServerState>[]): LeaseHolder | undefined {
  let best: LeaseHolder | undefined;
  for (const { id, isUp, state, clockMicros } of servers) {
    if (!isUp) continue;
    for (const { lease } of state.replicas.values()) {
      const remainingMicros = lease === null ? 0 : lease.expiresAt - clockMicros;
      if (lease === null || remainingMicros <= (best === undefined ? 0 : best.remainingMicros)) continue;
      best = { primary: id, secondary: lease.secondaries[0], remainingMicros };
    }
  }
  return best;
}
