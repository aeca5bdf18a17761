/** Measures the CPU time that barksim needs to rediscover published bugs in etcd, ZooKeeper and other systems. */
import fs from 'node:fs';
import path from 'node:path';
import { THIS_CHECKOUT } from '../project-copy.ts';
import { chooseBugs, markdown, parseCount, readArguments, refuse } from '../script.ts';
import { createProject, search, type Search } from './campaigns.ts';
import { BUGS, type PublishedBug } from './catalog.ts';
import { install } from './programs.ts';

const USAGE = `usage: node packages/benchmarks/dist/published-bugs/main.js [NAME...] [options]
  --minutes N      CPU minutes per search, not counting the bug-free control run (default: 30)
  --seeds N        maximum number of seeds per search
  --first-seed N   the seed to start from (default: 0)
  --barksim PATH   a built checkout, its barksim package, or that package's bundle (default: this checkout)
  --out FOLDER     where to write failure files (default: inside the temporary project)
  --install        only install the programs`;

const OPTIONS = {
  minutes: { type: 'string', default: '30' },
  seeds: { type: 'string', default: '1000000' },
  'first-seed': { type: 'string', default: '0' },
  barksim: { type: 'string', default: THIS_CHECKOUT },
  out: { type: 'string' },
  install: { type: 'boolean', default: false },
} as const;

const MIN_CONTROL_SEEDS = 8;
const HEAD = ['bug', 'result', 'seeds', 'CPU minutes', 'seconds per seed', 'other violations', 'control'];

const { values: options, positionals: names } = readArguments({ options: OPTIONS, allowPositionals: true }, USAGE);
const maxSeconds = 60 * parseCount('minutes', options.minutes);
const maxSeeds = parseCount('seeds', options.seeds);
const firstSeed = parseCount('first-seed', options['first-seed'], 0);
const barksim = findPackage(options.barksim);
const bugs = chooseBugs(names, BUGS);

try {
  for (const program of new Set(bugs.flatMap(({ programs }) => programs))) install(program);
  if (!options.install) await measureAll();
} catch (error) {
  reportError(error);
}

async function measureAll(): Promise<void> {
  const project = createProject(barksim);
  const out = path.resolve(options.out ?? path.join(project, 'found'));
  fs.mkdirSync(out, { recursive: true });
  console.log(`Project: ${project}`);
  const rows: string[][] = [];
  for (const bug of bugs) {
    const cells = await measure(bug, project, out).catch((error: unknown) => [reportError(error)]);
    rows.push([bug.name, ...cells]);
    console.log(`${bug.name}: ${cells[0]}`);
  }
  console.log(`\n${markdown(HEAD, rows).join('\n')}`);
}

/** Searches for a bug, runs its bug-free control scenario and returns a table row. Also sets the exit status. */
async function measure(bug: PublishedBug, project: string, out: string): Promise<string[]> {
  const shared = { project, out, firstSeed, bug };
  const { found, seeds, processorSeconds, others } = await search(bug.scenario, { ...shared, maxSeeds, maxSeconds });
  if (found === undefined && bug.isStretchGoal !== true) process.exitCode ??= 1;
  const sameSeeds = {
    ...shared,
    maxSeeds: Math.min(maxSeeds, Math.max(seeds, MIN_CONTROL_SEEDS)),
    maxSeconds: Infinity,
  };
  return [
    found === undefined ? 'missed' : `found in seed ${found.seed}`,
    String(seeds),
    (processorSeconds / 60).toFixed(1),
    (processorSeconds / seeds).toFixed(1),
    String(others),
    bug.control === undefined ? 'none' : await search(bug.control, sameSeeds).then(judgeControl, reportError),
  ];
}

function judgeControl({ found, others, verdict }: Search): string {
  if (found === undefined) return others === 0 ? String(verdict) : `other violations: ${others}`;
  process.exitCode ??= 1;
  return `shows the symptom with seed ${found.seed}`;
}

/** Prints an error, sets the exit status and returns the text for the table cell. */
function reportError(error: unknown): string {
  console.error((error as Error).message);
  process.exitCode = 3;
  return 'cannot run';
}

function findPackage(given: string): string {
  const folders = ['packages/barksim', '.', '..'].map((relative) => path.resolve(given, relative));
  const built = folders.find((folder) => fs.existsSync(path.join(folder, 'bundle/main.js')));
  return built ?? refuse(`invalid --barksim "${given}": expected the path to a built checkout, package or bundle`);
}
