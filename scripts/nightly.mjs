// @ts-check
/**
 * `npm run nightly`: runs the jobs in `nightly/jobs.mjs` for a given time. CONTRIBUTING.md explains the verdicts. Exits
 * with 1 if a job fails, 2 for bad input, 3 if a dependency is missing, 4 if no step finished in time, and 130 after a
 * signal.
 */
import { randomInt } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { scratchFile, WORKSPACE_ROOT } from './bootstrap/workspace.mjs';
import { jobsOf, SEEDS_PER_NIGHT } from './nightly/jobs.mjs';
import { GRACE_MILLIS, runTree } from './nightly/process-tree.mjs';
import { formatTime, MINUTE_MILLIS, rotated, runJobs, statusOf } from './nightly/schedule.mjs';

/** @import { JobRun, Machine } from './nightly/schedule.mjs' */

const USAGE = 'Usage: npm run nightly -- --minutes N [--seed N] [JOB ...]';
const SHOWN_LINES = 25;

function readArguments() {
  if (process.platform !== 'linux') throw new Error(`The nightly jobs need Linux, and this is ${process.platform}.`);
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { minutes: { type: 'string', default: '' }, seed: { type: 'string', default: String(randomInt(1, 1e8)) } },
  });
  if (!/^[1-9]\d*$/.test(values.minutes))
    throw new Error(`Invalid --minutes "${values.minutes}": expected a positive integer, such as 60.`);
  if (!/^\d{1,8}$/.test(values.seed)) throw new Error(`Invalid --seed "${values.seed}": expected up to 8 digits.`);
  const seed = Number(values.seed);
  const all = jobsOf(seed);
  const names = all.map(({ name }) => name);
  const unknown = positionals.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`Unknown job "${unknown}": expected one of ${names.join(', ')}.`);
  const jobs = all.filter(({ name }) => positionals.length === 0 || positionals.includes(name));
  return { jobs, seed, minutes: Number(values.minutes) };
}

/**
 * Returns a machine that prints its progress, and keeps a log of each command in `folder`.
 *
 * @param {string} folder
 * @param {AbortSignal} interruption ends the nightly run
 * @param {number} endMillis
 * @returns {Machine}
 */
function createMachine(folder, interruption, endMillis) {
  // Stopped steps leave temporary files behind. The folder is world-writable because real servers run as another user.
  const temporary = fs.mkdtempSync(path.join(os.tmpdir(), 'night-'));
  fs.chmodSync(temporary, 0o1777);
  process.on('exit', () => fs.rmSync(temporary, { recursive: true, force: true }));
  return {
    nowMillis: () => performance.now() + (interruption.aborted ? endMillis : 0),
    async run(job, { name, line }, limitMillis) {
      const startMillis = performance.now();
      const out = path.join(folder, job, name.replaceAll(/[^\w.]+/g, '-'));
      const logFile = `${out}.log`;
      fs.mkdirSync(path.dirname(out), { recursive: true });
      fs.writeFileSync(logFile, `$ ${line.replace('$OUT', out)}\n`);
      process.stdout.write(`${formatTime(startMillis).padStart(6)}  ${job}: ${name} ... `);
      const timeout = new AbortController();
      const timer = setTimeout(() => timeout.abort(), limitMillis);
      const status = await runTree(line, {
        cwd: WORKSPACE_ROOT,
        env: { ...process.env, OUT: out, TMPDIR: temporary, NO_COLOR: '1', GIT_TERMINAL_PROMPT: '0' },
        logFile,
        signal: AbortSignal.any([interruption, timeout.signal]),
      });
      clearTimeout(timer);
      // A campaign that is stopped may have saved a failure.
      const hasFailed = status === undefined ? hasFailureFile(out) : status !== 0;
      const ending = status === 0 ? 'passed' : 'stopped';
      const outcome = hasFailed ? 'failed' : ending;
      console.log(`${outcome} after ${formatTime(performance.now() - startMillis)}`);
      if (hasFailed) {
        const lines = fs.readFileSync(logFile, 'utf8').trimEnd().split('\n').slice(-SHOWN_LINES);
        for (const text of [...lines, `Log: ${logFile}`]) console.log(`        | ${text}`);
      }
      return outcome;
    },
  };
}

/** @param {string} folder */
function hasFailureFile(folder) {
  return fs.existsSync(folder) && fs.readdirSync(folder).some((name) => name.includes('.seed-'));
}

/** @param {JobRun} run */
function formatRow({ name, verdict, usedMillis, passed, size, isRepeating, failed, stopped, missing }) {
  const remarks = Object.entries({ failed, missing: [...missing], 'out of time': stopped })
    .filter(([, names]) => names.length > 0)
    .map(([label, names]) => `${label}: ${names.join(', ')}`);
  const progress = isRepeating ? `${passed}, in rounds of ${size}` : `${passed} of ${size}`;
  const steps = size === 0 ? 'not started' : progress;
  return `| ${[name, verdict, steps, formatTime(usedMillis), remarks.join('; ')].join(' | ')} |`;
}

/** @param {ReturnType<typeof readArguments>} options */
async function runNight({ jobs, seed, minutes }) {
  const folder = scratchFile(WORKSPACE_ROOT, `nightly/${seed}`);
  fs.rmSync(folder, { recursive: true, force: true });
  const heading = `Nightly run: --seed ${seed}, ${minutes} min. New seeds start at ${seed * SEEDS_PER_NIGHT}.`;
  console.log(`${heading}\nLogs and failure files: ${folder}\n`);
  const interruption = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interruption.abort());
  // The last step needs time to stop.
  const endMillis = minutes * MINUTE_MILLIS - 2 * GRACE_MILLIS;
  const machine = createMachine(folder, interruption.signal, endMillis);

  const built = await machine.run('setup', { name: 'build', line: 'npm run -s build' }, endMillis - performance.now());
  if (built !== 'passed') {
    console.error('No jobs ran, because the build did not finish. Run `npm run build` first.');
    return interruption.signal.aborted ? 130 : 3;
  }
  const runs = await runJobs(rotated(jobs, seed), endMillis, machine);

  const rows = jobs.flatMap((job) => runs.filter(({ name }) => name === job.name).map(formatRow));
  const table = ['| job | verdict | steps passed | time | remarks |', '|---|---|---|--:|---|', ...rows];
  const summary = `${heading}\n\n${table.join('\n')}\n`;
  console.log(`\n${summary}`);
  for (const file of [path.join(folder, 'summary.md'), process.env['GITHUB_STEP_SUMMARY']])
    if (file) fs.appendFileSync(file, summary);
  const status = statusOf(runs, interruption.signal.aborted);
  if (status === 4) console.error('Nothing was tested, because no step finished in time. Raise --minutes.');
  return status;
}

let options;
try {
  options = readArguments();
} catch (error) {
  console.error(`${/** @type {Error} */ (error).message}\n${USAGE}`);
  process.exit(2);
}
process.exitCode = await runNight(options);
