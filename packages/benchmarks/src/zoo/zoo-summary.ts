/** Summarizes the searches for known bugs. A bug that was not found takes `Infinity` seeds. */
import type { PlantedBug } from '@barksim/sim-core';
import { median } from '../stopwatch.ts';
import type { SearchResult } from './search.ts';

export interface BugSummary {
  readonly scenario: string;
  readonly bug: PlantedBug;
  /** The result of each search for this bug. There are `--repeats` of them. */
  readonly searches: readonly SearchResult[];
  readonly foundIn: number;
  readonly medianSeeds: number;
  readonly worstSeeds: number;
}

export interface ZooSummary {
  readonly bugs: readonly BugSummary[];
  /** Maximum number of seeds per search. */
  readonly limit: number;
  /** Number of searches per bug. */
  readonly repeats: number;
  /** Number of bugs that every search found. */
  readonly foundAlways: number;
  /** Number of bugs that only some searches found. */
  readonly foundSometimes: number;
  readonly foundNever: number;
  /** Number of bugs that violated an unexpected property first, in at least one search. */
  readonly misjudged: number;
  /** The median number of seeds needed to find a bug, across all searches. */
  readonly medianSeeds: number;
  readonly medianEvents: number;
  /** The percentage of searches that found their bug within each seed count. */
  readonly shares: readonly { readonly seeds: number; readonly percent: number }[];
}

/** The summary shows what percentage of searches succeeded within each of these seed counts, and within the limit. */
const SHARES_WITHIN = [1, 2, 10, 100];

/** Summarizes `results`, which must be grouped by bug, with `repeats` consecutive entries for each. */
export function summarizeZoo(results: readonly SearchResult[], repeats: number, limit: number): ZooSummary {
  const bugs: BugSummary[] = [];
  for (let at = 0; at < results.length; at += repeats) bugs.push(summarizeBug(results.slice(at, at + repeats)));
  const seeds = results.map(seedsToFind);
  return {
    bugs,
    limit,
    repeats,
    foundAlways: bugs.filter(({ foundIn }) => foundIn === repeats).length,
    foundSometimes: bugs.filter(({ foundIn }) => foundIn > 0 && foundIn < repeats).length,
    foundNever: bugs.filter(({ foundIn }) => foundIn === 0).length,
    misjudged: bugs.filter(({ searches }) => searches.some(({ outcome }) => outcome === 'misjudged')).length,
    medianSeeds: median(seeds),
    medianEvents: median(results.map((result) => (result.outcome === 'found' ? result.events : Infinity))),
    shares: [...SHARES_WITHIN.filter((within) => within < limit), limit].map((within) => ({
      seeds: within,
      percent: results.length === 0 ? 0 : (100 * seeds.filter((count) => count <= within).length) / results.length,
    })),
  };
}

function summarizeBug(searches: readonly SearchResult[]): BugSummary {
  const seeds = searches.map(seedsToFind);
  const { scenario, bug } = searches[0]!.search;
  return {
    scenario: scenario.name,
    bug,
    searches,
    foundIn: seeds.filter((count) => count < Infinity).length,
    medianSeeds: median(seeds),
    worstSeeds: Math.max(...seeds),
  };
}

function seedsToFind({ outcome, seedsRun }: SearchResult): number {
  return outcome === 'found' ? seedsRun : Infinity;
}

/** Returns the property whose violation exposed the bug, falling back to the first one that the bug should break. */
export function expectedPropertyOf({ search, outcome, property }: SearchResult): string {
  return outcome === 'found' ? property! : search.bug.expectedProperties[0]!;
}
