/** Ways for the shrinker to simplify a run: fewer nodes, simpler settings and a shorter duration. */
import type { Fault, Micros, Plan, Simplification } from '@barksim/sim-core';
import { moveFaults } from '@barksim/sim-core/internal';
import { EARLIEST_PHASE_MICROS } from './checks/liveness.ts';
import type { ClusterFor } from './cluster.ts';

/** Returns simpler settings, or undefined if the change doesn't apply to this plan. */
export type SettingsChange<Settings> = (
  settings: Settings,
  plan: Plan<Settings>,
  failedAtMicros: Micros,
) => Settings | undefined;

/**
 * Turns functions that simplify a run's settings into entries for `faults.simplifications`.
 *
 * @example
 * import { simplifySettings } from 'barksim/protocols';
 *
 * const simplifications = simplifySettings<{ keyCount: number }>([(settings) => ({ ...settings, keyCount: 1 })]);
 */
export function simplifySettings<Settings = any>(
  changes: readonly SettingsChange<Settings>[],
): Simplification<Settings>[] {
  return changes.map((change) => (plan, failedAtMicros) => {
    const settings = change(plan.settings, plan, failedAtMicros);
    return settings === undefined ? undefined : { ...plan, settings };
  });
}

/**
 * Returns a simplification that moves all faults toward the start of the run. `share` is the fraction (0 to 1) of the
 * initial fault-free period to remove.
 *
 * @example
 * import { startFaultsEarlier } from 'barksim/protocols';
 *
 * const simplifications = [startFaultsEarlier(1), startFaultsEarlier(0.5)];
 */
export function startFaultsEarlier(share: number): Simplification {
  return ({ faults, ...plan }) => {
    const byMicros = Math.floor(share * Math.min(...faults.map(({ at }) => at)));
    return { ...plan, faults: moveFaults(faults, (time) => time - byMicros) };
  };
}

/**
 * Returns simplifications that remove nodes. They keep at least `minServers` servers, which is the smallest cluster in
 * which the faults still leave a healthy majority.
 */
export function fewerNodes(clusterFor: ClusterFor, minServers: number): Simplification[] {
  const withAtMost =
    (count: number, affects: 'clients' | 'servers'): Simplification =>
    (plan) => {
      const nodeCounts = { ...plan.nodeCounts, ...clusterFor(plan).countsOfAtMost(count, affects) };
      return Object.keys(nodeCounts).length === 0 ? undefined : { ...plan, nodeCounts };
    };
  return [withAtMost(1, 'clients'), withAtMost(2, 'clients'), withAtMost(minServers, 'servers')];
}

/**
 * Returns a shrinking step that moves `faultsEndMicros` back to the time when the plan's last fault actually ends. It
 * doesn't apply to runs that fail before `faultsEndMicros`.
 */
export function endFaultsEarlier(faultsEndOf: (plan: Plan) => Micros | null): Simplification {
  return (plan, failedAtMicros) => {
    const before = faultsEndOf(plan);
    if (before === null || failedAtMicros < before) return undefined;
    const faultsEndMicros = faultsEndOf({ ...plan, faultsEndMicros: lastFaultEndMicros(plan.faults, before) })!;
    return faultsEndMicros < before ? { ...plan, faultsEndMicros } : undefined;
  };
}

export function startPhaseEarlier({ liveness, ...plan }: Plan): Plan | undefined {
  if (liveness === undefined || liveness.atMicros <= EARLIEST_PHASE_MICROS) return undefined;
  return { ...plan, liveness: { ...liveness, atMicros: EARLIEST_PHASE_MICROS } };
}

/**
 * Returns the time at which the last fault ends. For a fault that outlasts `untilMicros`, its start time is used.
 *
 * @example
 * import { lastFaultEndMicros } from 'barksim/protocols';
 *
 * lastFaultEndMicros([{ kind: 'crash', nodes: [0], at: 1_000, until: 5_000 }], 10_000); // 5000
 */
export function lastFaultEndMicros(faults: readonly Fault[], untilMicros: Micros): Micros {
  const ends = faults.map((fault) => {
    const { at, until = at, healSpreadMicros = 0 } = fault as { at: Micros; until?: Micros; healSpreadMicros?: Micros };
    return until > untilMicros ? at : until + healSpreadMicros;
  });
  return Math.max(0, ...ends);
}
