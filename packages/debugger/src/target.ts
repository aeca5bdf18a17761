/** The run to debug. */
import type { Failure } from '@barksim/fuzzer';
import type { Micros, Plan, ReportedViolation, Scenario } from '@barksim/sim-core';
import { WorldSource } from '@barksim/sim-core/internal';

export interface DebugTarget {
  readonly scenario: Scenario;
  readonly seed: string;
  /** A known bug of the scenario to plant. */
  readonly bug?: string;
  /** The plan of a failure file. By default, the seed determines the plan. */
  readonly plan?: Plan;
  /** When to end the run. Default: the scenario's duration. */
  readonly untilMicros?: Micros;
  /** The violation in the failure file. The session prints a warning if the run has another one. */
  readonly recorded?: ReportedViolation;
  /** Set if the shrinker made the run from another one. */
  readonly foundIn?: NonNullable<Failure['foundIn']>;
}

export function targetOfFailure(scenario: Scenario, failure: Failure): DebugTarget {
  const { bug, untilMicros } = failure.options;
  return {
    scenario,
    seed: failure.seed,
    plan: failure.plan,
    untilMicros,
    recorded: failure.violation,
    ...(failure.foundIn !== undefined && { foundIn: failure.foundIn }),
    ...(bug === null ? {} : { bug }),
  };
}

/** Returns the run that the shrinker started with, or undefined if the failure is not shrunk. */
export function targetAsFound(scenario: Scenario, { foundIn, plan, options }: Failure): DebugTarget | undefined {
  // A recording does not follow from a seed.
  if (foundIn === undefined || plan.inputs !== undefined) return undefined;
  const { seed } = foundIn;
  const bug = options.bug === null ? {} : { bug: options.bug };
  const drawn = new WorldSource(scenario, seed, { ...bug, liveness: plan.liveness !== undefined });
  return { scenario, seed, plan: drawn.plan, ...bug };
}
