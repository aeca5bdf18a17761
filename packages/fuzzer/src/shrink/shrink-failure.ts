/**
 * Shrinks a failure by looking for a run that violates the same property with fewer faults, less work, fewer events and
 * simpler settings. Each attempt is a separate run. The result depends only on the scenario, the failure and the
 * budget, unless the search hits its time limit.
 *
 * Even if the budget runs out, the result has no more events or faults than the original, and only a few more
 * interventions (changes to a single message or timer). If no fault started before the original violation, the result
 * is fault-free.
 */
import { callFromEventLoop, countFaults, type Failure, type Plan, type Scenario } from '@barksim/sim-core';
import { SEEDS } from '../seed-options.ts';
import type { WorkerPool } from '../seeds/batch-runner.ts';
import { readOwnTime, SEED_LIMIT_MILLIS } from '../seeds/time-limit.ts';
import { CandidateRunner, type Outcome } from './candidate-runner.ts';
import { interventionsLeft, isSmallEnough, type Candidate, type FailingRun, type StartStage } from './failing-run.ts';
import { Speculation } from './speculation.ts';
import { chooseStrategy, type Round } from './strategies.ts';
import type { TimedOutcome } from './worker.ts';

export interface ShrinkOptions {
  /**
   * Stops after roughly this many events in total. Starting processes, loading modules and running real servers are
   * charged as events too. The default is 10 million for state machines and 200,000 for WebAssembly. For processes, it
   * is 30,000 or enough for 40 runs, whichever is more.
   */
  readonly maxEvents?: number;
  /**
   * CPU time limit for the whole search. The report says if it was reached. The default is 2 minutes for scenarios that
   * run processes and 10 minutes for others. It grows in proportion if you raise `maxEvents`.
   */
  readonly limitMillis?: number;
  /** CPU time limit for each run. Default: one minute. */
  readonly seedLimitMillis?: number | undefined;
  readonly onProgress?: (progress: ShrinkProgress) => void;
  /** Ends the search early. The result is the smallest failure so far. */
  readonly signal?: AbortSignal;
}

export interface ShrinkProgress {
  /** Number of events in the smallest failure so far. */
  readonly smallestEvents: number;
  readonly runs: number;
  /** Total number of events across all runs. */
  readonly events: number;
  readonly maxEvents: number;
}

/** The smallest run found after the given number of shrinking rounds. */
interface RoundResult {
  readonly run: FailingRun;
  readonly rounds: number;
}

/** The outcome used for a candidate that was interrupted. */
const NOT_RUN: Outcome = { failing: undefined, events: 0 };

/** Yields progress after every run, or a promise while waiting for a worker. Call `next(true)` to stop the search. */
type Steps<Result> = Generator<ShrinkProgress | Promise<unknown>, Result, boolean | undefined>;

/**
 * Returns the smallest failure found, or undefined if the failure no longer reproduces. Throws if it can't be run, for
 * example because a real server is missing or the run exceeds `seedLimitMillis`. Without `pool`, all candidates run in
 * the current thread.
 */
export async function shrinkFailure(
  scenario: Scenario,
  failure: Failure,
  { onProgress, signal, ...options }: ShrinkOptions = {},
  pool?: WorkerPool,
): Promise<Failure | undefined> {
  const steps = shrinkInSteps(scenario, failure, options, pool);
  for (;;) {
    const { done, value } = await callFromEventLoop(() => steps.next(signal?.aborted));
    if (done === true) return value;
    if (value instanceof Promise) await untilSettledOrAborted(value, signal);
    else onProgress?.(value);
  }
}

function untilSettledOrAborted(promise: Promise<unknown>, signal: AbortSignal | undefined): Promise<unknown> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted === true) resolve(undefined);
    signal?.addEventListener('abort', resolve);
    promise.finally(() => signal?.removeEventListener('abort', resolve)).then(resolve, reject);
  });
}

function* shrinkInSteps(
  scenario: Scenario,
  failure: Failure,
  options: ShrinkOptions,
  pool: WorkerPool | undefined,
): Steps<Failure | undefined> {
  const strategy = chooseStrategy(scenario, failure.plan);
  const { limitMillis = strategy.limitMillis * Math.max(1, (options.maxEvents ?? 0) / strategy.maxEvents) } = options;
  const stopAtMillis = readOwnTime() + limitMillis;
  const runner = new CandidateRunner(scenario, failure, strategy, options.seedLimitMillis ?? SEED_LIMIT_MILLIS);
  const found = runner.runOriginal();
  if (found === undefined) return undefined;
  const { maxEvents = Math.max(strategy.maxEvents, strategy.minRuns * runner.events) } = options;
  let lastSeed = SEEDS;
  const newSeed = (): string => String((lastSeed += 1));
  const context = { scenario, work: scenario.extension?.work, found, newSeed, trace: runner.trace, draw: runner.draw };
  let smallest = found;
  let best = found;
  let isOver = runner.dependsOnEarlierRuns(found);
  let isInterrupted = false;
  let isTimedOut = false;
  let workerMillis = 0;
  let speculation: Speculation | undefined;

  const mayHaveFaults = hasFaults(found);
  const maxFaults = countFaults(found.plan);

  const isReadable = (run: FailingRun): boolean => interventionsLeft(run, found) >= 0;
  /** A longer run may be a step toward a smaller one, but it's never the result. */
  const isShortEnough = (events: number): boolean => events <= found.events;

  /** Prepares a candidate for running. Returns undefined if it exceeds the limits or was already rejected. */
  function admit(candidate: Candidate): Candidate | undefined {
    // Assume that a plan drawn from the seed has faults.
    const addsFaults = candidate.plan === undefined || countFaults(candidate.plan) > countFaults(smallest.plan);
    if (addsFaults && !mayHaveFaults) return undefined;
    if (candidate.maxEvents <= 0 || (candidate.plan?.interventions?.length ?? 0) > maxFaults) return undefined;
    const admitted = {
      ...candidate,
      plan: candidate.plan && withoutDrawn(candidate.plan),
      maxEvents: strategy.maxEventsOf(candidate, smallest, context.found),
    };
    return runner.isRejected(admitted) ? undefined : admitted;
  }

  function endSpeculation(): void {
    speculation?.cancel();
    speculation = undefined;
  }

  /** Gets a candidate's outcome from the workers. Returns undefined if this thread has to run it instead. */
  function* askWorkers(candidate: Candidate, predict: () => Iterator<Candidate>): Steps<Outcome | undefined> {
    if (pool === undefined) return undefined;
    speculation ??= new Speculation(pool, scenario, runner.setup, predict());
    const reply: { outcome?: TimedOutcome | undefined } = {};
    const replied = speculation.outcomeOf(candidate).then((outcome) => void (reply.outcome = outcome));
    const beforeMillis = readOwnTime();
    if ((yield replied) === true) return reply.outcome ?? NOT_RUN;
    // Charge the worker's CPU time instead of our own while waiting, which on some systems includes all threads.
    workerMillis += (reply.outcome?.processorMillis ?? 0) - (readOwnTime() - beforeMillis);
    if (reply.outcome === undefined) endSpeculation();
    return reply.outcome;
  }

  /** Returns the candidate's run if it still fails, is small enough and doesn't have too many faults. */
  function attempt(candidate: Candidate, outcome: Outcome | undefined): FailingRun | undefined {
    const failing = runner.run(candidate, outcome);
    if (failing === undefined || (!mayHaveFaults && hasFaults(failing))) return undefined;
    const allowedRun = countFaults(failing.plan) <= maxFaults ? failing : withoutLateFaults(failing);
    return allowedRun && isSmallEnough(allowedRun, candidate) ? allowedRun : undefined;
  }

  /** Reruns without the faults that start after the violation. Returns undefined if more than `maxFaults` remain. */
  function withoutLateFaults({ seed, plan, faultsFired, events, atMicros }: FailingRun): FailingRun | undefined {
    const fewer = { ...plan, faults: faultsFired.filter(({ at }) => at <= atMicros) };
    return countFaults(fewer) <= maxFaults ? runner.run({ seed, plan: fewer, maxEvents: events + 1 }) : undefined;
  }

  function* runStage(startStage: StartStage): Steps<void> {
    const start = { run: smallest, lastSeed };
    const results: (FailingRun | undefined)[] = [];

    /**
     * Yields the candidates that this shrinking stage will try next if it rejects them all, so that workers can run
     * them in advance. It finds them by replaying the results so far into a second generator.
     */
    function* predict(): Generator<Candidate> {
      let seed = start.lastSeed;
      const copy = startStage(start.run, { ...context, newSeed: () => String((seed += 1)) });
      let next = copy.next();
      for (const result of results) next = copy.next(result);
      for (; next.done !== true; next = copy.next()) {
        const candidate = admit(next.value);
        if (candidate !== undefined) yield candidate;
      }
    }

    const stage = startStage(start.run, context);
    const lastEvents = runner.events + maxEvents * strategy.maxShareOfStage;
    let step = stage.next();
    while (step.done !== true && runner.events < lastEvents) {
      const candidate = admit(step.value);
      const failing = candidate && attempt(candidate, yield* askWorkers(candidate, predict));
      if (failing !== undefined) endSpeculation();
      results.push(failing);
      smallest = failing ?? smallest;
      if (isReadable(smallest) && isShortEnough(smallest.events) && strategy.isBetter(smallest, best)) best = smallest;
      const { runs, events } = runner;
      isInterrupted = (yield { smallestEvents: smallest.events, runs, events, maxEvents }) === true;
      isTimedOut = readOwnTime() + workerMillis >= stopAtMillis;
      isOver = isInterrupted || isTimedOut || events >= maxEvents;
      if (isOver) return;
      step = stage.next(failing);
    }
    if (step.done === true) smallest = step.value;
    else if (!isReadable(smallest)) smallest = best;
  }

  function* runRound(round: Round): Steps<void> {
    const stages = round(smallest);
    for (let step = stages.next(); step.done !== true; step = stages.next(smallest)) {
      if (isOver) return;
      yield* runStage(step.value);
      endSpeculation();
    }
  }

  let confirmed: RoundResult & { readonly failure?: Failure } = { run: found, rounds: 0 };
  let unconfirmed: RoundResult[] = [];

  /**
   * Rules out false failures, which can occur because runs get less time to recover during shrinking. Reruns the shrunk
   * runs in `unconfirmed` with the full recovery time, newest first, and keeps the first that still fails. Returns
   * false if the newest one no longer fails.
   */
  function confirmLatest(): boolean {
    const results = unconfirmed.toReversed();
    unconfirmed = [];
    for (const result of results) {
      const shrunk = runner.confirm(result.run);
      if (shrunk === undefined || !isShortEnough(shrunk.violation.eventIndex)) continue;
      confirmed = { ...result, failure: shrunk };
      return result === results[0];
    }
    return results.length === 0;
  }

  for (let rounds = 0; rounds < strategy.rounds.length;) {
    yield* runRound(strategy.rounds[rounds]!);
    rounds = isOver ? strategy.rounds.length : rounds + 1;
    if (rounds === strategy.rounds.length && (isOver || !isShortEnough(smallest.events))) smallest = best;
    const isNew = smallest !== (unconfirmed.at(-1) ?? confirmed).run;
    if (isNew && isShortEnough(smallest.events)) unconfirmed.push({ run: smallest, rounds });
    // A violation that resembles the confirmed one probably persists too, so put off the slow confirmation.
    if (rounds < strategy.rounds.length && failsAlike(smallest, confirmed.run)) continue;
    if (confirmLatest()) continue;
    // The system was just slow to recover, so fall back to the last confirmed result.
    smallest = best = confirmed.run;
    if (runner.waitLonger()) rounds = confirmed.rounds;
  }
  const shrunk = confirmed.failure ?? runner.confirm(found);
  const isAtLimit = isTimedOut || runner.events >= maxEvents;
  const foundIn = {
    events: failure.foundIn?.events ?? failure.violation.eventIndex,
    ...(isAtLimit && { maxEvents }),
    ...(isTimedOut ? { isTimedOut } : {}),
    ...(isInterrupted ? { isInterrupted } : {}),
  };
  return shrunk && { ...shrunk, foundIn };
}

/** Whether two violation messages differ only in their numbers. This guides the search but never decides a verdict. */
function failsAlike(run: FailingRun, other: FailingRun): boolean {
  return run.seen.replaceAll(/\d+/g, '') === other.seen.replaceAll(/\d+/g, '');
}

/** Whether any fault started before the violation. Interventions, such as dropped messages, count as faults. */
function hasFaults({ plan: { interventions = [] }, faultsFired, atMicros }: FailingRun): boolean {
  return interventions.length > 0 || faultsFired.some(({ at }) => at <= atMicros);
}

/** Removes `drawn`, the fault settings that the plan came from, since they no longer match once it is modified. */
function withoutDrawn({ drawn: _drawn, ...plan }: Plan): Plan {
  return plan;
}
