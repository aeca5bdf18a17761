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
  type Obligation,
  type NamedSeeds,
  type NodeId,
  type Plan,
  type RunPlan,
  type RunReport,
  type Scenario,
  type SearchInCampaign,
  type Tested,
} from '@barksim/sim-core';
import { withGuards } from '@barksim/sim-core/internal';
import { recordedStepsIn } from '../recorded-requests/recorded-requests.ts';
import type { ServiceScenario } from '../workload/test-options.ts';
import { chooseFaults, choosePairs, choosePowerLosses, inOrder, type Trial } from './choose-trials.ts';
import { NoResult, orNoResult, type ScriptRun, type Stage } from './run-script.ts';
import { BODIES, type SerialRunCounts } from './script.ts';
import { Survey } from './survey.ts';
import { TrialSearch } from './trial-search.ts';

const runPlan: RunPlan = (scenario, plan) => runSeed(scenario, plan.sharedSeed!, { plan });

const BY_ITSELF: SearchInCampaign = { position: 0, run: runPlan };

interface Agenda {
  readonly survey: Survey;
  readonly trials: readonly Trial[];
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
    const agenda = (this.#agenda ??= orNoResult(() => this.#makeAgenda(stage)));
    // All trials share the survey, so the first one stands for all.
    if (agenda instanceof NoResult)
      return position === 0 ? planWith(agenda.report, { problems: { [agenda.message]: 1 } }) : undefined;
    const { survey, trials } = agenda;
    if (position >= trials.length) return undefined;
    const faults = trials.filter(({ fault }) => fault !== undefined).length;
    const planned = { pairs: { [trials.length - faults]: 1 }, faults: { [faults]: 1 } };
    const trial = trials[Number(BigInt(seedOfTrial(seed)) % BigInt(trials.length))]!;
    const { report, ...counts } = this.#try(stage, survey, trial);
    return planWith(report, { planned, ...counts });
  }

  renew(scenario: Scenario, plan: Plan): Plan {
    const { prefix, shiftsIds, sending, expected } = plan.script ?? {};
    if (sending === undefined || sending.mode === 'serial') return plan;
    const { generated = [], how = 'the schedule is that of the file' } = expected ?? {};
    const { examples, reads, ...timing } = sending;
    const subject = { prefix: prefix!, shiftsIds: shiftsIds!, examples, ...(reads && { reads }) };
    const search = new TrialSearch(this.#stageOf(scenario, runPlan), subject, generated);
    const aim = plan.faults.find((fault) => fault.kind === 'call-fault' || fault.kind === 'crash');
    const result = orNoResult(() => search.repeat({ ...timing, aim, how }, expected?.routes));
    const report = result instanceof NoResult ? result.report : result;
    if (result instanceof NoResult && report.violations.length === 0)
      return { ...plan, script: { ...plan.script!, expected: { serial: [], generated, how: result.message } } };
    return { ...withoutTapes(report.plan), ...(plan.focus !== undefined && { focus: plan.focus }) };
  }

  #try(stage: Stage, survey: Survey, { examples, fault }: Trial): SerialRunCounts & { report: RunReport } {
    const prefix = survey.prefixOf(examples);
    const subject = {
      prefix,
      shiftsIds: survey.shiftsIds,
      examples,
      ...(survey.usesReads && { reads: survey.readsAfter(prefix) }),
    };
    const search = new TrialSearch(stage, subject, survey.generated[fault ? 'fault' : 'race'], this.#serialRuns);
    const cluster = this.#extended.clusterFor(stage.base);
    const report = orNoResult(() =>
      fault ? search.disturb(fault, cluster.groupOf(fault.nodes[0] as NodeId)) : search.race(),
    );
    if (report instanceof NoResult) return { report: report.report, problems: { [report.message]: 1 } };
    return {
      report,
      generated: countsOf(search.generated.filter((field) => !field.startsWith(`${BODIES}.`))),
      unusedIgnores: countsOf(survey.unusedIgnores),
      compared: { [fault ? 'faults' : 'pairs']: 1 },
    };
  }

  #makeAgenda(stage: Stage): Agenda {
    const { test, faults, clusterFor } = this.#extended;
    const cluster = clusterFor(stage.base);
    const stubs = stubsOf(cluster).map((node) => cluster.groupOf(node));
    const survey = new Survey(stage, recordedStepsIn(test!.functions.workload), stubs);
    if (!survey.candidates.some(({ writes }) => writes))
      throw new NoResult('no step sends a write over HTTP/1 that succeeds', survey.report);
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

/** Returns a gap if trials were due, and none has compared any data. */
export function findUncompared({ serialRuns: { compared, problems } = {} }: Tested): Obligation[] {
  if (compared !== undefined || problems === undefined) return [];
  const reasons = Object.keys(problems).sort().join('; ');
  return [
    {
      rule: 'data/compared',
      missing: `\`serialRuns\` has compared no data: ${reasons}. It needs a step that writes, and a database, a stub or a step that reads. If your service keeps no data, remove the option.`,
    },
  ];
}

function countsOf(names: readonly string[]): Counts {
  return Object.fromEntries(names.map((name) => [name, 1]));
}
