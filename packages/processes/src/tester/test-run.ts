/** Runs the setup, the steps and the final check of one run, as code of the test process. */
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { StepContext, TestFunctions } from '@barksim/authoring';
import type { TesterOptions, TestProgress } from '@barksim/authoring/internal';
import {
  copyData,
  idOfStep,
  MILLISECOND,
  MINUTE,
  SECOND,
  SeededStreams,
  STEP_OUTCOME,
  type Micros,
  type PlannedStep,
  type RandomStream,
} from '@barksim/sim-core';
import { isServerError } from '../checks/incoming-requests.ts';
import { Timeout } from '../guest/guest-timers.ts';
import type { Guest } from '../guest/guest.ts';
import { withPlace } from '../loader/source-positions.ts';
import {
  adviseWaiting,
  findIgnoredServerError,
  findIgnoredStatus,
  isBug,
  isThrownBy,
  locateOwnError,
  mayComeFromFault,
  problemIn,
  shortenMessage,
} from './step-errors.ts';

/** The pause before the final check is tried again: at least this, and a share of the time so far. */
const MIN_RETRY_MICROS: Micros = 250 * MILLISECOND;
const RETRY_DIVISOR = 3;
/** A short time limit gets at least this many tries. */
const MIN_TRIES = 20;
/** A try that takes longer stays in progress beside the next one. */
const TRY_LIMIT_MICROS: Micros = MINUTE;
const SETUP_LIMIT_MICROS: Micros = 10 * MINUTE;
/** The longest pause before failed steps run again. `process/recovers` needs a request every 30 s. */
const MAX_REPEAT_MICROS: Micros = 10 * SECOND;

type Steps = NonNullable<TestFunctions['workload']>;

/** Thrown by `random.pick` in a step that has nothing to work on yet. */
const NOTHING_TO_PICK = new Error('there is nothing to pick');

const MISSING_AWAIT = 'it calls fetch, and returns at once. Add `await`: assert.ok(promise) passes for every promise';

export class TestRun {
  /** Of all HTTP responses that the process has received. */
  readonly statuses: number[] = [];
  readonly #guest: Guest;
  readonly #options: TesterOptions;
  /** The steps that got a server error when they last ran, or failed without a response. */
  readonly #failing = new Set<string>();
  #progress: TestProgress = { stepMicros: {}, problem: 'the setup has not finished' };

  constructor(guest: Guest, options: TesterOptions) {
    this.#guest = guest;
    this.#options = options;
  }

  async run({ setup, workload = {}, finalCheck }: TestFunctions): Promise<void> {
    const guest = this.#guest;
    const { steps, faultsEndMicros } = this.#options;
    const settings = copyData(this.#options.settings, 'settings');
    guest.handles.add({ keepsRunning: true });
    guest.exposed.set('progress', { read: () => this.#progress, locate: () => undefined });
    guest.process.on('uncaughtException', (error: unknown) => this.#onUncaught(error));
    guest.process.on('exit', () =>
      this.#check('workload', 'the test does not end its process', 'process.exit() is called'),
    );

    if (setup !== undefined) await this.#setUp(() => setup({ settings }));
    this.#update({ readyMicros: this.#nowMicros, problem: 'the workload has not finished' });
    const clients = [...new Set(steps.map(({ client }) => client))];
    await Promise.all(clients.map((client) => this.#runClient(client, workload, settings)));
    await this.sleep(faultsEndMicros - this.#nowMicros);
    this.#update({ checkingSinceMicros: this.#nowMicros, problem: finalCheck ? 'it has not returned' : null });
    if (finalCheck !== undefined) await this.#checkUntilPassed(() => finalCheck({ settings }));
    if (this.#options.repeatsFailedSteps && this.#progress.problem === null) await this.#repeat(workload, settings);
  }

  async #setUp(setup: () => unknown): Promise<void> {
    let problem: string | undefined = 'it has not returned';
    const done = (async () => setup())().then(
      () => (problem = undefined),
      (error: unknown) => (problem = this.#describe(error)),
    );
    await this.#waitAtMost(done, SETUP_LIMIT_MICROS);
    this.#check('setup', 'the setup succeeds', problem);
    if (problem !== undefined) await new Promise(() => {});
  }

  async #runClient(client: number, workload: Steps, settings: unknown): Promise<void> {
    const { steps, stepLimitMicros } = this.#options;
    for (const planned of steps.filter((each) => each.client === client)) {
      await this.sleep(planned.atMicros - this.#nowMicros);
      const context = contextOf(planned, settings);
      let isGivenUp = false;
      const ended = this.#runStep(planned.name, workload, context).then((outcome) => {
        if (!isGivenUp) this.#count(planned.name, outcome);
      });
      isGivenUp = !(await this.#waitAtMost(ended, stepLimitMicros));
      if (!isGivenUp) continue;
      this.#count(planned.name, 'no result');
      this.#guest.note(() => `client ${client} does not wait for ${planned.name} any longer (${context.id})`);
    }
  }

  /** Returns the outcome. */
  async #runStep(name: string, workload: Steps, context: StepContext): Promise<string> {
    const [startMicros, responsesBefore] = [this.#nowMicros, this.statuses.length];
    const check = (problem?: string): void => this.#check(`step ${name}`, 'the assertions of the step hold', problem);
    const fail = (reason: string, outcome = 'failed'): string => {
      this.#guest.note(() => `${name} fails (${context.id}): ${reason}`);
      return outcome;
    };
    const statuses = (): number[] => this.statuses.slice(responsesBefore);
    const hasFaultStarted = (): boolean => this.#nowMicros >= (this.#options.faultsStartMicros ?? Infinity);
    // The step has then mistaken an error page for a result.
    const isExcused = (): boolean => hasFaultStarted() && statuses().some(mayComeFromFault);
    this.#guest.note(() => `client ${context.client} starts ${name} (${context.id})`);
    try {
      const result = await this.#call(name, workload, context);
      if (result === false && isExcused()) return fail('it returns false');
      check(result === false ? 'it returns false' : undefined);
      const status =
        findIgnoredStatus(workload[name]!, result, statuses()) ??
        (this.#options.faultsStartMicros === null ? findIgnoredServerError(workload[name]!, statuses()) : undefined);
      if (status !== undefined) return fail(`status ${status}`);
      this.#noteDuration(name, startMicros);
      return 'ok';
    } catch (error) {
      if (error === NOTHING_TO_PICK) return 'skipped';
      const problem = this.#describe(error);
      if (isExcused()) return fail(problem);
      const hasErrorStatus = statuses().some((status) => status >= 400);
      const place = hasErrorStatus ? undefined : locateOwnError(error, (file) => this.#guest.project.toHost(file));
      if (isBug(error) || isThrownBy(workload[name]!, error)) check(problem + adviseWaiting(statuses()));
      else if (place === undefined) return fail(problem);
      // After a fault, a helper may have read an error in the body, or have given up waiting.
      else if (hasFaultStarted()) return fail(problem, `Error at ${path.basename(place)}`);
      else check(`${problem}. No fault or error status explains it. If it is expected, catch it in the step`);
      return 'failed';
    }
  }

  /** Calls a step, and notes whether it is failing. */
  async #call(name: string, workload: Steps, context: StepContext): Promise<unknown> {
    const responsesBefore = this.statuses.length;
    let hasThrown = false;
    try {
      return await workload[name]!(context);
    } catch (error) {
      hasThrown = error !== NOTHING_TO_PICK;
      throw error;
    } finally {
      const statuses = this.statuses.slice(responsesBefore);
      if (statuses.length === 0 ? hasThrown : statuses.some(isServerError)) this.#failing.add(name);
      else this.#failing.delete(name);
    }
  }

  /**
   * Runs the failing steps again until they work, so that `process/recovers` has responses to judge. Their
   * results do not count, because the final check may have closed their clients.
   */
  async #repeat(workload: Steps, settings: unknown): Promise<void> {
    const sinceMicros = this.#nowMicros;
    let number = Math.max(0, ...this.#options.steps.map((step) => step.number));
    while (this.#failing.size > 0) {
      for (const name of this.#failing) {
        number += 1;
        const planned = { name, number, client: 1, atMicros: this.#nowMicros, seed: number };
        const context = contextOf(planned, settings);
        this.#guest.note(() => `client 1 tries ${name} again (${context.id})`);
        const ended = this.#call(name, workload, context).catch(() => {});
        await this.#waitAtMost(ended, this.#options.stepLimitMicros);
      }
      await this.sleep(Math.min(Math.max(SECOND, this.#nowMicros - sinceMicros), MAX_REPEAT_MICROS));
    }
  }

  async #checkUntilPassed(finalCheck: () => unknown): Promise<void> {
    const { patienceMicros } = this.#options;
    const sinceMicros = this.#nowMicros;
    const isOpen = (): boolean => this.#progress.problem !== null && this.#nowMicros <= sinceMicros + patienceMicros;
    while (isOpen()) {
      const tried = this.#try(finalCheck).then((problem) => {
        if (!isOpen()) return;
        if (problem !== null && problem !== this.#progress.problem)
          this.#guest.note(() => `the final check fails: ${problem}`);
        this.#update({ problem });
      });
      if (!(await this.#waitAtMost(tried, TRY_LIMIT_MICROS)) && isOpen())
        this.#update({ problem: 'it has not returned' });
      const pauseMicros = Math.max(MIN_RETRY_MICROS, (this.#nowMicros - sinceMicros) / RETRY_DIVISOR);
      if (isOpen()) await this.sleep(Math.min(pauseMicros, patienceMicros / MIN_TRIES));
    }
  }

  /** Returns what is wrong, or null. */
  async #try(finalCheck: () => unknown): Promise<string | null> {
    const { callHistory } = this.#guest;
    const [startMicros, fetchesBefore] = [this.#nowMicros, callHistory.fetchCount];
    try {
      const result = await finalCheck();
      // No response arrives in no time.
      if (this.#nowMicros === startMicros && callHistory.fetchCount > fetchesBefore)
        this.#check('finalCheck', 'the final check waits for its requests', MISSING_AWAIT);
      return problemIn(result);
    } catch (error) {
      // No time heals a misspelled name.
      if (error instanceof ReferenceError) this.#check('finalCheck', 'the final check passes', this.#describe(error));
      return this.#describe(error);
    }
  }

  /** A client may emit an error when its connection breaks, or a step may not await a request. */
  #onUncaught(error: unknown): void {
    if (isBug(error)) this.#check('workload', 'no assertion fails outside of a step', this.#describe(error));
    else this.#guest.note(() => `ignores the uncaught ${this.#describe(error)}`);
  }

  #check(property: string, expected: string, problem: string | undefined): void {
    this.#guest.use(({ probe }) => probe.always(problem === undefined, property, expected, problem ?? ''));
  }

  #count(step: string, outcome: string): void {
    this.#guest.probe.sometimes(`${STEP_OUTCOME}${outcome}/${step}`);
  }

  #describe(error: unknown): string {
    if (!(error instanceof Error)) return String(error);
    const { name, message } = withPlace(error, (file) => this.#guest.project.toHost(file));
    return `${name}: ${shortenMessage(stripVTControlCharacters(message))}`;
  }

  #noteDuration(step: string, startMicros: Micros): void {
    const { stepMicros } = this.#progress;
    this.#update({
      stepMicros: { ...stepMicros, [step]: Math.max(stepMicros[step] ?? 0, this.#nowMicros - startMicros) },
    });
  }

  #update(change: Partial<TestProgress>): void {
    this.#progress = { ...this.#progress, ...change };
  }

  get #nowMicros(): Micros {
    return this.#guest.clock.eventMicros;
  }

  async sleep(micros: Micros): Promise<void> {
    if (micros > 0) await this.#waitAtMost(new Promise(() => {}), micros);
  }

  /** Returns whether the work has ended in time. */
  #waitAtMost(work: Promise<unknown>, micros: Micros): Promise<boolean> {
    const { timers } = this.#guest;
    return new Promise((resolve) => {
      // `setTimer` would let a rehearsal take it for a timeout of the system.
      const timer = new Timeout(timers, () => resolve(false), Math.ceil(micros / MILLISECOND), false);
      timers.arm(timer);
      void work.then(() => {
        timers.clear(timer);
        resolve(true);
      });
    });
  }
}

function contextOf(planned: PlannedStep, settings: unknown): StepContext {
  return { settings, client: planned.client, id: idOfStep(planned), random: randomOf(planned) };
}

function randomOf({ seed }: PlannedStep): RandomStream {
  let stream: RandomStream | undefined;
  const random = (): RandomStream => (stream ??= new SeededStreams(String(seed)).stream('step'));
  return {
    next: () => random().next(),
    int: (low, high) => random().int(low, high),
    chance: (ppm) => random().chance(ppm),
    pick(items) {
      if (items.length === 0) throw NOTHING_TO_PICK;
      return random().pick(items);
    },
  };
}
