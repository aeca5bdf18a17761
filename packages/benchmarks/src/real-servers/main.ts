/**
 * Tests whether real servers stay deterministic on a busy machine, and measures their CPU time. Each seed runs in two
 * unprivileged processes. The second runs the seeds in a different order, under Docker-like restrictions. The
 * fingerprints and every server reply must match.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { THIS_CHECKOUT } from '../project-copy.ts';
import { chooseNames, markdown, readArguments, refuse } from '../script.ts';
import { Comparison } from './comparison.ts';
import type { Job, Message, SeedResult } from './runner.ts';

const SCENARIOS = new URL('../../real-servers/', import.meta.url);
const SUFFIX = '.sim.mjs';
const RUNNER = [process.execPath, fileURLToPath(new URL('runner.js', import.meta.url))];
/** The cache for server disk images. Both runner processes share it, so that they start from identical data. */
const CACHE = fileURLToPath(new URL('../../node_modules/.cache/real-servers', import.meta.url));
const LIKE_DOCKER = path.join(CACHE, `like-docker-${process.pid}`);
const NOBODY = 65_534;
const IS_ROOT = process.getuid?.() === 0;
/** Lets the `nobody` user list the checkout's files. Without this, git refuses a repository that another user owns. */
const GIT_TRUST = {
  GIT_CONFIG_COUNT: '1',
  GIT_CONFIG_KEY_0: 'safe.directory',
  GIT_CONFIG_VALUE_0: path.resolve(THIS_CHECKOUT),
};
const SEEDS_PER_LINE = 10;
const HEAD = ['scenario', 'matching pairs', 'distinct runs', 'boot and setup', 'seed', 'virtual time per seed'];

const options = readArguments('node packages/benchmarks/dist/real-servers/main.js [NAME...] [options]', {
  seeds: { default: '200', describe: 'a number of seeds, or a range such as 1..200' },
  'busy-loops': { default: 2, min: 0, describe: 'number of threads that add CPU load' },
});
const known = fs.readdirSync(SCENARIOS).flatMap((file) => (file.endsWith(SUFFIX) ? path.basename(file, SUFFIX) : []));
const names = chooseNames('scenario', options.names, known);
const seeds = parseSeeds(options.seeds);
const loopCount = options['busy-loops'];

prepareCache();
for (let i = 0; i < loopCount; i += 1) new Worker('for (;;);', { eval: true }).unref();
const rows: string[][] = [];
for (const name of names) rows.push(await compare(name));
console.log(
  `\nThreads adding CPU load: ${loopCount}. Boot and seed times are mean CPU times, including the servers.\n`,
);
console.log(markdown(HEAD, rows).join('\n'));

function parseSeeds(typed: string): number[] {
  const [, first = '1', last] = /^(?:(\d{1,15})\.\.)?(\d{1,15})$/.exec(typed) ?? [];
  const count = Number(last) - Number(first) + 1;
  if (!(count > 0)) refuse(`invalid --seeds "${typed}": expected a count, or a range such as 1..200`);
  return Array.from({ length: count }, (_, index) => Number(first) + index);
}

function prepareCache(): void {
  fs.mkdirSync(CACHE, { recursive: true });
  execFileSync('cc', ['-o', LIKE_DOCKER, fileURLToPath(new URL('like-docker.c', SCENARIOS))]);
  process.on('exit', () => fs.rmSync(LIKE_DOCKER));
  if (IS_ROOT) fs.chownSync(CACHE, NOBODY, NOBODY);
}

/** Runs each of a scenario's seeds in two separate processes and returns a table row that compares the results. */
async function compare(name: string): Promise<string[]> {
  const url = new URL(name + SUFFIX, SCENARIOS).href;
  const comparison = new Comparison();
  const times = { boot: '–', seed: '–' };
  const onResult = (message: Message): void => {
    if (message.type === 'result') addResult(name, comparison, message);
  };
  const swapped = seeds.map((seed, index) => seeds[index % 2 === 0 ? index + 1 : index - 1] ?? seed);
  let second: Promise<void> | undefined;
  await run(RUNNER, { url, seeds, measuresBoot: true }, (message) => {
    if (message.type === 'prepared')
      second = run([LIKE_DOCKER, ...RUNNER], { url, seeds: swapped, measuresBoot: false }, onResult);
    else if (message.type === 'time') times[message.of] = `${message.seconds.toFixed(2)} s`;
    else onResult(message);
  });
  await second;
  const { compared, mismatches, distinctCount, meanVirtualSeconds } = comparison;
  if (mismatches.length > 0) process.exitCode = 3;
  const equal = `${compared.length - mismatches.length} of ${seeds.length}`;
  const virtual = compared.length === 0 ? '–' : `${meanVirtualSeconds.toFixed(0)} s`;
  console.log(`${name}: ${equal} pairs match; boot and setup ${times.boot}, seed ${times.seed}`);
  return [name, equal, String(distinctCount), times.boot, times.seed, virtual];
}

function addResult(name: string, comparison: Comparison, result: SeedResult): void {
  const different = comparison.add(result);
  if (different === undefined) return;
  if (different.length > 0) console.log(`${name}: MISMATCH in seed ${result.seed}: ${different.join(', ')}`);
  else if (result.verdict !== 'pass') console.log(`${name}: seed ${result.seed} ended with verdict ${result.verdict}`);
  const count = comparison.compared.length;
  if (count % SEEDS_PER_LINE === 0) console.log(`${name}: ${count} of ${seeds.length} seeds have run twice`);
}

/** Runs a job in a child process. A failure only sets the exit status, so the remaining scenarios still run. */
async function run([program, ...args]: readonly string[], job: Job, onMessage: (message: Message) => void) {
  const child = spawn(program!, [...args, JSON.stringify(job)], {
    ...(IS_ROOT && { uid: NOBODY, gid: NOBODY }),
    env: { ...process.env, ...GIT_TRUST, BARKSIM_CACHE: CACHE },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  readline.createInterface(child.stdout).on('line', (line) => onMessage(JSON.parse(line) as Message));
  const [status] = await once(child, 'close');
  if (status !== 0) process.exitCode = 3;
}
