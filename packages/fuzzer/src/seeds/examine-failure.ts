/** Reruns a failing seed to check that the run is the same. */
import {
  failureOf,
  focusOn,
  runSeed,
  type Failure,
  type ReportedViolation,
  type RunOptions,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import type { Divergence } from '../divergence/compare-trails.ts';
import { findDivergence } from '../divergence/find-divergence.ts';
import { hasCostlyRuns } from './seed-sequence.ts';

/**
 * When a failing seed is rerun, it stops at the violation if more than this many events follow. Scenarios with slow
 * runs (see `hasCostlyRuns`) always stop there.
 */
const MAX_REPEATED_OVERTIME = 10_000;

/** The plain data that `examineFailure` needs from the first run. `plan` is omitted if it follows from the seed. */
export interface FirstRun extends Pick<RunOptions, 'focus' | 'plan'> {
  readonly failure: Failure;
  /** The run's fingerprint as of the violation. If set, the rerun stops there and is compared with this value. */
  readonly fingerprintAtViolation?: string | undefined;
}

/** Extracts the data needed to examine `violation`, which must be one of the report's violations. */
export function firstRunOf(
  scenario: Scenario,
  report: RunReport,
  options: RunOptions,
  violation: ReportedViolation,
): FirstRun {
  const { events, plan } = report;
  const isLong = events - violation.eventIndex > (hasCostlyRuns(scenario) ? 0 : MAX_REPEATED_OVERTIME);
  return {
    failure: failureOf(scenario, { ...report, violations: [violation] }, options)!,
    ...focusOn(violation),
    ...((options.plan ?? plan.sharedSeed) !== undefined && { plan: options.plan ?? plan }),
    ...(isLong && { fingerprintAtViolation: report.fingerprintsAt?.[violation.eventIndex] }),
  };
}

export interface Examination {
  /** The failure from the second run, or undefined if that run passed. */
  readonly failure: Failure | undefined;
  /** Set if the second run differs from the first. */
  readonly divergence: Divergence | undefined;
}

/** Reruns a failing seed and checks that it fails in the same way. */
export function examineFailure(scenario: Scenario, seed: string, options: RunOptions, first: FirstRun): Examination {
  const { failure, focus, plan } = first;
  const isLong = first.fingerprintAtViolation !== undefined;
  const short = isLong && { shortOvertime: { violation: failure.violation, laterEvents: 0 } };
  const report = runSeed(scenario, seed, {
    ...options,
    ...short,
    ...(plan && { plan }),
    ...(focus !== undefined && { focus }),
  });
  if (isLong && report.events < failure.events && reaches(report, first)) return { failure, divergence: undefined };
  // If the plan doesn't follow from the seed, the failure must not claim that the seed reproduces it.
  const origin = plan !== undefined && failure.failingSeed === undefined ? { ...options, plan } : options;
  return {
    failure: failureOf(scenario, report, origin),
    divergence: report.fingerprint === failure.fingerprint ? undefined : findDivergence(scenario, seed, origin),
  };
}

function reaches(
  { violations: [found], fingerprintsAt }: RunReport,
  { failure, fingerprintAtViolation }: FirstRun,
): boolean {
  return (
    found?.property === failure.violation.property && fingerprintsAt?.[found.eventIndex] === fingerprintAtViolation
  );
}
