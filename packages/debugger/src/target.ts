/** The run to debug. */
import type { Failure, Micros, Plan, ReportedViolation, RunOptions, Scenario, Story } from '@barksim/sim-core';
import { WorldSource } from '@barksim/sim-core/internal';
import { nameRun } from './report/run-name.ts';

/** The modules that a worker thread needs to load a run's scenario. */
export interface LineSource {
  /** URL of the program that calls `serveLines`. */
  readonly threadUrl: string;
  /** URL of a module that exports `findScenario(name)`. */
  readonly catalogUrl: string;
}

export interface DebugTarget {
  readonly scenario: Scenario;
  readonly seed: string;
  /** The run's display name. By default, it is derived from the seed and the bug. */
  readonly name?: string;
  /** The name of a known bug to turn on. */
  readonly bug?: string;
  /** The plan from a failure file. By default, the seed determines the plan. */
  readonly plan?: Plan;
  /** When to end the run. Default: the scenario's duration. */
  readonly untilMicros?: Micros;
  /** The violation in the failure file. The session prints a warning if the run's violation is different. */
  readonly savedViolation?: ReportedViolation;
  /** The events that explain the violation, if just computed. Don't pass a failure file's copy, which may be stale. */
  readonly story?: Story | undefined;
  /** The source files modified since the failure was saved, which the session warns about. */
  readonly changedSources?: readonly string[];
  /** Set if the run was produced by shrinking another run. */
  readonly foundIn?: NonNullable<Failure['foundIn']>;
  /** Required for stepping line by line. */
  readonly lineSource?: LineSource;
}

export function targetOfFailure(scenario: Scenario, failure: Failure): DebugTarget {
  const { bug, untilMicros } = failure.options;
  return {
    scenario,
    seed: failure.seed,
    name: nameRun(failure),
    plan: failure.plan,
    untilMicros,
    savedViolation: failure.violation,
    ...(failure.foundIn !== undefined && { foundIn: failure.foundIn }),
    ...(bug === null ? {} : { bug }),
  };
}

/** Returns the run that `barksim run` executes with this seed and these options. */
export function targetOfSeed(
  scenario: Scenario,
  seed: string,
  options: Pick<RunOptions, 'untilMicros' | 'bug' | 'strict' | 'liveness' | 'onlyHarm'>,
): DebugTarget {
  const { strict: _strict, liveness = false, onlyHarm = false, ...others } = options;
  if (!liveness && !onlyHarm) return { scenario, seed, ...others };
  const { bug = null, ...needed } = others;
  const failingSeed = { seed, liveness, onlyHarm, ...needed };
  const name = nameRun({ scenario: scenario.name, failingSeed, options: { bug, strict: false } });
  return { scenario, seed, name, plan: new WorldSource(scenario, seed, options).plan, ...others };
}

export function nameTarget({ name, scenario, seed, bug, untilMicros }: DebugTarget): string {
  const failingSeed = { seed, ...(untilMicros !== undefined && { untilMicros }) };
  return name ?? nameRun({ scenario: scenario.name, failingSeed, options: { bug: bug ?? null, strict: false } });
}
