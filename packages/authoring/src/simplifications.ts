/** How the shrinker may simplify a run of any scenario: fewer nodes, and a shorter run. */
import type { Fault, Micros, Plan, Simplification } from '@barksim/sim-core';
import type { Cluster, NodeCounts } from './groups.ts';

/** The settings in the plan of a scenario. */
export interface ClusterSettings {
  /** The result of the option `settings`. */
  readonly drawn: unknown;
  /** The number of nodes of groups that are smaller than in the scenario. */
  readonly counts?: NodeCounts;
  /** All faults have ended by then. */
  readonly faultsEndMicros: Micros;
  /** Set for the seed `no-faults`. */
  readonly drawsNoFaults?: true;
}

/** Servers are simplified only to `leastServers`, so that faults never affect a majority of them. */
export function clusterSimplifications(
  clusterFor: (settings: ClusterSettings) => Cluster,
  leastServers: number,
): Simplification[] {
  const withFewer = (least: number, affects: 'clients' | 'servers'): Simplification =>
    changeSettings((settings) => {
      const counts = { ...settings.counts, ...clusterFor(settings).countsOfAtMost(least, affects) };
      return Object.keys(counts).length === 0 ? settings : { ...settings, counts };
    });
  return [
    withFewer(1, 'clients'),
    withFewer(2, 'clients'),
    withFewer(leastServers, 'servers'),
    // Only for failures after the faults, because interventions have no effect there.
    changeSettings((settings, { faults }, failedAtMicros) => {
      const { faultsEndMicros: before } = settings;
      return failedAtMicros < before
        ? settings
        : { ...settings, faultsEndMicros: Math.min(before, lastFaultEndMicros(faults, before)) };
    }),
  ];
}

function changeSettings(
  change: (settings: ClusterSettings, plan: Plan, failedAtMicros: Micros) => ClusterSettings,
): Simplification {
  return (plan, failedAtMicros) => ({ ...plan, settings: change(plan.settings, plan, failedAtMicros) });
}

/** Returns when the last fault has ended. A fault that lasts longer than `untilMicros` counts from its start. */
export function lastFaultEndMicros(faults: readonly Fault[], untilMicros: Micros): Micros {
  const ends = faults.map((fault) => {
    const { at, until = at, healSpreadMicros = 0 } = fault as { at: Micros; until?: Micros; healSpreadMicros?: Micros };
    return until > untilMicros ? at : until + healSpreadMicros;
  });
  return Math.max(0, ...ends);
}
