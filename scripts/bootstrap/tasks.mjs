// @ts-check
/** Implements the npm scripts. A task reports failure through `process.exitCode`. */
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { runChild, runTool } from './child.mjs';
import { setUp, TURBO } from './setup.mjs';
import { findLongTests, formatTestSummary, readTestResults, removeTestResults } from './test-summary.mjs';
import { WORKSPACE_ROOT as root } from './workspace.mjs';

const BENCHMARKS = 'packages/benchmarks/dist';
const VITEST = 'node_modules/vitest/vitest.mjs';

/** @type {Record<string, (args: string[]) => Promise<void>>} */
export const TASKS = {
  build: () => setUp('all'),
  test: (args) => setUp('all', () => test(args, {})),
  'test:long': (args) => setUp('all', () => test(args, { BARKSIM_LONG_TESTS: '1' })),
  'test:applications': (args) => script('tarball', 'scripts/test-applications.mjs', args),
  'test:arm64': (args) => script('tarball', 'scripts/test-arm64.mjs', args),
  rewrite: (args) => script('all', 'scripts/rewrite.mjs', args),
  lint: () => setUp('all', lint),
  format: () => setUp('all', () => tool('oxfmt')),
  // Without --only, turbo would restore the build from its cache while other `.ci/run` steps are using it.
  typecheck: () => setUp('all', () => tool(`${TURBO} typecheck typecheck-scripts --only --concurrency=100%`)),
  demo: (args) => script('barksim', 'scripts/demo.mjs', args),
  docs: (args) => script('all', 'docs/.vitepress/site.mjs', args),
  pack: (args) => script('tarball', 'scripts/pack.mjs', args),
  bench: (args) => script('all', `${BENCHMARKS}/speed/main.js`, args),
  'compare-nodes': (args) => script('all', 'scripts/compare-node-versions.mjs', args),
  'compare-platforms': (args) => script('all', 'scripts/compare-platforms.mjs', args),
  'check-packages': (args) => script('all', 'scripts/check-packages.mjs', args),
  'try-as-user': (args) => script('all', 'scripts/try-as-user.mjs', args),
  // The gallery runs third-party packages, so it needs the full install.
  barksim: (args) => script(args.includes('gallery') ? 'all' : 'barksim', 'packages/barksim/bundle/main.js', args),
  barkfs: (args) => script('all', 'packages/barkfs/bin/barkfs.js', args),
  drill: (args) => script('all', `${BENCHMARKS}/real/main.js`, args),
  zoo: (args) => script('all', `${BENCHMARKS}/zoo/main.js`, args),
  'zoo:harm': (args) => script('all', `${BENCHMARKS}/zoo/harm.js`, args),
  'zoo:services': (args) => script('all', `${BENCHMARKS}/service-zoo/main.js`, args),
  'zoo:protocols': (args) => script('all', `${BENCHMARKS}/protocol-zoo/main.js`, args),
  'zoo:stories': (args) => script('all', `${BENCHMARKS}/stories/main.js`, args),
  mutants: (args) => script('all', `${BENCHMARKS}/mutants/main.js`, args),
  litmus: (args) => script('all', `${BENCHMARKS}/litmus/main.js`, args),
};

/**
 * @param {string[]} args for vitest, such as part of a file name
 * @param {NodeJS.ProcessEnv} variables
 */
async function test(args, variables) {
  removeTestResults(root);
  /** @type {NodeJS.ProcessEnv} */
  const env = { ...process.env, ...variables, NODE_ENV: 'test', BARKSIM_IS_BUILT: '1' };
  const { status } = await runChild(process.execPath, [VITEST, 'run', ...args], { cwd: root, env, output: 'inherit' });
  const results = readTestResults(root, status);
  const isWholeQuickTier = args.length === 0 && env['BARKSIM_LONG_TESTS'] !== '1';
  console.log(formatTestSummary(results, isWholeQuickTier ? findLongTests(root) : []));
  process.exitCode = status === 0 && results.failures.length > 0 ? 1 : status;
}

async function lint() {
  await tool('oxfmt --check');
  if (process.exitCode) console.error('Run `npm run format` to format these files.');
  await tool('oxlint --type-aware --deny-warnings');
  await tool('node scripts/check-structure.mjs');
}

/** @param {string} commandLine */
async function tool(commandLine) {
  const { status } = await runTool(commandLine, 'inherit');
  if (status !== 0) process.exitCode = status;
}

/**
 * Runs a script in this process, which gives it direct access to signals, the terminal and stdin.
 *
 * @param {import('./stamp.mjs').Scope} scope
 * @param {string} file relative to the root
 * @param {string[]} args
 */
async function script(scope, file, args) {
  await setUp(scope);
  // npm runs scripts in the root, but path arguments are relative to where the user typed them.
  process.chdir(process.env.INIT_CWD ?? '.');
  const main = path.join(root, file);
  process.argv = [process.execPath, main, ...args];
  await import(pathToFileURL(main).href);
}
