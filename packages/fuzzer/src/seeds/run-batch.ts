/**
 * Runs a batch of seeds without a trace, and adds up the results. The size of the batches does not change a campaign.
 */
import { performance } from 'node:perf_hooks';
import {
  ContractError,
  CountSum,
  NO_FAULTS,
  NOTHING_TESTED,
  runSeed,
  ScenarioError,
  titleOf,
  trapModules,
  trialOfSeed,
  type CodeCoverage,
  type Gap,
  type Profile,
  type RunOptions,
  type RunPlan,
  type RunReport,
  type Scenario,
  type Tested,
  type TrialResult,
} from '@barksim/sim-core';
import { deferFreezing, withGuards } from '@barksim/sim-core/internal';
import { findRunGaps } from '../rules/run-gaps.ts';
import type { SeedOptions } from '../seed-options.ts';
import { coldRunOf, findColdMismatch, type ColdRun } from './cold-run.ts';
import { firstRunOf, type FirstRun } from './examine-failure.ts';
import { FaultCounter, type FaultTallies } from './fault-tally.ts';
import { FingerprintSum } from './fingerprint-sum.ts';
import { addRemarks, remarksOf, type CountedRemark } from './remark-tally.ts';
import { hasCostlyRuns, sampledEventsOf } from './seed-sequence.ts';
import { SeedTimeoutError } from './time-limit.ts';
import { findMismatches } from './verify-batch.ts';

/**
 * One of the first seeds gets no strict runs if it has more work than this, which takes about five seconds. Wall-clock time
 * would make a verdict depend on the machine.
 */
const MAX_FIRST_WORK = 12_000;

/** Plain data, because it is sent to worker threads. */
export interface BatchTask {
  readonly scenario: string;
  readonly seeds: readonly string[];
  /** The first seed of the whole campaign. Default: 0. */
  readonly firstSeed?: string;
  readonly options: SeedOptions & Pick<RunOptions, 'plan'>;
  /** See `CampaignOptions.bail`. */
  readonly bail: boolean | string;
  readonly codeCoverage?: boolean;
  /** Spares the thread a rehearsal. */
  readonly profile?: Profile | undefined;
  /** Runs a sample twice in strict mode, which does not count in the totals. */
  readonly sample?: {
    /** The seeds of this batch for which `isAmongFirst` holds. */
    readonly first: readonly string[];
    /** Is repeated after the first seed of the sample. */
    readonly coldRun?: ColdRun | undefined;
  };
  /** Verifies the batch (`verify-batch.ts`), and runs these seeds through Immer. The options must be strict. */
  readonly throughImmer?: readonly string[];
}

/** One violation of a seed. */
export interface ViolatingSeed extends FirstRun {
  readonly seed: string;
  readonly property: string;
  readonly title: string;
  readonly seen: string;
  readonly eventIndex: number;
  /** Whether the violation is that of a strict run. */
  readonly isStrict: boolean;
  /** Whether it is the finding of a built-in rule, after which the run has gone on to its end. */
  readonly hasGoneOn: boolean;
}

export interface UndecidedSeed {
  readonly seed: string;
  /** Descriptions of the checks that were inconclusive. */
  readonly reasons: readonly string[];
}

/** A seed that cannot run, because the harness or the scenario threw an error, or because the run did not end. */
export interface BrokenSeed {
  readonly seed: string;
  readonly message: string;
  /** The run exceeded its time limit or the heap. */
  readonly isEndless?: true;
  /** The run exceeded its time limit, so the seed is undecided. */
  readonly isTimedOut?: true;
  /** The error may occur only in a strict run. */
  readonly needsStrict?: true;
  /** An option or a check of the scenario is invalid. */
  readonly isUsageError?: true;
}

/** Throws if `broken` is defined. */
export function rejectBrokenSeed({ name }: Scenario, broken: BrokenSeed | undefined): void {
  if (broken !== undefined) throw new Error(`cannot run ${name}, seed ${broken.seed}: ${broken.message}`);
}

export interface BatchResult {
  /** Number of seeds run, including failing ones, but not `broken`. */
  readonly seedsRun: number;
  readonly events: number;
  readonly simulatedMicros: number;
  readonly coverage: Readonly<Record<string, number>>;
  /** Undefined unless the task asks for it. */
  readonly codeCoverage: CodeCoverage | undefined;
  readonly faults: FaultTallies;
  readonly tested: Tested;
  /** Those of the seed `no-faults`. */
  readonly gaps: readonly Gap[];
  /** See `FingerprintSum`. */
  readonly fingerprint: string;
  readonly failing: readonly ViolatingSeed[];
  readonly remarks: readonly CountedRemark[];
  readonly undecided: readonly UndecidedSeed[];
  /** Seeds whose two strict runs differ. */
  readonly nondeterministic: readonly string[];
  /** The profile that the scenario has learned, unless the task had it. */
  readonly profile?: Profile | undefined;
  /** Set if the batch has the seed `no-faults`. */
  readonly coldRun?: ColdRun | undefined;
  /** Set if the batch has repeated the cold run of its task. */
  readonly warmRun?: { readonly mismatch: string | undefined } | undefined;
  /** The seeds of `throughImmer` that have run, with their fingerprints. */
  readonly verified: readonly (readonly [seed: string, fingerprint: string])[];
  /** The seed that ended the batch, and so the campaign. */
  readonly broken: BrokenSeed | undefined;
  readonly wallMillis: number;
}

/** Runs one seed. `position` is its position in the batch. */
export type RunInBatch = (scenario: Scenario, seed: string, options: RunOptions, position: number) => RunReport;

interface ThreadOptions {
  /** Applies the time limit to work that does not go through `run`. */
  readonly limit?: <Result>(position: number, work: () => Result) => Result;
  /** Whether other threads get the profile from the result of the run without faults. */
  readonly sharesProfile?: boolean;
}

export function runBatch(
  scenario: Scenario,
  task: Omit<BatchTask, 'scenario'>,
  run: RunInBatch = runSeed,
  { limit = (_position, work) => work(), sharesProfile = false }: ThreadOptions = {},
): BatchResult {
  const { seeds, options, bail, sample, throughImmer } = task;
  // A strict run sets these traps permanently. A seed must not depend on whether its thread has had one.
  if (sample !== undefined) trapModules();
  const { learning } = scenario;
  if (learning !== undefined) learning.profile ??= task.profile;
  const startedAt = performance.now();
  const coverage = new CountSum<BatchResult['coverage']>();
  const faults = new FaultCounter();
  const fingerprint = new FingerprintSum();
  const failing: ViolatingSeed[] = [];
  const undecided: UndecidedSeed[] = [];
  const nondeterministic: string[] = [];
  /** Only if the batch is verified. */
  const fingerprints = new Map<string, string>();
  let broken: BrokenSeed | undefined;
  let coldRun: BatchResult['coldRun'];
  let warmRun: BatchResult['warmRun'];
  const tested = new CountSum<Tested>().add(NOTHING_TESTED);
  const codeCoverage = task.codeCoverage === true ? new CountSum<CodeCoverage>() : undefined;
  let gaps: readonly Gap[] = [];
  let remarks: readonly CountedRemark[] = [];
  let seedsRun = 0;
  let events = 0;
  let simulatedMicros = 0;
  const addFindings = (report: RunReport, judged = report): void => {
    remarks = addRemarks(remarks, remarksOf(report));
    failing.push(...violationsOf(scenario, judged, options));
    if (judged.violations.length === 0 && report.inconclusive.length > 0)
      undecided.push({ seed: report.seed, reasons: report.inconclusive });
  };
  for (const [position, seed] of seeds.entries()) {
    let runs: RunsOfSeed;
    try {
      const runWith = (chosen: RunOptions): RunReport => run(scenario, seed, chosen, position);
      const chosen = codeCoverage ? { ...options, codeCoverage: true } : options;
      const strictEvents = strictEventsOf(scenario, seed, task);
      runs = runChecked(scenario, runWith, chosen, strictEvents);
      if (seed === NO_FAULTS) coldRun = coldRunOf(scenario, runs.report);
      const isChecked = (strictEvents > 0 || throughImmer !== undefined) && runs.judged.verdict !== 'violation';
      if (isChecked && sample?.coldRun !== undefined && warmRun === undefined) {
        const { coldRun: cold } = sample;
        const runWithoutFaults = (): RunReport => run(scenario, NO_FAULTS, options, position);
        const mismatch = limit(position, () => findColdMismatch(scenario, cold, runWithoutFaults));
        warmRun = { mismatch };
        if (mismatch !== undefined) nondeterministic.push(NO_FAULTS);
      }
      if (seed === NO_FAULTS && runs.judged.verdict !== 'violation' && !runs.isMismatch)
        gaps = findRunGaps(scenario, runs.report, (more) => runWith({ ...options, ...more }));
      // Without a workload, this seed has not needed the profile, and each worker would learn it on its own.
      const goesOn = seed === NO_FAULTS && runs.judged.verdict !== 'violation' && gaps.length === 0;
      if (goesOn && sharesProfile && hasCostlyRuns(scenario))
        limit(position, () => withGuards(() => learning?.learn()));
    } catch (error) {
      broken = brokenSeed(seed, error);
      break;
    }
    const { report, judged, isMismatch } = runs;
    if (isMismatch) nondeterministic.push(seed);
    if (throughImmer !== undefined) fingerprints.set(seed, report.fingerprint);
    seedsRun += 1;
    events += report.events;
    simulatedMicros += report.simulatedMicros;
    fingerprint.addRun(report);
    coverage.add(report.coverage);
    faults.addRun(report);
    tested.add(report.tested);
    codeCoverage?.add(report.codeCoverage ?? {});
    addFindings(report, judged);
    if (bails(bail, { failing, nondeterministic })) break;
    try {
      const trial = runTrial(scenario, seed, task, (variant, plan) => run(variant, seed, { plan }, position));
      if (trial === undefined) continue;
      tested.add({ ...NOTHING_TESTED, ...trial.counts });
      if (trial.report !== undefined) addFindings({ ...trial.report, seed: trialOfSeed(seed) });
    } catch (error) {
      broken = brokenSeed(trialOfSeed(seed), error);
    }
    if (broken !== undefined || bails(bail, { failing, nondeterministic })) break;
  }
  const runAgain = (seed: string, handlers: 'direct' | 'immer'): RunReport =>
    run(scenario, seed, { ...options, handlers }, seeds.indexOf(seed));
  if (throughImmer !== undefined) nondeterministic.push(...findMismatches(fingerprints, throughImmer, runAgain));
  return {
    seedsRun,
    events,
    simulatedMicros,
    coverage: coverage.result(),
    codeCoverage: codeCoverage?.result(),
    faults: faults.result(),
    tested: tested.result(),
    gaps,
    fingerprint: fingerprint.result(),
    failing,
    remarks,
    undecided,
    nondeterministic,
    profile: task.profile === undefined ? learning?.profile : undefined,
    coldRun,
    warmRun,
    verified: [...fingerprints].filter(([seed]) => throughImmer?.includes(seed)),
    broken,
    wallMillis: performance.now() - startedAt,
  };
}

/** Trials have plans of their own, so options that change a run leave them out. */
function runTrial(
  scenario: Scenario,
  seed: string,
  { options, firstSeed = '0' }: Pick<BatchTask, 'options' | 'firstSeed'>,
  run: RunPlan,
): TrialResult | undefined {
  const { plan, bug, untilMicros, strict } = options;
  if (seed === NO_FAULTS || (plan ?? bug ?? untilMicros) !== undefined || strict === true) return undefined;
  return scenario.extension?.trials?.run(scenario, BigInt(seed), Number(BigInt(seed) - BigInt(firstSeed)), run);
}

function violationsOf(scenario: Scenario, report: RunReport, options: SeedOptions): ViolatingSeed[] {
  return report.violations.map((each) => ({
    seed: report.seed,
    property: each.property,
    title: titleOf(each),
    seen: each.seen,
    eventIndex: each.eventIndex,
    isStrict: report.strict,
    hasGoneOn: each.title !== undefined && report.simulatedMicros >= report.untilMicros,
    ...firstRunOf(scenario, report, options, each),
  }));
}

interface RunsOfSeed {
  /** The run with the options of the campaign. */
  readonly report: RunReport;
  /** The strict run if it has a violation of its own, such as a change of a frozen message. Otherwise `report`. */
  readonly judged: RunReport;
  readonly isMismatch: boolean;
}

/** Returns how many events of the seed run twice in strict mode. */
function strictEventsOf(scenario: Scenario, seed: string, task: Omit<BatchTask, 'scenario'>): number {
  const { options, sample, throughImmer } = task;
  if (throughImmer !== undefined) return 0;
  if (options.strict === true) return Infinity;
  return sample === undefined ? 0 : sampledEventsOf(scenario, seed, sample.first.includes(seed));
}

function runChecked(
  scenario: Scenario,
  run: (options: RunOptions) => RunReport,
  options: RunOptions,
  strictEvents: number,
): RunsOfSeed {
  // Strict runs of state machines come first, because some change a shared object only once.
  const isPlainFirst = strictEvents === 0 || (options.strict !== true && hasCostlyRuns(scenario));
  const plain = isPlainFirst ? run(options) : undefined;
  const isTooSlow = plain !== undefined && strictEvents < Infinity && plain.events + plain.extraWork > MAX_FIRST_WORK;
  // A failing seed runs again anyway.
  if (plain !== undefined && (strictEvents === 0 || isTooSlow || plain.verdict === 'violation'))
    return { report: plain, judged: plain, isMismatch: false };
  const strictOptions = { ...options, strict: true, maxEvents: strictEvents, checksEnd: strictEvents === Infinity };
  let attempts = 0;
  const runTwice = (): [RunReport, RunReport] => {
    attempts += 1;
    return [run(strictOptions), run(strictOptions)];
  };
  const [strict, again] = options.strict === true ? runTwice() : deferFreezing(runTwice);
  // The changed object stays frozen, so later runs would only repeat the error, without its explanation.
  if (attempts > 1 && strict.verdict === 'violation') return { report: strict, judged: strict, isMismatch: false };
  const isMismatch = again.fingerprint !== strict.fingerprint;
  const report = options.strict === true ? strict : (plain ?? run(options));
  const differs = strict.violations.some(
    (own) =>
      !report.violations.some(({ property, eventIndex }) => own.property === property && own.eventIndex === eventIndex),
  );
  return { report, judged: differs ? strict : report, isMismatch };
}

function brokenSeed(seed: string, error: unknown): BrokenSeed {
  if (error instanceof SeedTimeoutError) return { seed, message: error.message, isEndless: true, isTimedOut: true };
  if (error instanceof ScenarioError) return { seed, message: error.message, isUsageError: true };
  return { seed, message: describeError(error), ...(error instanceof ContractError ? { needsStrict: true } : {}) };
}

/** Describes an error without its stack. `barksim run` with the same seed prints the stack. */
export function describeError(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
}

/** Whether these seeds end a campaign that has the option `bail`. */
export function bails(
  bail: BatchTask['bail'] = false,
  { failing, nondeterministic }: Pick<BatchResult, 'failing' | 'nondeterministic'>,
): boolean {
  if (bail === false) return false;
  return nondeterministic.length > 0 || failing.some(({ property, title }) => [true, property, title].includes(bail));
}
