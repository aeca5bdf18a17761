/** Runs a nondeterministic seed twice, and finds the first event that differs. */
import {
  nodeNamesOf,
  recordTrail,
  WorldSource,
  type EventTrail,
  type EventWindow,
  type RunOptions,
  type Scenario,
} from '@barksim/sim-core/internal';
import {
  compareTrails,
  firstDifference,
  unrecordedDivergence,
  type ComparedRuns,
  type Divergence,
} from './compare-trails.ts';

export type DivergenceOptions = Pick<RunOptions, 'plan' | 'bug' | 'untilMicros' | 'strict' | 'handlers'>;

/** Two ways to run the seed. Each call records the events of the window in detail. */
export type TrailPair = readonly [
  first: (window?: EventWindow) => EventTrail,
  second: (window?: EventWindow) => EventTrail,
];

/** Number of events to show before the first one that differs. */
const COMMON_EVENTS = 5;
/** Maximum number of attempts. Each pair of runs may diverge at a different event. */
const MAX_ATTEMPTS = 6;

/**
 * Runs the seed in this thread. Always returns a divergence, because the caller has already seen different
 * fingerprints.
 */
export function findDivergence(scenario: Scenario, seed: string, options: DivergenceOptions): Divergence {
  const again = (window?: EventWindow): EventTrail => recordTrail(scenario, seed, options, window);
  const runs = comparedRuns(scenario, seed, options, ['one run', 'the other']);
  const none = `seed ${seed} gave different fingerprints, but two traced runs matched: the mismatch is intermittent, or only the first run leaves state behind`;
  return divergenceOf([again, again], runs) ?? unrecordedDivergence(none, runs);
}

export function comparedRuns(
  scenario: Scenario,
  seed: string,
  options: DivergenceOptions,
  between: ComparedRuns['between'],
): ComparedRuns {
  let nodeNames: string[] = [];
  try {
    const { plan } = new WorldSource(scenario, seed, options);
    nodeNames = nodeNamesOf(scenario, plan, options.bug);
  } catch {
    // A world that cannot be built has no nodes.
  }
  return { seed, between, nodeNames };
}

/** Returns undefined if the runs are equal. */
export function divergenceOf([first, second]: TrailPair, runs: ComparedRuns): Divergence | undefined {
  let [left, right] = [first(), second()];
  let at = firstDifference(left, right);
  for (let attempt = 0; attempt < MAX_ATTEMPTS && at !== undefined; attempt += 1) {
    const window = windowAround(at);
    [left, right] = [first(window), second(window)];
    at = firstDifference(left, right);
    if (at !== undefined && isWithin(window, at)) return compareTrails(left, right, at, runs);
  }
  return at === undefined
    ? undefined
    : unrecordedDivergence(
        `two runs of seed ${runs.seed} differ from about event ${at} on; the event changes from run to run`,
        runs,
      );
}

function windowAround(at: number): EventWindow {
  return { from: Math.max(0, at - COMMON_EVENTS), to: at + COMMON_EVENTS };
}

function isWithin({ from, to }: EventWindow, at: number): boolean {
  return at >= from && at <= to;
}
