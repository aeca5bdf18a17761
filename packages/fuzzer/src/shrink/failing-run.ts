/** The runs that the shrinker compares. */
import {
  countFaults,
  type Fault,
  type Micros,
  type Plan,
  type PlannedWork,
  type RunReport,
  type Scenario,
  type TraceLine,
} from '@barksim/sim-core';

/** When comparing run sizes, one fault weighs as much as this many events. */
export const EVENTS_PER_FAULT = 20;

/**
 * How many interventions, such as dropping one specific message, shrinking may add to a plan. Each one makes the report
 * harder to follow.
 */
const MAX_ADDED_INTERVENTIONS = 6;

/** A shrinking stage that searches blindly gives up after this many rejected candidates in a row. */
export const MAX_MISSES = 150;

/** A pass must shrink the run below this fraction of its size to justify another pass. */
const WORTHWHILE_SHARE = 0.9;

/** A simplified run for the shrinker to try, which may or may not reproduce the failure. */
export interface Candidate {
  readonly seed: string;
  /** The plan to run, or undefined to draw it from the seed. */
  readonly plan: Plan | undefined;
  /** The candidate is accepted only if it violates the property within this many events. */
  readonly maxEvents: number;
  /** The candidate is accepted only if `sizeOf` its run is at most this. Default: no limit. */
  readonly maxSize?: number;
}

/** A run that reproduces the failure being shrunk. */
export interface FailingRun {
  readonly seed: string;
  readonly plan: Plan;
  readonly faultsFired: readonly Fault[];
  readonly affectedCalls: RunReport['affectedCalls'];
  /** Number of events up to the violation. */
  readonly events: number;
  /** Virtual time of the violation. */
  readonly atMicros: Micros;
  /** The violation's message. */
  readonly seen: string;
}

/**
 * One stage of the shrinker. It yields candidates, receives each one's failing run (or undefined if it was rejected),
 * and returns the smallest run.
 *
 * Stages must be free of side effects, because the shrinker replays them to predict upcoming candidates. A run may come
 * from another thread, so don't assume that it shares any objects with its candidate.
 */
export type Stage = Generator<Candidate, FailingRun, FailingRun | undefined>;

/** The inputs that every stage receives along with the smallest run so far. */
export interface StageContext {
  readonly scenario: Scenario;
  /** Reads and edits the workload steps in a plan. Undefined if the scenario has no such steps. */
  readonly work: PlannedWork | undefined;
  /** The run that the shrinker started with. */
  readonly found: FailingRun;
  /** Returns a seed that this search has not tried yet. */
  readonly newSeed: () => string;
  /** Returns a run's trace up to its violation. */
  readonly trace: (run: FailingRun) => readonly TraceLine[];
  /** Returns the plans that the scenario draws for its first seeds. */
  readonly draw: (count: number) => readonly Plan[];
}

export type StartStage = (start: FailingRun, context: StageContext) => Stage;

/** Returns the size that shrinking minimizes for state machines: the event count, plus a penalty for each fault. */
export function sizeOf({ events, plan }: FailingRun): number {
  return events + EVENTS_PER_FAULT * countFaults(plan);
}

/** Whether a pass has gained enough to be worth repeating. */
export function isMuchSmaller(run: FailingRun, before: FailingRun): boolean {
  return sizeOf(run) < WORTHWHILE_SHARE * sizeOf(before);
}

export function isSmallEnough(run: FailingRun, { maxSize = Infinity }: Candidate): boolean {
  return sizeOf(run) <= maxSize;
}

/** Returns how many more interventions the shrinker may add. Negative if the run is over the limit. */
export function interventionsLeft({ plan }: FailingRun, found: FailingRun): number {
  return MAX_ADDED_INTERVENTIONS + (found.plan.interventions?.length ?? 0) - (plan.interventions?.length ?? 0);
}

/** Creates a candidate by changing a run's plan. By default, it is allowed slightly more events than the run. */
export function changePlan(
  { seed, plan, events }: FailingRun,
  change: Partial<Plan>,
  maxEvents: number = Math.ceil(events * 1.1) + 5,
): Candidate {
  return { seed, plan: { ...plan, ...change }, maxEvents };
}

/**
 * Yields copies of a list with one chunk removed, working backward and halving the chunk size after each pass.
 * `current` must return the list with all successful removals applied.
 */
export function* withoutParts<Item>(current: () => readonly Item[], firstSize = current().length): Generator<Item[]> {
  for (let size = firstSize; size >= 1; size >>= 1) {
    for (let end = current().length; end > 0; end -= size)
      yield current().filter((_, position) => position < end - size || position >= end);
  }
}

/** Returns the run of the first accepted candidate, or `start` if all are rejected. */
export function* firstFailing(start: FailingRun, candidates: readonly Candidate[]): Stage {
  for (const candidate of candidates) {
    const failing = yield candidate;
    if (failing !== undefined) return failing;
  }
  return start;
}
