/** Saves the seed that finds each bug in `service-zoo/`, lists those seeds in the docs, and formats results. */
import fs from 'node:fs';
import { NO_FAULTS } from '@barksim/sim-core';
import { describeFailures, type Search } from '../fuzz-command.ts';
import { readJson } from '../saved-results.ts';
import { markdown } from '../script.ts';
import { median } from '../stopwatch.ts';
import { ZOO_DIRECTORY, type ServiceBug } from './catalog.ts';

const FILE = new URL('seeds.json', ZOO_DIRECTORY);
export const PAGE = new URL('../../../../docs/internals/service-zoo.md', import.meta.url);
const SECTION = /(?<=<!-- bugs: begin -->).*(?=<!-- bugs: end -->)/s;

/** Saves the first seed that found each bug and updates the docs page. */
export function record(bugs: readonly ServiceBug[], searches: Readonly<Record<string, readonly Search[]>>): void {
  const seeds = bugs.map(({ name }) => [
    name,
    searches[name]?.find(({ found }) => found)?.found?.seed ?? savedSeedOf(name),
  ]);
  fs.writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(seeds), null, 2)}\n`);
  fs.writeFileSync(PAGE, updatedPage(bugs));
}

/** Returns the saved seed that exposes a bug, if there is one. */
export function savedSeedOf(name: string): string | undefined {
  return readJson<Record<string, string>>(FILE)[name];
}

/** Counts the bugs that show up within 100 seeds, according to the first failing seed that `record` saved for each. */
export function countFoundIn100Seeds(bugs: readonly ServiceBug[]): number {
  return bugs.map(({ name }) => savedSeedOf(name)).filter((seed) => seed === NO_FAULTS || Number(seed) < 100).length;
}

/** Returns the docs page with its bug table regenerated. */
export function updatedPage(bugs: readonly ServiceBug[]): string {
  const rows = bugs.map(({ name, mistake, source }) => [`\`${name}\``, mistake, source, savedSeedOf(name) ?? '']);
  const table = markdown(['bug', 'mistake', 'modeled on', 'seed'], rows).join('\n');
  const summary = `The first 100 seeds find ${countFoundIn100Seeds(bugs)} of these ${bugs.length} bugs.`;
  return fs.readFileSync(PAGE, 'utf8').replace(SECTION, () => `\n\n${summary}\n\n${table}\n\n`);
}

/** Formats a bug's searches, for example as `12 seeds in 3.1 s, over 1000 seeds in 40.0 s`. */
export function describeSearches(searches: readonly Search[]): string {
  const others = searches.flatMap((search) => search.others);
  const figures = searches.map(describeSearch).join(', ');
  return others.length === 0 ? figures : `${figures}; other violations: ${describeFailures(others)}`;
}

function describeSearch({ found, seeds, processorSeconds }: Search): string {
  return `${found === undefined ? 'over ' : ''}${seeds} seeds in ${processorSeconds.toFixed(1)} s`;
}

/** Summarizes how many bugs were found. If a bug was searched for several times, uses the median seed count. */
export function describeShares(searchesByBug: readonly (readonly Search[])[]): string {
  const medians = searchesByBug.map((searches) => median(searches.map((each) => (each.found ? each.seeds : Infinity))));
  const found = medians.filter(Number.isFinite);
  const early = found.filter((seeds) => seeds <= 100);
  return `${early.length} of ${medians.length} bugs found within 100 seeds, and ${found.length} in total`;
}
