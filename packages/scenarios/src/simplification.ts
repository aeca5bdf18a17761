/** Common parts of the simplifications of all scenarios. */
import type { Fault, Micros } from '@barksim/authoring';
import type { Plan, Simplification } from '@barksim/authoring/faults';

/** Returns simpler settings, or undefined if they would not suit the plan. */
export type SettingsChange<Settings> = (settings: Settings, plan: Plan, failedAtMicros: Micros) => Settings | undefined;

export function simplifySettings<Settings>(changes: readonly SettingsChange<Settings>[]): Simplification[] {
  return changes.map((change) => (plan, failedAtMicros) => {
    const settings = change(plan.settings, plan, failedAtMicros);
    return settings && { ...plan, settings };
  });
}

/** Moves all faults towards the start of the run, by a share of the time before the first one. */
export function startFaultsEarlier(share: number): Simplification {
  return ({ faults, ...plan }) => {
    const byMicros = Math.floor(share * Math.min(...faults.map(({ at }) => at)));
    const earlier = faults.map((fault) => {
      const { at, until } = fault as { at: Micros; until?: Micros };
      return { ...fault, at: at - byMicros, ...(until !== undefined && { until: until - byMicros }) } as Fault;
    });
    return { ...plan, faults: earlier };
  };
}

/** Starts the liveness phase at this time. */
export function startPhaseAt(atMicros: Micros): Simplification {
  return ({ liveness, ...plan }) => liveness && { ...plan, liveness: { ...liveness, atMicros } };
}
