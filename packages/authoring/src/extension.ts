/**
 * The one hook by which programs add to a scenario: options, a driver, built-in rules, kinds of faults, and ways to steer
 * faults. The programs of `services` have it. State machines need none of this, and so run in browsers.
 */
import {
  ContractError,
  type Extension,
  type Micros,
  type Plan,
  type RandomStreams,
  type Rule,
  type WorldSpec,
} from '@barksim/sim-core';
import { checkAddedOptions } from './check-options.ts';
import type { CheckList } from './checks/check.ts';
import type { RuleFacts } from './checks/end-rules.ts';
import type { FaultExtension, FaultOptions, FaultPlan } from './faults.ts';
import {
  programsIn,
  type Cluster,
  type ClusterFor,
  type DriverNode,
  type Groups,
  type PlacedProgram,
} from './groups.ts';
import type { ProfilingSetup } from './profiling-run.ts';
import type { ScenarioOptions } from './scenario-options.ts';
import type { ActivityProfile } from './random-faults/profile.ts';

export interface ExtendingProgram extends PlacedProgram {
  /**
   * Runs once for each scenario, and only for its first program with this method. It checks the added options, with
   * `checkAddedOptions`. If there are added ones, `defineScenario` is still on the stack.
   */
  extend(scenario: ExtendedScenario, programs: readonly unknown[]): ScenarioExtension;
}

/** A scenario, as its extension sees it. The methods may be called once `extend` has returned. */
export interface ExtendedScenario {
  readonly options: ScenarioOptions<Groups, any>;
  /** Returns the file and line of the definition. */
  readonly locate: () => string | undefined;
  readonly faultOptions: FaultOptions;
  readonly faults: FaultPlan;
  /** Undefined without the option `startDate`. */
  readonly startDateMillis: number | undefined;
  readonly clusterFor: ClusterFor;
  /** Returns the result of the extension's `learn`. Only the first call takes time. */
  profile(): ActivityProfile;
}

/** The extension of the engine, with the functions that help to draw and build runs. */
export interface ScenarioExtension extends Extension, FaultExtension {
  readonly driver: Driver | undefined;
  /** Throws ContractError if the nodes or the checks of a run contradict its options. */
  check(cluster: Cluster, checks: CheckList): void;
  /** Returns the name in the subject of one of its rules. Undefined if only a run can show whether that exists. */
  readSubject(rule: Rule, subject: string, findGroups: (wanted: string) => readonly string[]): NamedSubject | undefined;
  /** Runs the profiling run, or takes its result from a cache. */
  learn(setup: ProfilingSetup): ActivityProfile;
  /** Runs the profiling run again, once the scenario has its profile. */
  runProfiling(setup: ProfilingSetup): ActivityProfile;
  /** Returns the fields in which a plan keeps what the profiling run has shown. */
  usualBehavior(): Partial<Plan>;
}

/** A name in the subject of a disabled rule. */
export interface NamedSubject {
  /** Such as `group`. */
  readonly sort: string;
  readonly name: string;
  /** The names of this sort that the scenario has. */
  readonly known: readonly string[];
}

/** A node that carries out a part of the plan, and so decides the times of a run. */
export interface Driver extends DriverNode {
  /** The time at which its work starts. Drawn faults start then too. */
  readonly startMicros: Micros;
  /** Draws its work, and sets the end of the faults. */
  addWork(plan: Plan, streams: RandomStreams, hasFaults: boolean): Plan;
  /** Adds the work whose times follow from the drawn faults. */
  addWorkForFaults(plan: Plan): Plan;
  /** Draws work that needs no profile. */
  addProfilingWork(plan: Plan, streams: RandomStreams): Plan;
  plannedEndOf(plan: Plan): Micros;
  /** Whether a built-in rule leaves out this group. */
  isExempt(rule: Rule, group: string | undefined): boolean;
  /** Gives the node its part of the plan, and lets the run wait for it. */
  addTo(spec: WorldSpec, cluster: Cluster, run: RuleFacts): WorldSpec;
}

/** Returns the extension that the groups bring, if any. Throws ContractError if an option is unknown. */
export function extend(groups: Groups, scenario: ExtendedScenario): ScenarioExtension | undefined {
  const program = findExtending(groups);
  if (program === undefined) checkAddedOptions(scenario.options);
  return program?.extend(scenario, programsIn(groups));
}

/** Call this for each run. One sample decides the extension, and without it services would run without their rules. */
export function checkSuitsExtension(groups: Groups, extension: ScenarioExtension | undefined): void {
  if ((findExtending(groups) === undefined) === (extension === undefined)) return;
  throw new ContractError(
    '`nodes` has a nodeProcess() only for some settings: expected it in every run; a count of 0 leaves it out',
  );
}

function findExtending(groups: Groups): ExtendingProgram | undefined {
  const programs = programsIn(groups) as (Partial<ExtendingProgram> | undefined)[];
  return programs.find((program): program is ExtendingProgram => program?.extend !== undefined);
}
