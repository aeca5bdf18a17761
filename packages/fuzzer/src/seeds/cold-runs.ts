/**
 * Compares cold runs with warm ones. A scenario learns from runs of its own before it draws its first plan. These are the
 * first runs of their thread, so only they show state that a first run leaves behind.
 */
import type { FinishedRun, RunOptions, RunReport, Scenario } from '@barksim/sim-core/internal';

/** Repeats the runs that were not of `scenario` itself. Returns a sentence about the first one that differs. */
export function findColdMismatch(
  scenario: Scenario,
  runs: readonly FinishedRun[],
  run: (scenario: Scenario, seed: string, options: RunOptions) => RunReport,
): string | undefined {
  for (const { scenario: variant, options, report: cold } of runs) {
    if (variant === scenario) continue;
    const warm = run(variant, cold.seed, options);
    if (warm.fingerprint === cold.fingerprint) continue;
    const [first, later] = [cold, warm].map(({ events, fingerprint }) => `${events} events (${fingerprint})`);
    return `a run without faults had ${first} as one of the first runs of its thread, and ${later} later`;
  }
  return undefined;
}
