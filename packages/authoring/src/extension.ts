/**
 * The one hook by which programs add to a scenario: the test process, built-in rules, kinds of faults, and ways to aim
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
import type { RuleFacts } from './checks/end-rules.ts';
import type { FaultExtension, FaultPlan } from './faults.ts';
import { programsIn, type Cluster, type ClusterFor, type Groups, type PlacedProgram, type Tester } from './groups.ts';
import type { RehearsalSetup } from './rehearsal.ts';
import type { ActivityProfile } from './swarm/profile.ts';
import type { TestDefinition } from './test-options.ts';

export interface ExtendingProgram extends PlacedProgram {
  /** Runs once for each scenario, and only for its first program with this method. */
  extend(scenario: ExtendedScenario): ScenarioExtension;
}

/** A scenario, as its extension sees it. The methods may be called once `extend` has returned. */
export interface ExtendedScenario {
  /** Undefined without `setup`, `workload` and `finalCheck`. */
  readonly test: TestDefinition | undefined;
  readonly faults: FaultPlan;
  /** Undefined without the option `startDate`. */
  readonly startDateMillis: number | undefined;
  /** The names of nodes by port. */
  readonly localhost: Readonly<Record<number, string>>;
  readonly clusterFor: ClusterFor;
  /** Returns the result of the extension's `learn`. Only the first call takes time. */
  profile(): ActivityProfile;
}

/** The extension of the engine, with the functions that help to draw and build runs. */
export interface ScenarioExtension extends Extension, FaultExtension {
  /** Set if the scenario has a test. */
  readonly test: ScenarioTest | undefined;
  /** Runs the rehearsal, or takes its result from a cache. */
  learn(setup: RehearsalSetup): ActivityProfile;
  /** Runs the rehearsal again, once the scenario has its profile. */
  rehearse(setup: RehearsalSetup): ActivityProfile;
  /** Returns the fields in which a plan keeps what the rehearsal has shown. */
  usualBehavior(): Partial<Plan>;
}

/** Carries out `setup`, `workload` and `finalCheck`, and so decides the times of a run. */
export interface ScenarioTest extends Tester {
  /** The time of the first step. Drawn faults start then too. */
  readonly startMicros: Micros;
  /** Draws the steps, and sets the end of the faults. */
  addWorkload(plan: Plan, streams: RandomStreams, hasFaults: boolean): Plan;
  /** Draws steps that need no profile. */
  addRehearsedWorkload(plan: Plan, streams: RandomStreams): Plan;
  plannedEndOf(plan: Plan): Micros;
  /** Whether a built-in rule leaves out this group. */
  isExempt(rule: Rule, group: string | undefined): boolean;
  /** Gives the test process its part of the plan, and lets the run wait for it. */
  addTo(spec: WorldSpec, cluster: Cluster, run: RuleFacts): WorldSpec;
}

/** Returns the extension that the groups bring, if any. Throws ContractError if the scenario needs one for its test. */
export function extend(groups: Groups, scenario: ExtendedScenario): ScenarioExtension | undefined {
  const extension = findExtending(groups)?.extend(scenario);
  if (extension !== undefined || scenario.test === undefined) return extension;
  throw new ContractError(
    '`setup`, `workload` and `finalCheck` need a nodeProcess() to talk to: for state machines, expected clients and eventually()',
  );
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
