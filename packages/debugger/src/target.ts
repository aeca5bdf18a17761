/** The run to debug. */
import type { Failure, Micros, Plan, ReportedViolation, RunOptions, Scenario, Story } from '@barksim/sim-core';
import { WorldSource } from '@barksim/sim-core/internal';
import { nameRun } from './report/run-name.ts';

/** The modules with which a thread loads the scenario of a run. */
export interface LineSource {
  /** URL of the program that calls `serveLines`. */
  readonly threadUrl: string;
  /** URL of a module that exports `findScenario(name)`. */
  readonly catalogUrl: string;
}

export interface DebugTarget {
  readonly scenario: Scenario;
  readonly seed: string;
  /** The name of the run, if it does not follow from the seed and the bug. */
  readonly name?: string;
  /** A known bug of the scenario to plant. */
  readonly bug?: string;
  /** The plan of a failure file. By default, the seed determines the plan. */
  readonly plan?: Plan;
  /** When to end the run. Default: the scenario's duration. */
  readonly untilMicros?: Micros;
  /** The violation in the failure file. The session prints a warning if the run has another one. */
  readonly savedViolation?: ReportedViolation;
  /** The story, if this command has already told it. The one in a failure file may be outdated. */
  readonly story?: Story | undefined;
  /** The source files that were modified after the failure file. The session names them. */
  readonly changedSources?: readonly string[];
  /** Set if the shrinker made the run from another one. */
  readonly foundIn?: NonNullable<Failure['foundIn']>;
  /** Without it, the run has no steps by line. */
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
