/** Summarizes and formats the result of `npm run zoo`. A bug that was not found takes `Infinity` seeds. */
import { counted } from '@barksim/sim-core';
import { markdown } from '../script.ts';
import { median } from '../stopwatch.ts';
import type { SearchResult } from './search.ts';

interface BugSummary {
  readonly id: string;
  readonly searches: readonly SearchResult[];
  readonly medianSeeds: number;
  readonly worstSeeds: number;
}

/** The summary shows what percentage of searches succeeded within each of these seed counts, and within the limit. */
const SHARES_WITHIN = [1, 2, 10, 100];

export function summarizeBugs(results: readonly SearchResult[]): BugSummary[] {
  return [...Map.groupBy(results, ({ search }) => search.bug.id)].map(([id, searches]) => {
    const seeds = searches.map(seedsToFind);
    return { id, searches, medianSeeds: median(seeds), worstSeeds: Math.max(...seeds) };
  });
}

function seedsToFind({ outcome, seedsRun }: SearchResult): number {
  return outcome === 'found' ? seedsRun : Infinity;
}

/** Formats the results as Markdown, so that a CI job can display them. */
export function describeZoo(bugs: readonly BugSummary[], wallMillis: number): string {
  const results = bugs.flatMap(({ searches }) => searches);
  const seedColumns = results.length === bugs.length ? ['seeds'] : ['median', 'worst'];
  return [
    ...markdown(['bug', ...seedColumns, 'events', 'time', 'violated property'], bugs.map(rowOf)),
    '',
    ...results.flatMap(describeProblem),
    ...describeTotals(bugs),
    ...describeEffort(results),
    `Total time: ${timeText(wallMillis)}.`,
  ].join('\n');
}

/** Returns a bug's table row. The events, time and property come from its first search. */
function rowOf({ id, searches, medianSeeds, worstSeeds }: BugSummary): string[] {
  const { events, wallMillis, property, outcome } = searches[0]!;
  const seeds = searches.length === 1 ? [medianSeeds] : [medianSeeds, worstSeeds];
  return [id, ...seeds.map(grouped), grouped(events), timeText(wallMillis), property ?? outcome];
}

/** Formats `1234` as `1,234`, and `Infinity` as `-`. */
function grouped(count: number): string {
  return count === Infinity ? '-' : count.toLocaleString('en');
}

function timeText(millis: number): string {
  return millis < 1_000 ? `${Math.round(millis)}ms` : `${(millis / 1_000).toFixed(1)}s`;
}

/** Returns a line if the search ran but did not find the bug. */
function describeProblem({ search, outcome, property, seed, seedsRun, error }: SearchResult): string[] {
  if (outcome === 'found' || (outcome === 'interrupted' && seedsRun === 0)) return [];
  const { scenario, bug, firstSeed, limit } = search;
  const reproduce = `run \`barksim run ${scenario.name} --seed ${seed} --bug ${bug.id}\``;
  const problems = {
    misjudged: `seed ${seed} violated ${property}, expected ${bug.expectedProperties.join(' or ')}; ${reproduce}`,
    missed: `not found in ${counted(limit, 'seed')}, starting at seed ${firstSeed}`,
    broken: `seed ${seed} cannot run: ${error}; ${reproduce}`,
    interrupted: `interrupted after ${counted(seedsRun, 'seed')}, starting at seed ${firstSeed}`,
  };
  return [`${bug.id} (${bug.summary}): ${problems[outcome]}`];
}

function describeTotals(bugs: readonly BugSummary[]): string[] {
  const countWith = (wanted: SearchResult['outcome']): number =>
    bugs.filter((bug) => bug.searches.some(({ outcome }) => outcome === wanted)).length;
  const always = bugs.filter(({ worstSeeds }) => worstSeeds < Infinity).length;
  const sometimes = countWith('found') - always;
  const never = bugs.length - always - sometimes;
  const misjudged = countWith('misjudged');
  const { searches } = bugs[0]!;
  const seeds = counted(searches[0]!.search.limit, 'seed');
  const totals =
    searches.length === 1
      ? `${seeds}: ${always} found, ${never} not found`
      : `${searches.length} searches of ${seeds} each: ${always} always found, ${sometimes} sometimes, ${never} never`;
  return [
    `${counted(bugs.length, 'bug')}, ${totals}.`,
    ...(misjudged === 0 ? [] : [`${counted(misjudged, 'bug')} violated an unexpected property.`]),
  ];
}

function describeEffort(results: readonly SearchResult[]): string[] {
  const { limit } = results[0]!.search;
  const seeds = results.map(seedsToFind);
  const events = median(results.map((result) => (result.outcome === 'found' ? result.events : Infinity)));
  const typical = events === Infinity ? 'not found' : `${counted(median(seeds), 'seed')}, ${counted(events, 'event')}`;
  const shares = [...SHARES_WITHIN.filter((within) => within < limit), limit].map((within) => {
    const percent = (100 * seeds.filter((count) => count <= within).length) / seeds.length;
    return `${counted(within, 'seed')}: ${percent.toFixed(1)}%`;
  });
  return [`Median: ${typical}.`, `Found within ${shares.join(', ')}.`];
}
