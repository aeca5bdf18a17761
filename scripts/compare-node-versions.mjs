// @ts-check
/**
 * `npm run compare-nodes`: checks that seeds give the same fingerprints on the oldest supported Node.js release as on
 * the running one. It also runs the version-dependent tests there, which check that every Node.js API is classified and
 * that nothing escapes the simulation.
 *
 * The oldest release is downloaded from npm into node_modules/.cache. Exits with 1 if the releases differ or a test
 * fails, and with 3 if the download fails.
 */
import path from 'node:path';
import { OLDEST_NODE } from './bootstrap/node-version.mjs';
import { WORKSPACE_ROOT } from './bootstrap/workspace.mjs';
import { compareLines } from './node-versions/compare-lines.mjs';
import { nodeBinary, runBounded } from './node-versions/node-binary.mjs';

const RELEASES = new Set([OLDEST_NODE, process.versions.node]);
const RUN_TIMEOUT_MILLIS = 300_000;
const MAX_SHOWN = 5;

const BARKSIM = path.join(WORKSPACE_ROOT, 'packages', 'barksim');
const PROGRAM = path.join(WORKSPACE_ROOT, 'packages', 'benchmarks', 'dist', 'print-fingerprints.js');
/** An ordinary HTTP service. Its runs depend on Node's own code. */
const EXAMPLE = path.join(WORKSPACE_ROOT, 'examples', 'counter');
const EXAMPLE_SEEDS = 10;

/**
 * Returns a line with the example's fingerprint, or the reason it couldn't run.
 *
 * @param {string} node
 * @returns {Promise<{ line: string, problem: string | undefined }>}
 */
async function runExample(node) {
  const args = [
    path.join(BARKSIM, 'bundle', 'main.js'),
    'fuzz',
    path.join(WORKSPACE_ROOT, 'scripts', 'node-versions', 'counter.sim.mjs'),
    '--seeds',
    String(EXAMPLE_SEEDS),
    '--workers=1',
    '--no-shrink',
    '--json',
  ];
  const { output, problem } = await runBounded(node, args, { timeout: RUN_TIMEOUT_MILLIS, cwd: EXAMPLE });
  if (problem !== undefined) return { line: '', problem };
  const { fingerprint, events } = JSON.parse(output);
  return { line: `examples/counter ${EXAMPLE_SEEDS} seeds ${fingerprint} ${events} events`, problem };
}

const VITEST = path.join(WORKSPACE_ROOT, 'node_modules', 'vitest', 'vitest.mjs');
const VERSION_TESTS = ['confinement/', 'builtin-modules.test', 'like-node.test'];

/**
 * Returns whether the tests pass. Prints their output otherwise.
 *
 * @param {string} node
 */
async function passesTests(node) {
  const cwd = path.join(WORKSPACE_ROOT, 'packages', 'processes');
  const { output, errorOutput, problem } = await runBounded(node, [VITEST, 'run', ...VERSION_TESTS], {
    timeout: RUN_TIMEOUT_MILLIS,
    cwd,
    env: { ...process.env, BARKSIM_LONG_TESTS: '1', BARKSIM_IS_BUILT: '1' },
  });
  if (problem !== undefined) console.error(`${output}${errorOutput}\nvitest failed: ${problem}`);
  return problem === undefined;
}

/** @type {string[]} */
const failing = [];
/** @type {{ version: string, lines: string[] }[]} */
const printed = [];
/** @type {string[]} */
const problems = [];
for (const release of RELEASES) {
  const { file, problem: missing } = await nodeBinary(WORKSPACE_ROOT, release);
  if (missing !== undefined) {
    problems.push(missing);
    continue;
  }
  const { output: version } = await runBounded(file, ['--version'], { timeout: RUN_TIMEOUT_MILLIS });
  const isCurrent = version.trim() === process.version;
  const [passes, ran, example] = await Promise.all([
    isCurrent || passesTests(file),
    runBounded(file, [PROGRAM], { timeout: RUN_TIMEOUT_MILLIS, cwd: WORKSPACE_ROOT }),
    runExample(file),
  ]);
  if (!passes) failing.push(version.trim());
  const problem = ran.problem ?? example.problem;
  if (problem !== undefined) {
    problems.push(`cannot run the scenarios on Node.js ${version.trim()}: ${problem}`);
    continue;
  }
  const lines = [...ran.output.trim().split('\n'), example.line];
  printed.push({ version: version.trim(), lines });
  console.log(
    `Node.js ${version.trim()}: ${lines.length} runs${isCurrent ? '; `npm run test:long` runs its tests' : ''}`,
  );
}

const differences = printed.length < 2 ? [] : compareLines(printed, MAX_SHOWN);
for (const difference of differences) console.error(`A seed has different fingerprints:\n  ${difference}`);
for (const problem of problems) console.error(`Not compared: ${problem}.`);
for (const version of failing) console.error(`The simulated process tests fail on Node.js ${version}.`);
if (differences.length + failing.length > 0) process.exitCode = 1;
else if (problems.length > 0) process.exitCode = 3;
else console.log(`All fingerprints are the same on ${printed.map(({ version }) => version).join(', ')}.`);
