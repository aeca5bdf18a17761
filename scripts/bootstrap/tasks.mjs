// @ts-check
/** The tasks of `bootstrap.mjs`. Each one first installs the dependencies and builds, if necessary. */
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, isBuilt, runBuildTask, runTurbo } from './build.mjs';
import { runChild } from './child.mjs';
import { install, isInstalled } from './install.mjs';
import { withLock } from './lock.mjs';
import { PNPM_VERSION, runWithPnpm } from './pnpm.mjs';
import { findLongTests, removeTestResults, formatTestSummary, readTestResults } from './test-summary.mjs';
import { scratchFile, WORKSPACE_ROOT as root } from './workspace.mjs';

const COMMAND_LINE = path.join('packages', 'barksim', 'bundle', 'main.js');
const BARKFS = path.join('packages', 'barkfs', 'bin', 'barkfs.js');
const DRILLS = path.join('packages', 'benchmarks', 'dist', 'real', 'main.js');
const ZOO = path.join('packages', 'benchmarks', 'dist', 'zoo', 'main.js');
const HARM_ZOO = path.join('packages', 'benchmarks', 'dist', 'zoo', 'harm.js');
const PROTOCOL_ZOO = path.join('packages', 'benchmarks', 'dist', 'protocol-zoo', 'main.js');
const SERVICE_ZOO = path.join('packages', 'benchmarks', 'dist', 'service-zoo', 'main.js');
const STORIES = path.join('packages', 'benchmarks', 'dist', 'stories', 'main.js');
const VITEST = path.join('node_modules', 'vitest', 'vitest.mjs');
const BENCHMARK = path.join('packages', 'benchmarks', 'dist', 'speed', 'main.js');

/** @import { Scope } from './workspace.mjs' */

/**
 * A task returns an exit status, or undefined if it sets `process.exitCode` itself.
 *
 * @type {Record<string, (args: string[]) => Promise<number | undefined>>}
 */
export const TASKS = {
  build: () => inSetup('all', async () => 0),
  test: (args) => inSetup('all', () => test(args, {})),
  'test:long': (args) => inSetup('all', () => test(args, { BARKSIM_LONG_TESTS: '1' })),
  'test:applications': (args) => packingScript('scripts/test-applications.mjs', args),
  'test:arm64': (args) => packingScript('scripts/test-arm64.mjs', args),
  lint: () => inSetup('all', lint),
  format: () => inSetup('all', () => tool('oxfmt')),
  typecheck: () => inSetup('all', typecheck),
  demo: (args) => script('barksim', 'scripts/demo.mjs', args),
  docs: (args) => script('all', 'docs/.vitepress/site.mjs', args),
  pack: (args) => packingScript('scripts/pack.mjs', args),
  bench: (args) => script('all', BENCHMARK, args),
  'compare-nodes': (args) => script('all', 'scripts/compare-node-versions.mjs', args),
  'check-packages': (args) => script('all', 'scripts/check-packages.mjs', args),
  'try-as-user': (args) => script('all', 'scripts/try-as-user.mjs', args),
  // The gallery runs packages of others.
  barksim: (args) => commandLine(args.includes('gallery') ? 'all' : 'barksim', COMMAND_LINE, args),
  barkfs: (args) => commandLine('all', BARKFS, args),
  drill: (args) => commandLine('all', DRILLS, args),
  zoo: (args) => commandLine('all', ZOO, args),
  'zoo:harm': (args) => commandLine('all', HARM_ZOO, args),
  'zoo:services': (args) => commandLine('all', SERVICE_ZOO, args),
  'zoo:protocols': (args) => commandLine('all', PROTOCOL_ZOO, args),
  'zoo:stories': (args) => commandLine('all', STORIES, args),
};

/**
 * Runs every test. No result comes from a cache.
 *
 * @param {string[]} args of vitest, such as a part of a file name
 * @param {NodeJS.ProcessEnv} variables
 */
async function test(args, variables) {
  removeTestResults(root);
  /** @type {NodeJS.ProcessEnv} */
  const env = { ...process.env, ...variables, NODE_ENV: 'test', BARKSIM_IS_BUILT: '1' };
  const { status } = await runChild(process.execPath, [VITEST, 'run', ...args], { cwd: root, env, output: 'inherit' });
  const results = readTestResults(root, status);
  const isWholeShortRun = args.length === 0 && env['BARKSIM_LONG_TESTS'] !== '1';
  console.log(formatTestSummary(results, isWholeShortRun ? findLongTests(root) : []));
  return status === 0 && results.failures.length > 0 ? 1 : status;
}

/** Reports formatting errors, lint errors and import cycles together. */
async function lint() {
  const formatted = await tool('oxfmt --check');
  const linted = await tool('oxlint --type-aware --deny-warnings');
  const structured = await tool('node scripts/check-structure.mjs');
  if (formatted !== 0) console.error('Run `npm run format` to format these files.');
  return formatted || linted || structured;
}

async function typecheck() {
  // Without --only, turbo would restore the build from its cache, while other steps of `.ci/run` are using it.
  const { status } = await runTurbo(
    root,
    'run typecheck typecheck-scripts --only --concurrency=100% --output-logs=errors-only',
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
 * @param {Scope} scope
 * @param {string} program
 * @param {string[]} args
 */
async function commandLine(scope, program, args) {
  await ensureReady(scope);
  // npm changes to the root folder, but paths are relative to the folder of the user.
  if (process.env.INIT_CWD !== undefined && fs.existsSync(process.env.INIT_CWD)) process.chdir(process.env.INIT_CWD);
  const main = path.join(root, program);
  process.argv = [process.execPath, main, ...args];
  await import(pathToFileURL(main).href);
  return undefined;
}

/**
 * @param {Scope} scope
 * @param {string} file relative to the root
 * @param {string[]} args
 */
async function script(scope, file, args) {
  await ensureReady(scope);
  const { status } = await runChild(process.execPath, [path.join(root, file), ...args], {
    cwd: root,
    output: 'inherit',
  });
  return status;
}

/**
 * Runs a script that packs barksim, and so needs its type declarations too.
 *
 * @param {string} file
 * @param {string[]} args
 */
async function packingScript(file, args) {
  await inSetup('barksim', () => runBuildTask(root, 'declarations --filter=barksim').then(() => 0));
  return script('barksim', file, args);
}

/** @param {Scope} scope */
async function ensureReady(scope) {
  if (isInstalled(root, scope) && isBuilt(root, scope)) return;
  await inSetup(scope, async () => 0);
}

/**
 * Installs and builds if necessary, then does `work`. Holds the lock of the clone all the time.
 *
 * @param {Scope} scope
 * @param {() => Promise<number>} work
 */
function inSetup(scope, work) {
  return withLock(
    scratchFile(root, 'setup.lock'),
    async () => {
      if (!isInstalled(root, scope)) {
        say(`Installing dependencies with pnpm ${PNPM_VERSION} ...`);
        await install(root, scope);
      }
      if (!isBuilt(root, scope)) {
        say('Building ...');
        await build(root, scope);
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
