// @ts-check
/** The tasks of `bootstrap.mjs`. Each one first installs the dependencies and builds, if necessary. */
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, isBuilt, runTurbo } from './build.mjs';
import { runChild } from './child.mjs';
import { install, isInstalled } from './install.mjs';
import { withLock } from './lock.mjs';
import { PNPM_VERSION, runWithPnpm } from './pnpm.mjs';
import { SetupError } from './setup-error.mjs';
import { removeTestResults, formatTestSummary, readTestResults } from './test-summary.mjs';
import { scratchFile, WORKSPACE_ROOT as root } from './workspace.mjs';

const COMMAND_LINE = path.join('packages', 'barksim', 'bundle', 'main.js');
const BARKFS = path.join('packages', 'barkfs', 'bin', 'barkfs.js');
const TRIALS = path.join('packages', 'benchmarks', 'dist', 'real', 'main.js');
const BENCHMARK = path.join('packages', 'benchmarks', 'dist', 'main.js');

/**
 * A task returns an exit status, or undefined if it sets `process.exitCode` itself.
 *
 * @type {Record<string, (args: string[]) => Promise<number | undefined>>}
 */
export const TASKS = {
  build: () => inSetup('stderr', async () => 0),
  test: (args) => inSetup('stderr', () => test(takeForce('test', args))),
  'test:long': (args) => {
    process.env.BARKSIM_LONG_TESTS = '1';
    return inSetup('stderr', () => test(takeForce('test:long', args)));
  },
  pack: async (args) => {
    await ensureReady('keep');
    return runNode([path.join(root, 'scripts', 'pack.mjs'), ...args]);
  },
  lint: () => inSetup('stderr', lint),
  format: () => inSetup('stderr', () => tool('oxfmt')),
  typecheck: (args) => inSetup('stderr', () => typecheck(takeForce('typecheck', args))),
  demo: async (args) => {
    await ensureReady('stderr');
    return runNode([path.join(root, 'scripts', 'demo.mjs'), ...args]);
  },
  bench: async (args) => {
    await ensureReady('stderr');
    return runNode([path.join(root, BENCHMARK), ...args]);
  },
  'compare-nodes': async () => {
    await ensureReady('stderr');
    return runNode([path.join(root, 'scripts', 'compare-node-versions.mjs')]);
  },
  'check-packages': async (args) => {
    await ensureReady('stderr');
    return runNode([path.join(root, 'scripts', 'check-packages.mjs'), ...args]);
  },
  'try-as-user': async (args) => {
    await ensureReady('stderr');
    return runNode([path.join(root, 'scripts', 'try-as-user.mjs'), ...args]);
  },
  barksim: (args) => commandLine(COMMAND_LINE, args),
  barkfs: (args) => commandLine(BARKFS, args),
  trial: (args) => commandLine(TRIALS, args),
};

/** @param {boolean} force */
async function test(force) {
  removeTestResults(root);
  const { status } = await runTurbo(
    root,
    // By default, ten packages run at once. That starves the tests of real clusters on a small machine.
    `run test test-scripts --concurrency=100% --continue=dependencies-successful --output-logs=new-only --log-order=grouped${force ? ' --force' : ''}`,
    'inherit',
  );
  const results = readTestResults(root);
  console.log(formatTestSummary(results));
  // turbo can report success although a test has failed or a test runner has died.
  return status === 0 && results.some((result) => result.missing || result.failed > 0) ? 1 : status;
}

/** Reports formatting and lint errors together. */
async function lint() {
  const formatted = await tool('oxfmt --check');
  const linted = await tool('oxlint --type-aware --deny-warnings');
  if (formatted !== 0) console.error('Run `npm run format` to format these files.');
  return formatted || linted;
}

/** @param {boolean} force */
async function typecheck(force) {
  const { status } = await runTurbo(
    root,
    `run typecheck typecheck-scripts --output-logs=errors-only${force ? ' --force' : ''}`,
    'inherit',
  );
  return status;
}

/** @param {string} commandLineText */
async function tool(commandLineText) {
  const { status } = await runWithPnpm(root, commandLineText, 'inherit');
  return status;
}

/**
 * Runs a program in this process, so that it has direct access to signals, the terminal and standard input.
 *
 * @param {string} program
 * @param {string[]} args
 */
async function commandLine(program, args) {
  await ensureReady('keep');
  // npm changes to the root folder, but paths are relative to the folder of the user.
  if (process.env.INIT_CWD !== undefined && fs.existsSync(process.env.INIT_CWD)) process.chdir(process.env.INIT_CWD);
  const main = path.join(root, program);
  process.argv = [process.execPath, main, ...args];
  await import(pathToFileURL(main).href);
  return undefined;
}

/**
 * @param {string} task
 * @param {string[]} args
 * @returns {boolean} whether to run packages that have not changed
 */
function takeForce(task, args) {
  const unknown = args.find((argument) => argument !== '--force');
  if (unknown !== undefined) {
    throw new SetupError(
      `npm run ${task}: unknown option "${unknown}". The only option is --force, which also runs packages that have not changed.`,
      2,
    );
  }
  return args.includes('--force');
}

/** @param {string[]} args */
async function runNode(args) {
  const { status } = await runChild(process.execPath, args, { cwd: root, output: 'inherit' });
  return status;
}

/** @param {'stderr' | 'keep'} output */
async function ensureReady(output) {
  if (isInstalled(root) && isBuilt(root)) return;
  await inSetup(output, async () => 0);
}

/**
 * Installs and builds if necessary, then does `work`. Holds the lock of the clone all the time.
 *
 * @param {'stderr' | 'keep'} output
 * @param {() => Promise<number>} work
 */
function inSetup(output, work) {
  return withLock(
    scratchFile(root, 'setup.lock'),
    async () => {
      if (!isInstalled(root)) {
        say(`Installing dependencies with pnpm ${PNPM_VERSION} ...`);
        await install(root, output);
      }
      if (!isBuilt(root)) {
        say('Building ...');
        await build(root);
      }
      return work();
    },
    { onWait: (owner) => say(`Waiting for ${owner} in this clone ...`) },
  );
}

/** @param {string} text printed to stderr, because stdout has the output of the task */
function say(text) {
  process.stderr.write(`${text}\n`);
}
