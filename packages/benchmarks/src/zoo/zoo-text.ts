/** Describes the result of `npm run zoo`. */
import { counted } from '@barksim/sim-core';
import { markdown } from '../script.ts';
import type { SearchResult } from './search.ts';
import type { BugSummary, ZooSummary } from './zoo-summary.ts';

/** Formats the results as Markdown, so that a CI job can display them. */
export function describeZoo(summary: ZooSummary, wallMillis: number): string {
  const seedColumns = summary.repeats === 1 ? ['seeds'] : ['median', 'worst'];
  const header = ['bug', ...seedColumns, 'events', 'time', 'violated property'];
  const rows = summary.bugs.map((bug) => rowOf(bug, summary.repeats));
  return [
    ...markdown(header, rows),
    '',
    ...summary.bugs.flatMap((bug) => problemsOf(bug, summary)),
    ...summaryLines(summary),
    `Total time: ${timeText(wallMillis)}.`,
  ].join('\n');
}

/** Returns a bug's table row. The events, time and property come from its first search. */
function rowOf({ bug, searches, medianSeeds, worstSeeds }: BugSummary, repeats: number): string[] {
  const first = searches[0]!;
  return [
    bug.id,
    ...(repeats === 1 ? [medianSeeds] : [medianSeeds, worstSeeds]).map(grouped),
    grouped(first.events),
    timeText(first.wallMillis),
    first.property ?? first.outcome,
  ];
}

/** Formats `1234` as `1,234`, and `Infinity` as `-`. */
function grouped(count: number): string {
  return count === Infinity ? '-' : count.toLocaleString('en');
}

function timeText(millis: number): string {
  return millis < 1_000 ? `${Math.round(millis)}ms` : `${(millis / 1_000).toFixed(1)}s`;
}

/** Returns a line for each search that did not find the bug. */
function problemsOf({ bug, searches }: BugSummary, { limit }: ZooSummary): string[] {
  const hasProblem = ({ outcome, seedsRun }: SearchResult): boolean =>
    outcome !== 'found' && (outcome !== 'interrupted' || seedsRun > 0);
  return searches.filter(hasProblem).map((result) => {
    const { search, outcome, property, seed, error } = result;
    const reproduce =
      seed === null ? '' : `; run \`barksim run ${search.scenario.name} --seed ${seed} --bug ${bug.id}\``;
    const start = `starting at seed ${search.firstSeed}`;
    const problems: Record<typeof outcome, string> = {
      found: '',
      misjudged: `seed ${seed} violated ${property}, expected ${bug.expectedProperties.join(' or ')}${reproduce}`,
      missed: `not found in ${counted(limit, 'seed')}, ${start}`,
      broken: `seed ${seed} cannot run: ${error}${reproduce}`,
      interrupted: `interrupted after ${counted(result.seedsRun, 'seed')}, ${start}`,
    };
    return `${bug.id} (${bug.summary}): ${problems[outcome]}`;
  });
}

function summaryLines(summary: ZooSummary): string[] {
  const { bugs, limit, repeats, foundAlways, foundSometimes, foundNever, misjudged, shares } = summary;
  const searches = repeats === 1 ? counted(limit, 'seed') : `${repeats} searches of ${counted(limit, 'seed')} each`;
  const found =
    repeats === 1
      ? `${foundAlways} found, ${foundNever} not found`
      : `${foundAlways} always found, ${foundSometimes} sometimes, ${foundNever} never`;
  const complete = shares.findIndex(({ percent }) => percent === 100);
  const shown = complete === -1 ? shares : shares.slice(0, complete + 1);
  const within = shown.map(({ seeds, percent }) => `${counted(seeds, 'seed')}: ${percentText(percent)}`);
  return [
    `${counted(bugs.length, 'bug')}, ${searches}: ${found}.`,
    ...(misjudged === 0 ? [] : [`${counted(misjudged, 'bug')} violated an unexpected property.`]),
    summary.medianSeeds === Infinity
      ? 'Median: not found.'
      : `Median: ${counted(summary.medianSeeds, 'seed')}, ${counted(summary.medianEvents, 'event')}.`,
    `Found within ${within.join(', ')}.`,
  ];
}

function percentText(percent: number): string {
  return `${percent.toFixed(percent === 100 || percent === 0 ? 0 : 1)}%`;
}
