/** Runs the shrinker's candidates and decides which ones still reproduce the failure. */
import {
  allowsOvertime,
  failureOf,
  learnAndDraw,
  NO_EXCEPTION,
  originOf,
  replayOptions,
  runSeed,
  titleOf,
  titleOfFinding,
  usualEndMicros,
  withoutServerRecordings,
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
import { isRefusedChange, withGuards } from '@barksim/sim-core/internal';
import { runOrTimeOut, runStoppable } from '../seeds/stoppable.ts';
import type { Candidate, FailingRun } from './failing-run.ts';
import { chooseStrategy, type Strategy } from './strategies.ts';

/** The settings shared by all of the shrinker's runs, as plain data that can be sent to workers. */
export interface CandidateSetup {
  /** The failure that is being shrunk. */
  readonly found: Pick<Failure, 'plan' | 'options' | 'violation'>;
  readonly options: RunOptions;
  /** Caps how long a run waits for the property to hold after its deadline. Undefined means no extra cap. */
  readonly overtimeCapMicros: Micros | undefined;
  /** CPU time limit for each run. */
  readonly limitMillis: number;
}

export interface Outcome {
  /** The failing run, or undefined if the candidate didn't violate the property within its event limit. */
  readonly failing: FailingRun | undefined;
  /** The amount to deduct from the shrinker's budget for this run, in events. */
  readonly events: number;
}

export class CandidateRunner {
  runs = 0;
  /** How much of the shrinker's event budget has been used so far. */
  events = 0;
  readonly #scenario: Scenario;
  readonly #failure: Failure;
  /**
   * Limits on how long a run waits after a missed deadline, shortest first. Runs use the first entry, and `waitLonger`
   * removes it. Once the list is empty, runs wait the full time.
   */
  readonly #overtimeCapsMicros: Micros[];
  /** Maps each rejected seed and plan, as JSON, to the event limit of its run. */
  readonly #rejected = new Map<string, number>();
  readonly #traces = new WeakMap<FailingRun, readonly TraceLine[]>();
  readonly #limitMillis: number;
  #options: RunOptions;

  /** `limitMillis` is the CPU time limit for each run. */
  constructor(scenario: Scenario, failure: Failure, strategy: Strategy, limitMillis: number) {
    this.#limitMillis = limitMillis;
    this.#overtimeCapsMicros = [...strategy.overtimeCapsMicros];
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

  get setup(): CandidateSetup {
    const { plan, options, violation } = this.#failure;
    return {
      found: { plan: withoutServerRecordings(plan), options, violation },
      options: this.#options,
      overtimeCapMicros: this.#overtimeCapsMicros[0],
      limitMillis: this.#limitMillis,
    };
  }

  /**
   * Runs the original failure, and switches to strict mode only if that is needed to reproduce it. Returns undefined if
   * the run finishes without the violation. Internal errors and SeedTimeoutError propagate.
   */
  runOriginal(): FailingRun | undefined {
    const { seed, plan, options } = this.#failure;
    const original = { seed, plan: withoutServerRecordings(plan), maxEvents: Infinity };
    // Prepare outside the time limit, because migrations can take longer than a run is allowed to.
    this.#scenario.prepare?.();
    const attempt = (): FailingRun | undefined => this.#count(runWithinLimit(this.#scenario, this.setup, original));
    const failing = attempt();
    if (failing !== undefined || !options.strict) return failing;
    this.#options = { ...this.#options, strict: true };
    return attempt();
  }

  /**
   * Whether the run only throws because strict mode froze a shared object, such as a module-level constant, during an
   * earlier run. If so, a shrunk run could fail in this thread but pass when it is replayed in a new process.
   */
  dependsOnEarlierRuns({ seed, plan, events }: FailingRun): boolean {
    if (!this.#failure.options.strict || this.#failure.violation.property !== NO_EXCEPTION) return false;
    const plain = { ...this.setup, options: { ...this.#options, strict: false } };
    const candidate = { seed, plan, maxEvents: events + 1 };
    const ended = runStoppable(() => execute(this.#scenario, plain, candidate), this.#limitMillis);
    return ended.end === 'done' && isRefusedChange(ended.result.exception);
  }

  /** Whether the same seed and plan were already rejected, in a run that was allowed at least as many events. */
  isRejected({ seed, plan, maxEvents }: Candidate): boolean {
    return maxEvents <= (this.#rejected.get(JSON.stringify([seed, plan])) ?? -1);
  }

  /** Returns the candidate's run if it reproduces the failure. Pass `known` if a worker has already run it. */
  run(candidate: Candidate, known?: Outcome): FailingRun | undefined {
    if (this.isRejected(candidate)) return undefined;
    const failing = this.#count(known ?? runCandidate(this.#scenario, this.setup, candidate));
    const { seed, plan, maxEvents } = candidate;
    if (failing === undefined) this.#rejected.set(JSON.stringify([seed, plan]), maxEvents);
    return failing;
  }

  /** Makes later runs wait longer for the property to hold. Returns false if they already wait the full time. */
  waitLonger(): boolean {
    return this.#overtimeCapsMicros.shift() !== undefined;
  }

  #count({ failing, events }: Outcome): FailingRun | undefined {
    this.runs += 1;
    this.events += events;
    return failing;
  }

  /** Returns a run's trace up to its violation. Traces are cached, because several stages need the same one. */
  readonly trace = (run: FailingRun): readonly TraceLine[] => {
    const known = this.#traces.get(run);
    if (known !== undefined) return known;
    const lines: TraceLine[] = [];
    const trace = (line: TraceLine): void => {
      if (line.i <= run.events) lines.push(line);
    };
    runSeed(this.#scenario, run.seed, {
      ...this.#options,
      ...optionsFor(this.#scenario, this.#failure, run.plan),
      maxEvents: run.events + 1,
      checksEnd: false,
      trace,
    });
    this.#traces.set(run, lines);
    return lines;
  };

  /** Draws the plans for the first `count` seeds. Returns an empty list if drawing or profiling fails or hangs. */
  readonly draw = (count: number): readonly Plan[] => {
    const drawPlan = (_: unknown, seed: number): Plan => learnAndDraw(this.#scenario, String(seed));
    try {
      return runOrTimeOut(() => Array.from({ length: count }, drawPlan), this.#limitMillis);
    } catch {
      return [];
    }
  };

  /**
   * Reruns a shrunk run without the shrinker's cap on recovery time, and returns undefined if it then passes. Throws
   * SeedTimeoutError if it takes too long.
   */
  confirm({ seed, plan }: FailingRun): Failure | undefined {
    const { untilMicros: _until, ...saved } = replayOptions(this.#failure);
    const options = { ...saved, ...optionsFor(this.#scenario, this.#failure, plan) };
    const report = runOrTimeOut(() => runSeed(this.#scenario, seed, options), this.#limitMillis);
    const [violation] = report.violations;
    if (!isWanted(this.#failure, violation)) return undefined;
    const { eventIndex, atMicros } = violation;
    // A check at the end of the run may have found the violation long after it occurred.
    const untilMicros = Math.min(report.untilMicros, atMicros + 1);
    const shorter =
      untilMicros < report.untilMicros ? runSeed(this.#scenario, seed, { ...options, untilMicros }) : report;
    const failure = failureOf(this.#scenario, shorter.violations[0]?.eventIndex === eventIndex ? shorter : report);
    return { ...failure!, ...originOf(this.#failure) };
  }
}

function runCandidate(scenario: Scenario, setup: CandidateSetup, candidate: Candidate): Outcome {
  try {
    return runWithinLimit(scenario, setup, candidate);
  } catch {
    // The simplification may be invalid for this plan. A persistent internal error will resurface in `confirm`.
    return judge(scenario, setup, candidate, undefined);
  }
}

function runWithinLimit(scenario: Scenario, setup: CandidateSetup, candidate: Candidate): Outcome {
  return runOrTimeOut(() => judge(scenario, setup, candidate, execute(scenario, setup, candidate)), setup.limitMillis);
}

/** Runs a candidate without a time limit. */
export function execute(scenario: Scenario, setup: CandidateSetup, { seed, plan, maxEvents }: Candidate): RunReport {
  // The budget is based on the original run, so let that run finish, just as a passing candidate would.
  const endsAtFocus = maxEvents < Infinity;
  const options = { ...setup.options, maxEvents, endsAtFocus, ...optionsFor(scenario, setup.found, plan) };
  // A plan drawn specifically to cause harm is much more likely to do so than the seed's regular plan.
  if (plan === undefined && options.onlyHarm === true)
    options.plan = withGuards(() => learnAndDraw(scenario, seed, options));
  const capped = withOvertimeCap(scenario, setup.found.violation, setup.overtimeCapMicros);
  return runSeed(capped, seed, options);
}

/** Decides whether a run reproduces the failure. `report` is undefined if the run threw or timed out. */
export function judge(
  scenario: Scenario,
  { found }: CandidateSetup,
  { seed, maxEvents }: Candidate,
  report: RunReport | undefined,
): Outcome {
  const events = chooseStrategy(scenario, found.plan).costOf(report, maxEvents);
  const violation = report?.violations[0];
  // A run that was stopped early may violate properties that must only hold at its end.
  if (!isWanted(found, violation) || violation.eventIndex >= maxEvents) return { failing: undefined, events };
  const { faultsFired, affectedCalls } = report!;
  const { eventIndex, atMicros, seen } = violation;
  const plan = simplestPlan(report!);
  return { failing: { seed, plan, faultsFired, affectedCalls, events: eventIndex, atMicros, seen }, events };
}

function isWanted(
  found: CandidateSetup['found'],
  violation: ReportedViolation | undefined,
): violation is ReportedViolation {
  return violation !== undefined && titleOf(violation) === titleOf(found.violation);
}

function optionsFor(
  scenario: Scenario,
  found: CandidateSetup['found'],
  plan: Plan | undefined,
): Pick<RunOptions, 'plan' | 'untilMicros'> {
  const { untilMicros } = found.options;
  // With overtime, each plan determines its own end time.
  if (allowsOvertime(scenario, found.plan, untilMicros)) return plan === undefined ? {} : { plan };
  if (plan === undefined) return { untilMicros };
  // The failure may depend on the extra time from `--until`.
  const addedMicros = Math.max(0, untilMicros - usualEndMicros(scenario, found.plan));
  const endMicros = (scenario.earliestEndMicros?.(plan) ?? Infinity) + addedMicros;
  return { plan, untilMicros: Math.min(untilMicros, endMicros) };
}

/** Caps how long a run waits for recovery before it reports `violation`. That wait often dominates run time. */
function withOvertimeCap(scenario: Scenario, violation: ReportedViolation, maxMicros: Micros | undefined): Scenario {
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

/**
 * Caps the deadline's grace period at `maxMicros`, and makes the run stop as soon as `violation` is reported. Deadlines
 * that are unrelated to `violation` are returned unchanged.
 */
function withLimit(deadline: Deadline, violation: ReportedViolation, maxMicros: Micros): Deadline {
  const { property, gracePeriod, asFinding } = deadline;
  if (gracePeriod === undefined || ![property, asFinding?.rule].includes(violation.property)) return deadline;
  const limited = {
    ...deadline,
    gracePeriod: { ...gracePeriod, limitMicros: Math.min(gracePeriod.limitMicros, maxMicros) },
  };
  if (asFinding === undefined) return limited;
  const describe: typeof asFinding.describe = (view) => {
    const found = asFinding.describe(view);
    if (found === undefined) return undefined;
    const isSameFinding = titleOfFinding({ ...found, rule: asFinding.rule }) === titleOf(violation);
    return isSameFinding || property === violation.property ? { ...found, endsRun: 'immediately' } : found;
  };
  return { ...limited, asFinding: { ...asFinding, describe } };
}

/** Makes the end-of-run checks wait at most `maxMicros` to report the problem with this title, then stop the run. */
function withDueTime(endRules: EndRules, title: string, maxMicros: Micros): EndRules {
  const shorten = (found: Suspicion): Suspicion => ({
    ...found,
    dueMicros: Math.min(found.dueMicros, endRules.atMicros + maxMicros),
    endsRun: 'immediately',
  });
  return {
    ...endRules,
    suspect: (view) => endRules.suspect(view).map((each) => (titleOfFinding(each) === title ? shorten(each) : each)),
  };
}

/**
 * Returns the plan without the `interventions` whose target message, timer or operation never occurred. Also clears
 * `liveness.core`, so that each run chooses again which nodes to heal.
 */
function simplestPlan({ plan, unmatchedInterventions }: RunReport): Plan {
  const { liveness, interventions = [], ...others } = plan;
  const matched = interventions.filter(({ on }) => !unmatchedInterventions.includes(on));
  return {
    ...others,
    ...(liveness === undefined ? {} : { liveness: { ...liveness, core: null } }),
    ...(matched.length === 0 ? {} : { interventions: matched }),
  };
}
