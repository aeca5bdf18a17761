/** `barksim fuzz`: runs a scenario or program files with many seeds. */
import os from 'node:os';
import type { InferredOptionTypes } from 'yargs';
import { printable } from '@barksim/debugger';
import { digestOf } from '@barksim/processes/cache-directory';
import { recordInputs } from '@barksim/processes/real-inputs';
import { findLayout, isDivergenceError, isTimeoutError, isUsageError, UsageError } from '@barksim/project';
import { callFromEventLoop, counted, NO_FAULTS, titleOf } from '@barksim/sim-core';
import { findUserErrorLocation } from '@barksim/sim-core/built-in-sources';
import {
  describeError,
  firstSeeds,
  hasCostlyRuns,
  identifyCampaign,
  keyOfFailure,
  PoolRunner,
  SEED_LIMIT_MILLIS,
  seedsOfShard,
  shrunkFileOf,
  tryReadFailureFile,
  writeAtomically,
  type BrokenSeed,
  type CampaignFailure,
  type CampaignResult,
  type SeedOptions,
  type SeedSequence,
  type ShardVariables,
  type ViolatingSeed,
} from '@barksim/fuzzer';
import { CampaignReports, REPORT_OPTIONS } from '../../cli/campaign-reports/campaign-reports.ts';
import { defineCommand, type CommandContext } from '../../cli/command.ts';
import { untilInterrupted } from '../../cli/interruption.ts';
import { openScenario, PROGRAM_OPTIONS, SCENARIO_ARGUMENT, type OpenScenario } from '../../cli/named-scenario.ts';
import { pageFileOf, renderFailurePage, type Recording } from '../../cli/page/failure-page.ts';
import { COVERAGE_OPTION, OUT_OPTION, RUN_OPTIONS, SEED_TIME_OPTION, seedOptions } from '../../cli/shared-options.ts';
import { EXIT, type ExitStatus } from '../../exit-status.ts';
import { asInteger, asMillis, asSeeds, asShard } from '../../input/option-values.ts';
import { failuresByTitle, type CampaignReport, type SavedFailure } from '../../output/campaign-report.ts';
import { checkCodeCoverage } from '../../output/code-coverage.ts';
import { brokenSeedLine, shrinkLine } from '../../output/command-lines.ts';
import { checkOutDirectory, saveFailure } from '../../output/out-directory.ts';
import { createProgress, withProgress, withRunProgress } from '../../output/progress.ts';
import { printError, printHarnessError, printProblem } from '../../output/terminal.ts';
import { entryFilesOf } from '../../project/catalog.ts';
import { hashCode } from '../../project/code-hash.ts';
import { currentCommit } from '../../project/commit.ts';
import { hashLoadedFiles } from '../../project/loaded-files.ts';
import { recordVariables } from '../../project/used-variables.ts';
import { runCampaignWithoutStories } from '../../runs/runs.ts';
import { EarlyReport } from './early-report.ts';
import { explainFailure, type ExplainOptions } from './explain-failure.ts';
import { findHarm } from './harm.ts';
import { checkSavedFailures } from './saved-failures.ts';
import { ShardStore } from './shard-store.ts';

const DEFAULT_SEEDS = 1_000;
const DEFAULT_PROGRAM_SEEDS = 100;
const DEFAULT_VERIFY_EVERY = 64;
const MAX_WORKERS = 256;
/** How many distinct failures to shrink when runs are slow. Shrinking one takes about as long as 20 seeds. */
const SHRUNK_COSTLY_FINDINGS = 3;

const OPTIONS = {
  seeds: {
    coerce: asSeeds,
    describe: 'Number of seeds, starting at 0, or a range such as 100..199',
    defaultDescription: `${DEFAULT_SEEDS} (program files: ${DEFAULT_PROGRAM_SEEDS}), or no limit with --time`,
  },
  shard: {
    coerce: asShard,
    describe: 'Run a subset of the seeds: 2/4 is the second of four. Then pass all the --out directories to `merge`',
  },
  time: {
    coerce: asMillis,
    describe: 'Stop starting new seeds after this long, such as 30s. This never cuts `serialRuns` checks short',
  },
  bail: { type: 'boolean', describe: 'Stop at the first failing seed' },
  shrink: {
    type: 'boolean',
    default: true,
    describe: 'Shrink failures and check whether they can affect users. Use --no-shrink to save time',
  },
  ...RUN_OPTIONS,
  verify: { type: 'boolean', describe: 'Like --strict, but compare more runs and find the cause if they differ' },
  'verify-every': {
    coerce: asInteger(1, 1_000_000),
    implies: 'verify',
    describe: 'Also check every Nth seed for shared mutable objects, and rerun it in a separate process',
    defaultDescription: String(DEFAULT_VERIFY_EVERY),
  },
  'seed-time': SEED_TIME_OPTION,
  workers: {
    coerce: asInteger(1, MAX_WORKERS),
    describe: 'Number of worker threads',
    defaultDescription: 'one per core, if memory allows',
  },
  out: OUT_OPTION,
  coverage: COVERAGE_OPTION,
  ...REPORT_OPTIONS,
  ...PROGRAM_OPTIONS,
} as const;

/** The options that must be the same to resume or add up shards, besides the options of each run. */
const SHARD_SETTINGS = ['bail', 'coverage', 'verify', 'verify-every', ...Object.keys(PROGRAM_OPTIONS)];

type FuzzArguments = InferredOptionTypes<typeof OPTIONS & typeof SCENARIO_ARGUMENT>;

export const fuzzCommand = defineCommand({
  positionals: SCENARIO_ARGUMENT,
  options: OPTIONS,
  examples: [
    ['$0 fuzz raft/swarm --seeds 2000', 'Run 2,000 seeds'],
    ['$0 fuzz raft/swarm --bug E9 --bail', 'See how fast a known bug is found'],
    ['$0 fuzz raft/swarm --bug R1 --only-harm --bail', 'Search only for user-visible failures'],
    ['$0 fuzz n1,n2,n3=src/server.ts --env PEERS=n1,n2,n3 --faults crash', 'Run a program on three hosts'],
    ['$0 fuzz barkfs/swarm --verify --seeds 200', 'Check that the runs are deterministic'],
    ['$0 fuzz barkfs/swarm --time 30s --reporter junit=results.xml', 'Run in a CI job'],
    ['$0 fuzz raft/swarm --time 10m --shard 2/4 --out shards/2', 'Run in the second of four CI jobs'],
  ],
  async execute(context, args) {
    const open = () => openScenario(context, args.scenario, args);
    const [opened, variables] = args.shard === undefined ? [await open()] : await recordVariables(open);
    const wanted = readPlan(opened, args, context);
    return untilInterrupted(async (signal, leaveSummary) => {
      const plan: FuzzPlan = { ...wanted, variables, signal, leaveSummary };
      try {
        return await fuzz(context, plan);
      } finally {
        await plan.pool?.close();
      }
    });
  },
});

interface FuzzPlan extends OpenScenario {
  readonly args: FuzzArguments;
  /** Only recorded for a shard. */
  readonly variables: ShardVariables | undefined;
  /** The whole campaign's seeds, across all shards. */
  readonly seeds: SeedSequence;
  /** Whether other shards run some of the seeds. `--shard 1/1` only makes a campaign resumable. */
  readonly isPartial: boolean;
  readonly options: SeedOptions;
  /** Number of worker threads. Reduced during the campaign if the default doesn't fit in memory. */
  workers: number;
  /** Whether the seeds run in this thread rather than in a worker. */
  readonly isInline: boolean;
  /** The worker threads, from the start of the campaign to the end of shrinking. */
  pool?: PoolRunner;
  readonly out: string;
  /** Aborted by Ctrl-C or SIGTERM. */
  readonly signal: AbortSignal;
  /** Sets the text to print if the process doesn't stop in time after Ctrl-C or SIGTERM and has to be killed. */
  readonly leaveSummary: (text: string) => void;
}

function readPlan(
  opened: OpenScenario,
  args: FuzzArguments,
  { prefersThisThread }: CommandContext,
): Omit<FuzzPlan, 'variables' | 'signal' | 'leaveSummary'> {
  const { shard } = args;
  const usualCount = opened.isPrograms ? DEFAULT_PROGRAM_SEEDS : DEFAULT_SEEDS;
  const seeds = args.seeds ?? firstSeeds(args.time === undefined ? usualCount : undefined);
  const count = seeds.count ?? Infinity;
  if (shard !== undefined && shard.count > count)
    throw new UsageError(
      `--shard ${shard.number}/${shard.count} has no seeds: expected at most one shard for each seed`,
    );
  // The default directory has committed failure files, which `merge` would take for this campaign's.
  if (shard !== undefined && args.out === undefined)
    throw new UsageError(`--shard needs a directory for its results: add --out shards/${shard.number}`);
  // Don't start workers that would have no seed or trial to run.
  const maxWorkers = opened.scenario.extension?.namedSeeds ? Infinity : Math.ceil(count / (shard?.count ?? 1));
  const isInline = prefersThisThread && args.workers === undefined;
  return {
    ...opened,
    args,
    seeds,
    isPartial: shard !== undefined && shard.count > 1,
    options: seedOptions(opened.scenario, { ...args, strict: args.verify === true || args.strict }),
    isInline,
    workers: isInline ? 1 : Math.min(args.workers ?? os.availableParallelism(), maxWorkers),
    out: args.out ?? opened.failures,
  };
}

async function fuzz(context: CommandContext, plan: FuzzPlan): Promise<ExitStatus> {
  const { terminal, scenario, args, options } = plan;
  const reports = new CampaignReports(terminal, args);
  checkOutDirectory(plan.out);
  if (args.coverage === true) checkCodeCoverage('--coverage', scenario);
  const commit = currentCommit();
  const store = await openShard(context, plan);
  const files = store?.files ?? new Map<string, string>();
  const early = new EarlyReport(terminal, scenario.name, options);
  if (store?.earlier !== undefined) early.resume(store.earlier.result);
  let saved: SavedFailure[] = [];
  let result: CampaignResult;
  try {
    // Shards skip the saved failures, because every shard would report the same ones.
    if (!plan.isPartial && args.bug === undefined) saved = await checkSavedFailures(context, plan, args['seed-time']);
    // `merge` only reads the shard's directory.
    if (store !== undefined) for (const { failure } of saved) if (failure) saveFailure(terminal, plan.out, failure);
    result = await runPlan(plan, files, early, store);
    if (result.broken?.isUsageError === true) throw usageErrorOf(plan, result.broken);
  } catch (error) {
    if (isUsageError(error)) throw error;
    if (isTimeoutError(error) || isDivergenceError(error)) {
      const message = `cannot replay the saved failures of ${scenario.name}: ${error.message}`;
      printProblem(terminal, message);
      reports.reportError(scenario.name, message);
      return isTimeoutError(error) ? EXIT.inconclusive : EXIT.harness;
    }
    if (findUserErrorLocation(error) !== undefined) throw error;
    reports.reportError(scenario.name, printHarnessError(terminal, `cannot fuzz ${scenario.name}`, error));
    return EXIT.harness;
  }
  const { out, signal } = plan;
  const seedLimitMillis = args['seed-time'];
  // Don't shrink a nondeterministic scenario, because the result wouldn't be reproducible.
  const shrinks = args.shrink && result.nondeterministic.length === 0;
  if (shrinks && result.failures.length > 0 && !signal.aborted) {
    printError(terminal, early.addResult(result));
    plan.leaveSummary(early.summarize());
  }
  // If only some of the threads fit in memory, the shrinker must not wake the unused ones.
  const keepsPool = shrinks && !signal.aborted && plan.pool?.threadCount === plan.workers;
  const pool = keepsPool ? plan.pool : undefined;
  if (!keepsPool) await plan.pool?.close();
  const recordings = args.out !== undefined && hasCostlyRuns(scenario) ? new Map<string, Recording>() : undefined;
  const explaining = { terminal, scenario, out, shrinks, recordings, pool, seedLimitMillis, signal };
  const maxShrunk = hasCostlyRuns(scenario) && args.time === undefined ? SHRUNK_COSTLY_FINDINGS : Infinity;
  const { failures, smallFiles } = await explainFirstFailures(
    { result, saved, files },
    { ...explaining, maxShrunk, earlierFiles: store?.earlier?.files },
  );
  const harm = shrinks && !signal.aborted ? await findHarm(result, failures, explaining) : undefined;
  await pool?.close();
  const campaign = {
    result: { ...result, failures },
    saved,
    files,
    smallFiles,
    harm,
    hasPages: args.out !== undefined,
    commit,
    options,
    workers: plan.workers,
  };
  const status = reports.report(scenario, campaign);
  plan.leaveSummary('');
  // Don't write pages into the project's own failures directory, whose files are committed as tests.
  if (args.out !== undefined) await writePages(plan, campaign, recordings);
  if (plan.signal.aborted) return EXIT.interrupted;
  return store?.isSaved === false ? EXIT.harness : status;
}

/** Adds the seed to a usage error, unless it came from the fault-free run that starts every campaign. */
function usageErrorOf({ terminal, scenario, options }: FuzzPlan, broken: BrokenSeed): UsageError {
  const { seed, message } = broken;
  if (seed === NO_FAULTS) return new UsageError(message);
  const command = brokenSeedLine(terminal, scenario.name, broken, options);
  return new UsageError(`${scenario.name} cannot run seed ${seed}: ${message}\n  | Reproduce: ${command}`);
}

/** Runs the campaign. Saves each failure as soon as it is found, so that none are lost to an interruption. */
function runPlan(
  plan: FuzzPlan,
  files: Map<string, string>,
  early: EarlyReport,
  store: ShardStore | undefined,
): Promise<CampaignResult> {
  const { terminal, scenario, workers, catalogUrl, args, signal } = plan;
  const { shard, time: timeBudgetMillis } = args;
  const seeds = plan.isPartial ? seedsOfShard(plan.seeds, shard!) : plan.seeds;
  const progress = createProgress(terminal, {
    seeds: seeds.count,
    timeBudgetMillis,
    mayEndEarly: args.bail === true,
    hasFirstRun: args.bug === undefined,
  });
  const save = (found: CampaignFailure | ViolatingSeed): void => {
    const file = found.failure && saveFailure(terminal, plan.out, found.failure);
    if (file === undefined) return;
    files.set(keyOfFailure(found), file);
    const text = early.addFile(found.title, file);
    if (text !== undefined) progress.print(text);
    plan.leaveSummary(early.summarize());
  };
  const onFewerWorkers = (count: number): void => {
    plan.workers = count;
    progress.print(`barksim: continuing with ${counted(count, 'worker')}, because more may not fit in memory`);
  };
  const seedLimitMillis = args['seed-time'] ?? SEED_LIMIT_MILLIS;
  const threads = {
    count: workers,
    catalogUrl,
    seedLimitMillis,
    ...(args.workers === undefined && { onFewerWorkers }),
  };
  if (!plan.isInline) plan.pool = new PoolRunner(threads, !hasCostlyRuns(scenario));
  return withProgress(progress, (showProgress) =>
    runCampaignWithoutStories(
      {
        scenario,
        seeds,
        isShard: plan.isPartial,
        run: plan.options,
        returnsBroken: true,
        bail: args.bail === true,
        codeCoverage: args.coverage === true,
        ...(plan.pool === undefined ? { seedLimitMillis } : { runner: plan.pool }),
        signal,
        onProgress(totals) {
          showProgress(totals);
          early.update(totals);
          plan.leaveSummary(early.summarize());
        },
        onGap: ({ text }) =>
          progress.print(printable(`barksim: this campaign can't pass, but will keep running. ${text}`)),
        onViolation(violation) {
          const text = early.addViolation(violation);
          if (text === undefined) return;
          progress.print(text);
          plan.leaveSummary(early.summarize());
          // Save it now, because `onFailure` only comes after another run.
          save(violation);
        },
        onFailure: save,
        ...(timeBudgetMillis !== undefined && { timeBudgetMillis }),
        ...(args.verify === true && { verify: { every: args['verify-every'] ?? DEFAULT_VERIFY_EVERY, catalogUrl } }),
      },
      store,
    ),
  );
}

/**
 * Shrinks the first failure of each distinct problem, up to `maxShrunk` of them, and adds the events that explain it.
 * Problems that already have a saved failure aren't shrunk again, so repeating the campaign shrinks the rest. A resumed
 * shard reuses the shrunk versions of its `earlierFiles`.
 */
async function explainFirstFailures(
  { result, saved, files }: Pick<CampaignReport, 'result' | 'saved' | 'files'>,
  {
    maxShrunk,
    earlierFiles,
    ...options
  }: ExplainOptions & { maxShrunk: number; earlierFiles: CampaignReport['files'] | undefined },
): Promise<Pick<CampaignResult, 'failures'> & Pick<CampaignReport, 'smallFiles'>> {
  const failures = [...result.failures];
  const smallFiles = new Map<string, string>();
  // If only a similar run fails, this may be another bug, which needs a file of its own.
  const exact = saved.filter(({ isSimilar }) => !isSimilar);
  const known = exact.map(({ failure }) => failure && titleOf(failure.violation));
  let attempts = 0;
  for (const [first] of failuresByTitle(result)) {
    if (first.failure === undefined) continue;
    const key = keyOfFailure(first);
    const file = files.get(key);
    const small = file !== undefined && earlierFiles?.has(key) === true && tryReadFailureFile(shrunkFileOf(file));
    if (small) {
      failures[failures.indexOf(first)] = { ...first, failure: small };
      smallFiles.set(key, shrunkFileOf(file));
      attempts += 1;
      continue;
    }
    const needsShrinking = options.shrinks && !known.includes(first.title);
    const shrinks = needsShrinking && attempts < maxShrunk;
    if (shrinks) attempts += 1;
    if (needsShrinking && !shrinks && file !== undefined) {
      const remedy = `To shrink "${first.title}" too: ${shrinkLine(options.terminal, file)}`;
      printProblem(options.terminal, `without --time, only ${maxShrunk} findings are shrunk. ${remedy}`);
    }
    const { failure, smallFile } = await explainFailure(first.failure, file, { ...options, shrinks });
    failures[failures.indexOf(first)] = { ...first, failure };
    if (smallFile !== undefined) smallFiles.set(key, smallFile);
  }
  return { failures, smallFiles };
}

/**
 * Writes an HTML page with each finding's smallest run. `view` adds the original run, which is slow to explain, and
 * makes a page for any other seed.
 */
async function writePages(
  plan: FuzzPlan,
  { result, files, smallFiles, harm }: Pick<CampaignReport, 'result' | 'files' | 'smallFiles' | 'harm'>,
  recordings: ExplainOptions['recordings'],
): Promise<void> {
  const { terminal } = plan;
  const named = failuresByTitle(result).map(([first]) => first);
  const keys = named.filter(({ failure }) => failure !== undefined).map(keyOfFailure);
  const saved = keys.map((key) => ({ file: files.get(key), smallFile: smallFiles.get(key) }));
  for (const { file, smallFile } of [...saved, ...(harm?.found ? [harm.found] : [])]) {
    if (file === undefined || plan.signal.aborted) continue;
    try {
      const earlierWork = { isFresh: true, recording: recordings?.get(file) };
      const page = await renderFailurePage(terminal, plan, [smallFile ?? file], earlierWork);
      writeAtomically(pageFileOf(file), page);
    } catch (error) {
      printError(terminal, printable(`barksim: cannot write the page for ${file}: ${describeError(error)}`));
    }
  }
}

/** Opens a shard's saved progress. Returns undefined if the campaign isn't sharded. */
async function openShard({ project }: CommandContext, plan: FuzzPlan): Promise<ShardStore | undefined> {
  const { terminal, scenario, seeds, options, args, variables } = plan;
  if (args.shard === undefined || variables === undefined) return undefined;
  const identify = () => callFromEventLoop(() => recordInputs(() => identifyCampaign(scenario, seeds, options)));
  const [campaign, inputs] = await withRunProgress(terminal, 'running the first seed', identify);
  const { directory } = await findLayout(project.directory);
  const named = entryFilesOf(plan.catalogUrl);
  const store = new ShardStore(plan, {
    shard: args.shard,
    campaign,
    commit: currentCommit() ?? null,
    code: hashCode(directory, named),
    settings: hashSettings(plan),
    loaded: hashLoadedFiles(directory, named, inputs),
    variables,
  });
  const seedsRun = store.earlier?.result.seedsRun;
  if (seedsRun !== undefined)
    printProblem(terminal, `resuming the shard in ${plan.out} after ${counted(seedsRun, 'seed')}`);
  if (store.reasonToStartOver !== undefined) {
    const problem = `the shard in ${plan.out} starts over, because ${store.reasonToStartOver}`;
    printProblem(terminal, `${problem}. \`merge\` also reads the old results, so delete them if they're outdated`);
  }
  return store;
}

/** Hashes the arguments in `ShardIdentity.settings`, because some can contain secrets. */
function hashSettings({ terminal, args }: FuzzPlan): Record<string, string> {
  const settings: (readonly [string, unknown])[] = [
    ['its files', terminal.namedScenario && args.scenario],
    // Having a time budget changes which trials run, but its length only decides when to stop.
    ['--time', args.time !== undefined],
    ...SHARD_SETTINGS.map((name) => [`--${name}`, args[name as keyof FuzzArguments]] as const),
  ];
  const given = settings.filter(([, value]) => value !== undefined && value !== false);
  return Object.fromEntries(given.map(([name, value]) => [name, digestOf(value)]));
}
