/**
 * Runs a scenario with many seeds, with tracing off. Each finding's first seed is rerun, and a sample of
 * seeds runs twice in strict mode. Both detect nondeterminism, and `verify` adds more thorough checks.
 *
 * A fault-free run (the `no-faults` seed) comes first, and counts toward the totals only if it ends the campaign. That
 * happens if it stops at a violation or shows that the scenario tests nothing. The numbered seeds come next. Named
 * seeds, which stand for fixed test cases, run before and after them (see `NamedGroup`). Last come the slow variations
 * of the fault-free run, which only matter if nothing has failed.
 *
 * Batches are accumulated in seed order, so the result doesn't depend on the number or speed of the workers. A time
 * budget or an interruption only affects which seeds run. The same order lets a campaign resume from a checkpoint.
 */
import { performance } from 'node:perf_hooks';
import {
  callFromEventLoop,
  NO_FAULTS,
  NOTHING_TESTED,
  ScenarioError,
  type NamedGroup,
  type RunReport,
} from '@barksim/sim-core';
import { rejectBrokenSeed } from '../seeds/broken-seed.ts';
import type { ColdRun } from '../seeds/cold-run.ts';
import { withCampaignGaps } from './campaign-gaps.ts';
import { inlineRunner, PoolRunner, runLanes, type BatchRunner } from '../seeds/batch-runner.ts';
import { bails, type BatchResult, type BatchTask, type ViolatingSeed } from '../seeds/run-batch.ts';
import { bySeed, checkSeeds, groupsOfShard, hasCostlyRuns, isAmongFirst, seedsAt } from '../seeds/seed-sequence.ts';
import { StartError } from '../seeds/start-watch.ts';
import { runSeedWithin, type DescribeTrace } from '../seeds/stoppable.ts';
import { Verifier } from '../verify/verifier.ts';
import { BatchSize } from './batch-size.ts';
import { CampaignFindings } from './campaign-findings.ts';
import type { CampaignOptions, CampaignProgress, CheckpointStore } from './campaign-options.ts';
import { CampaignTotals, type CampaignEnd, type CampaignResult, type Checkpoint } from './campaign-result.ts';

const CHECKPOINT_EVERY_MILLIS = 30_000;

/**
 * Runs a scenario with many seeds. At least one seed runs unless the campaign is interrupted. Throws if a seed can't
 * run or a worker fails. The `story` field of the returned failures isn't set. If a run hangs, `describeTrace` is used
 * to format the end of its trace.
 */
export async function runCampaign(
  options: CampaignOptions,
  describeTrace?: DescribeTrace,
  store?: CheckpointStore,
): Promise<CampaignResult> {
  checkSeeds(options.seeds);
  const earlier = store?.earlier?.result;
  const hasEnded = earlier !== undefined && !['interrupted', 'time', 'broken'].includes(earlier.endedBy);
  const result = hasEnded ? earlier : await new Campaign(options, describeTrace, store).run();
  if (options.returnsBroken !== true) rejectBrokenSeed(options.scenario, result.broken);
  return options.isShard === true ? result : withCampaignGaps(options.scenario, result);
}

class Campaign {
  readonly #options: CampaignOptions;
  readonly #runner: BatchRunner;
  readonly #ownPool: PoolRunner | undefined;
  readonly #verifier: Verifier | undefined;
  /** Fingerprints by seed. At the end, `verify` reruns these seeds in a child process and compares the results. */
  readonly #verified = new Map<string, string>();
  readonly #totals = new CampaignTotals();
  readonly #findings: CampaignFindings;
  readonly #batchSize = new BatchSize();
  readonly #startedAt = performance.now();
  readonly #store: CheckpointStore | undefined;
  /** The named seeds whose results are in the totals. */
  readonly #namedSeeds = new Set<string>();
  /** When the last checkpoint was saved, and the number of findings in it. */
  #saved = { wallMillis: 0, findings: 0 };
  /** Finished batches that are waiting for an earlier batch, keyed by position. */
  readonly #waiting = new Map<number, BatchResult & { readonly named: readonly string[] | undefined }>();
  readonly #isCanceled = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  /** The campaign's first run, kept until a batch has repeated it for comparison. */
  #coldRun: ColdRun | undefined;
  #firstReport: RunReport | undefined;
  /** Pending named seeds (fixed test cases), keyed by when they run relative to the numbered seeds. */
  readonly #namedGroups: Record<NamedGroup['turn'], NamedGroup['seeds'][]> = { before: [], after: [], deferred: [] };
  /** Number of named seeds (fixed test cases) that run after the numbered ones. */
  #laterCount = 0;
  #current = { stage: 'numbered' as CampaignProgress['stage'], namedRun: 0, namedCount: 0, startMillis: 0 };
  #nextNamed = 0;
  #nextSeed = 0;
  /** The seeds at these positions run even if the time is up: the first ones, or the one that couldn't run earlier. */
  #required = { seed: 0, named: 0 };
  #nextBatch = 0;
  #nextToAdd = 0;
  #endedBy: CampaignEnd | undefined = undefined;
  /** Set when the campaign ends, to ignore batches that `options.runner` still delivers after an interruption. */
  #isOver = false;

  constructor(options: CampaignOptions, describeTrace: DescribeTrace | undefined, store: CheckpointStore | undefined) {
    this.#options = options;
    this.#store = store;
    const { scenario, runner, workers, seedLimitMillis } = options;
    const run = seedLimitMillis === undefined ? undefined : runSeedWithin(seedLimitMillis, describeTrace);
    this.#ownPool = runner === undefined ? workers && new PoolRunner(workers, !hasCostlyRuns(scenario)) : undefined;
    this.#runner = runner ?? this.#ownPool ?? inlineRunner(scenario, run);
    this.#verifier = options.verify && new Verifier(scenario, options.seeds, options.run ?? {}, options.verify);
    this.#findings = new CampaignFindings(options, this.#totals, this.#verifier);
    if (store?.earlier !== undefined) this.#resume(store.earlier);
  }

  #resume({ result, namedSeeds, verified }: Checkpoint): void {
    this.#totals.add({ ...result, broken: undefined });
    this.#findings.resume(result);
    for (const seed of namedSeeds) this.#namedSeeds.add(seed);
    for (const [seed, fingerprint] of Object.entries(verified)) this.#verified.set(seed, fingerprint);
    this.#nextSeed = result.seedsRun;
    this.#nextNamed = namedSeeds.length;
    if (result.broken !== undefined) this.#required = { seed: this.#nextSeed, named: this.#nextNamed };
    // An attempt can be interrupted after `bail` has ended its seeds, for example while `verify` compares them.
    if (bails(this.#options.bail, { ...result, failing: result.failures })) this.#endedBy = 'bail';
  }

  async run(): Promise<CampaignResult> {
    try {
      this.#save('interrupted');
      const firstRun = this.#runFirstBatch();
      const runLane = (lane: number): Promise<void> => firstRun.then(() => this.#lane(lane));
      const haveFinished = await runLanes(this.#runner, runLane, this.#options.signal);
      if (!haveFinished) this.#endedBy ??= 'interrupted';
      await callFromEventLoop(() => this.#addRemaining());
      const hasExamined = await runLanes({ concurrency: 1 }, () => this.#finishExamining(), this.#options.signal);
      if (!hasExamined) this.#endedBy = 'interrupted';
    } finally {
      this.#isOver = true;
      await this.#ownPool?.close();
    }
    await this.#compareInChildProcess();
    const { failures, undecided, nondeterministic } = this.#totals;
    for (const seeds of [failures, undecided, nondeterministic]) seeds.sort(bySeed);
    const endedBy = this.#endedBy ?? 'seeds';
    // A signal can also kill a seed's servers, so the next attempt should try that seed again.
    if (this.#totals.broken === undefined || this.#options.signal?.aborted !== true) this.#save(endedBy);
    return this.#result(endedBy);
  }

  #result(endedBy: CampaignEnd): CampaignResult {
    return this.#totals.result(this.#options.scenario.name, endedBy, this.#wallMillis());
  }

  #save(endedBy: CampaignEnd): void {
    this.#saved = { wallMillis: this.#wallMillis(), findings: this.#findings.count };
    this.#store?.save({
      result: this.#result(endedBy),
      namedSeeds: [...this.#namedSeeds],
      verified: Object.fromEntries(this.#verified),
    });
  }

  #saveIfDue(): void {
    const isDue = this.#wallMillis() - this.#saved.wallMillis >= CHECKPOINT_EVERY_MILLIS;
    const hasNews = this.#findings.count > this.#saved.findings;
    if (this.#endedBy === undefined && (isDue || hasNews)) this.#save('interrupted');
  }

  /** Runs the first batch alone, so that later ones can reuse its profiling run and its memory measurement. */
  async #runFirstBatch(): Promise<void> {
    const { scenario, run: { bug, plan, untilMicros } = {} } = this.#options;
    // Skip the fault-free run with a known bug, which is meant to fail, or with a plan, which has its own faults.
    if (bug === undefined && plan === undefined) await this.#runWithoutFaults();
    else if (hasCostlyRuns(scenario)) await this.#runNextBatch();
    // Named seeds bring their own plans, so skip them if the options would change the run.
    if (this.#endedBy === undefined && (bug ?? plan ?? untilMicros) === undefined) await this.#listNamed();
    if (this.#endedBy === undefined && hasCostlyRuns(scenario) && this.#current.stage !== 'named')
      this.#enter('numbered');
  }

  async #listNamed(): Promise<void> {
    const { scenario, seeds, namedSeeds, signal, timeBudgetMillis = Infinity } = this.#options;
    const first = scenario.extension?.namedSeeds?.first;
    if (first === undefined || signal?.aborted === true) return;
    this.#enter('listing');
    const batch = namedSeeds === undefined ? await this.#runBatch([first], { listsNamed: true }) : undefined;
    if (batch?.broken !== undefined) return this.#add(batch);
    const chosen = namedSeeds?.map((seed): NamedGroup => ({ seeds: [seed], turn: 'before' }));
    for (const group of groupsOfShard(chosen ?? batch?.namedGroups ?? [], seeds)) {
      const pending = group.seeds.filter((seed) => !this.#namedSeeds.has(seed));
      if (pending.length > 0) this.#namedGroups[timeBudgetMillis < Infinity ? 'before' : group.turn].push(pending);
    }
    const { before, after, deferred } = this.#namedGroups;
    this.#laterCount = after.flat().length;
    const countedEarlier = this.#store?.earlier?.result.tested.deferredSeeds ?? 0;
    this.#totals.tested.add({ ...NOTHING_TESTED, deferredSeeds: deferred.flat().length - countedEarlier });
    this.#enter(before.length > 0 ? 'named' : 'numbered', before.flat().length);
  }

  #enter(stage: CampaignProgress['stage'], namedCount = 0): void {
    this.#current = { stage, namedRun: 0, namedCount, startMillis: performance.now() - this.#startedAt };
    this.#reportProgress();
  }

  async #runWithoutFaults(): Promise<void> {
    const batch = await this.#runBatch([NO_FAULTS]);
    if (batch === undefined) return;
    this.#coldRun = batch.coldRun;
    this.#firstReport = batch.firstReport;
    const { failing, remarks, gaps, nondeterministic, broken } = batch;
    const mayContinue = failing.every(({ ranToEnd }) => ranToEnd) && !bails(this.#options.bail, batch);
    const isTestable = gaps.every(({ isIsolated }) => isIsolated);
    if (mayContinue && isTestable && nondeterministic.length === 0 && broken === undefined) {
      this.#totals.addGaps(gaps);
      for (const gap of gaps) this.#options.onGap?.(gap);
      for (const remark of remarks) this.#totals.addRemark({ ...remark, seeds: 0 });
      await callFromEventLoop(() => failing.forEach((each) => this.#findings.addFailure(each)));
      return this.#saveIfDue();
    }
    await callFromEventLoop(() => this.#add(batch));
    this.#endedBy = broken === undefined ? 'first-run' : 'broken';
  }

  async #finishExamining(): Promise<void> {
    const examines = this.#firstReport;
    const hasPassed = (this.#endedBy ?? 'time') === 'time' && this.#totals.failures.length === 0;
    const batch = examines && hasPassed ? await this.#runBatch([NO_FAULTS], { examines }) : undefined;
    if (batch !== undefined) this.#add(batch);
  }

  /** Runs batches one after another. Several of these loops, called lanes, run concurrently. */
  async #lane(lane: number): Promise<void> {
    while (lane < this.#runner.concurrency && (await this.#runNextBatch())) {
      // One batch per iteration.
    }
  }

  /** Runs the next batch. Returns false if there is nothing left to run. */
  async #runNextBatch(): Promise<boolean> {
    const isLate = this.#wallMillis() >= (this.#options.timeBudgetMillis ?? Infinity);
    if (this.#options.signal?.aborted === true) this.#endedBy ??= 'interrupted';
    else if (this.#nextSeed > this.#required.seed && isLate) this.#endedBy ??= 'time';
    const left = (this.#options.seeds.count ?? Infinity) - this.#nextSeed;
    const groups = this.#namedGroups[left > 0 ? 'before' : 'after'];
    if (this.#endedBy !== undefined || left + groups.length === 0) return false;
    // If a finished batch meets the `bail` condition, the campaign ends as soon as the earlier batches finish.
    if ([...this.#waiting.values()].some((batch) => bails(this.#options.bail, batch))) return false;
    const named = this.#nextNamed > this.#required.named && isLate ? undefined : groups.shift();
    const seeds = named ?? seedsAt(this.#options.seeds, this.#nextSeed, Math.min(this.#batchSize.current, left));
    const position = this.#nextBatch++;
    const throughImmer = this.#verifier?.choose(seeds, named ? this.#nextNamed : this.#nextSeed);
    if (named) this.#nextNamed += seeds.length;
    else this.#nextSeed += seeds.length;
    const result = await this.#runBatch(seeds, throughImmer && { throughImmer });
    if (result === undefined) return false;
    this.#batchSize.learn(result.seedsRun, result.wallMillis);
    this.#waiting.set(position, { ...result, named });
    await callFromEventLoop(() => this.#addFinished());
    return true;
  }

  /** Runs the given seeds. Returns undefined if the campaign ended while they were running. */
  async #runBatch(
    seeds: readonly string[],
    more?: Pick<BatchTask, 'throughImmer' | 'listsNamed' | 'examines'>,
  ): Promise<BatchResult | undefined> {
    const { scenario, run = {}, bail = false, checksSample = true, codeCoverage = false } = this.#options;
    const { learning } = scenario;
    const first = seeds.filter((seed) => isAmongFirst(scenario, this.#options.seeds, seed));
    const task = {
      scenario: scenario.name,
      seeds,
      options: run,
      bail,
      isCanceled: this.#isCanceled,
      codeCoverage,
      profile: learning?.profile,
    };
    const sample = checksSample && { sample: { first, coldRun: this.#coldRun } };
    try {
      const result = await this.#runner.run({ ...task, ...sample, ...more });
      if (this.#isOver) return undefined;
      if (learning !== undefined) learning.profile ??= result.profile;
      if (result.warmRun !== undefined) this.#coldRun = undefined;
      return result;
    } catch (error) {
      const isStillNeeded = more?.examines !== undefined && !this.#isOver;
      if (this.#endedBy !== undefined && !isStillNeeded) return undefined;
      if (error instanceof StartError || error instanceof ScenarioError) throw error;
      const reason = error instanceof Error ? error.message : String(error);
      throw new Error(`a worker failed on seeds ${seeds[0]} to ${seeds.at(-1)}: ${reason}`, { cause: error });
    }
  }

  async #compareInChildProcess(): Promise<void> {
    const { signal } = this.#options;
    if (this.#verifier === undefined || this.#verified.size === 0 || this.#endedBy === 'broken') return;
    const mismatches = await this.#verifier.compareInChildProcess(this.#verified, signal);
    if (signal?.aborted === true) this.#endedBy = 'interrupted';
    else this.#totals.verifiedSeeds = this.#verified.size;
    for (const seed of mismatches) await callFromEventLoop(() => this.#findings.addNondeterministic(seed, true));
  }

  #addFinished(): void {
    while (this.#waiting.has(this.#nextToAdd)) this.#addNext();
  }

  /** After an interruption, adds the finished batches even if earlier ones are missing. A checkpoint can't skip any. */
  #addRemaining(): void {
    if (this.#store !== undefined) return;
    while (this.#endedBy === 'interrupted' && this.#waiting.size > 0) this.#addNext();
  }

  #addNext(): void {
    const batch = this.#waiting.get(this.#nextToAdd);
    this.#waiting.delete(this.#nextToAdd++);
    if (batch === undefined || this.#endedBy === 'broken') return;
    const finished = batch.broken === undefined ? batch.named : batch.named?.slice(0, batch.namedRun);
    for (const seed of finished ?? []) this.#namedSeeds.add(seed);
    this.#add(batch);
    this.#saveIfDue();
  }

  #add(batch: BatchResult): void {
    // Ignore any seeds after the one that ended the campaign.
    if (this.#endedBy === 'bail' || this.#endedBy === 'broken') return;
    if (bails(this.#options.bail, batch)) this.#isCanceled[0] = 1;
    this.#totals.add(batch);
    this.#current.namedRun += batch.namedRun;
    // Report progress first, because rerunning failing seeds can take a while.
    if (batch.failing.length > 0) this.#reportProgress(batch.failing);
    for (const [seed, fingerprint] of batch.verified) this.#verified.set(seed, fingerprint);
    if (batch.warmRun?.mismatch !== undefined) this.#findings.addColdMismatch(batch.warmRun.mismatch);
    for (const seed of batch.nondeterministic) this.#findings.addNondeterministic(seed);
    for (const failing of batch.failing) this.#findings.addFailure(failing);
    if (batch.broken !== undefined) this.#endedBy = 'broken';
    else if (bails(this.#options.bail, batch)) this.#endedBy = 'bail';
    const endsNumbered = batch.seedsRun > 0 && this.#totals.seedsRun === this.#options.seeds.count;
    const endsNamed = this.#current.stage === 'named' && this.#current.namedRun === this.#current.namedCount;
    if (endsNumbered && this.#laterCount > 0) this.#enter('named', this.#laterCount);
    else if (endsNamed) this.#enter('numbered');
    else this.#reportProgress();
  }

  #reportProgress(unexamined: readonly ViolatingSeed[] = []): void {
    const { seedsRun, failures } = this.#totals;
    const wallMillis = this.#wallMillis();
    const failed = new Set([...failures, ...unexamined].map(({ seed }) => seed)).size;
    const { startMillis, ...current } = this.#current;
    const stageMillis = this.#nextBatch === 0 ? 0 : wallMillis - startMillis;
    this.#options.onProgress?.({ ...current, stageMillis, seedsRun, failures: failed, wallMillis });
  }

  #wallMillis(): number {
    return (this.#store?.earlier?.result.wallMillis ?? 0) + performance.now() - this.#startedAt;
  }
}
