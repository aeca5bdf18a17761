/** Compares the first run of a campaign with a later repetition. Only this shows state that a first run leaves behind. */
import type { RunReport, Scenario } from '@barksim/sim-core';

/** The profiling run of a scenario, or its seed `no-faults` if it needs no profiling run. Plain data. */
export interface ColdRun extends Pick<RunReport, 'events' | 'fingerprint'> {
  readonly isProfilingRun: boolean;
}

export function coldRunOf({ learning }: Scenario, withoutFaults: RunReport): ColdRun {
  const { events, fingerprint } = learning?.profile?.profilingRun ?? withoutFaults;
  return { events, fingerprint, isProfilingRun: learning?.profile !== undefined };
}

/** Repeats the run. Returns a sentence if it differs. */
export function findColdMismatch(
  { learning }: Scenario,
  cold: ColdRun,
  runWithoutFaults: () => RunReport,
): string | undefined {
  const warm = cold.isProfilingRun ? learning!.runProfiling().profilingRun : runWithoutFaults();
  if (warm.fingerprint === cold.fingerprint) return undefined;
  const [first, later] = [cold, warm].map(({ events, fingerprint }) => `${events} events (${fingerprint})`);
  return `a run without faults had ${first} as the first run of its thread, and ${later} later`;
}
