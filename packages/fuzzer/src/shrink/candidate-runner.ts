/** Runs the candidates of the shrinker, and decides which of them count. */
import {
  allowsOvertime,
  failureOf,
  LAST_EVENTS_KEPT,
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
import { examineFailure, firstRunOf } from '../seeds/examine-failure.ts';
import { runStoppable, type Stoppable } from '../seeds/stoppable.ts';
import { SeedTimeoutError } from '../seeds/time-limit.ts';
import type { Candidate, FailingRun } from './failing-run.ts';
import { chooseStrategy, type Strategy } from './strategies.ts';

/** Everything that a candidate's outcome depends on, besides the scenario. Plain data, for worker threads. */
export interface CandidateSetup {
  /** The failure that is being shrunk. */
  readonly found: Pick<Failure, 'plan' | 'options' | 'violation'>;
  readonly options: RunOptions;
  /** How long a run waits for the property to hold. Undefined: as long as usual. */
  readonly patienceMicros: Micros | undefined;
  /** The processor time for one run. */
  readonly limitMillis: number;
}

export interface Outcome {
  /** Undefined if the run does not violate the property, or not within its maximum number of events. */
  readonly failing: FailingRun | undefined;
  /** The part of the budget that the run has used. */
  readonly events: number;
}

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
  readonly #traces = new WeakMap<FailingRun, readonly TraceLine[]>();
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

  get setup(): CandidateSetup {
    const { plan, options, violation } = this.#failure;
    return {
      found: { plan: withoutServerRecordings(plan), options, violation },
      options: this.#options,
      patienceMicros: this.#patiencesMicros[0],
      limitMillis: this.#limitMillis,
    };
  }

  /**
   * Runs the failure as it was found. The other runs are strict only if it does not occur otherwise.
   * Returns undefined only if the run has ended without the violation. Throws the errors of the harness, and
   * SeedTimeoutError.
   */
  runOriginal(): FailingRun | undefined {
    const { seed, plan, options } = this.#failure;
    const original = { seed, plan: withoutServerRecordings(plan), maxEvents: Infinity };
    // A migration may take longer than the limit of a run.
    this.#scenario.prepare?.();
    const attempt = (): FailingRun | undefined => {
      const ended = runWithinLimit(this.#scenario, this.setup, original);
      if (ended.end !== 'done') throw new SeedTimeoutError(ended.message);
      return this.#count(judge(this.#scenario, this.setup, original, ended.result));
    };
    const failing = attempt();
    if (failing !== undefined || !options.strict) return failing;
    this.#options = { ...this.#options, strict: true };
    return attempt();
  }

  /**
   * Whether the run changes an object that an earlier strict run has left frozen, such as a module's constant. Smaller
   * runs would then fail in this thread, but not in a replay.
   */
  dependsOnEarlierRuns({ seed, plan, events }: FailingRun): boolean {
    if (!this.#failure.options.strict || this.#failure.violation.property !== NO_EXCEPTION) return false;
    const plain = { ...this.setup, options: { ...this.#options, strict: false } };
    const ended = runWithinLimit(this.#scenario, plain, { seed, plan, maxEvents: events + 1 });
    return ended.end === 'done' && isRefusedChange(ended.result.exception);
  }

  /** Whether the candidate is skipped, because the same seed and plan have not counted before. */
  isRejected({ seed, plan }: Candidate): boolean {
    return this.#strategy.skipsRepeats && this.#rejected.has(JSON.stringify([seed, plan]));
  }

  /** Returns the run if it counts. `known` is its outcome, if a worker has run it already. */
  run(candidate: Candidate, known?: Outcome): FailingRun | undefined {
    if (this.isRejected(candidate)) return undefined;
    const failing = this.#count(known ?? runCandidate(this.#scenario, this.setup, candidate));
    if (failing === undefined && this.#strategy.skipsRepeats)
      this.#rejected.add(JSON.stringify([candidate.seed, candidate.plan]));
    return failing;
  }

  /** Gives the property more patience in later runs. Returns false if it already has all of it. */
  waitLonger(): boolean {
    return this.#patiencesMicros.shift() !== undefined;
  }

  #count({ failing, events }: Outcome): FailingRun | undefined {
    this.runs += 1;
    this.events += events;
    return failing;
  }

  /** Returns the trace of a run up to its violation. Several stages ask for the same one. */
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

  /** Returns no plans if the scenario cannot draw any. The first one needs a profiling run, which may fail or hang. */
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
    const options = { ...saved, ...optionsFor(this.#scenario, this.#failure, plan) };
    const ended = runStoppable(() => runSeed(this.#scenario, seed, options), this.#limitMillis);
    if (ended.end !== 'done') throw new SeedTimeoutError(ended.message);
    const report = ended.result;
    const [violation] = report.violations;
    if (!isWanted(this.#failure, violation)) return undefined;
    const { eventIndex, atMicros } = violation;
    // A check at the end of the run may have found the violation long after it occurred.
    const untilMicros = Math.min(report.untilMicros, atMicros + 1);
    const traced = { ...options, untilMicros, lastEvents: LAST_EVENTS_KEPT };
    const shorter = untilMicros < report.untilMicros ? runSeed(this.#scenario, seed, traced) : undefined;
    const failure =
      shorter?.violations[0]?.eventIndex === eventIndex
        ? failureOf(this.#scenario, shorter)
        : examineFailure(this.#scenario, seed, options, firstRunOf(this.#scenario, report, options, violation)).failure;
    return failure && { ...failure, ...originOf(this.#failure) };
  }
}

function runCandidate(scenario: Scenario, setup: CandidateSetup, candidate: Candidate): Outcome {
  try {
    const ended = runWithinLimit(scenario, setup, candidate);
    return judge(scenario, setup, candidate, ended.end === 'done' ? ended.result : undefined);
  } catch {
    // A simplification may not suit the plan. A lasting error of the harness is thrown by `confirm`.
    return judge(scenario, setup, candidate, undefined);
  }
}

function runWithinLimit(scenario: Scenario, setup: CandidateSetup, candidate: Candidate): Stoppable<RunReport> {
  return runStoppable(() => execute(scenario, setup, candidate), setup.limitMillis);
}

/** Runs a candidate without a time limit. */
export function execute(scenario: Scenario, setup: CandidateSetup, { seed, plan, maxEvents }: Candidate): RunReport {
  // The original run sets the budget, so it runs to its end, like every candidate that passes.
  const endsAtFocus = maxEvents < Infinity;
  const options = { ...setup.options, maxEvents, endsAtFocus, ...optionsFor(scenario, setup.found, plan) };
  // Plans that are drawn for harm reach it much more often than the seeds' own ones.
  if (plan === undefined && options.onlyHarm === true)
    options.plan = withGuards(() => learnAndDraw(scenario, seed, options));
  const impatient = withPatience(scenario, setup.found.violation, setup.patienceMicros);
  return runSeed(impatient, seed, options);
}

/** `report` is undefined if the run has not ended properly. */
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
  // Each plan then has an end of its own.
  if (allowsOvertime(scenario, found.plan, untilMicros)) return plan === undefined ? {} : { plan };
  if (plan === undefined) return { untilMicros };
  // The failure may need the time that `--until` has added.
  const addedMicros = Math.max(0, untilMicros - usualEndMicros(scenario, found.plan));
  const endMicros = (scenario.earliestEndMicros?.(plan) ?? Infinity) + addedMicros;
  return { plan, untilMicros: Math.min(untilMicros, endMicros) };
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
