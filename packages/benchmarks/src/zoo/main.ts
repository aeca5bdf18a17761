/** `npm run zoo`: measures how many seeds of a swarm scenario it takes to find each known bug. */
import { setMaxListeners } from 'node:events';
import os from 'node:os';
import { performance } from 'node:perf_hooks';
import { scenarios } from '@barksim/scenarios';
import { didYouMean } from '@barksim/sim-core';
import { parseCount, readArguments, refuse } from '../script.ts';
import { compareRates, savedRates } from './compare-rates.ts';
import { runHunts, type Hunt, type HuntResult } from './hunt.ts';
import { expectedPropertyOf, summarizeZoo, type BugSummary, type ZooSummary } from './zoo-summary.ts';
import { describeZoo } from './zoo-text.ts';

const USAGE = `usage: npm run zoo -- [options]
  --bug IDS    search only for these bugs, such as M1 or E3,E9
  --seeds N    maximum number of seeds per search (default: 1000)
  --repeats N  search N times for each bug, with different seeds (default: 1)
  --workers N  number of threads (default: one per core)
  --compare    exit with 1 if the bugs take more seeds than docs/internals/known-bugs.md says
  --json       print the result as one JSON object`;

const OPTIONS = {
  bug: { type: 'string' },
  seeds: { type: 'string', default: '1000' },
  repeats: { type: 'string', default: '1' },
  workers: { type: 'string', default: String(os.availableParallelism()) },
  compare: { type: 'boolean', default: false },
  json: { type: 'boolean', default: false },
} as const;

/** The scenarios that search for the bugs: one per family. */
const SWARM = '/swarm';
const HUNTS_PER_PROGRESS_LINE = 25;

process.exitCode = await zoo();

async function zoo(): Promise<number> {
  const options = readArguments({ options: OPTIONS }, USAGE).values;
  const limit = parseCount('seeds', options.seeds);
  const repeats = parseCount('repeats', options.repeats);
  const hunts = selectBugs(options.bug).flatMap((bug) =>
    Array.from({ length: repeats }, (_, range) => ({ ...bug, firstSeed: BigInt(range * limit), limit })),
  );
  const startedAt = performance.now();
  const results = await huntUntilInterrupted(hunts, parseCount('workers', options.workers));
  const wallMillis = Math.round(performance.now() - startedAt);
  const summary = summarizeZoo(results, repeats, limit);
  const rates = summary.bugs.map(({ bug, medianSeeds }) => ({ id: bug.id, medianSeeds }));
  const comparison = options.compare ? compareRates(savedRates(), rates) : undefined;
  if (options.json) console.log(JSON.stringify({ ...asJson(summary, wallMillis), comparison }));
  else console.log([describeZoo(summary, wallMillis), comparison?.text ?? []].flat().join('\n\n'));
  // The exit statuses are those of barksim. A bug that is missed or misjudged counts as a violation.
  const outcomes = new Set(results.map(({ outcome }) => outcome));
  if (outcomes.has('interrupted')) return 130;
  if (outcomes.has('broken')) return 3;
  return outcomes.has('missed') || outcomes.has('misjudged') || comparison?.isSlower === true ? 1 : 0;
}

/** Returns the wanted bugs, each with the swarm scenario of its family. Without `wanted`, returns all bugs. */
function selectBugs(wanted: string | undefined): Pick<Hunt, 'scenario' | 'bug'>[] {
  const all = scenarios
    .filter(({ name }) => name.endsWith(SWARM))
    .flatMap((scenario) => scenario.bugs.map((bug) => ({ scenario, bug })));
  if (wanted === undefined) return all;
  return wanted.split(',').flatMap((id) => {
    const found = all.filter(({ bug }) => bug.id.toLowerCase() === id.trim().toLowerCase());
    if (found.length > 0) return found;
    const ids = all.map(({ bug }) => bug.id);
    return refuse(`unknown bug "${id}"${didYouMean(id, ids) || '; run `barksim list --built-in` to see all bugs'}`);
  });
}

/** After Ctrl-C, returns the results so far. */
function huntUntilInterrupted(hunts: readonly Hunt[], workers: number): Promise<HuntResult[]> {
  const interruption = new AbortController();
  // Each campaign listens to the signal.
  setMaxListeners(0, interruption.signal);
  process.once('SIGINT', () => interruption.abort());
  return runHunts(hunts, {
    workers: { count: workers, catalogUrl: import.meta.resolve('@barksim/scenarios') },
    signal: interruption.signal,
    onProgress(ended) {
      if (ended % HUNTS_PER_PROGRESS_LINE === 0) console.error(`${ended} of ${hunts.length} hunts`);
    },
  });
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
