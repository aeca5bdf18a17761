/** The runs that may still show a saved failure's bug after a change to the program or to barksim. */
import {
  replayOptions,
  SeededStreams,
  usualEndMicros,
  withoutServerRecordings,
  type Failure,
  type Fault,
  type Micros,
  type RandomStream,
  type RunOptions,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import { moveFaults, timesOf, withGuards } from '@barksim/sim-core/internal';
import { hasCostlyRuns } from '../seeds/seed-sequence.ts';

export interface SimilarRun {
  readonly seed: string;
  readonly options: RunOptions;
}

/** The limits on all short runs together. */
const BUDGETS = { cheap: { events: 1_000_000, runs: 500 }, costly: { events: 20_000, runs: 40 } };
/** The number of short runs to try even if they take more events than the budget allows. */
const MIN_SHORT_RUNS = 20;
/** Each run picks one of these limits, in percent, on how much the gaps between its fault times grow or shrink. */
const SPREADS = [3, 30];
/** How much longer than the saved run the short runs last, in turn. Most violations come at about the same time. */
const LENGTHS = [1.05, 1.05, 1.05, 1.05, 1.5];

/**
 * Yields the full runs, and then short runs until the budget is used up. Pass each run's report to `next`. A short run
 * has a new seed, moved faults or both, and ends soon after the saved run does.
 *
 * Only violations of the same property count, since the shrinker's changes (dropped messages, for example) can break
 * other properties, such as progress, in a longer run.
 */
export function* similarRuns(scenario: Scenario, failure: Failure): Generator<SimilarRun, void, RunReport> {
  const full = fullRuns(scenario, failure);
  if (full[0] === undefined) return;
  yield* full;
  const { options } = full[0];
  const { faults } = failure.plan;
  const savedEnd = failure.options.untilMicros;
  const range = movableRange(scenario, failure);
  const random = new SeededStreams(failure.fingerprint).stream('similar-runs');
  const budget = BUDGETS[hasCostlyRuns(scenario) ? 'costly' : 'cheap'];
  let newSeed = Number.parseInt(failure.fingerprint.slice(0, 8), 16);
  let events = 0;
  for (let turn = 0; turn < (events < budget.events ? budget.runs : MIN_SHORT_RUNS); turn += 1) {
    const moves = range !== undefined && turn % 2 === 1;
    const times = moves ? drawTimes(faults, range, random) : new Map<Micros, Micros>();
    const [before, after] = [...times].findLast(([time]) => time < savedEnd) ?? [0, 0];
    const endMicros = Math.ceil(savedEnd * LENGTHS[turn % LENGTHS.length]!) + Math.max(0, after - before);
    const untilMicros = Math.min(endMicros, options.untilMicros!);
    const plan = { ...options.plan!, faults: moveFaults(faults, (time) => times.get(time) ?? time) };
    if (!moves) newSeed += 1;
    const seed = moves && turn % 4 === 1 ? failure.seed : String(newSeed);
    const report = yield { seed, options: { ...options, plan, untilMicros } };
    events += report.events + report.extraWork;
  }
}

/** Returns the saved run at its normal length, and the run from before shrinking if a seed reproduces it. */
export function fullRuns(scenario: Scenario, failure: Failure): SimilarRun[] {
  // The replay already regenerated this plan, and other seeds would produce the same run.
  if (failure.plan.sharedSeed !== undefined) return [];
  const { plan: _plan, untilMicros: _until, ...shared } = replayOptions(failure);
  const plan = withoutServerRecordings(failure.plan);
  const untilMicros = Math.max(failure.options.untilMicros, usualEndMicros(scenario, plan));
  const longer = { seed: failure.seed, options: { ...shared, plan, untilMicros } };
  if (failure.foundIn === undefined || failure.failingSeed === undefined) return [longer];
  const { seed, ...asFound } = failure.failingSeed;
  return [longer, { seed, options: { ...shared, ...asFound } }];
}

type Range = readonly [from: Micros, until: Micros];

/**
 * Returns the period in which faults may move. Undefined if there are none to move, or if the scenario chooses their
 * times itself, because a correct system may not survive other times.
 */
function movableRange(scenario: Scenario, { plan }: Failure): Range | undefined {
  if ((scenario.declaredFaults?.written ?? []).length > 0 || plan.faults.length === 0) return undefined;
  const scope = withGuards(() => scenario.roundScopeOf?.(plan));
  return scope && [scope.fromMicros, Math.min(scope.untilMicros, plan.liveness?.atMicros ?? Infinity)];
}

/** Maps each fault time in the range to a new one. The order stays the same, so no new faults overlap. */
function drawTimes(faults: readonly Fault[], [from, until]: Range, random: RandomStream): Map<Micros, Micros> {
  const spread = random.pick(SPREADS);
  const times = [...new Set(faults.flatMap(timesOf))].filter((time) => time > from && time < until);
  const moved = new Map<Micros, Micros>();
  let previous = from;
  let latest = from;
  for (const time of times.sort((left, right) => left - right)) {
    const gap = Math.ceil(((time - previous) * random.int(100 - spread, 100 + spread)) / 100);
    // Leave a microsecond for each of the remaining times.
    latest = Math.min(latest + gap, until - (times.length - moved.size));
    previous = time;
    moved.set(time, latest);
  }
  return moved;
}
