/**
 * The `serialRuns` option checks a service against its own serial runs, as Line-Up does (Burckhardt et al., PLDI 2010).
 * It first runs the steps one at a time to see what each request changes. It then races pairs of requests, injects
 * faults into single ones, and compares the resulting data with serial runs of the same requests.
 */
import { DEFAULT_START_MILLIS } from '@barksim/processes';
import {
  isRuleOn,
  runSeed,
  SeededStreams,
  withoutServerRecordings,
  type Counts,
  type NamedGroup,
  type NamedSeeds,
  type NodeId,
  type Plan,
  type RunPlan,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import { withGuards } from '@barksim/sim-core/internal';
import { ownGroupsOf } from '../profile/traffic.ts';
import type { ServiceScenario } from '../workload/test-options.ts';
import { findSchedule, type TrialSchedule, type PlannedTrial, type TrialGroup } from './trial-schedule.ts';
import { SAMPLED_FAULTS } from './choose-trials.ts';
import { NoResult, orNoResult, type TrialFault, type ScriptRun, type Stage } from './run-script.ts';
import { BODIES, type SerialRunCounts } from './script.ts';
import { NO_NOISE } from './snapshots/compare.ts';
import { describeLeftOut } from './snapshots/effect.ts';
import { TrialSearch, type Subject } from './trial-search.ts';

const runPlan: RunPlan = (scenario, plan) => runSeed(scenario, plan.sharedSeed!, { plan });

interface TrialResult extends SerialRunCounts {
  readonly report: RunReport;
}

/**
 * Gives each trial (a pair of concurrent requests, or one request with a fault) a name that can be used as a seed, such
 * as `trial-7`. Numbers beyond the last trial wrap around.
 */
export class SerialTrials implements NamedSeeds {
  readonly first = 'trial-0';
  readonly #extended: ServiceScenario;
  readonly #serialRuns = new Map<string, ScriptRun>();
  /**
   * Caches the result of racing several request pairs at once. `result` is undefined if they must be raced separately.
   */
  #shared: { readonly group: TrialGroup; readonly result: TrialResult | undefined } | undefined;
  #base: Plan | undefined;
  #schedule: TrialSchedule | NoResult | undefined;

  /** The scenario must have `serialRuns` enabled. */
  constructor(extended: ServiceScenario) {
    this.#extended = extended;
  }

  list(scenario: Scenario, run: RunPlan): NamedGroup[] {
    const schedule = this.#scheduleOf(this.#stageOf(scenario, run));
    // If there are no trials, run one seed anyway to report why.
    if (schedule instanceof NoResult || schedule.groups.length === 0) return [{ seeds: [this.first], turn: 'before' }];
    let next = 0;
    let faults = 0;
    return schedule.groups.map(({ trials }) => {
      const seeds = trials.map(() => `trial-${next++}`);
      if (trials[0]!.fault === undefined) return { seeds, turn: 'before' };
      faults += trials.length;
      return { seeds, turn: faults <= SAMPLED_FAULTS ? 'after' : 'deferred' };
    });
  }

  search(scenario: Scenario, seed: string, run = runPlan): RunReport | undefined {
    const [, number] = /^trial-(\d+)$/.exec(seed) ?? [];
    if (number === undefined) return undefined;
    const { report, ...counts } = this.#resultOf(this.#stageOf(scenario, run), BigInt(number));
    const plan = { ...report.plan, script: { ...report.plan.script!, counts } };
    return { ...report, seed, plan, tested: { ...report.tested, serialRuns: counts } };
  }

  renew(scenario: Scenario, plan: Plan): Plan {
    const { prefix, shiftsIds, sending, expected } = plan.script ?? {};
    if (sending === undefined || sending.mode === 'serial' || sending.examples.length > 2) return plan;
    const { generated, times, span, how } = expected ?? {
      ...NO_NOISE,
      how: 'the requests are sent with the timing saved in the failure file',
    };
    const { examples, reads, ...timing } = sending;
    const subject = { prefix: prefix!, shiftsIds: shiftsIds!, examples, ...(reads && { reads }) };
    const search = new TrialSearch(this.#stageOf(scenario, runPlan), subject, { generated, times });
    const fault = plan.faults.find((each) => each.kind === 'call-fault' || each.kind === 'crash');
    const result = orNoResult(() => search.repeat({ ...timing, fault, how }, expected?.routes));
    const report = result instanceof NoResult ? result.report : result;
    if (result instanceof NoResult && report.violations.length === 0)
      return {
        ...plan,
        script: { ...plan.script!, expected: { serial: [], generated, times, span, how: result.message } },
      };
    return { ...withoutServerRecordings(report.plan), ...(plan.focus !== undefined && { focus: plan.focus }) };
  }

  #resultOf(stage: Stage, number: bigint): TrialResult {
    const schedule = this.#scheduleOf(stage);
    if (schedule instanceof NoResult) return { report: schedule.report, withoutTrials: { [schedule.message]: 1 } };
    const all = schedule.groups.flatMap((group) => group.trials.map((trial) => ({ group, trial })));
    const faults = all.filter(({ trial }) => trial.fault !== undefined).length;
    const planned = { pairs: { [all.length - faults]: 1 }, faults: { [faults]: 1 } };
    const leftOut = Object.fromEntries(
      schedule.leftOut
        // Disabling the rule for a table, such as sessions, also covers every route that touches nothing else.
        .filter(([, names]) => names.some((name) => isRuleOn(stage.scenario.disabledRules, 'data/compared', name)))
        .map(([route, names]) => [route, { [describeLeftOut(names)]: 1 }]),
    );
    if (all.length === 0) return { report: schedule.report!, planned, problems: leftOut };
    const { group, trial } = all[Number(number % BigInt(all.length))]!;
    if (this.#shared?.group !== group) this.#shared = { group, result: tryTogether(stage, schedule, group) };
    const result = this.#shared.result ?? this.#try(stage, schedule, trial);
    return { planned, tried: 1, ...result, problems: { ...result.problems, ...leftOut } };
  }

  #try(stage: Stage, schedule: TrialSchedule, { subject, spare, writingRoutes, fault }: PlannedTrial): TrialResult {
    const search = (chosen: Subject): TrialResult | NoResult =>
      orNoResult(() => this.#search(stage, schedule, chosen, fault));
    const first = search(subject);
    const isOther = JSON.stringify(subject) !== JSON.stringify(spare);
    const result = first instanceof NoResult && first.report.violations.length === 0 && isOther ? search(spare) : first;
    if (!(result instanceof NoResult)) return result;
    const { report, unsent, message } = result;
    // The step sends its request only once the first request has a reply, so the two never overlap.
    if (unsent !== undefined && unsent.step.number === spare.examples[1]?.step.number) return { report, dependent: 1 };
    return { report, problems: Object.fromEntries(writingRoutes.map((route) => [route, { [message]: 1 }])) };
  }

  /**
   * Sends requests concurrently or with `fault`, and compares the outcome with serial runs. Throws NoResult if no
   * comparison is possible.
   */
  #search(stage: Stage, schedule: TrialSchedule, subject: Subject, fault?: TrialFault): TrialResult {
    const search = new TrialSearch(stage, subject, schedule.variations[fault ? 'fault' : 'race'], this.#serialRuns);
    const cluster = this.#extended.clusterFor(stage.base);
    const report = fault ? search.disturb(fault, cluster.groupOf(fault.nodes[0] as NodeId)) : search.race();
    return { report, ...countCompared(schedule, search, fault ? 'faults' : 'pairs') };
  }

  #scheduleOf(stage: Stage): TrialSchedule | NoResult {
    return (this.#schedule ??= orNoResult(() => findSchedule(this.#extended, stage)));
  }

  #stageOf(scenario: Scenario, run: RunPlan): Stage {
    const { clusterFor, startDateMillis = DEFAULT_START_MILLIS } = this.#extended;
    const base = (this.#base ??= withGuards(() => {
      scenario.learning!.learn(false);
      return scenario.drawWithoutFaults!(new SeededStreams('0'), { isTimed: true });
    }));
    const cluster = clusterFor(base);
    const services = ownGroupsOf(cluster).map((group) => cluster.roster.groups[group]!);
    return { scenario, base, services, startDateMillis, run };
  }
}

/** Races several request pairs at once to save runs. Returns undefined if they have to be tested separately. */
function tryTogether(stage: Stage, schedule: TrialSchedule, { shared }: TrialGroup): TrialResult | undefined {
  if (shared === undefined) return undefined;
  const search = new TrialSearch(stage, shared, schedule.variations.race);
  const report = orNoResult(() => search.raceTogether());
  if (report === undefined || report instanceof NoResult) return undefined;
  return { report, ...countCompared(schedule, search, 'pairs') };
}

function countCompared(schedule: TrialSchedule, search: TrialSearch, kind: 'pairs' | 'faults'): SerialRunCounts {
  const isLeftOut = (field: string): boolean => !field.startsWith(`${BODIES}.`) && !schedule.references.includes(field);
  return {
    generated: countsOf(search.variation.generated.filter(isLeftOut).map((field) => search.mask(field))),
    compared: { [kind]: 1 },
  };
}

function countsOf(names: readonly string[]): Counts {
  return Object.fromEntries(names.map((name) => [name, 1]));
}
