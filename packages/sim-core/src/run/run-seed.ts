/** Runs one seed of a scenario from start to finish and reports the result. */
import { usualEndMicros, WorldSource } from './build-world.ts';
import { maskFaults } from './mask-faults.ts';
import type { FaultController } from '../engine/faults/fault-controller.ts';
import { ImmerRunner } from '../engine/handlers/immer-runner.ts';
import { watchHandlers, withMoment } from '../engine/handlers/moment.ts';
import { runningProcesses, testedBy } from '../engine/report-tested.ts';
import type { SimNode } from '../engine/node/sim-node.ts';
import { RunShortcuts } from '../engine/shortcuts.ts';
import type { Secrets } from '../trace/secrets.ts';
import type { World } from '../engine/world.ts';
import { NO_FAULTS, type Fault } from '../faults/fault.ts';
import { withGuards, withoutGuards } from '../guards/guards.ts';
import type { CodeCoverage } from '../guards/realm.ts';
import type { Network } from '../network/network.ts';
import { nodeKindsOf } from '../contract/node-kind.ts';
import type { Shortcut } from '../contract/runtime-probe.ts';
import type { ReportedViolation, Violation } from '../properties/observer.ts';
import { isRuleOn } from '../properties/rules.ts';
import { increase } from '../properties/tested.ts';
import type { RunOptions, RunReport } from './run.ts';
import { withoutServerRecordings, type Plan, type Scenario } from './scenario.ts';
import type { Micros } from '../values/time.ts';
import type { TraceLine } from '../trace/trace-line.ts';
import {
  ContractError,
  CyclicDataError,
  InvalidValueError,
  ScenarioError,
  UnknownNameError,
  UnreadableStateError,
} from '../validation/contract-error.ts';

/** The property that a handler violates if it throws. */
export const NO_EXCEPTION = 'node/no-exception';

/**
 * Runs one seed. The same scenario, seed and options always produce the same report.
 *
 * Throws ContractError if a program or the scenario misuses the engine, and propagates any error from the scenario
 * itself. Exceptions in handlers are reported as violations of `node/no-exception` instead.
 */
export function runSeed(scenario: Scenario, seed: string, options: RunOptions = {}): RunReport {
  const profiled = seed === NO_FAULTS && isUsualRun(options) ? scenario.learning?.learnInFirstRun(options) : undefined;
  if (profiled !== undefined) return profiled;
  const run = (): EndedRun => runWithShortcuts(new WorldSource(scenario, seed, options), options);
  // Drawing, building and running all need guards. Installing them just once saves about 100 events' worth of time.
  const hasSameGuards = options.strict !== true && nodeKindsOf(scenario).every(({ realm }) => realm === undefined);
  return reportEndedRun(hasSameGuards ? withGuards(run) : run(), options);
}

/** Whether the options only add to the report, and leave the run as the seed alone would make it. */
function isUsualRun({ watchesFields: _watchesFields, ...others }: RunOptions): boolean {
  return Object.values(others).every((value) => value === undefined || value === false) && others.checksEnd !== false;
}

export function reportEndedRun({ source, world, thrown, codeCoverage }: EndedRun, options: RunOptions): RunReport {
  const [violation] = world.results.findings.violations;
  const exception = violation?.title === undefined ? thrown : world.results.findings.errorOf(violation);
  world.results.secrets.maskError(exception);
  const usual = reportRun(source, world, exception);
  const serverRecordings = options.savesServerRecordings === true ? world.serverRecordings.save() : undefined;
  const report = serverRecordings === undefined ? usual : { ...usual, serverRecordings };
  return options.codeCoverage === true ? { ...report, codeCoverage } : report;
}

interface EndedRun {
  readonly source: WorldSource;
  readonly world: World;
  /** The exception that a handler threw, if any. */
  readonly thrown: unknown;
  readonly codeCoverage: CodeCoverage;
}

/**
 * For each scenario, the normally skipped work, such as capturing stack traces, that turned out to be needed (see
 * `shortcuts.ts`). Keyed by name, because the shrinker runs modified copies of a scenario.
 */
const ruledOutShortcuts = new Map<string, Set<Shortcut>>();

/** Runs a seed while skipping optional work, such as stack traces, and reruns it if that work is needed after all. */
function runWithShortcuts(source: WorldSource, options: RunOptions): EndedRun {
  const { trace, peek, strict = false, handlers = 'direct' } = options;
  const isWatched = (trace ?? peek) !== undefined || strict || handlers !== 'direct';
  const { name } = source.scenario;
  const isFirst = !ruledOutShortcuts.has(name);
  if (isFirst) ruledOutShortcuts.set(name, new Set());
  for (;;) {
    const shortcuts = new RunShortcuts(!isFirst && !isWatched, ruledOutShortcuts.get(name));
    try {
      const ended = runToEnd(source, options, shortcuts);
      if (!shortcuts.hasFailed) return ended;
    } catch (error) {
      if (!shortcuts.hasFailed) throw error;
    }
  }
}

function runToEnd(source: WorldSource, options: RunOptions, shortcuts: RunShortcuts): EndedRun {
  const { peek } = options;
  const batches =
    options.trace === undefined ? undefined : new TraceBatches(options.trace, () => world.results.secrets);
  const isTraced = (peek ?? batches) !== undefined;
  const trace = (line: TraceLine): void => {
    peek?.(line, world.results.secrets.mask);
    batches?.add(line);
  };
  const world: World = source.create({ strict: options.strict ?? false, shortcuts, ...(isTraced && { trace }) });
  if (options.handlers === 'immer') world.runThroughImmer(new ImmerRunner(false));
  const counting = options.codeCoverage === true ? world.realms : [];
  for (const realm of counting) realm.startCodeCoverage?.();
  let codeCoverage: CodeCoverage = {};
  let thrown: unknown;
  try {
    thrown = execute(world, () => {
      world.bootAll();
      if (options.maxEvents === undefined) world.runUntil(source.untilMicros);
      else runEvents(world, source.untilMicros, options.maxEvents, options.checksEnd);
      world.finish(options.checksEnd);
    });
  } catch (error) {
    withoutGuards(() => world.results.secrets.maskError(error));
    throw error;
  } finally {
    world.dispose();
    for (const realm of counting) codeCoverage = { ...codeCoverage, ...realm.endCodeCoverage?.() };
    batches?.flush();
  }
  return { source, world, thrown, codeCoverage };
}

/**
 * Runs up to `maxEvents` events. With `checksEnd`, a run that has missed a deadline continues past the limit, to find
 * out whether it recovers.
 */
function runEvents(world: World, untilMicros: Micros, maxEvents: number, checksEnd = true): void {
  while (world.eventCount < maxEvents || (checksEnd && world.overtime.isRunning))
    if (!world.step(untilMicros)) return world.runUntil(untilMicros);
}

/** Runs `body`, which executes events, without real clocks or timers. Returns a handler's exception, if one threw. */
export function execute(world: World, body: () => void): unknown {
  return watchHandlers(world, () => withGuards(() => reportExceptions(world, body), world.strict, world.realms));
}

/**
 * Runs `body`. If a handler throws, records a violation and returns the exception.
 *
 * Other exceptions, such as one from a check, are normally rethrown. But node state may be corrupt after a fault, or
 * after `onlyHarm` has ignored a broken invariant. If that could explain the exception, the run is marked inconclusive.
 */
export function reportExceptions(world: World, body: () => void): unknown {
  try {
    body();
    return undefined;
  } catch (error) {
    const [firstIgnored] = world.results.findings.brokenRules;
    const isAfterFault = world.faults.fired.length > 0;
    const isMisuse = error instanceof ContractError && !(error instanceof InvalidValueError && isAfterFault);
    const isViolation = world.isInHandler && !isMisuse;
    if (!isViolation && firstIgnored !== undefined) {
      world.results.findings.giveUp(
        firstIgnored.rule,
        `the run could not continue after this rule was broken: ${String(error).split('\n', 1)[0]}`,
      );
      return undefined;
    }
    if ((error instanceof UnreadableStateError || error instanceof CyclicDataError) && isAfterFault) {
      world.results.findings.giveUp(
        "a node's data is unreadable after a fault, possibly because a bug damaged it",
        error.message,
      );
      return undefined;
    }
    if (!world.isInHandler || error instanceof ScenarioError) throw error;
    if (isMisuse) {
      error.message = withMoment(world, error.message, error.stack);
      throw error instanceof UnknownNameError ? new ScenarioError(error.message, undefined) : error;
    }
    const node = world.bootingNode >= 0 ? world.bootingNode : world.queue.node;
    const why = world.aliasDetector?.explain(error, node);
    const seen =
      (error instanceof Error ? `${error.name}: ${error.message}` : String(error)) +
      (why === undefined ? '' : ` (${why})`);
    world.results.findings.violation(NO_EXCEPTION, 'every handler returns', seen, [node]);
    return error;
  }
}

const TRACE_BATCH = 256;

/** Forwards trace lines in batches. The callback needs the real globals, and restoring them per line is too slow. */
class TraceBatches {
  readonly #sink: (line: TraceLine) => void;
  readonly #secrets: () => Secrets;
  #lines: TraceLine[] = [];

  constructor(sink: (line: TraceLine) => void, secrets: () => Secrets) {
    this.#sink = sink;
    this.#secrets = secrets;
  }

  add(line: TraceLine): void {
    this.#lines.push(line);
    if (this.#lines.length >= TRACE_BATCH) this.flush();
  }

  flush(): void {
    const lines = this.#secrets().maskAgain(this.#lines);
    this.#lines = [];
    withoutGuards(() => {
      for (const line of lines) this.#sink(line);
    });
  }
}

/** Converts a violation for the report, and redacts any secrets that were discovered after it was recorded. */
export function reportViolation({ nodes, results: { secrets } }: World, violation: Violation): ReportedViolation {
  const { expected, seen, about } = violation;
  const texts = secrets.mask({ expected, seen, ...(about && { about }) });
  return { ...violation, ...texts, nodes: violation.nodes.map((id) => (nodes[id] as SimNode).name) };
}

/** Returns a finished run's plan with every fault pinned to concrete nodes and times, so that it can be replayed. */
export function resolvedPlan(given: Plan, { faults, liveness }: World): Plan {
  const { triggers = [], rounds, ...plan } = withoutServerRecordings(given);
  const phase = liveness === null ? {} : { liveness: liveness.phase };
  const hasAdversary = triggers.length > 0 || rounds !== undefined;
  const drawn = hasAdversary && { drawn: { faults: plan.faults, triggers, ...(rounds && { rounds }) } };
  return { ...plan, faults: [...(faults.faults as Fault[])], ...phase, ...drawn };
}

function networkCoverage({ counts }: Network): [string, number][] {
  const rows: [string, number][] = [
    ['network/lost', counts.lost],
    ['network/cut', counts.cut],
    ['network/duplicated', counts.duplicated],
    ['network/reordered', counts.reordered],
    ['network/to-down-node', counts.toDownNode],
    ['network/lost-in-burst', counts.lostInBurst],
    ['network/corrupted', counts.corrupted],
    ['network/replayed', counts.replayed],
    ['network/queue-full', counts.queueFull],
    ['network/held', counts.blocked],
  ];
  return rows.filter(([, count]) => count > 0);
}

/** Counts faults that did not start (`unfired/<kind>`), and marks kinds that had no effect (`idle/<kind>`). */
function faultCoverage({ faults, fired }: FaultController, coverage: ReadonlyMap<string, number>): [string, number][] {
  const hasFired = new Set(fired);
  const unfired = new Map<string, number>();
  const firedKinds = new Set<string>();
  faults.forEach(({ kind }, position) => (hasFired.has(position) ? firedKinds.add(kind) : increase(unfired, kind)));
  const idle = [...firedKinds].filter((kind) => !coverage.has(`effect/${kind}`));
  return [
    ...[...unfired].map(([kind, count]): [string, number] => [`unfired/${kind}`, count]),
    ...idle.map((kind): [string, number] => [`idle/${kind}`, 1]),
  ];
}

/**
 * Returns the real servers' recorded replies, to save with a failure. If one recording contains a `.env` secret, all
 * are withheld, because redacting it or omitting only some would break the replay.
 */
function reportRecordings(
  world: World,
  plan: Plan,
): Pick<RunReport, 'serverRecordings' | 'recordingsWithCredentials' | 'withheldRecordings'> {
  const withheldRecordings = world.serverRecordings.findPrivateValues(
    (text) => world.results.secrets.texts?.hasPrivateValue(text) === true,
  );
  if (withheldRecordings.length > 0) return { withheldRecordings };
  const serverRecordings = world.serverRecordings.save();
  const recordingsWithCredentials = findCredentials(world, plan);
  return {
    ...(serverRecordings && { serverRecordings }),
    ...(recordingsWithCredentials.length > 0 && { recordingsWithCredentials }),
  };
}

/**
 * Returns the nodes whose recorded server replies contain credentials.
 *
 * A plan with a `sharedSeed` embeds results from other runs, so it can contain credentials too. If only the plan does,
 * returns the nodes involved in the violation.
 */
function findCredentials({ serverRecordings, nodes, results: { secrets, findings } }: World, plan: Plan): string[] {
  const found = serverRecordings.findCredentials(secrets.mask);
  if (found.length > 0 || plan.sharedSeed === undefined) return found;
  const text = JSON.stringify(withoutServerRecordings(plan));
  return secrets.mask(text) === text ? [] : findings.violations[0]!.nodes.map((id) => nodes[id]!.name);
}

function reportRun(source: WorldSource, world: World, exception: unknown): RunReport {
  const { faults } = world;
  const { findings } = world.results;
  const { coverage } = world.results.tally;
  const { violations } = findings;
  const hasFailed = violations.length > 0;
  const { scenario, plan, untilMicros } = source;
  const isCutShort = !hasFailed && (untilMicros < usualEndMicros(scenario, plan) || world.overtime.isPending);
  const tested = testedBy(world, isCutShort && isRuleOn(scenario.disabledRules, 'run/complete'));
  const serverRecordings = hasFailed ? reportRecordings(world, plan) : {};
  const isInconclusive = world.results.findings.inconclusive.length > 0 || Object.keys(tested.skipped).length > 0;
  const verdictWithoutViolation = isInconclusive ? 'inconclusive' : 'pass';
  const runFaults = {
    plan: resolvedPlan(plan, world),
    faultsFired: faults.fired.map((position) => faults.faults[position] as Fault),
  };
  return {
    scenario: scenario.name,
    seed: source.seed,
    bug: source.bug,
    untilMicros,
    verdict: hasFailed ? 'violation' : verdictWithoutViolation,
    violations: violations.map((violation) => reportViolation(world, violation)),
    brokenRules: findings.brokenRules,
    remarks: [...findings.remarks.values()],
    inconclusive: [...new Set(world.results.findings.inconclusive)],
    tested,
    processes: runningProcesses(world.nodes),
    events: world.eventCount,
    extraWork: Math.ceil(world.results.tally.extraWork),
    simulatedMicros: world.nowMicros,
    fingerprint: world.fingerprint.toString(),
    ...(hasFailed && { fingerprintsAt: findings.fingerprints }),
    strict: world.strict,
    coverage: Object.fromEntries([...coverage, ...networkCoverage(world.network), ...faultCoverage(faults, coverage)]),
    ...maskFaults(runFaults, world.results.secrets),
    faultOutcomes: (scenario.declaredFaults?.written ?? []).map((_, position) => faults.outcomeOf(position)),
    affectedCalls: faults.calls.affectedCalls,
    unmatchedInterventions: plan.interventions === undefined ? [] : (world.interventions?.unmatched ?? []),
    exception,
    ...serverRecordings,
    ...(world.serverRecordings.hasDiverged && { hasLeftRecordings: true }),
  };
}
