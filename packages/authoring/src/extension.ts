/**
 * The hook that lets programs extend a scenario with options, built-in rules, fault kinds, hints about which faults to
 * inject, and a node that runs the workload (the driver). The programs in `services` implement it. State machines don't
 * depend on any of this, so they can run in a browser.
 */
import {
  ContractError,
  type Extension,
  type Micros,
  type Plan,
  type Profile,
  type RandomStreams,
  type Rule,
  type Simplification,
  type WorldSpec,
} from '@barksim/sim-core';
import { checkAddedOptions } from './check-options.ts';
import type { CheckList } from './checks/check.ts';
import type { RuleFacts } from './checks/end-rules.ts';
import type { Cluster, ClusterFor, DriverNode } from './cluster.ts';
import type { FaultOptions } from './faults.ts';
import { checkProgram, programsIn, type GroupProgram, type Groups, type PlacedProgram } from './groups.ts';
import type { Profiled, ProfilingSetup } from './profiling-run.ts';
import type { FaultExtension, FaultPlan } from './random-faults/fault-plan.ts';
import type { FaultTargets } from './random-faults/fault-targets.ts';
import type { ScenarioOptions } from './scenario-options.ts';
import type { ActivityProfile } from './random-faults/profile.ts';

export interface ExtendingProgram extends PlacedProgram {
  /**
   * Called once per scenario, on the first program that has this method. It must validate the extension's options with
   * `checkAddedOptions`. If the scenario sets any of them, this is called before `defineScenario` returns.
   */
  extend(scenario: ExtendedScenario, programs: readonly unknown[]): ScenarioExtension;
}

/** A scenario, as seen by its extension. Don't call the methods until `extend` has returned. */
export interface ExtendedScenario {
  readonly options: ScenarioOptions<Groups, any>;
  /** Returns the file and line where the scenario is defined. */
  readonly locate: () => string | undefined;
  readonly faultOptions: FaultOptions;
  readonly faults: FaultPlan;
  /** The `startDate` option in milliseconds since 1970, if set. */
  readonly startDateMillis: number | undefined;
  readonly clusterFor: ClusterFor;
  /** Returns the result of the extension's `learn`. Throws ContractError if there is no profile yet. */
  profile(): ActivityProfile;
}

/** An engine `Extension`, plus hooks for profiling the scenario and for planning and setting up each run. */
export interface ScenarioExtension extends Extension, FaultExtension {
  readonly driver: Driver | undefined;
  /** Returns extension-specific information about the cluster, for targeting faults. */
  findTargets(cluster: Cluster): Partial<FaultTargets>;
  /** Throws ContractError if a run's nodes or checks conflict with the extension's options. */
  check(cluster: Cluster, checks: CheckList): void;
  /**
   * Parses the subject of a `rules.disable` entry, such as `cache` in `process/no-leak:cache`. Returns undefined if the
   * valid subjects aren't known before a run.
   */
  readSubject(rule: Rule, subject: string, findGroups: (wanted: string) => readonly string[]): NamedSubject | undefined;
  /** Performs the profiling run, or loads its result from the cache. */
  learn(setup: ProfilingSetup): Profiled;
  /** Removes the profile from the cache. */
  forget(setup: ProfilingSetup): void;
  /** Returns the plan fields that record the behavior seen in the profiling run. */
  usualBehavior(): Partial<Plan>;
}

/** The name after the colon in a `rules.disable` entry, such as `cache` in `process/no-leak:cache`. */
export interface NamedSubject {
  /** The kind of thing that the name refers to, such as `group`. */
  readonly sort: string;
  readonly name: string;
  /** All the values that `name` may have in this scenario. */
  readonly known: readonly string[];
}

/** A node that executes the plan's workload, and therefore determines the run's timing. */
export interface Driver extends DriverNode {
  /** When the workload and the random faults start. */
  readonly startMicros: Micros;
  /** Ways for the shrinker to simplify the workload, other than by changing its steps. */
  readonly simplifications: readonly Simplification[];
  /** Draws the workload and sets the time at which the faults end. */
  addWork(plan: Plan, streams: RandomStreams, hasFaults: boolean): Plan;
  /** Adds workload steps whose timing depends on the plan's faults. */
  addWorkForFaults(plan: Plan): Plan;
  /** If the plan has a fault at a node's first boot, postpones everything else until that is over. */
  delayForBoot(plan: Plan): Plan;
  /** Draws the profiling run's workload. Until there is a `profile`, it lacks whatever `learn` adds to it. */
  addProfilingWork(plan: Plan, streams: RandomStreams, profile: Profile | undefined): Plan;
  plannedEndOf(plan: Plan): Micros;
  /** Whether the group is exempt from a built-in rule. */
  isExempt(rule: Rule, group: string | undefined): boolean;
  /** Passes the workload to the driver node and makes the run wait until it is done. */
  addTo(spec: WorldSpec, cluster: Cluster, run: RuleFacts): WorldSpec;
}

/** Returns the extension that the groups' programs provide, if any. Throws ContractError if an option is unknown. */
export function extend(groups: Groups, scenario: ExtendedScenario): ScenarioExtension | undefined {
  const program = findExtending(groups);
  if (program === undefined) {
    // An invalid node may be the reason that there is no extension, so report it first.
    const names = Object.keys(groups);
    for (const [index, each] of programsIn(groups).entries()) checkProgram(each as GroupProgram, names[index]!);
    checkAddedOptions(scenario.options);
  }
  return program?.extend(scenario, programsIn(groups));
}

/**
 * Throws ContractError if this run's nodes provide an extension and the scenario has none, or vice versa.
 *
 * The `nodes` option can return different nodes for each seed, but the extension is only looked up once. Without this
 * check, a service that only appears with some seeds could run without the built-in rules.
 */
export function checkSuitsExtension(groups: Groups, extension: ScenarioExtension | undefined): void {
  if ((findExtending(groups) === undefined) === (extension === undefined)) return;
  throw new ContractError(
    '`nodes` returns a nodeProcess() in some runs but not others: always include it, with a count of 0 when unused',
  );
}

function findExtending(groups: Groups): ExtendingProgram | undefined {
  const programs = programsIn(groups) as (Partial<ExtendingProgram> | undefined)[];
  return programs.find((program): program is ExtendingProgram => program?.extend !== undefined);
}
