/** Formats the results of `npm run zoo:protocols`. */
import { markdown } from '../script.ts';
import type { Search } from './campaigns.ts';
import { SETS, type ProtocolBug } from './catalog.ts';

const GOALS = ['violation', 'harm'] as const;
type Goal = (typeof GOALS)[number];

export interface BugResult {
  readonly bug: ProtocolBug;
  readonly searches: Search[];
}

export function describeSearch(search: Search): string {
  const finds = GOALS.map((goal) => {
    const find = search[goal];
    if (find === undefined) return `no ${goal}`;
    return `${goal} in ${find.processorSeconds.toFixed(1)} s (${find.property}, ${find.origin})`;
  });
  return finds.concat(search.problem ?? []).join('; ');
}

/** Formats the search times and totals: one table for the bugs that barksim was tuned on, and one for the rest. */
export function describeResults(results: readonly BugResult[]): string {
  return SETS.flatMap((set) => {
    const ofSet = results.filter(({ bug }) => bug.set === set);
    if (ofSet.length === 0) return [];
    const rows = ofSet.map(({ bug, searches }) => [bug.name, ...GOALS.map((goal) => timesOf(searches, goal))]);
    const totals = ['total', ...GOALS.map((goal) => totalOf(ofSet, goal))];
    return ['', ...markdown([`${set} bug`, 'seconds to a violation', 'seconds to harm'], [...rows, totals])];
  }).join('\n');
}

function timesOf(searches: readonly Search[], goal: Goal): string {
  return searches
    .map((search) => search[goal]?.processorSeconds.toFixed(1) ?? (search.problem ? 'error' : '-'))
    .join(', ');
}

function totalOf(results: readonly BugResult[], goal: Goal): string {
  const succeeds = (search: Search): boolean => search[goal] !== undefined;
  const all = results.flatMap(({ searches }) => searches);
  const found = results.filter(({ searches }) => searches.some(succeeds));
  return `${all.filter(succeeds).length} of ${all.length} searches, ${found.length} of ${results.length} bugs`;
}
