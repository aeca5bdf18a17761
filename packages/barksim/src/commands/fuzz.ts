/** `barksim fuzz <scenario>`: runs a campaign over many seeds. */
import { printable } from '@barksim/debugger';
import { callFromEventLoop, type Failure, type Scenario } from '@barksim/sim-core';
import {
  describeError,
  firstSeeds,
  identifyCampaign,
  seedsOfShard,
  writeShardFile,
  type CampaignFailure,
  type CampaignResult,
  type SeedOptions,
  type SeedSequence,
  type Shard,
} from '@barksim/fuzzer';
import { findScenario, type Catalog } from '../catalog.ts';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { parseDuration, parseSeeds, parseShard } from '../input/option-values.ts';
import { failuresByProperty, type CampaignReport, type RecordedFailure } from '../output/campaign-report.ts';
import { checkOutDirectory, describeFileError, saveFailure } from '../output/out-directory.ts';
import { SHOWN_PER_PROPERTY } from '../output/campaign-text.ts';
import { writeFailurePage } from '../output/failure-page.ts';
import { createProgress } from '../output/progress.ts';
import { printError, printHarnessError, type Terminal } from '../output/terminal.ts';
import { runCampaign } from '../runs.ts';
import { UsageError } from '../usage-error.ts';
import { CampaignReports, REPORT_OPTIONS } from './campaign-reports.ts';
import {
  argument,
  flagOption,
  pathOption,
  textOption,
  valueOption,
  type Command,
  type CommandContext,
  type TypedOptions,
} from './command.ts';
import { untilInterrupted } from './interruption.ts';
import { replayRecordedFailures } from './recorded-failures.ts';
import {
  OUT_OPTION,
  RUN_OPTIONS,
  SCENARIO_ARGUMENT,
  SEED_TIME_OPTION,
  seedOptions,
  seedTime,
  workerCount,
  WORKERS_OPTION,
} from './shared-options.ts';
import { saveShrunk, shrinkWithProgress } from './shrink.ts';

const DEFAULT_SEEDS = 1_000;

export const fuzzCommand: Command = {
  positional: SCENARIO_ARGUMENT,
  options: {
    seeds: valueOption('Number of seeds, starting at 0, or a range such as 100..199', {
      defaultDescription: `${DEFAULT_SEEDS}, or no limit with --time`,
    }),
    shard: valueOption('Run only a part of the seeds, such as 2/4. Then `merge` the --out directories of all parts'),
    time: valueOption('Start no new seeds after this much time, such as 30s'),
    bail: { type: 'boolean', describe: 'Stop at the first failing seed' },
    shrink: {
      type: 'boolean',
      default: true,
      describe: 'Find a smaller run for the first failure of each property. --no-shrink saves time',
    },
    ...RUN_OPTIONS,
    ...SEED_TIME_OPTION,
    ...WORKERS_OPTION,
    ...OUT_OPTION,
    ...REPORT_OPTIONS,
  },
  examples: [
    ['$0 fuzz raft/swarm --seeds 2000', 'Run 2,000 seeds'],
    ['$0 fuzz raft/swarm --bug E9 --bail', 'See how fast a known bug is found'],
    ['$0 fuzz barkfs/swarm --time 30s --reporter junit=results.xml', 'Run in a CI job'],
    ['$0 fuzz raft/swarm --time 10m --shard 2/4', 'Run in the second of four CI jobs'],
  ],
  execute: fuzz,
};

interface FuzzPlan {
  readonly scenario: Scenario;
  readonly catalogUrl: string;
  /** The seeds of all shards. */
  readonly seeds: SeedSequence;
  readonly shard: Shard | undefined;
  readonly options: SeedOptions;
  readonly timeBudgetMillis: number | undefined;
  readonly seedLimitMillis: number;
  readonly workers: number;
  readonly bail: boolean;
  readonly shrinks: boolean;
  readonly out: string;
  /** Whether to write an HTML page beside failure files. Not in the project, where the files are kept as tests. */
  readonly writesPages: boolean;
  /** Directory of the recorded failures. */
  readonly failures: string;
}

async function fuzz({ catalog, terminal }: CommandContext, typed: TypedOptions): Promise<ExitStatus> {
  const plan = await readPlan(catalog, typed);
  const { scenario, options, workers } = plan;
  const reports = new CampaignReports(terminal, typed);
  checkOutDirectory(plan.out);
  const files = new Map<string, string>();
  let recorded: RecordedFailure[] | 'interrupted';
  let result: CampaignResult;
  try {
    recorded = await replayRecorded(terminal, plan);
    if (recorded === 'interrupted') return EXIT.interrupted;
    result = await runPlan(terminal, plan, files);
    if (result.broken?.isUsageError === true) throw new UsageError(result.broken.message);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    reports.reportError(scenario.name, printHarnessError(terminal, `cannot fuzz ${scenario.name}`, error));
    return EXIT.harness;
  }
  const isSaved = await callFromEventLoop(() => saveShard(terminal, plan, result, files));
  const { failures, smallFiles } = await shrinkFirstFailures(terminal, plan, result, recorded, files);
  if (plan.writesPages) await writePages(terminal, plan, result, files, smallFiles);
  const campaign = { result: { ...result, failures }, recorded, files, smallFiles, options, workers };
  const status = reports.report(scenario, campaign);
  return isSaved ? status : EXIT.harness;
}

async function readPlan(catalog: Catalog, typed: TypedOptions): Promise<FuzzPlan> {
  const { scenario, catalogUrl, failures } = await findScenario(catalog, argument(typed, 'scenario'));
  const [seeds, time] = ['seeds', 'time'].map((name) => textOption(typed, name));
  const sequence = seeds === undefined ? firstSeeds(time === undefined ? DEFAULT_SEEDS : undefined) : parseSeeds(seeds);
  const typedShard = textOption(typed, 'shard');
  const shard = typedShard === undefined ? undefined : parseShard(typedShard);
  const count = sequence.count ?? Infinity;
  if (shard !== undefined && shard.count > count)
    throw new UsageError(`--shard ${typedShard} has no seeds: expected at most ${count} shards for ${count} seeds`);
  return {
    scenario,
    catalogUrl,
    seeds: sequence,
    shard,
    options: seedOptions(scenario, typed),
    timeBudgetMillis: time === undefined ? undefined : parseDuration('--time', time) / 1_000,
    seedLimitMillis: seedTime(typed),
    // A worker without a seed would only take time to start.
    workers: Math.min(workerCount(typed), Math.ceil(count / (shard?.count ?? 1))),
    bail: flagOption(typed, 'bail'),
    shrinks: flagOption(typed, 'shrink'),
    out: pathOption(typed, 'out') ?? failures,
    writesPages: pathOption(typed, 'out') !== undefined,
    failures,
  };
}

/** Shards do not run recorded failures: each would report the same ones. */
async function replayRecorded(terminal: Terminal, plan: FuzzPlan): Promise<RecordedFailure[] | 'interrupted'> {
  if (plan.shard !== undefined || plan.options.bug !== undefined) return [];
  return replayRecordedFailures(terminal, plan.failures, { ...plan, limitMillis: plan.seedLimitMillis });
}

/** Runs the campaign. Saves each failure as soon as it is found, so that an interruption loses none. */
async function runPlan(terminal: Terminal, plan: FuzzPlan, files: Map<string, string>): Promise<CampaignResult> {
  const { scenario, shard, timeBudgetMillis, seedLimitMillis, bail, workers, catalogUrl } = plan;
  const seeds = shard === undefined ? plan.seeds : seedsOfShard(plan.seeds, shard);
  const progress = createProgress(terminal, { seeds: seeds.count, timeBudgetMillis });
  const save = ({ seed, failure }: CampaignFailure): void => {
    const file = failure === undefined ? undefined : saveFailure(terminal, plan.out, failure);
    if (file !== undefined) files.set(seed, file);
  };
  try {
    return await untilInterrupted((signal) =>
      runCampaign({
        scenario,
        seeds,
        isShard: shard !== undefined,
        run: plan.options,
        returnsBroken: true,
        bail,
        workers: { count: workers, catalogUrl, seedLimitMillis },
        signal,
        onProgress: (state) => progress.update(state),
        onFailure: save,
        ...(timeBudgetMillis === undefined ? {} : { timeBudgetMillis }),
      }),
    );
  } finally {
    progress.end();
  }
}

/**
 * Replaces the first failure of each property with a smaller one, which is saved beside it. Skips properties that a
 * recorded failure violates, because it is small already.
 */
async function shrinkFirstFailures(
  terminal: Terminal,
  { scenario, shrinks }: FuzzPlan,
  result: CampaignResult,
  recorded: readonly RecordedFailure[],
  files: ReadonlyMap<string, string>,
): Promise<Pick<CampaignResult, 'failures'> & Pick<CampaignReport, 'smallFiles'>> {
  const smallFiles = new Map<string, string>();
  const shrunk = new Map<string, Failure>();
  // A smaller run of a nondeterministic scenario would not fail again.
  if (!shrinks || result.endedBy === 'interrupted' || result.nondeterministic.length > 0)
    return { failures: result.failures, smallFiles };
  const known = recorded.map(({ failure }) => failure?.violation.property);
  await untilInterrupted(async (signal) => {
    for (const [{ seed, property, failure }] of failuresByProperty(result).values()) {
      const file = files.get(seed);
      if (failure === undefined || file === undefined || signal.aborted || known.includes(property)) continue;
      const small = await shrinkWithProgress(terminal, scenario, failure, { signal });
      const smallFile = small && saveShrunk(terminal, file, small);
      if (smallFile === undefined) continue;
      shrunk.set(seed, small as Failure);
      smallFiles.set(seed, smallFile);
    }
  });
  const failures = result.failures.map((each) => ({ ...each, failure: shrunk.get(each.seed) ?? each.failure }));
  return { failures, smallFiles };
}

/** Writes a page for each failure that the report names. Pages for hundreds of similar ones would only take space. */
async function writePages(
  terminal: Terminal,
  plan: FuzzPlan,
  result: CampaignResult,
  files: ReadonlyMap<string, string>,
  smallFiles: ReadonlyMap<string, string>,
): Promise<void> {
  const named = [...failuresByProperty(result).values()].flatMap((failures) => failures.slice(0, SHOWN_PER_PROPERTY));
  for (const { seed } of named) {
    const file = files.get(seed);
    if (file === undefined) continue;
    try {
      await writeFailurePage(terminal, plan, [smallFiles.get(seed) ?? [], file].flat() as [string]);
    } catch (error) {
      printError(terminal, printable(`barksim: cannot write a page beside ${file}: ${describeError(error)}`));
    }
  }
}

/** Writes the result of a shard for `merge`. Returns false if this fails. */
function saveShard(
  terminal: Terminal,
  { scenario, seeds, shard, options, workers, out }: FuzzPlan,
  result: CampaignResult,
  files: ReadonlyMap<string, string>,
): boolean {
  if (shard === undefined) return true;
  const campaign = identifyCampaign(scenario, seeds, options);
  try {
    writeShardFile(out, { shard, campaign, workers, result, files });
    return true;
  } catch (error) {
    printError(terminal, `barksim: cannot write the result of the shard to ${out}: ${describeFileError(error)}`);
    return false;
  }
}
