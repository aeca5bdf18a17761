/**
 * The option `serialRuns`: checks a service against its own serial runs, as Line-Up does (Burckhardt et al., PLDI 2010).
 *
 *     survey → ranked trials → for each: schedules and serial runs → one plan that judges its own outcome
 */
import type { Cluster } from '@barksim/authoring/internal';
import { DEFAULT_START_MILLIS } from '@barksim/processes';
import {
  isRuleOn,
  runSeed,
  SeededStreams,
  withoutTapes,
  type Counts,
  type NamedSeeds,
  type NodeId,
  type Plan,
  type RunPlan,
  type RunReport,
  type Scenario,
  type SearchInCampaign,
} from '@barksim/sim-core';
import { withGuards } from '@barksim/sim-core/internal';
import { recordedStepsIn } from '../recorded-requests/recorded-requests.ts';
import type { PlannedStep } from '../workload/planned-steps.ts';
import type { ServiceScenario } from '../workload/test-options.ts';
import { chooseFaults, choosePairs, choosePowerLosses, inOrder, type Trial } from './choose-trials.ts';
import { NoResult, orNoResult, type Aim, type ScriptRun, type Stage } from './run-script.ts';
import { BODIES, type Example, type SerialRunCounts } from './script.ts';
import { NO_NOISE } from './snapshots/compare.ts';
import { describeLeftOut } from './snapshots/effect.ts';
import { Survey } from './survey.ts';
import { TrialSearch, type Subject } from './trial-search.ts';

const runPlan: RunPlan = (scenario, plan) => runSeed(scenario, plan.sharedSeed!, { plan });

const BY_ITSELF: SearchInCampaign = { position: 0, run: runPlan };

interface Agenda {
  readonly survey: Survey;
  readonly trials: readonly Trial[];
}

interface TrialResult extends SerialRunCounts {
  readonly report: RunReport;
}

/** Returns the number of trials of a scenario, which takes a few runs. */
export function countTrials(scenario: Scenario): number {
  const trials = scenario.extension?.namedSeeds;
  return trials instanceof SerialTrials ? trials.count(scenario) : 0;
}

/** Returns `7` for `trial-7`, and any other seed as it is. */
export function seedOfTrial(seed: string): string {
  return seed.replace(/^trial-(?=\d+$)/, '');
}

/** The seed `trial-7` runs the plan that its trial has found. Consecutive numbers take turns through all trials. */
export class SerialTrials implements NamedSeeds {
  readonly #extended: ServiceScenario;
  readonly #serialRuns = new Map<string, ScriptRun>();
  #base: Plan | undefined;
  #agenda: Agenda | NoResult | undefined;

  /** The scenario must have the option. */
  constructor(extended: ServiceScenario) {
    this.#extended = extended;
  }

  nameAfter(seed: string): string {
    return `trial-${seed}`;
  }

  findPlan(scenario: Scenario, seed: string, { position, run }: SearchInCampaign = BY_ITSELF): Plan | undefined {
    if (seedOfTrial(seed) === seed) return undefined;
    const stage = this.#stageOf(scenario, run);
    const agenda = this.#agendaOf(stage);
    // All trials share the survey, so the first one stands for all.
    if (agenda instanceof NoResult)
      return position === 0 ? planWith(agenda.report, { withoutTrials: { [agenda.message]: 1 } }) : undefined;
    const { survey, trials } = agenda;
    if (position >= Math.max(1, trials.length)) return undefined;
    const faults = trials.filter(({ fault }) => fault !== undefined).length;
    const planned = { pairs: { [trials.length - faults]: 1 }, faults: { [faults]: 1 } };
    const leftOut = Object.fromEntries(
      survey
        .findLeftOut()
        // One waiver covers all routes that only touch a session or a rate limit.
        .filter(([, names]) => names.some((name) => isRuleOn(scenario.disabledRules, 'data/compared', name)))
        .map(([route, names]) => [route, { [describeLeftOut(names)]: 1 }]),
    );
    if (trials.length === 0) return planWith(survey.report, { planned, problems: leftOut });
    const trial = trials[Number(BigInt(seedOfTrial(seed)) % BigInt(trials.length))]!;
    const { report, ...counts } = this.#try(stage, survey, trial);
    return planWith(report, { planned, tried: 1, ...counts, problems: { ...counts.problems, ...leftOut } });
  }

  /** Runs the survey. A campaign needs a seed for each trial. */
  count(scenario: Scenario): number {
    const agenda = this.#agendaOf(this.#stageOf(scenario, runPlan));
    return agenda instanceof NoResult ? 0 : agenda.trials.length;
  }

  renew(scenario: Scenario, plan: Plan): Plan {
    const { prefix, shiftsIds, sending, expected } = plan.script ?? {};
    if (sending === undefined || sending.mode === 'serial') return plan;
    const { generated, times, span, how } = expected ?? { ...NO_NOISE, how: 'the schedule is that of the file' };
    const { examples, reads, ...timing } = sending;
    const subject = { prefix: prefix!, shiftsIds: shiftsIds!, examples, ...(reads && { reads }) };
    const search = new TrialSearch(this.#stageOf(scenario, runPlan), subject, { generated, times });
    const aim = plan.faults.find((fault) => fault.kind === 'call-fault' || fault.kind === 'crash');
    const result = orNoResult(() => search.repeat({ ...timing, aim, how }, expected?.routes));
    const report = result instanceof NoResult ? result.report : result;
    if (result instanceof NoResult && report.violations.length === 0)
      return {
        ...plan,
        script: { ...plan.script!, expected: { serial: [], generated, times, span, how: result.message } },
      };
    return { ...withoutTapes(report.plan), ...(plan.focus !== undefined && { focus: plan.focus }) };
  }

  /** The spare requests run as late as they can: after all steps that the second one has followed in the survey. */
  #try(stage: Stage, survey: Survey, { examples, spare, fault }: Trial): TrialResult {
    const [early, late] = [survey.prefixOf(examples, examples[0]!), survey.prefixOf(spare, spare.at(-1)!)];
    const search = (chosen: readonly Example[], prefix: readonly PlannedStep[]): TrialResult | NoResult =>
      orNoResult(() => this.#search(stage, survey, { examples: chosen, prefix }, fault));
    const first = search(examples, early);
    const isOther = JSON.stringify([examples, early]) !== JSON.stringify([spare, late]);
    const result =
      first instanceof NoResult && first.report.violations.length === 0 && isOther ? search(spare, late) : first;
    if (!(result instanceof NoResult)) return result;
    const { report, unsent, message } = result;
    // The step sends its request only once the first request has a reply, so the two never overlap.
    if (spare.length > 1 && unsent?.step.number === spare[1]!.step.number) return { report, dependent: 1 };
    const writing = spare.filter((example) =>
      survey.candidates.some((each) => each.example === example && each.writes),
    );
    return { report, problems: Object.fromEntries(writing.map(({ route }) => [route, { [message]: 1 }])) };
  }

  /** Throws NoResult. */
  #search(
    stage: Stage,
    survey: Survey,
    { examples, prefix }: Pick<Subject, 'examples' | 'prefix'>,
    fault?: Aim,
  ): TrialResult {
    const subject = {
      prefix,
      shiftsIds: survey.shiftsIds,
      examples,
      ...(survey.usesReads && { reads: survey.readsAfter(prefix) }),
    };
    const search = new TrialSearch(stage, subject, survey.variations[fault ? 'fault' : 'race'], this.#serialRuns);
    const cluster = this.#extended.clusterFor(stage.base);
    const report = fault ? search.disturb(fault, cluster.groupOf(fault.nodes[0] as NodeId)) : search.race();
    const isLeftOut = (field: string): boolean => !field.startsWith(`${BODIES}.`) && !survey.references.includes(field);
    return {
      report,
      generated: countsOf(search.variation.generated.filter(isLeftOut)),
      unusedIgnores: countsOf(survey.unusedIgnores),
      compared: { [fault ? 'faults' : 'pairs']: 1 },
    };
  }

  #agendaOf(stage: Stage): Agenda | NoResult {
    return (this.#agenda ??= orNoResult(() => this.#makeAgenda(stage)));
  }

  #makeAgenda(stage: Stage): Agenda {
    const { test, faults, clusterFor } = this.#extended;
    const cluster = clusterFor(stage.base);
    const stubs = stubsOf(cluster).map((node) => cluster.groupOf(node));
    const survey = new Survey(stage, recordedStepsIn(test!.functions.workload), stubs);
    if (!survey.candidates.some(({ writes }) => writes)) {
      if (survey.findLeftOut().length > 0) return { survey, trials: [] };
      throw new NoResult('no request of a step over HTTP/1 writes', survey.report);
    }
    const { disabledRules } = stage.scenario;
    const hasPairs = test!.maxClients > 1 && isRuleOn(disabledRules, 'data/serializable');
    const hasFaults = isRuleOn(disabledRules, 'data/atomic');
    const targets = cluster.serversByGroup(faults.on).flat();
    const trials = [
      ...(hasPairs ? choosePairs(survey) : []),
      ...(hasFaults ? [...chooseFaults(survey), ...choosePowerLosses(survey)] : []).filter(
        ({ fault }) => faults.draws(fault!.kind) && targets.includes(fault!.nodes[0] as NodeId),
      ),
    ];
    if (trials.length === 0)
      throw new NoResult('`test.clients`, `faults` and `rules` leave no pair and no fault to try', survey.report);
    return { survey, trials: inOrder(trials) };
  }

  #stageOf(scenario: Scenario, run: RunPlan): Stage {
    const { test, clusterFor, startDateMillis = DEFAULT_START_MILLIS } = this.#extended;
    const base = (this.#base ??= withGuards(() => {
      scenario.learning!.learn(false);
      return scenario.drawWithoutFaults!(new SeededStreams('0'));
    }));
    const { serverGroups = [], readyMadeGroups, roster } = clusterFor(base);
    const services = serverGroups
      .filter((group) => !readyMadeGroups.includes(group))
      .map((group) => roster.groups[group]!);
    return { scenario, base, services, startDateMillis, ignore: test!.serialRuns!.ignore, run };
  }
}

function planWith({ plan }: RunReport, counts: SerialRunCounts): Plan {
  return { ...plan, script: { ...plan.script!, counts } };
}

/** Returns the nodes that are no servers. */
export function stubsOf({ faultableGroups, serverGroups = [], roster }: Cluster): NodeId[] {
  return faultableGroups.filter((group) => !serverGroups.includes(group)).flatMap((group) => roster.groups[group]!);
}

function countsOf(names: readonly string[]): Counts {
  return Object.fromEntries(names.map((name) => [name, 1]));
}
