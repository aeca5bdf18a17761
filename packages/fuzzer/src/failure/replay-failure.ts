/** Replays a failure from its plan and reports whether the bug is still there. */
import {
  coversTitle,
  ENGINE_VERSION,
  failureOf,
  isRuleOn,
  mayBeSameTitle,
  originOf,
  replayOptions,
  runSeed,
  titleOf,
  usualEndMicros,
  withoutServerRecordings,
  type Failure,
  type Rule,
  type RunOptions,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import { StaleRecordingError } from '@barksim/sim-core/internal';
import type { Divergence } from '../divergence/compare-trails.ts';
import { findDivergence } from '../divergence/find-divergence.ts';
import { fullRuns } from './similar-runs.ts';

export type ReplayOutcome =
  /** The same property is violated, though not necessarily at the same event. */
  | 'reproduced'
  /** A different property is violated. */
  | 'different'
  /** Nothing is violated. The bug may be fixed, or the run may now miss it. */
  | 'not-reproduced'
  /** Nothing is violated, but the failure comes from another version of the engine, which may be the only reason. */
  | 'outdated'
  /** Nothing is violated, but the property that originally failed is no longer checked. */
  | 'unchecked'
  /** Nothing is violated, but a check was inconclusive. */
  | 'inconclusive'
  /** Two replays differ. */
  | 'nondeterministic';

/** The result of running a saved failure again. */
export interface Replay {
  readonly outcome: ReplayOutcome;
  readonly report: RunReport;
  /** The failure that the replay produced, if any. */
  readonly failure: Failure | undefined;
  /** Whether the hash of the run's events matches the saved one. If it doesn't, the code or the file has changed. */
  readonly isSameRun: boolean;
  /** Whether the run had to be restarted without its server recordings because it no longer matches them. */
  readonly hasDroppedRecordings: boolean;
  /** Where two replays diverged. Only set if the outcome is `nondeterministic`. */
  readonly divergence: Divergence | undefined;
}

/**
 * Replays a saved failure. If its events differ from the saved run's, it runs twice to check that it is
 * deterministic. `tracing` applies to only one of the runs.
 */
export function replayFailure(
  scenario: Scenario,
  failure: Failure,
  tracing: Pick<RunOptions, 'trace' | 'peek'> = {},
): Replay {
  const replay = replayAndCompare(scenario, failure, tracing);
  if (replay.outcome !== 'nondeterministic' || !failure.options.strict) return replay;
  // Strict mode only freezes a long-lived object once a second run sees it, so the mutation may only throw now.
  const later = replayAndCompare(scenario, failure, {});
  return later.outcome === 'reproduced' && later.report.exception instanceof TypeError ? later : replay;
}

function replayAndCompare(scenario: Scenario, failure: Failure, tracing: RunOptions): Replay {
  const { usable, earlier } = makeUsable(scenario, failure);
  const options = replayOptions(usable);
  const isTraced = (tracing.trace ?? tracing.peek) !== undefined;
  // If the run has changed, repeat it to check for nondeterminism.
  const isKnown = !isTraced && earlier?.fingerprint === failure.fingerprint;
  const report = isKnown ? earlier : runSeed(scenario, failure.seed, { ...options, ...tracing });
  const found = failureOf(scenario, report);
  const isSameRun = report.fingerprint === failure.fingerprint;
  // If the code or the file has changed, the original seed may no longer fail.
  const replayed = found && { ...found, ...(isSameRun && originOf(failure)) };
  const replay = {
    report,
    failure: replayed,
    isSameRun,
    hasDroppedRecordings: usable.plan.serverRecordings !== failure.plan.serverRecordings,
  };
  const other = (earlier ?? (isSameRun ? failure : runSeed(scenario, failure.seed, options))).fingerprint;
  if (other !== report.fingerprint)
    return { ...replay, outcome: 'nondeterministic', divergence: findDivergence(scenario, failure.seed, options) };
  return { ...replay, outcome: outcomeOf(scenario, usable, report), divergence: undefined };
}

/**
 * Runs the failure once, and returns it without its recorded server replies if the run no longer matches them.
 * Switching to a live server midway isn't safe, since its version may differ. If the run throws for an unrelated
 * reason, the recorded replies are kept. Also regenerates an outdated plan (see `makeUsable`).
 */
export function withUsableRecordings(scenario: Scenario, failure: Failure): Failure {
  return makeUsable(scenario, failure).usable;
}

/**
 * Drops recorded server replies if they are outdated. Also regenerates a fixed test case's plan if the replay
 * no longer matches the saved failure, because that plan contains expected results computed with the old code.
 */
function makeUsable(scenario: Scenario, failure: Failure): ReturnType<typeof tryRecordings> {
  const tried = tryRecordings(scenario, failure);
  const { namedSeeds } = scenario.extension ?? {};
  if (namedSeeds === undefined || failure.plan.sharedSeed === undefined) return tried;
  const { fingerprint, violations } = tried.earlier ?? runSeed(scenario, failure.seed, replayOptions(tried.usable));
  if (fingerprint === failure.fingerprint && violations[0]?.seen === failure.violation.seen) return tried;
  const plan = namedSeeds.renew(scenario, withoutServerRecordings(failure.plan));
  return { usable: { ...failure, plan, options: { ...failure.options, untilMicros: usualEndMicros(scenario, plan) } } };
}

/** Replays the failure with its recorded server replies. Returns the report if they still match, or else drops them. */
function tryRecordings(scenario: Scenario, failure: Failure): { usable: Failure; earlier?: RunReport } {
  if (failure.plan.serverRecordings === undefined) return { usable: failure };
  try {
    const earlier = runSeed(scenario, failure.seed, replayOptions(failure));
    if (earlier.hasLeftRecordings !== true) return { usable: failure, earlier };
  } catch (error) {
    if (!(error instanceof StaleRecordingError)) return { usable: failure };
  }
  return { usable: { ...failure, plan: withoutServerRecordings(failure.plan) } };
}

function outcomeOf(scenario: Scenario, failure: Failure, report: RunReport): ReplayOutcome {
  const [found] = report.violations;
  const title = titleOf(failure.violation);
  const isSameRun = report.fingerprint === failure.fingerprint;
  if (isSameRun && report.violations.some((each) => mayBeSameTitle(titleOf(each), title))) return 'reproduced';
  if (found !== undefined) return titleOf(found) === title ? 'reproduced' : 'different';
  if (!isStillChecked(scenario, failure, report)) return 'unchecked';
  // A shrunk failure is cut short, so skipped checks do not count.
  if (report.inconclusive.length > 0) return 'inconclusive';
  const isAccepted = report.remarks.some((remark) => coversTitle(remark.title, title));
  return isAccepted || failure.engine === ENGINE_VERSION ? 'not-reproduced' : 'outdated';
}

function isStillChecked(scenario: Scenario, failure: Failure, report: RunReport): boolean {
  if (failure.plan.sharedSeed !== undefined && scenario.extension?.namedSeeds === undefined) return false;
  const { property, nodes } = failure.violation;
  const [group] =
    Object.entries(report.tested.nodes).find(([, members]) => nodes.some((node) => node in members)) ?? [];
  if (!isRuleOn(scenario.disabledRules, property as Rule, group)) return false;
  const lists = ({ tested }: RunReport): boolean => Object.hasOwn(tested.checks, property);
  if (failure.isCheckListed !== true || lists(report)) return true;
  // A shrunk run may now end before it reaches the check.
  return fullRuns(scenario, failure).some(({ seed, options }) => lists(runSeed(scenario, seed, options)));
}
