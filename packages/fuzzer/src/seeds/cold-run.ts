/**
 * Compares a campaign's first run with a later repeat. This is the only way to detect state, such as a module-level
 * cache, that the first run sets and all later runs share.
 */
import type { RunReport, Scenario } from '@barksim/sim-core';

/** Summarizes a campaign's first run: the fault-free run that profiles the scenario, or else the `no-faults` seed. */
export interface ColdRun extends Pick<RunReport, 'events' | 'fingerprint'> {
  readonly isProfilingRun: boolean;
}

export function coldRunOf({ learning }: Scenario, withoutFaults: RunReport): ColdRun {
  const { events, fingerprint } = learning?.profile?.profilingRun ?? withoutFaults;
  return { events, fingerprint, isProfilingRun: learning?.profile !== undefined };
}

/** Repeats the campaign's first run. Returns a description of how the two runs differ, or undefined if they don't. */
export function findColdMismatch(
  { learning }: Scenario,
  cold: ColdRun,
  runWithoutFaults: () => RunReport,
): string | undefined {
  const warm = cold.isProfilingRun ? learning!.repeatProfilingRun() : runWithoutFaults();
  if (warm.fingerprint === cold.fingerprint) return undefined;
  const [first, later] = [cold, warm].map(({ events, fingerprint }) => `${events} events (${fingerprint})`);
  return `the run without faults had ${first} the first time, but ${later} when it was repeated`;
}
