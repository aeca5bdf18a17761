/** `npm run zoo`: measures how many seeds `raft/swarm` and `barkfs/swarm` take to find each known bug. */
import { setMaxListeners } from 'node:events';
import os from 'node:os';
import { performance } from 'node:perf_hooks';
import { scenarios } from '@barksim/scenarios';
import { didYouMean } from '@barksim/sim-core';
import { parseCount, readArguments, refuse } from '../script.ts';
import { compareRates, savedRates } from './compare-rates.ts';
import { runSearches, type Search, type SearchResult } from './search.ts';
import { expectedPropertyOf, summarizeZoo, type BugSummary, type ZooSummary } from './zoo-summary.ts';
import { describeZoo } from './zoo-text.ts';

const USAGE = `usage: npm run zoo -- [options]
  --bug IDS    search only for these bugs, such as M1 or E3,E9
  --seeds N    maximum number of seeds per search (default: 1000)
  --repeats N  search N times for each bug, with different seeds (default: 1)
  --workers N  number of threads (default: one per core)
  --compare    fail if the bugs take more seeds to find than docs/internals/known-bugs.md lists
  --json       print the result as one JSON object`;

const OPTIONS = {
  bug: { type: 'string' },
  seeds: { type: 'string', default: '1000' },
  repeats: { type: 'string', default: '1' },
  workers: { type: 'string', default: String(os.availableParallelism()) },
  compare: { type: 'boolean', default: false },
  json: { type: 'boolean', default: false },
} as const;

/** Bugs are searched for in the scenarios with this suffix: `raft/swarm` and `barkfs/swarm`. */
const SWARM = '/swarm';
const SEARCHES_PER_PROGRESS_LINE = 25;

process.exitCode = await zoo();

async function zoo(): Promise<number> {
  const options = readArguments({ options: OPTIONS }, USAGE).values;
  const limit = parseCount('seeds', options.seeds);
  const repeats = parseCount('repeats', options.repeats);
  const searches = selectBugs(options.bug).flatMap((bug) =>
    Array.from({ length: repeats }, (_, range) => ({ ...bug, firstSeed: BigInt(range * limit), limit })),
  );
  const startedAt = performance.now();
  const results = await searchUntilInterrupted(searches, parseCount('workers', options.workers));
  const wallMillis = Math.round(performance.now() - startedAt);
  const summary = summarizeZoo(results, repeats, limit);
  const rates = summary.bugs.map(({ bug, medianSeeds }) => ({ id: bug.id, medianSeeds }));
  const comparison = options.compare ? compareRates(savedRates(), rates) : undefined;
  if (options.json) console.log(JSON.stringify({ ...asJson(summary, wallMillis), comparison }));
  else console.log([describeZoo(summary, wallMillis), comparison?.text ?? []].flat().join('\n\n'));
  // Use barksim's exit statuses. Missing a bug, or finding it through an unexpected property, counts as a violation.
  const outcomes = new Set(results.map(({ outcome }) => outcome));
  if (outcomes.has('interrupted')) return 130;
  if (outcomes.has('broken')) return 3;
  return outcomes.has('missed') || outcomes.has('misjudged') || comparison?.isSlower === true ? 1 : 0;
}

/** Pairs each bug in the comma-separated list `wanted` with the scenario to fuzz for it. Defaults to all bugs. */
function selectBugs(wanted: string | undefined): Pick<Search, 'scenario' | 'bug'>[] {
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

/** Runs the searches. After Ctrl-C, returns the results so far. */
function searchUntilInterrupted(searches: readonly Search[], workers: number): Promise<SearchResult[]> {
  const interruption = new AbortController();
  // Each campaign listens to the signal.
  setMaxListeners(0, interruption.signal);
  process.once('SIGINT', () => interruption.abort());
  return runSearches(searches, {
    workers: { count: workers, catalogUrl: import.meta.resolve('@barksim/scenarios') },
    signal: interruption.signal,
    onProgress(ended) {
      if (ended % SEARCHES_PER_PROGRESS_LINE === 0) console.error(`${ended} of ${searches.length} searches`);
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

/** Formats a bug for `--json`. Single-search fields such as `outcome` describe the first search. */
function bugAsJson({ scenario, bug, searches, foundIn, medianSeeds, worstSeeds }: BugSummary): object {
  const first = searches[0]!;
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
    searches: searches.map(({ search, outcome, seedsRun, events, wallMillis, seed, property, error }) => ({
      firstSeed: String(search.firstSeed),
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
