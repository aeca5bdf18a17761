/** Runs a failing seed again to record its last events, and checks that the run is the same. */
import { failureOf, LAST_EVENTS_KEPT, runSeed, type Failure, type Scenario } from '@barksim/sim-core';
import type { SeedOptions } from '../seeds/run-batch.ts';
import type { Divergence } from '../divergence/compare-trails.ts';
import { findDivergence } from '../divergence/find-divergence.ts';

export interface Examination {
  /** Undefined if the second run did not fail. */
  readonly failure: Failure | undefined;
  /** Set if the second run differs from the first. */
  readonly divergence: Divergence | undefined;
}

export function examineFailure(
  scenario: Scenario,
  seed: string,
  options: SeedOptions,
  fingerprint: string,
): Examination {
  const report = runSeed(scenario, seed, { ...options, lastEvents: LAST_EVENTS_KEPT });
  return {
    failure: failureOf(scenario, report, options),
    divergence: report.fingerprint === fingerprint ? undefined : findDivergence(scenario, seed, options),
  };
}
