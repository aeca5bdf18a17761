/** `npm run litmus`: measures how many seeds it takes to find each mistake, and checks the twins for false alarms. */
import { withTemporaryFolder } from '../project-copy.ts';
import { chooseNames, fail, readArguments, refuse, reportError } from '../script.ts';
import { CASES, CELLS, compilePrograms, detectorOf, MAX_SEEDS, twinOf, type Cell } from './catalog.ts';

const options = readArguments('npm run litmus -- [CASE | CASE/KIND ...] [options]', {
  seeds: { default: MAX_SEEDS, min: 0, describe: 'maximum number of seeds per search; 0 runs only the twins' },
  twins: { default: 200, min: 0, describe: 'number of seeds for each twin' },
  // The nightly run's seeds are too large for an integer option.
  first: { default: '0', describe: 'the first seed' },
});
if (!/^\d{1,15}$/.test(options.first)) refuse(`invalid --first "${options.first}": expected a seed such as 1000`);
const known = [...CASES, ...CELLS].map(({ name }) => name);
const names = chooseNames('case', options.names, known);
const cells = CELLS.filter(({ name, caseName }) => names.includes(name) || names.includes(caseName));

await withTemporaryFolder(async (binaries) => {
  if (cells.some(({ kind }) => kind === 'linux')) compilePrograms(binaries);
  for (const cell of cells) await measure(cell, binaries).catch(reportError);
}).catch(reportError);

async function measure(cell: Cell, binaries: string): Promise<void> {
  if (cell.whyOpen !== undefined) return console.log(`${cell.name}: open, because ${cell.whyOpen}`);
  if (cell.hasMistake && options.seeds > 0) await search(cell, binaries);
  if (options.twins > 0) await checkTwin(cell, binaries);
}

async function search(cell: Cell, binaries: string): Promise<void> {
  const isShownBy = detectorOf(cell, binaries);
  for (const [index, seed] of listSeeds(options.seeds).entries())
    if (await isShownBy(seed)) return console.log(`${cell.name}: found in ${index + 1} seeds, by seed ${seed}`);
  fail(`${cell.name}: not found in ${options.seeds} seeds`);
}

async function checkTwin(cell: Cell, binaries: string): Promise<void> {
  const run = twinOf(cell, binaries);
  for (const seed of listSeeds(options.twins)) {
    const { verdict, violations } = await run(seed);
    if (verdict === 'pass') continue;
    const details = violations.map(({ property, seen }) => `\n  ${property}: ${seen}`).join('');
    return fail(`${cell.name}: the twin ends with the verdict ${verdict} in seed ${seed}${details}`);
  }
  console.log(`${cell.name}: the twin passes ${options.twins} seeds`);
}

function listSeeds(count: number): string[] {
  return Array.from({ length: count }, (_, index) => String(Number(options.first) + index));
}
