/** `barksim zoo`: measures how many seeds of a swarm scenario it takes to find each known bug. */
import { performance } from 'node:perf_hooks';
import { didYouMean, type PlantedBug, type Scenario } from '@barksim/sim-core';
import { runHunts, writeAtomically, type Hunt, type HuntResult } from '@barksim/fuzzer';
import type { BuiltInScenarios } from '../catalog.ts';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { parseInteger } from '../input/option-values.ts';
import { checkWritable, describeFileError } from '../output/out-directory.ts';
import { createHuntProgress } from '../output/progress.ts';
import { print, printError, printHarnessError, type Terminal } from '../output/terminal.ts';
import { zooPage } from '../output/zoo-page.ts';
import { describeZoo } from '../output/zoo-text.ts';
import { UsageError } from '../usage-error.ts';
import { expectedPropertyOf, summarizeZoo, type BugSummary, type ZooSummary } from '../zoo-summary.ts';
import {
  flagOption,
  textOption,
  valueOption,
  type Command,
  type CommandContext,
  type TypedOptions,
} from './command.ts';
import { untilInterrupted } from './interruption.ts';
import { JSON_OPTION, workerCount, WORKERS_OPTION } from './shared-options.ts';

const DEFAULT_SEEDS = 1_000;
const MAX_SEEDS = 10_000_000;
const MAX_REPEATS = 100;
const DEFAULT_PAGE = 'docs/internals/known-bugs.md';

/** The scenarios that search for the bugs: one per family. */
const SWARM = '/swarm';

export const zooCommand: Command = {
  options: {
    bug: valueOption('Search only for these bugs, such as M1 or E3,E9'),
    seeds: valueOption('Maximum number of seeds per bug', { defaultDescription: String(DEFAULT_SEEDS) }),
    repeats: valueOption('Repeat the search N times, each with different seeds', { defaultDescription: '1' }),
    ...WORKERS_OPTION,
    write: { type: 'string', describe: `Write the results to this page (${DEFAULT_PAGE} if no path is given)` },
    ...JSON_OPTION,
  },
  examples: [
    ['$0 zoo', 'Search for every bug once'],
    ['$0 zoo --bug M1 --seeds 100000', 'Search longer for a rare bug'],
    ['$0 zoo --repeats 5 --write', `Update ${DEFAULT_PAGE}`],
  ],
  execute: zoo,
};

interface ZooPlan {
  readonly builtIn: BuiltInScenarios;
  readonly hunts: readonly Hunt[];
  readonly limit: number;
  readonly repeats: number;
  readonly workers: number;
  /** The page to write, if any. */
  readonly page: string | undefined;
  readonly commandLine: string;
  readonly isJson: boolean;
}

async function zoo({ catalog, terminal }: CommandContext, typed: TypedOptions): Promise<ExitStatus> {
  const plan = readPlan(await catalog.loadBuiltIn(), typed);
  const startedAt = performance.now();
  let results: HuntResult[];
  try {
    results = await hunt(terminal, plan);
  } catch (error) {
    const message = printHarnessError(terminal, 'cannot run the zoo', error);
    if (plan.isJson) print(terminal, JSON.stringify({ bugs: [], error: message }));
    return EXIT.harness;
  }
  const summary = summarizeZoo(results, plan.repeats, plan.limit);
  const wallMillis = Math.round(performance.now() - startedAt);
  print(
    terminal,
    plan.isJson ? JSON.stringify(asJson(summary, wallMillis)) : describeZoo(terminal, summary, wallMillis),
  );
  const status = exitStatus(results);
  if (plan.page === undefined || status === EXIT.interrupted) return status;
  return writePage(terminal, plan, plan.page, summary) || status === EXIT.violation ? status : EXIT.harness;
}

function readPlan(builtIn: BuiltInScenarios, typed: TypedOptions): ZooPlan {
  const [bug, seeds, repeats, write] = ['bug', 'seeds', 'repeats', 'write'].map((name) => textOption(typed, name));
  const limit = seeds === undefined ? DEFAULT_SEEDS : parseInteger('--seeds', seeds, 1, MAX_SEEDS);
  const ranges = repeats === undefined ? 1 : parseInteger('--repeats', repeats, 1, MAX_REPEATS);
  const hunts = selectBugs(builtIn, bug).flatMap(([scenario, planted]) =>
    Array.from({ length: ranges }, (_, range): Hunt => ({
      scenario,
      bug: planted,
      firstSeed: BigInt(range) * BigInt(limit),
      limit,
    })),
  );
  const page = write === '' ? DEFAULT_PAGE : write;
  if (page !== undefined) checkWritable('--write', page);
  const given = [
    ['--bug', bug],
    ['--seeds', seeds],
    ['--repeats', repeats],
  ].filter(([, value]) => value !== undefined);
  return {
    builtIn,
    hunts,
    limit,
    repeats: ranges,
    workers: workerCount(typed),
    page,
    commandLine: ['barksim zoo', ...given.flat(), '--write', ...(page === DEFAULT_PAGE ? [] : [page])].join(' '),
    isJson: flagOption(typed, 'json'),
  };
}

/** Returns the wanted bugs, each with the swarm scenario of its family. Without `wanted`, returns all bugs. */
function selectBugs({ scenarios }: BuiltInScenarios, wanted: string | undefined): (readonly [Scenario, PlantedBug])[] {
  const all = scenarios
    .filter(({ name }) => name.endsWith(SWARM))
    .flatMap((scenario) => scenario.bugs.map((bug) => [scenario, bug] as const));
  if (wanted === undefined) return all;
  return wanted.split(',').flatMap((id) => {
    const found = all.filter(([, bug]) => bug.id.toLowerCase() === id.trim().toLowerCase());
    if (found.length > 0) return found;
    const ids = all.map(([, bug]) => bug.id);
    throw new UsageError(
      `unknown bug ${JSON.stringify(id)}${didYouMean(id, ids) || '; run `barksim list --built-in` to see all bugs'}`,
    );
  });
}

async function hunt(terminal: Terminal, { hunts, workers, builtIn }: ZooPlan): Promise<HuntResult[]> {
  const progress = createHuntProgress(terminal);
  try {
    return await untilInterrupted((signal) =>
      runHunts({
        hunts,
        workers: { count: workers, catalogUrl: builtIn.url },
        signal,
        onProgress: (state) => progress.update(state),
      }),
    );
  } finally {
    progress.end();
  }
}

/** Returns whether the page was written. */
function writePage(terminal: Terminal, { commandLine }: ZooPlan, page: string, summary: ZooSummary): boolean {
  try {
    writeAtomically(page, zooPage(summary, commandLine));
  } catch (error) {
    printError(terminal, `barksim: cannot write ${page}: ${describeFileError(error)}`);
    return false;
  }
  printError(terminal, `wrote ${page}`);
  return true;
}

/** A missed bug, or one that violates an unexpected property, counts as a violation. */
function exitStatus(results: readonly HuntResult[]): ExitStatus {
  const outcomes = new Set(results.map(({ outcome }) => outcome));
  if (outcomes.has('interrupted')) return EXIT.interrupted;
  if (outcomes.has('broken')) return EXIT.harness;
  return outcomes.has('missed') || outcomes.has('misjudged') ? EXIT.violation : EXIT.pass;
}

function asJson({ bugs, limit, repeats, ...totals }: ZooSummary, wallMillis: number): object {
  const { foundAlways, foundSometimes, foundNever, misjudged, medianSeeds, medianEvents, shares } = totals;
  const summary = {
    foundAlways,
    foundSometimes,
    foundNever,
    misjudged,
    medianSeeds: finite(medianSeeds),
    medianEvents: finite(medianEvents),
    shares,
  };
  return { bugs: bugs.map(bugAsJson), seeds: limit, repeats, summary, wallMillis };
}

/** The figures of the bug itself are those of the first search. `hunts` has all searches. */
function bugAsJson({ scenario, bug, hunts, foundIn, medianSeeds, worstSeeds }: BugSummary): object {
  const first = hunts[0]!;
  const found = first.outcome === 'found';
  return {
    id: bug.id,
    found,
    seedsToFind: found ? first.seedsRun : null,
    eventsToFind: found ? first.events : null,
    property: first.property,
    expectedProperty: expectedPropertyOf(first),
    wallMillis: Math.round(first.wallMillis),
    outcome: first.outcome,
    expectedProperties: bug.expectedProperties,
    scenario,
    summary: bug.summary,
    source: bug.source,
    replaces: bug.replaces,
    needs: bug.needs,
    foundIn,
    medianSeeds: finite(medianSeeds),
    worstSeeds: finite(worstSeeds),
    hunts: hunts.map(({ hunt, outcome, seedsRun, events, wallMillis, seed, property, error }) => ({
      firstSeed: String(hunt.firstSeed),
      outcome,
      seedsRun,
      events,
      wallMillis: Math.round(wallMillis),
      seed,
      property,
      error,
    })),
  };
}

function finite(value: number): number | null {
  return value === Infinity ? null : value;
}
