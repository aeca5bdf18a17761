// @ts-check
/**
 * `npm run rewrite`: updates every committed file that depends on a run (CONTRIBUTING.md, Stored runs). Exits with 1 if
 * a verdict has changed, 2 for bad input, 3 if it can't start, and 130 after a signal.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { scratchFile, WORKSPACE_ROOT as root } from './bootstrap/workspace.mjs';
import { runTree } from './nightly/process-tree.mjs';
import { formatTime } from './nightly/schedule.mjs';
import { changesOnlyBuiltIns } from './rewrite/affected.mjs';
import { Progress } from './rewrite/progress.mjs';
import { runSteps } from './rewrite/schedule.mjs';
import { STEPS } from './rewrite/steps.mjs';

/** @import { Step } from './rewrite/steps.mjs' */

const STATUS_INTERVAL_MILLIS = 30_000;
const USAGE = `Usage: npm run rewrite -- [STEP ...]

${STEPS.map(({ name, updates }) => `  ${name.padEnd(14)}${updates}`).join('\n')}`;

/** @type {(status: number, message: string) => never} */
function exit(status, message) {
  (status === 0 ? console.log : console.error)(message);
  process.exit(status);
}

function createEnvironment() {
  if (process.platform !== 'linux') exit(3, 'A rewrite needs Linux, because some stored runs use real servers.');
  return {
    ...process.env,
    NODE_ENV: 'test',
    BARKSIM_IS_BUILT: '1',
    BARKSIM_LONG_TESTS: '1',
    BARKSIM_SKIP_NOTHING: '1',
  };
}

/** @param {string} file */
function linesOf(file) {
  return fs.readFileSync(file, 'utf8').match(/.+/g) ?? [];
}

/**
 * Runs a step and shows its progress. Returns whether it succeeded, and lines that say what it couldn't update. A step
 * that succeeds may still have skipped a run, for example because a server isn't installed.
 *
 * @param {Step} step
 * @param {NodeJS.ProcessEnv} env
 * @param {AbortSignal} signal
 */
async function runStep({ name, updates, line }, env, signal) {
  const say = (/** @type {string} */ text) =>
    console.log(`${formatTime(performance.now()).padStart(6)}  ${name}: ${text}`);
  const logFile = scratchFile(root, `rewrite/${name}.log`);
  const problemFile = scratchFile(root, `rewrite/${name}.problems`);
  fs.mkdirSync(path.dirname(logFile), { recursive: true });
  for (const file of [logFile, problemFile]) fs.writeFileSync(file, '');

  say(`updating ${updates}`);
  const timer = setInterval(() => say(linesOf(logFile).at(-1) ?? 'running'), STATUS_INTERVAL_MILLIS);
  const options = { cwd: root, env: { ...env, PROBLEMS: problemFile }, logFile, signal };
  const status = await runTree(line, options);
  clearInterval(timer);

  const problems = linesOf(problemFile);
  problems.forEach(say);
  if (status !== undefined) say(status === 0 ? 'done' : 'FAILED');
  const title = `${name} (details in ${path.relative(root, logFile)})`;
  const hasSucceeded = status === 0;
  const lines = hasSucceeded && problems.length === 0 ? [] : [title, ...problems.map((text) => `  ${text}`)];
  return { hasSucceeded, lines };
}

function affectedSteps() {
  if (!changesOnlyBuiltIns(root)) return STEPS.map(({ name }) => name);
  console.log("Only Raft and BarkFS differ from origin/HEAD, so the steps that don't run them are skipped.");
  return STEPS.filter(({ usesBuiltIns }) => usesBuiltIns).map(({ name }) => name);
}

/** @param {readonly string[]} chosen the steps that the user has named, if any */
async function rewrite(chosen) {
  const env = createEnvironment();
  const interruption = new AbortController();
  const { signal } = interruption;
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => interruption.abort());

  const progress = new Progress(root);
  const { complete } = progress;
  if (complete.length > 0) console.log(`Resuming. Already done: ${complete.join(', ')}.`);
  const names = chosen.length > 0 ? chosen : affectedSteps();
  const remaining = () => STEPS.filter(({ name }) => names.includes(name) && !complete.includes(name));

  /** @type {string[]} */
  const failures = [];
  /** @type {string[]} */
  const skipped = [];
  await runSteps(remaining(), {
    lanes: os.availableParallelism(),
    signal,
    async run(step) {
      const { hasSucceeded, lines } = await runStep(step, env, signal);
      (hasSucceeded ? skipped : failures).push(...lines);
      return hasSucceeded;
    },
    onComplete: ({ name }) => void complete.push(name),
  });

  progress.save();
  if (signal.aborted) exit(130, '\nInterrupted. What was found is saved, and the same command continues from there.');
  if (skipped.length > 0) console.error(`\nNot checked:\n\n${skipped.join('\n')}`);
  if (failures.length > 0) {
    const rest = remaining().map(({ name }) => name);
    const advice =
      'Fix these and run the command again, or give up on rare runs (CONTRIBUTING.md, Stored runs).\n' +
      `If you only give up, finish with: npm run rewrite -- ${rest.join(' ')}`;
    exit(1, `\nNot updated:\n\n${failures.join('\n')}\n\n${advice}`);
  }
  progress.clear();
  const scope = chosen.length > 0 ? ` in ${chosen.join(', ')}` : '';
  console.log(`\nNo verdict has changed${scope}. Read \`git diff\`, and the text around any output that changed.`);
}

const names = process.argv.slice(2);
if (names.includes('--help')) exit(0, USAGE);
const unknown = names.find((name) => !STEPS.some((step) => step.name === name));
if (unknown !== undefined) exit(2, `Unknown step "${unknown}".\n${USAGE}`);
await rewrite(names);
