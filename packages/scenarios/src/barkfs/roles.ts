/** Roles that faults can target. They are resolved when the fault starts. */
import type { BarkfsOptions, ChunkServerState } from '@barksim/barkfs-nodes/barkfs';
import type { NodeId } from '@barksim/authoring';
import type { WorldView } from '@barksim/authoring/observers';
import { findLeadingMaster } from './masters.ts';

export type BarkfsRoleName = 'primary' | 'secondary' | 'leader';

export function barkfsRoles(options: BarkfsOptions): Record<BarkfsRoleName, (view: WorldView) => NodeId | undefined> {
  return {
    /** The chunk server whose lease expires last. */
    primary: (view) => findPrimary(view, options)?.primary,
    /** The first secondary of that lease. */
    secondary: (view) => findPrimary(view, options)?.secondary,
    /** The leading master. */
    leader: (view) => findLeadingMaster(view, options)?.node,
  };
}

interface LeaseHolder {
  readonly primary: NodeId;
  readonly secondary: NodeId | undefined;
  readonly remainingMicros: number;
}

function findPrimary(view: WorldView, options: BarkfsOptions): LeaseHolder | undefined {
  let best: LeaseHolder | undefined;
  for (const server of options.chunkServers) {
    const state: ChunkServerState = view.stateOf(server);
    if (!view.isUp(server)) continue;
    for (const { lease } of state.replicas.values()) {
      const remainingMicros = lease === null ? 0 : lease.expiresAt - view.monotonicClockOf(server);
      if (lease === null || remainingMicros <= (best === undefined ? 0 : best.remainingMicros)) continue;
      best = { primary: server, secondary: lease.secondaries[0], remainingMicros };
    }
  }
  return best;
}
