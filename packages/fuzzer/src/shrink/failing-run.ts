/** The runs that the shrinker compares. */
import type { Fault, Micros, Plan, PlannedWork, RunReport, Scenario, TraceLine } from '@barksim/sim-core';

/** A run that may violate the property. */
export interface Candidate {
  readonly seed: string;
  /** Undefined: drawn from the seed. */
  readonly plan: Plan | undefined;
  /** The run counts only if it violates the property within this many events. */
  readonly maxEvents: number;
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
}

/**
 * A stage of the shrinker. Yields candidates, and receives the failing run, or undefined if the candidate does not count.
 * Returns the smallest run.
 */
export type Stage = Generator<Candidate, FailingRun, FailingRun | undefined>;

/** The inputs of a stage, besides the smallest run. */
export interface StageContext {
  readonly scenario: Scenario;
  /** That of the scenario's extension. */
  readonly work: PlannedWork | undefined;
  /** The run that the shrinker started with. */
  readonly found: FailingRun;
  /** Returns the lines of the trace of a run, up to its violation. */
  readonly trace: (run: FailingRun) => readonly TraceLine[];
  /** Returns the plans that the scenario draws for its first seeds. */
  readonly draw: (count: number) => readonly Plan[];
}

export type StartStage = (start: FailingRun, context: StageContext) => Stage;

/** Returns the run with a simpler plan. By default, it may need slightly more events to fail. */
export function changePlan(
  { seed, plan, events }: FailingRun,
  change: Partial<Plan>,
  maxEvents: number = Math.ceil(events * 1.1) + 5,
): Candidate {
  return { seed, plan: { ...plan, ...change }, maxEvents };
}

/** Returns the first candidate that counts, or `start` if none does. */
export function* firstFailing(start: FailingRun, candidates: readonly Candidate[]): Stage {
  for (const candidate of candidates) {
    const failing = yield candidate;
    if (failing !== undefined) return failing;
  }
  return start;
}
