/** Runs the candidates of the shrinker, and decides which of them count. */
import {
  allowsOvertime,
  failureOf,
  LAST_EVENTS_KEPT,
  originOf,
  replayOptions,
  runSeed,
  usualEndMicros,
  type Failure,
  type Plan,
  type ReportedViolation,
  type RunOptions,
  type RunReport,
  type Scenario,
  type TraceLine,
  withoutTapes,
} from '@barksim/sim-core/internal';
import { runStoppable } from '../seeds/stoppable.ts';
import type { Candidate, FailingRun } from './failing-run.ts';

/** To draw a plan and to build its world takes about as long as this many events. */
const EVENTS_PER_RUN = 1_000;
/** Wall-clock limit for infinite loops. Other runs are much shorter, so that the result does not depend on the machine. */
const RUN_LIMIT_MILLIS = 60_000;

export class CandidateRunner {
  runs = 0;
  /** Number of events of all runs, including `EVENTS_PER_RUN` for each. */
  events = 0;
  readonly #scenario: Scenario;
  readonly #failure: Failure;
  #options: RunOptions;

  constructor(scenario: Scenario, failure: Failure) {
    this.#scenario = scenario;
    this.#failure = failure;
    const { plan, untilMicros: _until, ...options } = replayOptions(failure);
    this.#options = { ...options, strict: false, liveness: plan?.liveness !== undefined };
  }

  /** Runs the failure as it was found. The other runs are strict only if it does not occur otherwise. */
  runOriginal(): FailingRun | undefined {
    const { seed, plan, options } = this.#failure;
    const original = { seed, plan: withoutTapes(plan), maxEvents: Infinity };
    const failing = this.run(original);
    if (failing !== undefined || !options.strict) return failing;
    this.#options = { ...this.#options, strict: true };
    return this.run(original);
  }

  /** Returns undefined if the run does not violate the property, or not within its maximum number of events. */
  run({ seed, plan, maxEvents }: Candidate): FailingRun | undefined {
    const report = this.#runSafely(seed, { ...this.#options, maxEvents, ...this.#optionsFor(plan) });
    this.runs += 1;
    // Only a run that is likely to count has more events than this: it is in overtime.
    this.events += Math.min(report?.events ?? 0, maxEvents) + EVENTS_PER_RUN;
    const violation = report?.violations[0];
    // A run that was stopped early may violate properties that must only hold at its end.
    if (violation?.property !== this.#failure.violation.property || violation.eventIndex >= maxEvents) return undefined;
    const { faultsFired } = report as RunReport;
    const { eventIndex: events, atMicros } = violation;
    return { seed, plan: simplestPlan(report as RunReport), faultsFired, events, atMicros };
  }

  /** Returns the trace of a run up to its violation. */
  readonly trace = ({ seed, plan, events }: FailingRun): readonly TraceLine[] => {
    const lines: TraceLine[] = [];
    runSeed(this.#scenario, seed, { ...this.#options, ...this.#optionsFor(plan), trace: (line) => lines.push(line) });
    return lines.filter(({ i }) => i <= events);
  };

  failureOf({ seed, plan }: FailingRun): Failure {
    const { untilMicros: _until, ...recorded } = replayOptions(this.#failure);
    const options = { ...recorded, ...this.#optionsFor(plan), lastEvents: LAST_EVENTS_KEPT };
    const report = runSeed(this.#scenario, seed, options);
    const [{ eventIndex, atMicros }] = report.violations as [ReportedViolation];
    // A check at the end of the run may have found the violation long after it occurred.
    const untilMicros = Math.min(report.untilMicros, atMicros + 1);
    const shorter = runSeed(this.#scenario, seed, { ...options, untilMicros });
    const isSame = shorter.violations[0]?.eventIndex === eventIndex;
    const failure = failureOf(this.#scenario, isSame ? shorter : report) as Failure;
    return { ...failure, foundIn: { events: this.#failure.events }, ...originOf(this.#failure) };
  }

  #optionsFor(plan: Plan | undefined): Pick<RunOptions, 'plan' | 'untilMicros'> {
    const { untilMicros } = this.#failure.options;
    // Each plan then has an end of its own.
    if (allowsOvertime(this.#scenario, this.#failure.plan, untilMicros)) return plan === undefined ? {} : { plan };
    if (plan === undefined) return { untilMicros };
    // The failure may need the time that `--until` has added.
    const addedMicros = Math.max(0, untilMicros - usualEndMicros(this.#scenario, this.#failure.plan));
    const endMicros = (this.#scenario.earliestEndMicros?.(plan) ?? Infinity) + addedMicros;
    return { plan, untilMicros: Math.min(untilMicros, endMicros) };
  }

  /** Returns undefined if the scenario does not accept the plan, or if the run does not end. */
  #runSafely(seed: string, options: RunOptions): RunReport | undefined {
    try {
      const ended = runStoppable(() => runSeed(this.#scenario, seed, options), RUN_LIMIT_MILLIS);
      if (ended.end === 'done') return ended.result;
      // Handlers of Ctrl-C are not called while a run can be stopped.
      if (ended.end === 'interrupted') process.kill(process.pid, 'SIGINT');
    } catch {
      // A simplification may not suit the plan.
    }
    return undefined;
  }
}

/** Returns the plan without interventions that had no effect. The core of a liveness phase is chosen again in each run. */
function simplestPlan({ plan, unmatchedInterventions }: RunReport): Plan {
  const { liveness, interventions = [], ...others } = plan;
  const matched = interventions.filter(({ on }) => !unmatchedInterventions.includes(on));
  return {
    ...others,
    ...(liveness === undefined ? {} : { liveness: { ...liveness, core: null } }),
    ...(matched.length === 0 ? {} : { interventions: matched }),
  };
}
