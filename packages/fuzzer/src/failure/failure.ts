/** A failing run: everything that is needed to reproduce it, its last events and its story. */
import type { Micros, Plan, ReportedViolation, Scenario, Starvation, TraceLine } from '@barksim/sim-core';
import type { Story } from '../story/story.ts';

export interface Failure {
  readonly scenario: string;
  /** Gives the random numbers of the run, together with `plan`. Reports show `failingSeed` instead. */
  readonly seed: string;
  /**
   * The seed that fails without a plan. For a shrunk failure, it gives the run before shrinking. Missing if the plan does
   * not come from a seed, as for a recording or a branch.
   */
  readonly failingSeed?: SeedRun;
  readonly options: FailureOptions;
  /** Indexed by node. Faults refer to nodes by index. */
  readonly nodeNames: readonly string[];
  /** Settings, faults and interventions. Roles are replaced by the nodes that had them. */
  readonly plan: Plan;
  readonly violation: ReportedViolation;
  readonly events: number;
  /** The run that the shrinker started with. */
  readonly foundIn?: { readonly events: number };
  readonly simulatedMicros: Micros;
  /** 16 hexadecimal digits. */
  readonly fingerprint: string;
  /** The last lines of the trace, up to the violation. */
  readonly lastEvents: readonly TraceLine[];
  /** A campaign tells only the story of the first failure of each property, because it takes as long as many runs. */
  readonly story?: Story;
  /** Undelivered messages, timers that did not fire, and cycles, if a healed core did not converge. */
  readonly starvation?: Starvation;
}

export interface FailureOptions {
  readonly untilMicros: Micros;
  /** Id of the planted bug. */
  readonly bug: string | null;
  readonly strict: boolean;
}

/** A seed, and the options that it needs besides the bug and the strictness of its failure. */
export interface SeedRun {
  readonly seed: string;
  readonly untilMicros?: Micros;
  readonly liveness?: boolean;
}

/** Returns the number of faults in a plan. Each intervention counts as one. */
export function countFaults({ faults, interventions = [] }: Plan): number {
  return faults.length + interventions.length;
}

/** Returns the fields that say where a failure comes from, for another run of its plan. */
export function originOf({ failingSeed, foundIn }: Failure): Pick<Failure, 'failingSeed' | 'foundIn'> {
  return { ...(failingSeed && { failingSeed }), ...(foundIn && { foundIn }) };
}

export function nodeNamesOf(scenario: Scenario, plan: Plan, bug?: string): string[] {
  return scenario.build(plan, bug).nodes.map((node) => node.name);
}
