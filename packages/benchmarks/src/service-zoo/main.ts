/** `npm run zoo:services`: measures how many seeds it takes to find each bug of a service, and runs the fixed twins. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { didYouMean, NO_FAULTS } from '@barksim/sim-core';
import { parseCount, refuse } from '../script.ts';
import { Campaigns, type Shrunk } from './campaigns.ts';
import { readBugs, type ServiceBug } from './catalog.ts';
import {
  describeMedians,
  describeSearches,
  describeShares,
  describeShrunk,
  describeTwin,
  record,
  recordedSeedOf,
  recordShrunk,
  type Results,
} from './results.ts';

const USAGE = `usage: npm run zoo:services -- [NAME...] [options]
  --seeds N     maximum number of seeds per search; 0 runs only the twins (default: 1000)
  --repeats N   search N times for each bug: from seed 0, from the value of --seeds, and so on (default: 1)
  --twins N     run N seeds of each twin (default: 0)
  --workers N   number of threads (default: one per core)
  --before DIR  measure the built checkout in DIR, which has no default faults, for the columns "before";
                later bugs run in this checkout, with the same kinds of faults
  --shrink      shrink a failure of each bug that the recorded searches have found, instead of searching again
  --reports DIR with --shrink, write the report of each shrunk failure to DIR/NAME.txt, anonymized
  --write       update docs/internals/service-zoo.md`;

const OPTIONS = {
  seeds: { type: 'string', default: '1000' },
  repeats: { type: 'string', default: '1' },
  twins: { type: 'string', default: '0' },
  workers: { type: 'string', default: String(os.availableParallelism()) },
  before: { type: 'string' },
  shrink: { type: 'boolean', default: false },
  reports: { type: 'string' },
  write: { type: 'boolean', default: false },
} as const;

const THIS_CHECKOUT = fileURLToPath(new URL('../../../..', import.meta.url));
/** The kinds that `barksim fuzz` drew for program files before scenarios had default faults. */
const FAULTS_BEFORE = 'crash,pause,partition,connection-reset,slow-link';

const { values: options, positionals: names } = readArguments();
const limit = parseCount('seeds', options.seeds, 0);
const repeats = parseCount('repeats', options.repeats);
const twinSeeds = parseCount('twins', options.twins, 0);
const workers = parseCount('workers', options.workers);
if (options.reports !== undefined && !options.shrink) refuse('--reports has no effect: expected --shrink');
if (options.shrink && options.before !== undefined) refuse('--shrink measures this checkout: expected no --before');
const allBugs = readBugs();
const bugs = names.length === 0 ? allBugs : names.map(findBug);

const results: Results = { searches: {}, twins: {} };
const shrunk: Record<string, Shrunk> = {};
const faults = options.before === undefined ? undefined : FAULTS_BEFORE;
const current = new Campaigns({ checkout: THIS_CHECKOUT, faults, workers });
// The old version does not know workloads.
const hasWorkload = ({ batch, needsPostgres }: ServiceBug): boolean => batch !== undefined || needsPostgres === true;
const omitted = allBugs.filter(hasWorkload).map(({ name }) => name);
const old =
  options.before === undefined ? undefined : new Campaigns({ checkout: options.before, faults, workers, omitted });
const broken = bugs.filter((bug) => !measure(bug));
current.close();
old?.close();

const searches = Object.values(results.searches);
if (searches.length > 0) console.log(`\n${describeShares(searches)}`);
if (Object.keys(shrunk).length > 0) console.log(`\n${describeMedians(Object.values(shrunk))}`);
if (options.write) record(allBugs, options.before === undefined ? 'after' : 'before', results);
const hasMiss = searches.flat().some(({ seed }) => seed === null);
const hasFalseAlarm = Object.values(results.twins).some(({ alarms }) => alarms.length > 0);
// The exit statuses are those of barksim.
if (broken.length > 0) process.exitCode = 3;
else if (hasMiss || hasFalseAlarm) process.exitCode = 1;

/** Searches for the bug, and runs its twin. Returns false if a campaign cannot run. */
function measure(bug: ServiceBug): boolean {
  const { name, twin } = bug;
  const campaigns = hasWorkload(bug) ? current : (old ?? current);
  try {
    if (options.shrink) {
      shrink(bug);
    } else if (limit > 0) {
      results.searches[name] = Array.from({ length: repeats }, (_, n) => campaigns.search(bug, n * limit, limit));
      console.log(`${name.padEnd(20)}${describeSearches(results.searches[name])}`);
    }
    if (twinSeeds > 0 && !(twin in results.twins)) {
      results.twins[twin] = campaigns.runTwin(twin, twinSeeds);
      console.log(`${twin.padEnd(20)}${describeTwin(results.twins[twin])}`);
    }
    return true;
  } catch (error) {
    console.error((error as Error).message);
    return false;
  }
}

/** The search starts at the recorded seed. It goes on if runs have changed since then. */
function shrink(bug: ServiceBug): void {
  const { name } = bug;
  const recorded = recordedSeedOf(name);
  if (recorded === undefined) return console.log(`${name.padEnd(20)}no search has found it`);
  const { seed } = current.search(bug, recorded === NO_FAULTS ? 0 : Number(recorded), limit);
  if (seed === null) throw new Error(`${name}: no failure in ${limit} seeds from seed ${recorded}`);
  const result = current.shrink(name, seed);
  shrunk[name] = result.shrunk;
  // An interrupted measurement keeps its results.
  if (options.write) recordShrunk(allBugs, shrunk);
  console.log(`${name.padEnd(20)}${describeShrunk(result.shrunk)}`);
  if (options.reports === undefined) return;
  // npm runs scripts in the root of the repository.
  const folder = path.resolve(process.env['INIT_CWD'] ?? '', options.reports);
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(path.join(folder, `${name}.txt`), anonymize(result.report, name));
}

/** Keeps the violation and its story, without the names of the scenario and of its folder. */
function anonymize(output: string, name: string): string {
  const folder = name.replace(/-\d+$/, '');
  return output
    .slice(output.indexOf('Violation'))
    .replace(/\nReplay:.*/s, '')
    .replace(/^ {2}run .*\n(?: {12}.*\n)*/m, '')
    .replaceAll(`${folder}/${folder}.sim.mjs`, 'scenario.sim.mjs')
    .replaceAll(new RegExp(`\\b${folder}/([\\w.]+?)(?:-\\d+)?\\.mjs`, 'g'), '$1.mjs');
}

function readArguments(): ReturnType<typeof parseArgs<{ options: typeof OPTIONS; allowPositionals: true }>> {
  try {
    return parseArgs({ options: OPTIONS, allowPositionals: true });
  } catch (error) {
    return refuse(`${(error as Error).message}\n${USAGE}`);
  }
}

function findBug(name: string): ServiceBug {
  const known = allBugs.map((bug) => bug.name);
  const hint = didYouMean(name, known) || `: expected one of ${known.join(', ')}`;
  return allBugs.find((bug) => bug.name === name) ?? refuse(`unknown bug "${name}"${hint}`);
}
