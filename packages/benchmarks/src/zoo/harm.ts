/** `npm run zoo:harm`: counts the events needed to get from a known bug's failing seed to a user-visible failure. */
import { BranchingSearch, hasHarm } from '@barksim/fuzzer';
import { findScenario } from '@barksim/scenarios';
import { runSeed, type Harm, type Plan, type RunOptions, type RunReport } from '@barksim/sim-core';
import { KNOWN_BUGS_FILE, readJson, writeEntries, type FailingSeeds } from '../saved-results.ts';
import { chooseNames, readArguments } from '../script.ts';

const USAGE = `npm run zoo:harm -- [BUG ...] [options]
By default, searches every bug that can cause user-visible harm. Fails if a bug listed as harmless causes any.`;

const HARMS = new URL('known-harm.json', KNOWN_BUGS_FILE);

/** An entry in known-harm.json. */
interface SavedHarm {
  readonly harm: Harm;
  readonly events: number | null;
  readonly seed: string;
  readonly plan: Plan;
}

const seeds = readJson<FailingSeeds>(KNOWN_BUGS_FILE);
const { names, ...options } = readArguments(USAGE, {
  events: { default: 3_000_000, describe: 'maximum number of events per search' },
  name: { default: '', describe: 'random seed for the search; each value gives different runs' },
  save: { default: false, describe: 'save the runs in packages/scenarios/test/golden/known-harm.json' },
});
const bugs = names.length > 0 ? chooseNames('bug', names, Object.keys(seeds)) : Object.keys(readHarms());

let foundCount = 0;
for (const bug of bugs) {
  // Every bug is listed in either known-harm.json or harmless-bugs.ts. A test enforces this.
  const isHarmless = !Object.hasOwn(readHarms(), bug);
  const found = search(bug);
  console.log(`${bug}: ${found === undefined ? 'no harm' : `${found.harm} after ${found.events} events`}`);
  if (found !== undefined) foundCount += 1;
  if (found !== undefined && isHarmless) {
    console.error(`${bug} causes harm: remove it from harmless-bugs.ts and repeat this search with --save`);
    process.exitCode = 1;
  }
  if (options.save && (found !== undefined || !isHarmless)) save(bug, found);
}
console.log(`Found harm for ${foundCount} of ${bugs.length} bugs`);

function run(bug: string, seed: string, more: RunOptions = {}): RunReport {
  return runSeed(findScenario(seeds[bug]!.scenario)!, seed, { bug, onlyHarm: true, ...more });
}

function search(bug: string): SavedHarm | undefined {
  const first = run(bug, String(seeds[bug]!.seed));
  const scenario = findScenario(first.scenario)!;
  const onward = new BranchingSearch(scenario, first, (seed, more) => run(bug, seed, more), options.name);
  let found = hasHarm(first) ? first : undefined;
  while (found === undefined && first.events + onward.events < options.events) found = onward.step();
  if (found === undefined) return undefined;
  const { drawn: _drawn, faults, ...others } = found.plan;
  const plan = { ...others, faults: faults.filter(({ at }) => at <= found.simulatedMicros) };
  if (!hasHarm(runSeed(scenario, found.seed, { plan })))
    return { harm: found.violations[0]!.harm!, events: first.events + onward.events, seed: found.seed, plan };
  console.error(`${bug}: false alarm: the harm occurs even without the bug: ${found.violations[0]!.seen}`);
  process.exitCode = 1;
  return undefined;
}

/** Saves the run found for a bug. If there is none, keeps the previously saved run as long as it still harms users. */
function save(bug: string, found: SavedHarm | undefined): void {
  const earlier = readHarms()[bug];
  const kept = earlier && hasHarm(run(bug, earlier.seed, { plan: earlier.plan })) ? { ...earlier, events: null } : null;
  writeEntries(HARMS, Object.entries({ ...readHarms(), [bug]: found ?? kept }));
}

function readHarms(): Record<string, SavedHarm | null> {
  return readJson(HARMS);
}
