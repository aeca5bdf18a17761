// @ts-check
/** Divides a nightly run's time among its jobs. Steps run one at a time, from the job that has used the least. */

export const MINUTE_MILLIS = 60_000;
/** A step that takes this long is considered hung, and fails. */
const HANG_MILLIS = 60 * MINUTE_MILLIS;
/** A step may exceed its job's fair share, up to this fraction of the total time. */
const MAX_PART_OF_NIGHT = 1 / 4;

/**
 * @typedef {object} Command
 * @property {string} name
 * @property {string} line a shell command that runs in the repository root. Failure files go into `$OUT`
 */

/**
 * A step's dependency. `line` installs it, at most once per nightly run. If there's no `isPresent`, that command's exit
 * status says whether it's available.
 *
 * @typedef {Command & { isPresent?: () => boolean | Promise<boolean> }} Need
 */

/**
 * A step is skipped if one of its `needs` is missing. It still runs without its `wants`, but then its job can't pass.
 *
 * @typedef {Command & { needs?: readonly Need[], wants?: readonly Need[] }} Step
 */

/**
 * @typedef {object} Job
 * @property {string} name
 * @property {(round: number) => readonly Step[] | Promise<readonly Step[]>} steps
 * @property {boolean} [repeats] whether it keeps going with new seeds until it fails or time runs out
 */

/**
 * @typedef {object} Machine
 * @property {() => number} nowMillis
 * @property {(job: string, command: Command, limitMillis: number) => Promise<'passed' | 'failed' | 'stopped'>} run
 */

/** The steps of one job, and their results. */
export class JobRun {
  usedMillis = 0;
  /** The number of steps that have passed, in all rounds. */
  passed = 0;
  /** The number of steps in a round. */
  size = 0;
  /** @type {string[]} */
  failed = [];
  /** @type {string[]} steps that ran out of time */
  stopped = [];
  /** @type {Set<string>} needs that could not be installed */
  missing = new Set();
  #job;
  #rounds = 0;
  #passedBeforeRound = 0;
  /** @type {Step[]} */
  #queue = [];

  /** @param {Job} job */
  constructor(job) {
    this.name = job.name;
    this.#job = job;
  }

  get verdict() {
    if (this.failed.length > 0) return 'FAILED';
    if (this.missing.size > 0) return this.passed === 0 ? 'cannot run' : 'incomplete';
    const isComplete = this.passed > 0 && this.passed >= this.size && this.stopped.length === 0;
    return isComplete ? 'passed' : 'cut short';
  }

  /** Whether the job has completed a round. After that, running out of time doesn't count as being cut short. */
  get isRepeating() {
    return this.#rounds > 1;
  }

  /** Returns the next step, or undefined at the end of the job. */
  async next() {
    const repeats = this.#job.repeats === true && this.failed.length === 0 && this.passed > this.#passedBeforeRound;
    if (this.#queue.length === 0 && (this.#rounds === 0 || repeats)) {
      this.#queue = [...(await this.#job.steps(this.#rounds))];
      this.size = this.#queue.length;
      this.#rounds += 1;
      this.#passedBeforeRound = this.passed;
    }
    return this.#queue.shift();
  }
}

/**
 * Rotates the items by an offset that depends on the seed, so that short nightly runs eventually cover all of them.
 *
 * @template T
 * @param {readonly T[]} items
 * @param {number} seed
 */
export function rotated(items, seed) {
  const start = seed % items.length;
  return [...items.slice(start), ...items.slice(0, start)];
}

/**
 * Runs the jobs until they finish or the machine's clock reaches `endMillis`.
 *
 * @param {readonly Job[]} jobs
 * @param {number} endMillis
 * @param {Machine} machine
 */
export async function runJobs(jobs, endMillis, machine) {
  const leftMillis = () => endMillis - machine.nowMillis();
  const maxStepMillis = Math.min(HANG_MILLIS, leftMillis() * Math.max(MAX_PART_OF_NIGHT, 1 / jobs.length));
  const limitMillis = () => Math.min(maxStepMillis, leftMillis());
  /** @type {Map<string, boolean>} whether each install command succeeded */
  const installed = new Map();

  /** @type {(run: JobRun, need: Need) => Promise<boolean>} */
  async function obtain(run, need) {
    if (await need.isPresent?.()) return true;
    if (!installed.has(need.line) && leftMillis() > 0) {
      const command = { name: `get ${need.name}`, line: need.line };
      const outcome = await machine.run(run.name, command, limitMillis());
      if (outcome === 'stopped') run.stopped.push(command.name);
      installed.set(need.line, outcome === 'passed');
    }
    const isPresent = (await need.isPresent?.()) ?? installed.get(need.line) === true;
    if (!isPresent && leftMillis() > 0) run.missing.add(need.name);
    return isPresent;
  }

  /** @type {(run: JobRun, step: Step) => Promise<void>} */
  async function runStep(run, step) {
    for (const need of step.needs ?? []) if (!(await obtain(run, need))) return;
    for (const want of step.wants ?? []) await obtain(run, want);
    const limit = limitMillis();
    if (limit <= 0) return;
    const outcome = await machine.run(run.name, step, limit);
    if (outcome === 'passed') run.passed += 1;
    else if (outcome === 'failed' || limit === HANG_MILLIS) run.failed.push(step.name);
    else if (!run.isRepeating || leftMillis() > 0) run.stopped.push(step.name);
  }

  const runs = jobs.map((job) => new JobRun(job));
  const unfinished = new Set(runs);
  while (unfinished.size > 0 && leftMillis() > 0) {
    const run = [...unfinished].reduce((least, each) => (each.usedMillis < least.usedMillis ? each : least));
    const startMillis = machine.nowMillis();
    const step = await run.next();
    if (step === undefined) unfinished.delete(run);
    else await runStep(run, step);
    run.usedMillis += machine.nowMillis() - startMillis;
  }
  return runs;
}

/**
 * Returns the nightly run's exit status.
 *
 * @param {readonly JobRun[]} runs
 * @param {boolean} [isInterrupted]
 */
export function statusOf(runs, isInterrupted = false) {
  if (runs.some(({ failed }) => failed.length > 0)) return 1;
  if (isInterrupted) return 130;
  if (runs.some(({ missing }) => missing.size > 0)) return 3;
  return runs.some(({ passed }) => passed > 0) ? 0 : 4;
}

/** @param {number} millis */
export function formatTime(millis) {
  const seconds = Math.round(millis / 1_000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
