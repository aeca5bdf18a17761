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

/** A fault makes a run as hard to read as this many events do. */
export const EVENTS_PER_FAULT = 20;

/** A result has at most this many interventions more than the run that was found. A reader must follow each. */
const MAX_ADDED_INTERVENTIONS = 6;

/** A run that may violate the property. */
export interface Candidate {
  readonly seed: string;
  /** Undefined: drawn from the seed. */
  readonly plan: Plan | undefined;
  /** The run counts only if it violates the property within this many events. */
  readonly maxEvents: number;
  /** A limit for `sizeOf`, if the run finds its own faults. Default: none. */
  readonly maxSize?: number;
}

/** A run that violates the property. */
export interface FailingRun {
  readonly seed: string;
  readonly plan: Plan;
  /** The faults that started. */
  readonly faultsFired: readonly Fault[];
  readonly affectedCalls: RunReport['affectedCalls'];
  /** Number of events up to the violation. */
  readonly events: number;
  /** Virtual time of the violation. */
  readonly atMicros: Micros;
  /** The message of the violation. */
  readonly seen: string;
}

/**
 * A stage of the shrinker. Yields candidates, and receives the failing run, or undefined if the candidate does not
 * count. Returns the smallest run.
 *
 * A stage has no side effects, because the shrinker starts it again to predict its candidates. A run may come from
 * another thread, so it shares no objects with its candidate.
 */
export type Stage = Generator<Candidate, FailingRun, FailingRun | undefined>;

/** The inputs of a stage, besides the smallest run. */
export interface StageContext {
  readonly scenario: Scenario;
  /** That of the scenario's extension. */
  readonly work: PlannedWork | undefined;
  /** The run that the shrinker started with. */
  readonly found: FailingRun;
  /** Returns a seed that this search has not tried yet. */
  readonly newSeed: () => string;
  /** Returns the lines of the trace of a run, up to its violation. */
  readonly trace: (run: FailingRun) => readonly TraceLine[];
  /** Returns the plans that the scenario draws for its first seeds. */
  readonly draw: (count: number) => readonly Plan[];
}

export type StartStage = (start: FailingRun, context: StageContext) => Stage;

/** Returns how hard a run of state machines is to read, in events. */
export function sizeOf({ events, plan }: FailingRun): number {
  return events + EVENTS_PER_FAULT * countFaults(plan);
}

/** Whether a failing run is as small as its candidate demands. */
export function isSmallEnough(run: FailingRun, { maxSize = Infinity }: Candidate): boolean {
  return sizeOf(run) <= maxSize;
}

/** Returns how many more interventions a run may get. Negative if it has too many to be a result. */
export function interventionsLeft({ plan }: FailingRun, found: FailingRun): number {
  return MAX_ADDED_INTERVENTIONS + (found.plan.interventions?.length ?? 0) - (plan.interventions?.length ?? 0);
}

/** Returns the run with a simpler plan. By default, it may need slightly more events to fail. */
export function changePlan(
  { seed, plan, events }: FailingRun,
  change: Partial<Plan>,
  maxEvents: number = Math.ceil(events * 1.1) + 5,
): Candidate {
  return { seed, plan: { ...plan, ...change }, maxEvents };
}

/**
 * Yields a list without each of its halves, quarters, …, single items, from the last to the first. `current` returns
 * the list as it is after the removals that have succeeded so far.
 */
export function* withoutParts<Item>(current: () => readonly Item[], firstSize = current().length): Generator<Item[]> {
  for (let size = firstSize; size >= 1; size >>= 1) {
    for (let end = current().length; end > 0; end -= size)
      yield current().filter((_, position) => position < end - size || position >= end);
  }
}

/** Returns the first candidate that counts, or `start` if none does. */
export function* firstFailing(start: FailingRun, candidates: readonly Candidate[]): Stage {
  for (const candidate of candidates) {
    const failing = yield candidate;
    if (failing !== undefined) return failing;
  }
  return start;
}
