/** Searches all runs of a scenario within its bounds, and confirms a violation with an ordinary run. */
import { ContractError, type RunReport, type Scenario, type ExploreBounds } from '@barksim/sim-core';
import { confirmViolation } from './confirm-violation.ts';
import { DEFAULT_BOUNDS, Search, type FoundViolation, type SearchProgress, type SearchResult } from './search.ts';

export interface ExplorationOptions {
  /** The id of a known bug to turn on. */
  readonly bug?: string;
  /** Overrides the scenario's bounds. */
  readonly bounds?: Partial<ExploreBounds>;
  /** Set to false to ignore the scenario's `explore.symmetric` option. Default: true. */
  readonly symmetry?: boolean;
  /** Ends the search after this many states. Default: 10 million, which uses about 1 GB of memory. */
  readonly maxStates?: number;
}

export interface Exploration extends SearchResult {
  readonly bounds: ExploreBounds;
  /** Whether states that differ only in the order of interchangeable nodes were counted as one. */
  readonly isSymmetric: boolean;
  /** Whether handlers were allowed to depend on their clocks, which are frozen during the search. */
  readonly stopsClocks: boolean;
  /** The scenario's checks, options and disk faults that the search has ignored, such as `progress()`. */
  readonly ignored: readonly string[];
  /**
   * An ordinary run that reproduces the violation. Undefined if no violation was found, or if it only occurs under the
   * search's simplifications, such as frozen clocks.
   */
  readonly report: RunReport | undefined;
}

const DEFAULT_MAX_STATES = 10_000_000;

/**
 * Visits every state that a scenario can reach within its bounds, and stops at the first violation.
 *
 * @example
 * import { explore } from 'barksim';
 * import scenario from './counter.sim.ts';
 *
 * const { end, states } = explore(scenario, { maxStates: 100_000 });
 */
export function explore(scenario: Scenario, options: ExplorationOptions = {}): Exploration {
  const steps = exploreInSteps(scenario, options);
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}

/** Like `explore`, but yields its progress periodically. */
export function* exploreInSteps(
  scenario: Scenario,
  { bug, bounds: given, symmetry = true, maxStates = DEFAULT_MAX_STATES }: ExplorationOptions = {},
): Generator<SearchProgress, Exploration> {
  const scope = scenario.exploreScope?.();
  if (scope === undefined)
    throw new ContractError(`${scenario.name} cannot be explored: expected a scenario created with defineScenario`);
  const bounds = { ...DEFAULT_BOUNDS, ...scope.bounds, ...given };
  const symmetric = symmetry ? (scope.symmetric ?? []) : [];
  const confirm = (violation: FoundViolation) => confirmViolation(scenario, scope, violation, bug);
  const search = new Search(scenario, { ...scope, symmetric }, bounds, bug);
  const result = yield* search.run(maxStates, (suspected) => confirm(suspected) !== undefined);
  const report = result.violation && confirm(result.violation);
  const { stopsClocks = false, ignored = [] } = scope;
  return { ...result, bounds, isSymmetric: symmetric.length > 0, stopsClocks, ignored, report };
}
