/**
 * Runs the setup, steps and final check inside the test process. A step has three possible outcomes:
 *
 * - `ok`: it returns.
 * - `unknown`: it throws a network error from `fetch`, or an error from inside `attempt`.
 * - A violation: it throws anything else, or never finishes.
 */
import { adviseErrorListener, createInside, type Guest } from '@barksim/processes';
import {
  aboutThrow,
  copyData,
  MILLISECOND,
  MINUTE,
  SECOND,
  UNREACHED_TIMER,
  type Micros,
  type ScenarioError,
} from '@barksim/sim-core';
import { mayBeSuccess } from '@barksim/wire';
import { Bursts } from '../cluster-clients/bursts.ts';
import { CLIENT_HOST, type ClientContext } from '../cluster-clients/cluster-client.ts';
import { clusterAccessOf, isLost } from '../cluster-clients/client-host.ts';
import { findStore, hasRetryingSetup } from '../cluster-clients/http-key-value.ts';
import { REPLAY, type ReplayContext } from '../recorded-requests/recorded-requests.ts';
import { titleOfError } from '../rules/error-title.ts';
import { ScriptPlayer, type ScriptedTesterOptions } from '../serial-runs/script-player.ts';
import { isFailingOver } from '../serial-runs/snapshots/read-snapshot.ts';
import { findActivity } from '../watch/activity/origins.ts';
import { isServerError } from '../watch/incoming-requests.ts';
import { watchedOf } from '../watch/watched-process.ts';
import { idOfStep, type PlannedStep } from '../workload/planned-steps.ts';
import type { TesterOptions, TestProgress } from '../workload/test-contract.ts';
import type { TestFunctions } from '../workload/test-options.ts';
import { probeLeaks } from './leak-probe.ts';
import { PendingFetches } from './pending-fetches.ts';
import { describeProblem, expectationFor, noteOf, problemOf, readFinalResult, type Problem } from './problems.ts';
import { REFUSED, Replay } from './replay.ts';
import { NOTHING_TO_PICK, randomOf } from './step-random.ts';
import { countRoutes, StepWatch } from './step-watch.ts';
import type { UnknownOutcomes } from './unknown-outcomes.ts';
import { sleep, waitAtMost } from '../watch/waiting.ts';

/** The minimum pause before the final check or a readiness check is retried. Later pauses are longer. */
const MIN_RETRY_MICROS: Micros = 250 * MILLISECOND;
const RETRY_DIVISOR = 3;
/** The final check is retried often enough to get this many attempts within `recoversWithin`. */
const MIN_TRIES = 20;
/** If the final check hasn't returned after this long, another attempt starts concurrently. */
const TRY_LIMIT_MICROS: Micros = MINUTE;
const SETUP_LIMIT_MICROS: Micros = 10 * MINUTE;
const FAILOVER_LIMIT_MICROS: Micros = 2 * MINUTE;
/** The longest pause before failed steps run again. The `process/recovers` rule ignores errors older than 30 s. */
const MAX_REPEAT_MICROS: Micros = 10 * SECOND;

const HANGING_CHECK = { problem: 'the final check has not returned', isCheckHanging: true };

const MISSING_AWAIT =
  'add `await`, and use `for … of` instead of every() or forEach() with an async function. ' +
  'If you race requests on purpose, abort the slower ones';

const AFTER_BOOT_FAULT =
  ". This run has a fault in a node's first boot. If your system may refuse a request just after a restart, " +
  'retry that request in the setup';

export class TestRun {
  readonly pendingFetches = new PendingFetches();
  readonly #guest: Guest;
  readonly #options: ScriptedTesterOptions;
  readonly #unknown: UnknownOutcomes;
  readonly #refuse: (problem: string) => never;
  readonly #context: ClientContext;
  readonly #replay: Replay;
  /** All HTTP responses that the process has received. */
  readonly #responses: { readonly route: string; readonly status: number; readonly atMicros: Micros }[] = [];
  /** The steps that threw or got a server error the last time they ran. */
  readonly #failing = new Set<string>();
  #functions: TestFunctions = {};
  #watch: StepWatch | undefined = undefined;
  /** The highest step number so far, including reruns that aren't in the plan. */
  #lastNumber: number;
  /** With `isSelfPaced`, the time spent in the setup and steps so far. Later steps are postponed by this much. */
  #delayMicros: Micros = 0;
  #progress: TestProgress = { stepMicros: {}, openSteps: [], problem: 'the setup has not finished' };

  /** `refuse` ends the run with a usage error. */
  constructor(guest: Guest, options: TesterOptions, unknown: UnknownOutcomes, refuse: (problem: string) => never) {
    this.#guest = guest;
    this.#options = options;
    this.#unknown = unknown;
    this.#refuse = refuse;
    this.#lastNumber = Math.max(0, ...options.steps.map((step) => step.number));
    this.#replay = new Replay(guest, options, () => this.#watch?.hasStored() === true);
    const { attempt, history } = createInside(guest);
    this.#context = {
      settings: copyData(options.settings, 'settings'),
      attempt,
      isLost: (name) => isLost(guest, name),
      [CLIENT_HOST]: {
        history,
        refuse,
        recoveryLimitMicros: options.recoveryLimitMicros,
        bootFaultEndMicros: options.startDelayMicros,
        expectsFreshReads: options.expectsFreshReads,
        valueBytes: options.valueBytes ?? 0,
        hasFullValues: options.hasFullValues === true,
        findStore: () => findStore(this.#functions),
        ...clusterAccessOf(guest, (result) => this.pendingFetches.track(result, 'an httpKeyValue() request')),
      },
    };
  }

  async run(functions: TestFunctions): Promise<void> {
    const { setup, finalCheck } = functions;
    this.#functions = functions;
    const guest = this.#guest;
    const { steps, script, faultsEndMicros, healthChecks, unreachedTimers = [] } = this.#options;
    for (const site of unreachedTimers) guest.probe.sometimes(UNREACHED_TIMER + site);
    guest.handles.add({ keepsRunning: true });
    guest.exposed.set('progress', { read: () => this.#progress, locate: () => undefined });
    watchedOf(guest).callHistory.onResponse = (route, status) =>
      this.#responses.push({ route, status, atMicros: this.#nowMicros });
    guest.process.on('uncaughtException', (error: unknown) => this.#onUncaught(error));
    guest.process.on('exit', () =>
      this.#fail('workload', 'the test does not end its process', 'process.exit() is called'),
    );

    for (const url of healthChecks) await this.#waitUntilReady(url);
    // `serialRuns` intercepts the steps' requests to send them itself. That makes the steps throw, so ignore errors.
    const player = script && new ScriptPlayer(guest, script, (step) => this.#call(step).catch(() => {}));
    if (this.#options.watchesSteps) this.#watch = new StepWatch(guest, this.#options);
    if (!hasRetryingSetup(functions)) this.#update({ setupSinceMicros: this.#nowMicros });
    if (setup !== undefined) await this.#setUp(() => setup(this.#context));
    this.#update({ readyMicros: this.#nowMicros, problem: 'the workload has not finished' });
    if (player !== undefined) {
      await player.play();
      return this.#update({ checkingSinceMicros: this.#nowMicros, problem: null });
    }
    this.#delayBy(this.#nowMicros);
    const clients = [...new Set(steps.map(({ client }) => client))];
    await Promise.all([...clients.map((client) => this.#runClient(client)), ...this.#startBursts()]);
    if (this.#watch !== undefined) await this.#repeatUnproven(this.#watch);
    if (this.#progress.replayedMicros !== undefined && this.#watch !== undefined)
      await this.#replay.report(this.#responses.filter(mayBeSuccess).map(({ route }) => route));
    // Also run the check before the data is wiped. This exposes a faulty check that empties its list of expected items,
    // because such a check will still pass after the wipe.
    if (this.#options.isWiped) {
      const tried = this.#try(() => finalCheck!(this.#context));
      await waitAtMost(guest, tried, TRY_LIMIT_MICROS);
    }
    await sleep(this.#guest, faultsEndMicros + this.#delayMicros - this.#nowMicros);
    this.#watch?.finish();
    guest.probe.count({ routes: countRoutes(guest.mask(this.#responses)) });
    if (finalCheck !== undefined && isFailingOver(guest)) await this.#waitForFailover();
    this.#update({ checkingSinceMicros: this.#nowMicros, ...(finalCheck ? HANGING_CHECK : { problem: null }) });
    if (finalCheck !== undefined) await this.#checkUntilPassed(() => finalCheck(this.#context));
    if (this.#progress.problem !== null) return;
    void this.#probeLeaks();
    if (this.#options.repeatsFailedSteps) await this.#repeat();
  }

  async #waitUntilReady(url: string): Promise<void> {
    const waiting = `the test is waiting for ${url} (the \`ready\` option)`;
    const sinceMicros = this.#nowMicros;
    for (;;) {
      this.#update({ isWaitingForReady: true, problem: `${waiting}, which does not answer` });
      const response = await this.#guest.globals!.fetch(url, { redirect: 'manual' }).catch(() => undefined);
      await response?.arrayBuffer().catch(() => {});
      if (response !== undefined && mayBeSuccess({ status: response.status }))
        return this.#update({ isWaitingForReady: false, problem: 'the setup has not finished' });
      if (response !== undefined) this.#update({ problem: `${waiting}, which returns status ${response.status}` });
      await sleep(this.#guest, pauseAfter(this.#nowMicros - sinceMicros));
    }
  }

  /** Never returns if the setup fails. It isn't retried, because a second attempt could hide what the first saw. */
  async #setUp(setup: () => unknown): Promise<void> {
    let problem = { text: 'it has not returned' } as Problem | undefined;
    const done = (async () => setup())().then(
      () => (problem = undefined),
      (error: unknown) => (problem = problemOf(error, this.#guest)),
    );
    await waitAtMost(this.#guest, done, SETUP_LIMIT_MICROS);
    const mayFollowRestart = this.#options.startDelayMicros !== undefined && !hasRetryingSetup(this.#functions);
    const seen = (problem ? describeProblem(problem) : '') + (mayFollowRestart ? AFTER_BOOT_FAULT : '');
    this.#guest.use(() =>
      this.#guest.probe.always(problem === undefined, 'setup', 'the setup succeeds', seen, aboutThrow(problem?.place)),
    );
    if (problem !== undefined) await new Promise(() => {});
  }

  async #runClient(client: number): Promise<void> {
    const { steps, stepLimitMicros } = this.#options;
    for (const planned of steps.filter((each) => each.client === client)) {
      await sleep(this.#guest, planned.atMicros + this.#delayMicros - this.#nowMicros);
      const startMicros = this.#nowMicros;
      if (!(await waitAtMost(this.#guest, this.#runStep(planned), stepLimitMicros)))
        this.#guest.note(() => `client ${client} stops waiting for ${planned.name} (${idOfStep(planned)})`);
      this.#delayBy(this.#nowMicros - startMicros);
    }
  }

  /**
   * Makes an `httpKeyValue` workload send extra requests around the time of each fault. Skipped in runs that measure
   * individual steps, where those requests would be mistaken for a step's own.
   */
  #startBursts(): Promise<void>[] {
    const { watchesSteps, bursts = [], faultsEndMicros } = this.#options;
    const store = findStore(this.#functions);
    if (store === undefined || watchesSteps) return [];
    return [new Bursts(store.clientOf(this.#context)).sendAround(bursts, faultsEndMicros)];
  }

  /** Retries unsuccessful steps until the time limit, since a rate limit may expire or a refusal may be a fluke. */
  async #repeatUnproven(watch: StepWatch): Promise<void> {
    const { recoveryLimitMicros, stepLimitMicros } = this.#options;
    const sinceMicros = this.#nowMicros;
    while (watch.listUnproven().length > 0 && this.#nowMicros < sinceMicros + recoveryLimitMicros) {
      const waitedMicros = this.#nowMicros - sinceMicros;
      await sleep(this.#guest, Math.min(Math.max(MIN_RETRY_MICROS, waitedMicros), recoveryLimitMicros - waitedMicros));
      for (const name of watch.listUnproven())
        await waitAtMost(this.#guest, this.#runStep(this.#planAgain(name)), stepLimitMicros);
    }
  }

  #planAgain(name: string): PlannedStep {
    const number = (this.#lastNumber += 1);
    return { name, number, client: 1, atMicros: this.#nowMicros, seed: number };
  }

  #delayBy(micros: Micros): void {
    if (this.#options.isSelfPaced) this.#delayMicros += micros;
  }

  async #runStep(planned: PlannedStep): Promise<void> {
    const { name, client } = planned;
    const id = idOfStep(planned);
    const startMicros = this.#nowMicros;
    const responsesBefore = this.#responses.length;
    const { probe } = this.#guest;
    this.#guest.note(() => `client ${client} starts ${name} (${id})`);
    this.#update({ openSteps: [...this.#progress.openSteps, { name, id }] });
    this.#watch?.begin(name);
    const endStep = findActivity(this.#guest)?.beginStep(`${name} (${id})`);
    try {
      await this.#call(planned);
      probe.count({ steps: { [name]: { outcomes: { ok: 1 } } } });
      this.#noteDuration(name, startMicros);
    } catch (error) {
      if (error === NOTHING_TO_PICK) probe.count({ steps: { [name]: { outcomes: { skipped: 1 } } } });
      else if (error === REFUSED) probe.count({ steps: { [name]: { outcomes: { refused: 1 } } } });
      else if (await this.#isUnknown(error)) this.#noteUnknown(planned, error, responsesBefore);
      else this.#fail(`step ${name}`, expectationFor(error, probe.isUndisturbed(), this.#unknown), error);
    }
    endStep?.();
    if (planned.request !== undefined)
      this.#update({ replayedMicros: this.#nowMicros, unreplayed: this.#replay.unreplayed });
    this.#update({ openSteps: this.#progress.openSteps.filter((open) => open.id !== id) });
  }

  #noteUnknown(planned: PlannedStep, error: unknown, responsesBefore: number): void {
    const { probe, mask } = this.#guest;
    const { name } = planned;
    const chain = error instanceof Error && error.cause instanceof Error ? [error, error.cause] : [error];
    const title = chain.map((each) => titleOfError(each, mask)).join(', from ');
    probe.count({ steps: { [name]: { outcomes: { unknown: 1 }, errors: { [title]: 1 } } } });
    this.#guest.noteAt(() => noteOf(`${name} fails (${idOfStep(planned)})`, problemOf(error, this.#guest)));
    const last = this.#responses.slice(responsesBefore).at(-1);
    if (!this.#options.mustSucceed.includes(name)) return;
    if (last?.atMicros === this.#nowMicros && last.status >= 400 && last.status < 500)
      probe.report({
        rule: 'steps/succeed',
        subject: `the step ${name} suppresses an error after status ${last.status}`,
        expected: 'attempt() only suppresses errors caused by faults',
        seen:
          `${last.route} gets status ${last.status}, and attempt() suppresses ${this.#describe(error)}. ` +
          'If that is a bug, catch the error inside attempt(), and check the status outside',
        isWarning: true,
      });
    if (!probe.isUndisturbed()) return;
    probe.count({ steps: { [name]: { unexplained: { [mask(this.#describe(error))]: 1 } } } });
    const advice = 'Check its host and port. If the error is expected, catch it in the step';
    probe.giveUp('steps/succeed', `the step '${name}' fails before any fault: ${this.#describe(error)}. ${advice}`);
  }

  /** Calls a step, and notes whether it is failing. */
  async #call(planned: PlannedStep): Promise<void> {
    const { name } = planned;
    const responsesBefore = this.#responses.length;
    let hasThrown = false;
    try {
      if ((await this.#invoke(planned)) === false) this.#warnOfFalse(name);
    } catch (error) {
      hasThrown = error !== NOTHING_TO_PICK && error !== REFUSED;
      throw error;
    } finally {
      const responses = this.#responses.slice(responsesBefore);
      if (hasThrown || responses.some(({ status }) => isServerError(status))) this.#failing.add(name);
      else this.#failing.delete(name);
    }
  }

  async #invoke(planned: PlannedStep): Promise<unknown> {
    const { name, client } = planned;
    const context: ReplayContext = {
      ...this.#context,
      client,
      id: idOfStep(planned),
      random: randomOf(planned),
      [REPLAY]: (step) => this.#replay.runStep(step, planned, context),
    };
    return this.#functions.workload![name]!(context);
  }

  #warnOfFalse(step: string): void {
    if (this.#options.script !== undefined || !this.#options.mustSucceed.includes(step)) return;
    this.#guest.probe.report({
      rule: 'steps/succeed',
      subject: `the step ${step} returns false`,
      expected: 'a step reports a failed check by throwing',
      seen: 'A step only fails if it throws. If this is a check, use assert.ok(…). Otherwise, return nothing',
      isWarning: true,
    });
  }

  /**
   * Runs the failing steps again until they work, so that `process/recovers` has responses to check. Their errors are
   * only warnings, because the final check may have closed their clients.
   */
  async #repeat(): Promise<void> {
    const sinceMicros = this.#nowMicros;
    while (this.#failing.size > 0) {
      for (const name of this.#failing)
        await this.#runAgain(name, (planned) =>
          this.#call(planned).catch((error: unknown) => this.#warnOfRepeat(name, error)),
        );
      await sleep(this.#guest, Math.min(Math.max(SECOND, this.#nowMicros - sinceMicros), MAX_REPEAT_MICROS));
    }
  }

  #probeLeaks(): Promise<void> {
    return probeLeaks(this.#guest, {
      steps: [...new Set(this.#options.steps.map(({ name }) => name))],
      runAgain: (name) => this.#runAgain(name, (planned) => this.#invoke(planned).catch(() => {})),
      setProbing: (isProbing) => this.#update({ isProbing }),
    });
  }

  /** Runs a step after the final check. */
  async #runAgain(name: string, call: (planned: PlannedStep) => Promise<unknown>): Promise<void> {
    const planned = this.#planAgain(name);
    this.#guest.note(() => `client 1 tries ${name} again (${idOfStep(planned)})`);
    await waitAtMost(this.#guest, call(planned), this.#options.stepLimitMicros);
  }

  async #warnOfRepeat(step: string, error: unknown): Promise<void> {
    if (error === NOTHING_TO_PICK || error === REFUSED || (await this.#isUnknown(error))) return;
    this.#guest.probe.report({
      rule: 'process/recovers',
      subject: `the step ${step} throws after the final check`,
      expected: 'a step that failed earlier succeeds when it is retried after the faults',
      seen: this.#describe(error),
      isWarning: true,
    });
  }

  async #isUnknown(error: unknown): Promise<boolean> {
    // `fetch` doesn't report a body error until the next tick.
    await new Promise((resolve) => process.nextTick(resolve));
    return this.#unknown.has(error);
  }

  /** Waits out a failover. Otherwise, the old primary could pass the check with writes that it's about to lose. */
  async #waitForFailover(): Promise<void> {
    const endMicros = this.#nowMicros + FAILOVER_LIMIT_MICROS;
    do {
      if (this.#nowMicros >= endMicros)
        return this.#guest.probe.giveUp('finalCheck', 'a failover is still in progress two minutes after the faults');
      await sleep(this.#guest, MIN_RETRY_MICROS);
    } while (isFailingOver(this.#guest));
  }

  async #checkUntilPassed(finalCheck: () => unknown): Promise<void> {
    const { recoveryLimitMicros } = this.#options;
    const sinceMicros = this.#nowMicros;
    const isOpen = (): boolean =>
      this.#progress.problem !== null && this.#nowMicros <= sinceMicros + recoveryLimitMicros;
    while (isOpen()) {
      const tried = this.#try(finalCheck).then((found) => {
        if (!isOpen()) return;
        const problem = found && describeProblem(found);
        if (found !== null && problem !== this.#progress.problem)
          this.#guest.noteAt(() => noteOf('the final check fails', found));
        this.#update({ problem, problemPlace: found?.place, isCheckHanging: false });
      });
      if (!(await waitAtMost(this.#guest, tried, TRY_LIMIT_MICROS)) && isOpen())
        this.#update({ ...HANGING_CHECK, problemPlace: undefined });
      if (isOpen())
        await sleep(this.#guest, Math.min(pauseAfter(this.#nowMicros - sinceMicros), recoveryLimitMicros / MIN_TRIES));
    }
  }

  /** Runs the final check once. Returns the problem, or null if it passes. */
  async #try(finalCheck: () => unknown): Promise<Problem | null> {
    const { machine, probe } = this.#guest;
    const inputsBefore = machine.inputCount;
    let result: unknown;
    let unawaited: string | undefined;
    try {
      if (this.#options.watchesAwaits) ({ result, unawaited } = await this.pendingFetches.watch(finalCheck));
      else result = await finalCheck();
    } catch (error) {
      // Retrying won't fix a misspelled name.
      if (error instanceof ReferenceError) this.#fail('finalCheck', 'the final check passes', error);
      return problemOf(error, this.#guest);
    }
    if (machine.inputCount > inputsBefore) probe.count({ finalCheckReads: 1 });
    try {
      const text = readFinalResult(result);
      if (text !== undefined) return { text };
    } catch (error) {
      return this.#refuse((error as ScenarioError).problem);
    }
    // Only complain if the check passed. A failed attempt can leave requests pending, as with `Promise.all`.
    if (unawaited === undefined) return null;
    return this.#refuse(`finalCheck returns while ${unawaited} is in progress: ${MISSING_AWAIT}`);
  }

  #onUncaught(error: unknown): void {
    this.#fail('workload', 'nothing throws outside of a step', error, adviseErrorListener(error));
  }

  #fail(property: string, expected: string, error: unknown, advice = ''): void {
    const problem = problemOf(error, this.#guest);
    const seen = describeProblem(problem) + advice;
    this.#guest.use(() => this.#guest.probe.always(false, property, expected, seen, aboutThrow(problem.place)));
  }

  #describe(error: unknown): string {
    return describeProblem(problemOf(error, this.#guest));
  }

  #noteDuration(step: string, startMicros: Micros): void {
    const { stepMicros } = this.#progress;
    const longestMicros = Math.max(stepMicros[step] ?? 0, this.#nowMicros - startMicros);
    this.#update({ stepMicros: { ...stepMicros, [step]: longestMicros } });
  }

  #update(change: Partial<TestProgress>): void {
    this.#progress = { ...this.#progress, ...change };
  }

  get #nowMicros(): Micros {
    return this.#guest.clock.eventMicros;
  }
}

function pauseAfter(waitedMicros: Micros): Micros {
  return Math.max(MIN_RETRY_MICROS, waitedMicros / RETRY_DIVISOR);
}
