/** Runs the candidates of the shrinker, and decides which of them count. */
import {
  allowsOvertime,
  failureOf,
  LAST_EVENTS_KEPT,
  learnAndDraw,
  originOf,
  replayOptions,
  runSeed,
  titleOf,
  titleOfFinding,
  usualEndMicros,
  withoutTapes,
  type Deadline,
  type EndRules,
  type Failure,
  type Micros,
  type Plan,
  type ReportedViolation,
  type RunOptions,
  type RunReport,
  type Scenario,
  type Suspicion,
  type TraceLine,
} from '@barksim/sim-core';
import { runStoppable, type Stoppable } from '../seeds/stoppable.ts';
import { SeedTimeoutError } from '../seeds/time-limit.ts';
import type { Candidate, FailingRun } from './failing-run.ts';
import type { Strategy } from './strategies.ts';

export class CandidateRunner {
  runs = 0;
  /** The cost of all candidates, in events. */
  events = 0;
  readonly #scenario: Scenario;
  readonly #failure: Failure;
  readonly #strategy: Strategy;
  /** The first one applies. If there is none, the property has its full patience. */
  readonly #patiencesMicros: Micros[];
  /** The candidates that have not counted, as JSON. */
  readonly #rejected = new Set<string>();
  readonly #limitMillis: number;
  #options: RunOptions;

  /** `limitMillis` is the processor time for one run. */
  constructor(scenario: Scenario, failure: Failure, strategy: Strategy, limitMillis: number) {
    this.#limitMillis = limitMillis;
    this.#strategy = strategy;
    this.#patiencesMicros = [...strategy.patiencesMicros];
    this.#scenario = scenario;
    this.#failure = failure;
    const { plan, untilMicros: _until, ...options } = replayOptions(failure);
    this.#options = {
      ...options,
      strict: false,
      liveness: plan?.liveness !== undefined,
      onlyHarm: plan?.onlyHarm === true,
    };
  }

  /**
   * Runs the failure as it was found. The other runs are strict only if it does not occur otherwise.
   * Returns undefined only if the run has ended without the violation. Throws the errors of the harness, and
   * SeedTimeoutError.
   */
  runOriginal(): FailingRun | undefined {
    const { seed, plan, options } = this.#failure;
    const original = { seed, plan: withoutTapes(plan), maxEvents: Infinity };
    // A migration may take longer than the limit of a run.
    this.#scenario.prepare?.();
    const execute = (): FailingRun | undefined => {
      const ended = this.#runWithinLimit(original);
      if (ended.end !== 'done') throw new SeedTimeoutError(ended.message);
      return this.#judge(original, ended.result);
    };
    const failing = execute();
    if (failing !== undefined || !options.strict) return failing;
    this.#options = { ...this.#options, strict: true };
    return execute();
  }

  /** Returns undefined if the run does not violate the property, or not within its maximum number of events. */
  run(candidate: Candidate): FailingRun | undefined {
    if (!this.#strategy.skipsRepeats) return this.#execute(candidate);
    const key = JSON.stringify([candidate.seed, candidate.plan]);
    const failing = this.#rejected.has(key) ? undefined : this.#execute(candidate);
    if (failing === undefined) this.#rejected.add(key);
    return failing;
  }

  /** Gives the property more patience in later runs. Returns false if it already has all of it. */
  waitLonger(): boolean {
    return this.#patiencesMicros.shift() !== undefined;
  }

  #execute(candidate: Candidate): FailingRun | undefined {
    let ended: Stoppable<RunReport> | undefined;
    try {
      ended = this.#runWithinLimit(candidate);
    } catch {
      // A simplification may not suit the plan. A lasting error of the harness is thrown by `confirm`.
    }
    return this.#judge(candidate, ended?.end === 'done' ? ended.result : undefined);
  }

  /** Counts a run, and returns it if it violates the property. */
  #judge({ seed, maxEvents }: Candidate, report: RunReport | undefined): FailingRun | undefined {
    this.runs += 1;
    this.events += this.#strategy.costOf(report, maxEvents);
    const violation = report?.violations[0];
    // A run that was stopped early may violate properties that must only hold at its end.
    if (!this.#isWanted(violation) || violation.eventIndex >= maxEvents) return undefined;
    const { faultsFired, affectedCalls } = report as RunReport;
    const { eventIndex: events, atMicros, seen } = violation;
    return { seed, plan: simplestPlan(report as RunReport), faultsFired, affectedCalls, events, atMicros, seen };
  }

  #isWanted(violation: ReportedViolation | undefined): violation is ReportedViolation {
    return violation !== undefined && titleOf(violation) === titleOf(this.#failure.violation);
  }

  /** Returns the trace of a run up to its violation. */
  readonly trace = ({ seed, plan, events }: FailingRun): readonly TraceLine[] => {
    const lines: TraceLine[] = [];
    runSeed(this.#scenario, seed, { ...this.#options, ...this.#optionsFor(plan), trace: (line) => lines.push(line) });
    return lines.filter(({ i }) => i <= events);
  };

  /** Returns no plans if the scenario cannot draw any. The first one needs a rehearsal, which may fail or hang. */
  readonly draw = (count: number): readonly Plan[] => {
    const drawPlan = (_: unknown, seed: number): Plan => learnAndDraw(this.#scenario, String(seed));
    try {
      const ended = runStoppable(() => Array.from({ length: count }, drawPlan), this.#limitMillis);
      return ended.end === 'done' ? ended.result : [];
    } catch {
      return [];
    }
  };

  /**
   * Runs with the full patience of the property. Returns undefined if the run then does not violate it. Throws
   * SeedTimeoutError.
   */
  confirm({ seed, plan }: FailingRun): Failure | undefined {
    const { untilMicros: _until, ...saved } = replayOptions(this.#failure);
    const options = { ...saved, ...this.#optionsFor(plan), lastEvents: LAST_EVENTS_KEPT };
    const ended = runStoppable(() => runSeed(this.#scenario, seed, options), this.#limitMillis);
    if (ended.end !== 'done') throw new SeedTimeoutError(ended.message);
    const report = ended.result;
    const [violation] = report.violations;
    if (!this.#isWanted(violation)) return undefined;
    const { eventIndex, atMicros } = violation;
    // A check at the end of the run may have found the violation long after it occurred.
    const untilMicros = Math.min(report.untilMicros, atMicros + 1);
    const shorter =
      untilMicros === report.untilMicros ? report : runSeed(this.#scenario, seed, { ...options, untilMicros });
    const isSame = shorter.violations[0]?.eventIndex === eventIndex;
    const failure = failureOf(this.#scenario, isSame ? shorter : report) as Failure;
    return { ...failure, ...originOf(this.#failure) };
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

  #runWithinLimit({ seed, plan, maxEvents }: Candidate): Stoppable<RunReport> {
    const options = { ...this.#options, maxEvents, ...this.#optionsFor(plan) };
    const scenario = withPatience(this.#scenario, this.#failure.violation, this.#patiencesMicros[0]);
    return runStoppable(() => runSeed(scenario, seed, options), this.#limitMillis);
  }
}

/** Returns the scenario with a limit on the overtime of one property. Overtime often takes longer than the run itself. */
function withPatience(scenario: Scenario, violation: ReportedViolation, maxMicros: Micros | undefined): Scenario {
  if (maxMicros === undefined) return scenario;
  return {
    ...scenario,
    build(plan, bug) {
      const spec = scenario.build(plan, bug);
      const deadlines = (spec.deadlines ?? []).map((deadline) => withLimit(deadline, violation, maxMicros));
      const endRules = spec.endRules && withDueTime(spec.endRules, titleOf(violation), maxMicros);
      return { ...spec, deadlines, ...(endRules && { endRules }) };
    },
  };
}

/** Shortens the patience of a deadline that can report the violation. The run ends with it. */
function withLimit(deadline: Deadline, violation: ReportedViolation, maxMicros: Micros): Deadline {
  const { property, patience, asFinding } = deadline;
  if (patience === undefined || ![property, asFinding?.rule].includes(violation.property)) return deadline;
  const limited = { ...deadline, patience: { ...patience, limitMicros: Math.min(patience.limitMicros, maxMicros) } };
  if (asFinding === undefined) return limited;
  const describe: typeof asFinding.describe = (view) => {
    const found = asFinding.describe(view);
    const isOther = found && titleOfFinding({ ...found, rule: asFinding.rule }) !== titleOf(violation);
    return found === undefined || (isOther && property !== violation.property)
      ? found
      : { ...found, endsRun: 'at once' };
  };
  return { ...limited, asFinding: { ...asFinding, describe } };
}

/** The run ends with the finding, because other checks would go on with their full patience. */
function withDueTime(endRules: EndRules, title: string, maxMicros: Micros): EndRules {
  const shorten = (found: Suspicion): Suspicion => ({
    ...found,
    dueMicros: Math.min(found.dueMicros, endRules.atMicros + maxMicros),
    endsRun: 'at once',
  });
  return {
    ...endRules,
    suspect: (view) => endRules.suspect(view).map((each) => (titleOfFinding(each) === title ? shorten(each) : each)),
  };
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
