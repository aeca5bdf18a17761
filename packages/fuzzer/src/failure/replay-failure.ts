/** Replays a failure from its plan, and tells whether the bug is still there. */
import {
  failureOf,
  isRuleOn,
  LAST_EVENTS_KEPT,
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

export type ReplayOutcome =
  /** The same property is violated, at the same event or another one. */
  | 'reproduced'
  /** Another property is violated. */
  | 'different'
  | 'gone'
  /** No property is violated, but the saved one is not checked any more. */
  | 'unchecked'
  /** No property is violated, but a check could not be decided. */
  | 'inconclusive'
  /** Two replays differ. */
  | 'nondeterministic';

/** The result of running a saved failure again. */
export interface Replay {
  readonly outcome: ReplayOutcome;
  readonly report: RunReport;
  /** The violation. Undefined if the failure is gone. */
  readonly failure: Failure | undefined;
  /** Whether the fingerprint is the saved one. If not, the code or the file has changed. */
  readonly isSameRun: boolean;
  /** Whether the run started again without its server recordings, because it leaves them. */
  readonly hasDroppedRecordings: boolean;
  /** The difference between two replays. */
  readonly divergence: Divergence | undefined;
}

/**
 * Runs a saved failure again. It runs twice if it has server recordings, or if the run is not the saved one. Both runs
 * must then be equal. `tracing` gets the lines of one run.
 */
export function replayFailure(
  scenario: Scenario,
  failure: Failure,
  tracing: Pick<RunOptions, 'trace' | 'peek'> = {},
): Replay {
  const replay = replayAndCompare(scenario, failure, tracing);
  if (replay.outcome !== 'nondeterministic' || !failure.options.strict) return replay;
  // Strict runs freeze an object that outlives a run only when a second run meets it. Changing it then throws.
  const later = replayAndCompare(scenario, failure, {});
  return later.outcome === 'reproduced' && later.report.exception instanceof TypeError ? later : replay;
}

function replayAndCompare(scenario: Scenario, failure: Failure, tracing: RunOptions): Replay {
  const { usable, earlier } = makeUsable(scenario, failure);
  const options = replayOptions(usable);
  const report = runWithLastEvents(scenario, usable, tracing, earlier);
  const found = failureOf(scenario, report);
  const isSameRun = report.fingerprint === failure.fingerprint;
  // After a change of the code or of the file, the seed may pass by itself.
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
 * A wait for a failed check may be most of a run, so it runs only once, and without a trace. `earlier` may be that run.
 */
function runWithLastEvents(scenario: Scenario, failure: Failure, tracing: RunOptions, earlier?: RunReport): RunReport {
  const run = (more: RunOptions): RunReport => runSeed(scenario, failure.seed, { ...replayOptions(failure), ...more });
  const hasOvertime = failure.simulatedMicros > failure.options.untilMicros;
  if (!hasOvertime || tracing.trace !== undefined || tracing.peek !== undefined)
    return run({ ...tracing, lastEvents: LAST_EVENTS_KEPT });
  // A run that has changed is repeated, to see whether it is deterministic.
  const report = earlier?.fingerprint === failure.fingerprint ? earlier : run({});
  const [violation] = report.violations;
  if (violation === undefined) return report;
  const { lastEvents, starvation } = run({
    shortOvertime: { violation, laterEvents: 0 },
    lastEvents: LAST_EVENTS_KEPT,
  });
  return { ...report, lastEvents, starvation };
}

/**
 * Returns the failure without its server recordings if the run leaves them. The installed servers may be of another
 * version, and could then not go on from there. Runs the failure if it has server recordings. Leaves other errors to
 * the next run. Renews a plan with a shared seed if its run has changed.
 */
export function withUsableRecordings(scenario: Scenario, failure: Failure): Failure {
  return makeUsable(scenario, failure).usable;
}

/** A plan with a shared seed has the results of other runs. They are outdated if its own run has changed. */
function makeUsable(scenario: Scenario, failure: Failure): ReturnType<typeof tryRecordings> {
  const tried = tryRecordings(scenario, failure);
  const { namedSeeds } = scenario.extension ?? {};
  if (namedSeeds === undefined || failure.plan.sharedSeed === undefined) return tried;
  const { fingerprint, violations } = tried.earlier ?? runSeed(scenario, failure.seed, replayOptions(tried.usable));
  if (fingerprint === failure.fingerprint && violations[0]?.seen === failure.violation.seen) return tried;
  const plan = namedSeeds.renew(scenario, withoutServerRecordings(failure.plan));
  return { usable: { ...failure, plan, options: { ...failure.options, untilMicros: usualEndMicros(scenario, plan) } } };
}

/** Also returns the report of the run with server recordings, if that has ended. */
function tryRecordings(scenario: Scenario, failure: Failure): { usable: Failure; earlier?: RunReport } {
  if (failure.plan.serverRecordings === undefined) return { usable: failure };
  try {
    const earlier = runSeed(scenario, failure.seed, replayOptions(failure));
    if (earlier.hasLeftRecordings !== true) return { usable: failure, earlier };
    return { usable: { ...failure, plan: withoutServerRecordings(failure.plan) } };
  } catch (error) {
    return {
      usable:
        error instanceof StaleRecordingError ? { ...failure, plan: withoutServerRecordings(failure.plan) } : failure,
    };
  }
}

function outcomeOf(scenario: Scenario, failure: Failure, report: RunReport): ReplayOutcome {
  const [found] = report.violations;
  const title = titleOf(failure.violation);
  const isSameRun = report.fingerprint === failure.fingerprint;
  if (isSameRun && report.violations.some((each) => mayBeSameTitle(titleOf(each), title))) return 'reproduced';
  if (found !== undefined) return titleOf(found) === title ? 'reproduced' : 'different';
  if (!isStillChecked(scenario, failure, report)) return 'unchecked';
  // A shrunk failure is cut short, so skipped checks do not count.
  return report.inconclusive.length > 0 ? 'inconclusive' : 'gone';
}

function isStillChecked(scenario: Scenario, failure: Failure, report: RunReport): boolean {
  if (failure.plan.sharedSeed !== undefined && scenario.extension?.namedSeeds === undefined) return false;
  const { property, nodes } = failure.violation;
  const [group] =
    Object.entries(report.tested.nodes).find(([, members]) => nodes.some((node) => node in members)) ?? [];
  if (!isRuleOn(scenario.disabledRules, property as Rule, group)) return false;
  const lists = ({ tested }: RunReport): boolean => Object.hasOwn(tested.checks, property);
  if (failure.isCheckListed !== true || lists(report)) return true;
  // A shrunk run may now end before it reaches the check. The first two of these runs are the likeliest to reach it.
  return runsAfterChange(scenario, failure)
    .slice(0, 2)
    .some(({ seed, options }) => lists(runSeed(scenario, seed, options)));
}

/** A run that may show a saved failure. */
export interface ReplayRun {
  readonly seed: string;
  readonly options: RunOptions;
}

/** Returns the run that the shrinker started with. Undefined if the failure is not shrunk, or if no seed gives that run. */
function runAsFound(failure: Failure): ReplayRun | undefined {
  if (failure.foundIn === undefined || failure.failingSeed === undefined) return undefined;
  const { plan: _plan, untilMicros: _until, ...others } = replayOptions(failure);
  const { seed, ...options } = failure.failingSeed;
  return { seed, options: { ...others, ...options } };
}

/** Number of other seeds that run with the plan of a saved failure. */
export const OTHER_SEEDS = 20;

/**
 * Returns the runs that may show the bug of a saved failure after the program has changed. They count only if they
 * violate the same property: the interventions of a shrunk failure may violate others, such as progress, in a longer run.
 *
 * - the saved run, but until its usual end, because the violation may occur later now
 * - the seed that found the failure, if the failure was shrunk
 * - other seeds with the same plan, because messages may arrive at other times now
 */
export function runsAfterChange(scenario: Scenario, failure: Failure): ReplayRun[] {
  // Its replay has renewed such a plan, and other seeds give the same run.
  if (failure.plan.sharedSeed !== undefined) return [];
  const saved = replayOptions(failure);
  const untilMicros = Math.max(failure.options.untilMicros, usualEndMicros(scenario, failure.plan));
  const options = { ...saved, plan: withoutServerRecordings(failure.plan), untilMicros };
  const found = runAsFound(failure);
  // Depends on the failure, so that the files of other seeds do not replace those of another failure.
  const first = BigInt(`0x${failure.fingerprint.slice(0, 8)}`);
  return [
    { seed: failure.seed, options },
    ...(found === undefined ? [] : [found]),
    ...Array.from({ length: OTHER_SEEDS }, (_, position) => ({ seed: String(first + BigInt(position)), options })),
  ];
}
