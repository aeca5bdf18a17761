/** `npm run zoo:harm`: counts the events needed to get from a known bug's failing seed to a user-visible failure. */
import { hasHarm } from '@barksim/fuzzer';
import { findScenario } from '@barksim/scenarios';
import { runSeed } from '@barksim/sim-core';
import { KNOWN_BUGS_FILE, readJson, saveEntry, type FailingSeeds } from '../saved-results.ts';
import { chooseNames, fail, readArguments } from '../script.ts';
import { HarmSearch, KNOWN_HARM_FILE, SEARCH_EVENTS, type HarmfulRun } from './harm-search.ts';

const USAGE = `npm run zoo:harm -- [BUG ...] [options]
By default, searches every bug that can cause user-visible harm. Fails if a bug listed as harmless causes any.`;

const seeds = readJson<FailingSeeds>(KNOWN_BUGS_FILE);
const { names, ...options } = readArguments(USAGE, {
  events: { default: SEARCH_EVENTS, describe: 'maximum number of events per search' },
  name: { default: '', describe: 'random seed for the search; each value gives different runs' },
  save: { default: false, describe: 'store the runs, for bugs that are too rare for `npm run rewrite`' },
});
const stored = readJson<Record<string, HarmfulRun | null>>(KNOWN_HARM_FILE);
const bugs = names.length > 0 ? chooseNames('bug', names, Object.keys(seeds)) : Object.keys(stored);

let foundCount = 0;
for (const bug of bugs) {
  const found = findHarm(bug);
  if (found === undefined) continue;
  foundCount += 1;
  // Every bug is listed in either known-harm.json or harmless-bugs.ts. A test enforces this.
  if (!Object.hasOwn(stored, bug))
    fail(`${bug} causes harm: remove it from harmless-bugs.ts and repeat this search with --save`);
  if (options.save) saveEntry(KNOWN_HARM_FILE, bug, found);
}
console.log(`Found harm for ${foundCount} of ${bugs.length} bugs`);

function findHarm(bug: string): HarmfulRun | undefined {
  const scenario = findScenario(seeds[bug]!.scenario)!;
  const search = new HarmSearch(scenario, bug);
  const found = search.from({ seed: String(seeds[bug]!.seed) }, options.events, options.name);
  console.log(`${bug}: ${found === undefined ? 'no harm' : `${found.harm} after ${search.events} events`}`);
  if (found === undefined) return undefined;
  const control = runSeed(scenario, found.seed, { plan: found.plan });
  if (!hasHarm(control)) return found;
  fail(`${bug}: false alarm: the harm occurs even without the bug: ${control.violations[0]!.seen}`);
  return undefined;
}
