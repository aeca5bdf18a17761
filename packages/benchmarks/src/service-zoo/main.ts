/**
 * `npm run zoo:services`: measures how many seeds it takes to find each service bug, and can check the bug-free
 * versions for false alarms.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { describeControl, fuzz, searchSeeds, type FailedSeed, type FuzzResult, type Search } from '../fuzz-command.ts';
import { copyProject, THIS_CHECKOUT, withTemporaryFolder } from '../project-copy.ts';
import { chooseBugs, readArguments, reportError } from '../script.ts';
import { readBugs, ZOO_DIRECTORY, type ServiceBug } from './catalog.ts';
import { describeSearches, describeShares } from './results.ts';

const PG = fileURLToPath(new URL('../../node_modules/pg', import.meta.url));

const options = readArguments('npm run zoo:services -- [NAME...] [options]', {
  seeds: { default: 1_000, min: 0, describe: 'maximum number of seeds per search; 0 runs only the correct versions' },
  repeats: { default: 1, describe: 'number of searches per bug, using consecutive seed ranges' },
  controls: { default: 0, min: 0, describe: 'number of seeds for each correct version' },
  workers: { default: os.availableParallelism(), describe: 'number of threads' },
});
const bugs = chooseBugs(options.names, readBugs());
const controls = new Set(bugs.map(({ control }) => control));
const searchesByBug: Record<string, readonly Search[]> = {};

await withTemporaryFolder(async (project) => {
  copyProject(ZOO_DIRECTORY, project, THIS_CHECKOUT);
  fs.symlinkSync(PG, path.join(project, 'node_modules', 'pg'), 'junction');
  if (options.seeds > 0) for (const bug of bugs) await measure(project, bug).catch(reportError);
  if (options.controls > 0) for (const name of controls) await runControl(project, name).catch(reportError);
});
if (options.seeds > 0) console.log(`\n${describeShares(Object.values(searchesByBug))}`);

async function measure(project: string, { name, properties }: ServiceBug): Promise<void> {
  const isBug = ({ property }: FailedSeed): boolean => properties.includes(property);
  const searches: Search[] = [];
  for (let repeat = 0; repeat < options.repeats; repeat += 1) {
    const limits = { firstSeed: repeat * options.seeds, maxSeeds: options.seeds };
    searches.push(await searchSeeds((args) => run(project, [name, ...args]), isBug, limits));
  }
  searchesByBug[name] = searches;
  console.log(`${name.padEnd(20)}${describeSearches(searches)}`);
  if (searches.some(({ found }) => found === undefined)) process.exitCode ??= 1;
}

async function runControl(project: string, name: string): Promise<void> {
  const campaign = await run(project, [name, `--seeds=${options.controls}`]);
  console.log(`${name.padEnd(20)}${describeControl(campaign)}`);
  if (campaign.failures.length > 0) process.exitCode ??= 1;
}

/** Runs a campaign. Throws unless it passes or finds a violation. */
function run(cwd: string, args: readonly string[]): Promise<FuzzResult> {
  const allArgs = [...args, `--workers=${options.workers}`, '--no-shrink'];
  return fuzz(allArgs, { cwd, isExpected: ({ status }) => status === 0 || status === 1 });
}
