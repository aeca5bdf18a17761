/**
 * `npm run zoo:services`: measures how many seeds it takes to find each service bug, and can check the bug-free
 * versions for false alarms.
 */
import os from 'node:os';
import { chooseBugs, parseCount, readArguments } from '../script.ts';
import { Campaigns, type Search, type Campaign } from './campaigns.ts';
import { readBugs, type ServiceBug } from './catalog.ts';
import { describeSearches, describeShares, describeControl, record } from './results.ts';

const USAGE = `usage: npm run zoo:services -- [NAME...] [options]
  --seeds N     maximum number of seeds per search; 0 runs only the correct versions (default: 1000)
  --repeats N   search N times for each bug, using consecutive seed ranges (default: 1)
  --controls N  run N seeds of each correct version (default: 0)
  --workers N   number of threads (default: one per core)
  --write       record the seeds that find the bugs, and update docs/internals/service-zoo.md`;

const OPTIONS = {
  seeds: { type: 'string', default: '1000' },
  repeats: { type: 'string', default: '1' },
  controls: { type: 'string', default: '0' },
  workers: { type: 'string', default: String(os.availableParallelism()) },
  write: { type: 'boolean', default: false },
} as const;

const { values: options, positionals: names } = readArguments({ options: OPTIONS, allowPositionals: true }, USAGE);
const limit = parseCount('seeds', options.seeds, 0);
const repeats = parseCount('repeats', options.repeats);
const controlSeeds = parseCount('controls', options.controls, 0);
const workers = parseCount('workers', options.workers);
const allBugs = readBugs();
const bugs = chooseBugs(names, allBugs);

const searchesByBug: Record<string, readonly Search[]> = {};
const controls: Record<string, Campaign> = {};
const campaigns = new Campaigns(workers);
const broken = bugs.filter((bug) => !measure(bug));
campaigns.close();

const searches = Object.values(searchesByBug);
if (searches.length > 0) console.log(`\n${describeShares(searches)}`);
if (options.write) record(allBugs, searchesByBug);
const hasMiss = searches.flat().some(({ seed }) => seed === null);
const hasFalseAlarm = Object.values(controls).some(({ alarms }) => alarms.length > 0);
// Use the same exit statuses as barksim.
if (broken.length > 0) process.exitCode = 3;
else if (hasMiss || hasFalseAlarm) process.exitCode = 1;

/** Searches for the bug and tests the fixed version for false alarms. Returns false if a campaign cannot run. */
function measure(bug: ServiceBug): boolean {
  const { name, control } = bug;
  try {
    if (limit > 0) {
      searchesByBug[name] = Array.from({ length: repeats }, (_, n) => campaigns.search(bug, n * limit, limit));
      console.log(`${name.padEnd(20)}${describeSearches(searchesByBug[name])}`);
    }
    if (controlSeeds > 0 && !(control in controls)) {
      controls[control] = campaigns.runControl(control, controlSeeds);
      console.log(`${control.padEnd(20)}${describeControl(controls[control])}`);
    }
    return true;
  } catch (error) {
    console.error((error as Error).message);
    return false;
  }
}
