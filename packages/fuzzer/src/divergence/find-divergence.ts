/** Runs a nondeterministic seed twice, and finds the first event that differs. */
import {
  nodeNamesOf,
  recordTrail,
  type EventTrail,
  type EventWindow,
  type RunOptions,
  type Scenario,
} from '@barksim/sim-core';
import { WorldSource } from '@barksim/sim-core/internal';
import { compareTrails, firstDifference, type ComparedRuns, type Divergence } from './compare-trails.ts';

export type DivergenceOptions = Pick<RunOptions, 'plan' | 'bug' | 'untilMicros' | 'maxEvents' | 'strict' | 'handlers'>;

/** Two ways to run the same seed. Each records full details for the events in `window`. */
export type TrailPair = readonly [
  first: (window?: EventWindow) => EventTrail,
  second: (window?: EventWindow) => EventTrail,
];

/** Number of events to show before the first one that differs. */
const COMMON_EVENTS = 5;
/** How many times to try recording the diverging event. Each pair of runs may diverge elsewhere, or not at all. */
const MAX_ATTEMPTS = 6;
/** How many pairs of runs to try when a mismatch is known to exist but may be rare. */
const PAIRS_FOR_KNOWN_MISMATCH = 8;

/**
 * Reruns the seed in this thread to find where it diverges. Always returns a divergence, even if the reruns match,
 * because the caller has already seen different fingerprints.
 */
export function findDivergence(scenario: Scenario, seed: string, options: DivergenceOptions): Divergence {
  const again = (window?: EventWindow): EventTrail => recordTrail(scenario, seed, options, window);
  const runs = comparedRuns(scenario, seed, options, ['one run', 'the other']);
  const summary =
    `seed ${seed} gave different fingerprints, but ${2 * PAIRS_FOR_KNOWN_MISMATCH} traced runs matched: ` +
    'either the mismatch is rare, or only the first run leaves state behind';
  return divergenceOf([again, again], runs, PAIRS_FOR_KNOWN_MISMATCH) ?? { summary, between: runs.between };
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
    // If the world can't be built, do without node names.
  }
  return { seed, between, nodeNames };
}

/** Compares up to `pairs` pairs of runs and describes the first divergence. Returns undefined if they all match. */
export function divergenceOf([first, second]: TrailPair, runs: ComparedRuns, pairs = 1): Divergence | undefined {
  let at: number | undefined;
  for (let pair = 0; pair < pairs && at === undefined; pair += 1) at = firstDifference(first(), second());
  if (at === undefined) return undefined;
  for (let attempt = 0; attempt < MAX_ATTEMPTS + pairs - 1; attempt += 1) {
    const window: EventWindow = { from: Math.max(0, at - COMMON_EVENTS), to: at + COMMON_EVENTS };
    const left = first(window);
    const right = second(window);
    const next = firstDifference(left, right);
    if (next !== undefined && Math.abs(next - at) <= COMMON_EVENTS) return compareTrails(left, right, next, runs);
    at = next ?? at;
  }
  const summary = `two runs of seed ${runs.seed} diverge near event ${at}, but too irregularly to show the details`;
  return { summary, between: runs.between };
}
