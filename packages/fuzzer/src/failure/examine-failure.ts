/** Runs a failing seed again to record its last events and its story, and checks that the run is the same. */
import { runSeed, type RunOptions, type RunReport, type Scenario } from '@barksim/sim-core';
import type { SeedOptions } from '../seeds/run-batch.ts';
import type { Divergence } from '../divergence/compare-trails.ts';
import { findDivergence } from '../divergence/find-divergence.ts';
import { withStory } from '../story/tell-story.ts';
import { nodeNamesOf, type Failure, type SeedRun } from './failure.ts';

/** Number of events before the violation in a failure file. */
export const LAST_EVENTS_KEPT = 60;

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
  tellsStory: boolean,
): Examination {
  const report = runSeed(scenario, seed, { ...options, lastEvents: LAST_EVENTS_KEPT });
  const failure = failureOf(scenario, report, options);
  return {
    failure: tellsStory && failure !== undefined ? withStory(scenario, failure) : failure,
    divergence: report.fingerprint === fingerprint ? undefined : findDivergence(scenario, seed, options),
  };
}

/**
 * Returns undefined if the run had no violation. `options` are those of the run. Without them, or with a plan among them,
 * the failure has no `failingSeed`.
 */
export function failureOf(scenario: Scenario, report: RunReport, options?: RunOptions): Failure | undefined {
  const [violation] = report.violations;
  if (violation === undefined) return undefined;
  return {
    scenario: report.scenario,
    seed: report.seed,
    ...(options !== undefined && options.plan === undefined && { failingSeed: seedRunOf(report.seed, options) }),
    options: { untilMicros: report.untilMicros, bug: report.bug ?? null, strict: report.strict },
    nodeNames: nodeNamesOf(scenario, report.plan, report.bug),
    plan: report.plan,
    violation,
    events: report.events,
    simulatedMicros: report.simulatedMicros,
    fingerprint: report.fingerprint,
    lastEvents: report.lastEvents,
    ...(report.starvation === undefined ? {} : { starvation: report.starvation }),
  };
}

function seedRunOf(seed: string, { untilMicros, liveness }: RunOptions): SeedRun {
  return { seed, ...(untilMicros !== undefined && { untilMicros }), ...(liveness === true && { liveness }) };
}
