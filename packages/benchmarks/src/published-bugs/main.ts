/** Measures the CPU time that barksim needs to rediscover published bugs in etcd, ZooKeeper and other systems. */
import fs from 'node:fs';
import path from 'node:path';
import type { Search } from '../fuzz-command.ts';
import { THIS_CHECKOUT } from '../project-copy.ts';
import { chooseBugs, markdown, readArguments, reportError, requireBuilt } from '../script.ts';
import { createProject, search } from './campaigns.ts';
import { BUGS, type PublishedBug } from './catalog.ts';
import { install } from './programs.ts';

const MIN_CONTROL_SEEDS = 8;
const HEAD = ['bug', 'result', 'seeds', 'CPU minutes', 'seconds per seed', 'other violations', 'control'];

const options = readArguments('node packages/benchmarks/dist/published-bugs/main.js [NAME...] [options]', {
  minutes: { default: 30, describe: 'CPU minutes per search, not counting the bug-free control run' },
  seeds: { default: 1_000_000, describe: 'maximum number of seeds per search' },
  'first-seed': { default: 0, min: 0, describe: 'the seed to start from' },
  checkout: { default: THIS_CHECKOUT, describe: 'the built checkout to measure' },
  out: { default: '', describe: 'the folder for failure files (default: inside the temporary project)' },
  install: { default: false, describe: 'only install the programs' },
});
const { names, checkout, seeds: maxSeeds, 'first-seed': firstSeed } = options;
const maxSeconds = 60 * options.minutes;
requireBuilt(checkout);
const bugs = chooseBugs(names, BUGS);

try {
  for (const program of new Set(bugs.flatMap(({ programs }) => programs))) install(program);
  if (!options.install) await measureAll();
} catch (error) {
  reportError(error);
}

async function measureAll(): Promise<void> {
  const project = createProject(checkout);
  const out = path.resolve(options.out || path.join(project, 'found'));
  fs.mkdirSync(out, { recursive: true });
  console.log(`Project: ${project}`);
  const rows: string[][] = [];
  for (const bug of bugs) {
    const cells = await measure(bug, project, out).catch((error: unknown) => [errorCell(error)]);
    rows.push([bug.name, ...cells]);
    console.log(`${bug.name}: ${cells[0]}`);
  }
  console.log(`\n${markdown(HEAD, rows).join('\n')}`);
}

/** Searches for a bug, runs its bug-free control scenario and returns a table row. Also sets the exit status. */
async function measure(bug: PublishedBug, project: string, out: string): Promise<string[]> {
  const shared = { checkout, project, out, firstSeed, bug };
  const { found, seeds, processorSeconds, others } = await search(bug.scenario, { ...shared, maxSeeds, maxSeconds });
  if (found === undefined && bug.isStretchGoal !== true) process.exitCode ??= 1;
  const sameSeeds = { ...shared, maxSeeds: Math.min(maxSeeds, Math.max(seeds, MIN_CONTROL_SEEDS)) };
  return [
    found === undefined ? 'missed' : `found in seed ${found.seed}`,
    String(seeds),
    (processorSeconds / 60).toFixed(1),
    (processorSeconds / seeds).toFixed(1),
    String(others.length),
    bug.control === undefined ? 'none' : await search(bug.control, sameSeeds).then(judgeControl, errorCell),
  ];
}

function judgeControl({ found, others, verdict }: Search): string {
  if (found === undefined) return others.length === 0 ? String(verdict) : `other violations: ${others.length}`;
  process.exitCode ??= 1;
  return `shows the symptom with seed ${found.seed}`;
}

/** Prints an error, sets the exit status and returns the text for the table cell. */
function errorCell(error: unknown): string {
  reportError(error);
  return 'cannot run';
}
