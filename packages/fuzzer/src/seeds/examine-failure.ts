/** Runs a failing seed again to record its last events, and checks that the run is the same. */
import {
  failureOf,
  focusOn,
  LAST_EVENTS_KEPT,
  runSeed,
  type Failure,
  type ReportedViolation,
  type RunOptions,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import type { Divergence } from '../divergence/compare-trails.ts';
import { findDivergence } from '../divergence/find-divergence.ts';
import type { SeedOptions } from '../seed-options.ts';
import { hasCostlyRuns } from './seed-sequence.ts';

/**
 * More events than this after the violation do not run again. A costly run repeats none, because a run that goes beyond
 * its violation needs a further one for its last events.
 */
const MAX_REPEATED_OVERTIME = 10_000;

/** The facts about the first run that an examination needs. Plain data. */
export interface FirstRun extends Pick<RunOptions, 'focus'> {
  readonly fingerprint: string;
  /** Without last events. Only if the events after the violation do not run again. */
  readonly longFailure?: Failure;
}

/** `violation` is one of those of the report. */
export function firstRunOf(
  scenario: Scenario,
  report: RunReport,
  options: SeedOptions,
  violation: ReportedViolation,
): FirstRun {
  const { fingerprint, events } = report;
  const isLong = events - violation.eventIndex > (hasCostlyRuns(scenario) ? 0 : MAX_REPEATED_OVERTIME);
  const longFailure = isLong ? failureOf(scenario, { ...report, violations: [violation] }, options) : undefined;
  return { fingerprint, ...focusOn(violation), ...(longFailure && { longFailure }) };
}

export interface Examination {
  /** Undefined if the second run did not fail. */
  readonly failure: Failure | undefined;
  /** Set if the second run differs from the first. */
  readonly divergence: Divergence | undefined;
}

/** A second run that is cut short only has to miss the same check at the same event and time. */
export function examineFailure(
  scenario: Scenario,
  seed: string,
  options: SeedOptions,
  { fingerprint, longFailure, focus }: FirstRun,
): Examination {
  const short = longFailure && { shortOvertime: { violation: longFailure.violation, laterEvents: 0 } };
  const report = runSeed(scenario, seed, {
    ...options,
    ...short,
    ...(focus !== undefined && { focus }),
    lastEvents: LAST_EVENTS_KEPT,
  });
  if (longFailure !== undefined && report.events < longFailure.events && reaches(report, longFailure.violation))
    return { failure: { ...longFailure, lastEvents: report.lastEvents }, divergence: undefined };
  return {
    failure: failureOf(scenario, report, options),
    divergence: report.fingerprint === fingerprint ? undefined : findDivergence(scenario, seed, options),
  };
}

function reaches({ violations: [found] }: RunReport, { property, eventIndex, atMicros }: ReportedViolation): boolean {
  return found?.eventIndex === eventIndex && found.property === property && found.atMicros === atMicros;
}
