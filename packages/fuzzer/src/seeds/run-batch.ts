/** Runs a batch of seeds with tracing off and sums the results. Batch size never affects a campaign's result. */
import { performance } from 'node:perf_hooks';
import {
  NO_FAULTS,
  runSeed,
  severityOf,
  titleOf,
  type Severity,
  trapModules,
  type Gap,
  type NamedGroup,
  type Plan,
  type Profile,
  type RunOptions,
  type RunPlan,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import { deferFreezing, withGuards } from '@barksim/sim-core/internal';
import { BranchingSearch, branchOptions, RUNS_WITH_SAME_SEED } from '../branching/branching-search.ts';
import { fieldsAfterFaults, judgeBlindChecks, runWatchingFields } from '../obligations/extra-runs.ts';
import { findEarlyGaps, findLateGaps } from '../obligations/first-run.ts';
import type { SeedOptions } from '../seed-options.ts';
import { brokenSeed, describeError, type BrokenSeed } from './broken-seed.ts';
import { coldRunOf, findColdMismatch, type ColdRun } from './cold-run.ts';
import { firstRunOf, type FirstRun } from './examine-failure.ts';
import { RunSum, type RunTotals } from './run-totals.ts';
import { hasCostlyRuns, sampledEventsOf } from './seed-sequence.ts';
import { findMismatches } from './verify-batch.ts';

/**
 * A campaign reruns its first seeds in strict mode, unless a run's events plus `extraWork` exceed this limit (about
 * five seconds of work). A wall-clock limit would make the verdict depend on the machine.
 */
const MAX_FIRST_WORK = 12_000;

/** With `onlyHarm`, the maximum number of extra runs spent turning an invariant violation into user-visible harm. */
const BRANCHES_PER_SEED = { cheap: RUNS_WITH_SAME_SEED, costly: 25 };

/** A batch to run. It must be plain data, because it is sent to worker threads. */
export interface BatchTask {
  readonly scenario: string;
  readonly seeds: readonly string[];
  /** Lists the named seeds (fixed test cases) instead of running `seeds`. Any error is reported under `seeds[0]`. */
  readonly listsNamed?: boolean;
  /** Does the slow extra runs for this `no-faults` report instead of running `seeds`. */
  readonly examines?: RunReport;
  readonly options: SeedOptions & Pick<RunOptions, 'plan'>;
  /** See `CampaignOptions.bail`. */
  readonly bail: boolean | string;
  /** A shared-memory flag that is set to 1 when the campaign ends, so the batch can stop early. */
  readonly isCanceled?: Int32Array;
  readonly codeCoverage?: boolean;
  /** The results of the scenario's profiling run, if available, so that the thread needn't repeat it. */
  readonly profile?: Profile | undefined;
  /** If set, a sample of seeds runs twice in strict mode. These extra runs are excluded from the totals. */
  readonly sample?: {
    /** The seeds in this batch to run twice because they come early in the campaign (see `isAmongFirst`). */
    readonly first: readonly string[];
    /** A summary of the campaign's first run. The batch repeats that run and compares, to detect leftover state. */
    readonly coldRun?: ColdRun | undefined;
  };
  /**
   * If set, every seed is rerun to check determinism. The seeds listed here get an additional run in which Immer tracks
   * the state changes. Requires `options.strict`.
   */
  readonly throughImmer?: readonly string[];
}

/** A violation, along with the seed that produced it. */
export interface ViolatingSeed extends FirstRun {
  readonly seed: string;
  readonly property: string;
  readonly title: string;
  readonly severity: Severity | undefined;
  readonly seen: string;
  readonly eventIndex: number;
  /** Whether the violation occurred in a strict run. */
  readonly isStrict: boolean;
  /** Whether the run finished despite the violation, as it can when a built-in rule reports one. */
  readonly ranToEnd: boolean;
}

export interface UndecidedSeed {
  readonly seed: string;
  /** Descriptions of the checks that were inconclusive. */
  readonly reasons: readonly string[];
}

/** The results that a batch collects as it runs its seeds, besides the totals. */
interface Findings {
  namedRun: number;
  /** The scenario's named seeds (fixed test cases), if the task set `listsNamed`. */
  namedGroups?: NamedGroup[];
  /** The parts of the scenario that the `no-faults` seed showed to be untested. */
  gaps: readonly Gap[];
  failing: ViolatingSeed[];
  undecided: UndecidedSeed[];
  /** Seeds whose two strict runs differ. */
  nondeterministic: string[];
  /** The report of the `no-faults` seed, if it has no gaps so far. Pass it as `examines` to finish examining it. */
  firstReport?: RunReport;
  /** A summary of the campaign's first run. Set if the batch included the `no-faults` seed. */
  coldRun?: ColdRun;
  /** The result of repeating the campaign's first run, if this batch repeated it. */
  warmRun?: { readonly mismatch: string | undefined };
  /** The seed that couldn't run, if any. It ends both the batch and the campaign. */
  broken?: BrokenSeed | undefined;
}

export interface BatchResult extends RunTotals, Readonly<Findings> {
  /** The results of the scenario's profiling run, unless the task already included them. */
  readonly profile?: Profile | undefined;
  /** The seeds from `BatchTask.throughImmer` that were checked for determinism, with their fingerprints. */
  readonly verified: readonly (readonly [seed: string, fingerprint: string])[];
  readonly wallMillis: number;
}

/** Runs one seed. `position` is its position in the batch. */
export type RunInBatch = (scenario: Scenario, seed: string, options: RunOptions, position: number) => RunReport;

interface ThreadOptions {
  /** Applies a seed's time limit to other work, such as the profiling run. */
  readonly limit?: <Result>(position: number, work: () => Result) => Result;
  /** Whether to do the profiling run along with the fault-free seed, so that other threads can reuse its results. */
  readonly sharesProfile?: boolean;
}

type Task = Omit<BatchTask, 'scenario'>;

export function runBatch(
  scenario: Scenario,
  task: Task,
  run: RunInBatch = runSeed,
  thread: ThreadOptions = {},
): BatchResult {
  // Strict runs install these traps permanently. Install them up front, so results don't depend on earlier runs.
  if (task.sample !== undefined) trapModules();
  const { learning } = scenario;
  if (learning !== undefined) learning.profile ??= task.profile;
  return new Batch(scenario, task, run, thread).run();
}

interface BatchSeed {
  readonly seed: string;
  /** The seed's position in the task. */
  readonly position: number;
  /** The plan to run. Only set for named seeds, which stand for specific test cases. */
  readonly plan?: Plan;
}

class Batch {
  readonly #scenario: Scenario;
  readonly #task: Task;
  readonly #runInBatch: RunInBatch;
  readonly #thread: Required<ThreadOptions>;
  readonly #sum: RunSum;
  readonly #findings: Findings = { namedRun: 0, gaps: [], failing: [], undecided: [], nondeterministic: [] };
  /** The seeds that finished. Only tracked if they will be rerun to check determinism. */
  readonly #finished = new Map<string, BatchSeed & { readonly fingerprint: string }>();

  constructor(scenario: Scenario, task: Task, run: RunInBatch, thread: ThreadOptions) {
    const { limit = (_position, work) => work(), sharesProfile = false } = thread;
    this.#scenario = scenario;
    this.#task = task;
    this.#runInBatch = run;
    this.#thread = { limit, sharesProfile };
    this.#sum = new RunSum(task.codeCoverage);
  }

  run(): BatchResult {
    const startedAt = performance.now();
    const { seeds, profile } = this.#task;
    for (const [position, seed] of seeds.entries()) {
      if (this.#isCanceled) break;
      this.#attempt(seed, position);
      if (this.#findings.broken !== undefined || bails(this.#task.bail, this.#findings)) break;
    }
    const verified = this.#verify();
    return {
      ...this.#sum.totals(),
      ...this.#findings,
      profile: profile === undefined ? this.#scenario.learning?.profile : undefined,
      verified,
      wallMillis: performance.now() - startedAt,
    };
  }

  #attempt(seed: string, position: number): void {
    const { listsNamed = false, examines, options } = this.#task;
    const named = options.plan === undefined ? this.#scenario.extension?.namedSeeds : undefined;
    const run: RunPlan = (scenario, plan) => this.#runInBatch(scenario, seed, { plan }, position);
    try {
      if (listsNamed) return void (this.#findings.namedGroups = named!.list(this.#scenario, run));
      if (examines !== undefined) return this.#finishExamining({ seed, position }, examines);
      const found = named?.search(this.#scenario, seed, run);
      this.#add({ seed, position, ...(found && { plan: found.plan }) }, found);
    } catch (error) {
      this.#findings.broken = brokenSeed(seed, error);
    }
  }

  get #isCanceled(): boolean {
    return this.#task.isCanceled?.[0] === 1;
  }

  #run({ seed, position, plan }: BatchSeed, options: RunOptions): RunReport {
    return this.#runInBatch(this.#scenario, seed, plan === undefined ? options : { ...options, plan }, position);
  }

  /** Runs a seed and records its results. If `NamedSeeds.search` has already run the seed, `found` is its report. */
  #add(each: BatchSeed, found: RunReport | undefined): void {
    const { seed, position } = each;
    const { options, throughImmer } = this.#task;
    const strictEvents = strictEventsOf(this.#scenario, seed, this.#task);
    const chosen = this.#task.codeCoverage === true ? { ...options, codeCoverage: true } : options;
    const run = (given: RunOptions): RunReport => {
      if (found?.verdict === 'pass' && Object.keys(given).length === 0) return found;
      if (seed !== NO_FAULTS || given.strict === true) return this.#run(each, given);
      return runWatchingFields(this.#scenario, (more) => this.#run(each, { ...given, ...more }));
    };
    const runs = runChecked(this.#scenario, run, chosen, strictEvents);
    const { report, judged, isMismatch } = runs;
    if (seed === NO_FAULTS) this.#findings.coldRun = coldRunOf(this.#scenario, report);
    if (judged.verdict !== 'violation') {
      if (strictEvents > 0 || throughImmer !== undefined) this.#repeatColdRun(position);
      if (seed === NO_FAULTS) this.#examineFirstRun(each, runs);
      else this.#watchFields(each, report);
    }
    // This can throw, so it comes before the seed is counted. A resumed campaign skips the counted seeds.
    this.#findings.failing.push(...violationsOf(this.#scenario, judged, options));
    if (isMismatch) this.#findings.nondeterministic.push(seed);
    if (throughImmer !== undefined) this.#finished.set(seed, { ...each, fingerprint: report.fingerprint });
    if (found !== undefined) this.#findings.namedRun += 1;
    this.#sum.addRun(report, found !== undefined);
    if (judged.violations.length > 0) return;
    const reasons = [...report.inconclusive];
    try {
      const branch = this.#searchHarm(each, report, reasons);
      if (branch !== undefined)
        return void this.#findings.failing.push(...violationsOf(this.#scenario, branch, { plan: branch.plan }));
    } catch (error) {
      reasons.push(`a variation of this run could not continue past a violated invariant: ${describeError(error)}`);
    }
    if (reasons.length > 0) this.#findings.undecided.push({ seed, reasons });
  }

  /**
   * With `onlyHarm`, violating an internal invariant doesn't fail a run. This tries variations of such a run to find a
   * user-visible failure. Appends to `reasons` if a variation is inconclusive.
   */
  #searchHarm({ seed, position }: BatchSeed, report: RunReport, reasons: string[]): RunReport | undefined {
    const { options } = this.#task;
    const mayBranch = options.onlyHarm === true && options.plan === undefined && seed !== NO_FAULTS;
    if (!mayBranch || report.brokenRules.length === 0) return undefined;
    const search = new BranchingSearch(this.#scenario, report, (_seed, more) =>
      this.#run({ seed, position }, branchOptions(options, more)),
    );
    const maxRuns = BRANCHES_PER_SEED[hasCostlyRuns(this.#scenario) ? 'costly' : 'cheap'];
    let found: RunReport | undefined;
    while (found === undefined && search.hasLeads && search.runs < maxRuns && !this.#isCanceled) found = search.step();
    this.#sum.events += search.events;
    reasons.push(...search.inconclusive.map((reason) => `in a variation of this run, ${reason}`));
    return found ?? search.otherFailure;
  }

  #repeatColdRun(position: number): void {
    const { sample: { coldRun } = {}, options } = this.#task;
    if (coldRun === undefined || this.#findings.warmRun !== undefined) return;
    const runAgain = (): RunReport => this.#run({ seed: NO_FAULTS, position }, options);
    const mismatch = this.#thread.limit(position, () => findColdMismatch(this.#scenario, coldRun, runAgain));
    this.#findings.warmRun = { mismatch };
    if (mismatch !== undefined) this.#findings.nondeterministic.push(NO_FAULTS);
  }

  #examineFirstRun(first: BatchSeed, { report, isMismatch }: RunsOfSeed): void {
    const scenario = this.#scenario;
    const { options } = this.#task;
    const runAgain = (more: RunOptions): RunReport => this.#run(first, { ...options, ...more });
    if (!isMismatch) this.#findings.gaps = findEarlyGaps(scenario, report, runAgain);
    if (!isMismatch && this.#findings.gaps.length === 0 && scenario.extension) this.#findings.firstReport = report;
    // Build the profile now even if this seed didn't need it, or every worker would have to build its own.
    const campaignContinues = this.#findings.gaps.every(({ isIsolated }) => isIsolated);
    if (campaignContinues && this.#thread.sharesProfile && hasCostlyRuns(scenario))
      this.#thread.limit(first.position, () => withGuards(() => scenario.learning?.learn()));
  }

  #finishExamining(first: BatchSeed, report: RunReport): void {
    const runAgain = (more: RunOptions): RunReport => this.#run(first, { ...this.#task.options, ...more });
    this.#findings.gaps = findLateGaps(this.#scenario, report, runAgain);
    if (this.#findings.gaps.length > 0) return;
    const { remarks, gaps } = judgeBlindChecks(this.#scenario, report, runAgain);
    this.#findings.gaps = gaps;
    for (const remark of remarks) this.#sum.addRemark({ ...remark, seed: report.seed, seeds: 0 });
  }

  /** Looks for misspelled fields in the sampled seeds, because a check may only read a field after a fault. */
  #watchFields({ seed, position }: BatchSeed, report: RunReport): void {
    const { options, sample } = this.#task;
    if (sample === undefined || sampledEventsOf(this.#scenario, seed, sample.first.includes(seed)) === 0) return;
    const runnerOf = (name: string) => (more: RunOptions) =>
      this.#run({ seed: name, position }, { ...options, ...more });
    this.#sum.addCoverage(fieldsAfterFaults(this.#scenario, report, runnerOf(seed), runnerOf(NO_FAULTS)));
  }

  #verify(): BatchResult['verified'] {
    const { options, throughImmer: chosen } = this.#task;
    if (chosen === undefined) return [];
    const throughImmer = chosen.filter((seed) => this.#finished.has(seed));
    const fingerprints = new Map([...this.#finished].map(([seed, { fingerprint }]) => [seed, fingerprint]));
    const runAgain = (seed: string, handlers: 'direct' | 'immer'): RunReport =>
      this.#run(this.#finished.get(seed)!, { ...options, handlers });
    this.#findings.nondeterministic.push(...findMismatches(fingerprints, throughImmer, runAgain));
    return [...fingerprints].filter(([seed]) => throughImmer.includes(seed));
  }
}

function violationsOf(scenario: Scenario, report: RunReport, options: RunOptions): ViolatingSeed[] {
  return report.violations.map((each) => ({
    seed: report.seed,
    property: each.property,
    title: titleOf(each),
    severity: severityOf(each.property, scenario.extension?.severities),
    seen: each.seen,
    eventIndex: each.eventIndex,
    isStrict: report.strict,
    ranToEnd: each.title !== undefined && report.simulatedMicros >= report.untilMicros,
    ...firstRunOf(scenario, report, options, each),
  }));
}

interface RunsOfSeed {
  /** The seed's main run, as opposed to any extra runs in strict mode. */
  readonly report: RunReport;
  /** The strict run if it found an additional violation, such as a mutated message. Otherwise the same as `report`. */
  readonly judged: RunReport;
  readonly isMismatch: boolean;
}

/** Returns how many of the seed's events should run twice in strict mode. */
function strictEventsOf(scenario: Scenario, seed: string, task: Task): number {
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
  // For state machines, run strict mode first, because a shared object may only be mutated once.
  const isPlainFirst = strictEvents === 0 || (options.strict !== true && hasCostlyRuns(scenario));
  const plain = isPlainFirst ? run(options) : undefined;
  const isTooSlow = plain !== undefined && strictEvents < Infinity && plain.events + plain.extraWork > MAX_FIRST_WORK;
  // Failing seeds are rerun anyway, so they don't need strict runs.
  if (plain !== undefined && (strictEvents === 0 || isTooSlow || plain.verdict === 'violation'))
    return { report: plain, judged: plain, isMismatch: false };
  const strictOptions = { ...options, strict: true, maxEvents: strictEvents, checksEnd: strictEvents === Infinity };
  let attempts = 0;
  const runTwice = (): [RunReport, RunReport] => {
    attempts += 1;
    return [run(strictOptions), run(strictOptions)];
  };
  const [strict, again] = options.strict === true ? runTwice() : deferFreezing(runTwice);
  // The mutated object stays frozen, so later runs would repeat the error without explaining it.
  if (attempts > 1 && strict.verdict === 'violation') return { report: strict, judged: strict, isMismatch: false };
  const isMismatch = again.fingerprint !== strict.fingerprint;
  const report = options.strict === true ? strict : (plain ?? run(options));
  const differs = strict.violations.some(
    (own) =>
      !report.violations.some(({ property, eventIndex }) => own.property === property && own.eventIndex === eventIndex),
  );
  return { report, judged: differs ? strict : report, isMismatch };
}

/** Whether these results should end the campaign, given its `bail` option. */
export function bails(
  bail: BatchTask['bail'] = false,
  {
    failing,
    nondeterministic,
  }: { failing: readonly Pick<ViolatingSeed, 'property' | 'title'>[]; nondeterministic: readonly unknown[] },
): boolean {
  if (bail === false) return false;
  return nondeterministic.length > 0 || failing.some(({ property, title }) => [true, property, title].includes(bail));
}
