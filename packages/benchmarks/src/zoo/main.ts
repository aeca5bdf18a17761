/** `npm run zoo`: measures how many seeds `raft/swarm` and `barkfs/swarm` take to find each known bug. */
import { setMaxListeners } from 'node:events';
import os from 'node:os';
import { scenarios } from '@barksim/scenarios';
import { didYouMean } from '@barksim/sim-core';
import { readArguments, refuse } from '../script.ts';
import { compareRates, savedRates } from './compare-rates.ts';
import { runSearches, type Search, type SearchResult } from './search.ts';
import { describeZoo, summarizeBugs } from './results.ts';

/** Bugs are searched for in the scenarios with this suffix: `raft/swarm` and `barkfs/swarm`. */
const SWARM = '/swarm';
const SEARCHES_PER_PROGRESS_LINE = 25;

process.exitCode = await zoo();

async function zoo(): Promise<number> {
  const options = readArguments('npm run zoo -- [options]', {
    bug: { default: '', describe: 'search only for these bugs, such as M1 or E3,E9' },
    seeds: { default: 1_000, describe: 'maximum number of seeds per search' },
    repeats: { default: 1, describe: 'number of searches per bug, with different seeds' },
    workers: { default: os.availableParallelism(), describe: 'number of threads' },
    compare: { default: false, describe: 'fail if the bugs take more seeds than docs/internals/known-bugs.md lists' },
  });
  const { names, seeds: limit, repeats } = options;
  if (names.length > 0) refuse(`unexpected argument "${names[0]}": use --bug to choose bugs`);
  const searches = selectBugs(options.bug).flatMap((bug) =>
    Array.from({ length: repeats }, (_, range) => ({ ...bug, firstSeed: BigInt(range * limit), limit })),
  );
  const startedAt = performance.now();
  const results = await searchUntilInterrupted(searches, options.workers);
  const bugs = summarizeBugs(results);
  console.log(describeZoo(bugs, performance.now() - startedAt));
  const comparison = options.compare ? compareRates(savedRates(), bugs) : undefined;
  if (comparison !== undefined) console.log(`\n${comparison.text}`);
  // Use barksim's exit statuses. Missing a bug, or finding it through an unexpected property, counts as a violation.
  const outcomes = new Set(results.map(({ outcome }) => outcome));
  if (outcomes.has('interrupted')) return 130;
  if (outcomes.has('broken')) return 3;
  return outcomes.has('missed') || outcomes.has('misjudged') || comparison?.isSlower === true ? 1 : 0;
}

/** Pairs each bug in the comma-separated list `wanted` with the scenario to fuzz for it. Defaults to all bugs. */
function selectBugs(wanted: string): Pick<Search, 'scenario' | 'bug'>[] {
  const all = scenarios
    .filter(({ name }) => name.endsWith(SWARM))
    .flatMap((scenario) => scenario.bugs.map((bug) => ({ scenario, bug })));
  if (wanted === '') return all;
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
