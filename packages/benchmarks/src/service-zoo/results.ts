/** Formats the results of `npm run zoo:services`. */
import { describeFailures, type Search } from '../fuzz-command.ts';
import { median } from '../stopwatch.ts';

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
