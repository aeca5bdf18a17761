/** Searches all runs of a scenario within its bounds, and confirms a violation with an ordinary run. */
import { ContractError, type RunReport, type Scenario, type ExploreBounds } from '@barksim/sim-core';
import { confirmViolation } from './confirm-violation.ts';
import { DEFAULT_BOUNDS, Search, type FoundViolation, type SearchProgress, type SearchResult } from './search.ts';

export interface ExplorationOptions {
  /** Id of a known bug to plant. */
  readonly bug?: string;
  /** Default: the bounds of the scenario. */
  readonly bounds?: Partial<ExploreBounds>;
  /** False: ignores `explore.symmetric` of the scenario. Default: true. */
  readonly symmetry?: boolean;
  /** Ends the search after this many states. Default: 10 million, which take about 1 GB of memory. */
  readonly maxStates?: number;
}

export interface Exploration extends SearchResult {
  readonly bounds: ExploreBounds;
  /** Whether states count once if they differ only in the order of interchangeable nodes. */
  readonly isSymmetric: boolean;
  /** Whether handlers were allowed to depend on clocks, which stand still. */
  readonly stopsClocks: boolean;
  /**
   * An ordinary run with the violation. Undefined if there is none, or if the violation depends on what a search leaves
   * out, such as clocks that stand still.
   */
  readonly report: RunReport | undefined;
}

const DEFAULT_MAX_STATES = 10_000_000;

/**
 * Searches all states of a scenario within bounds. Stops at the first violation.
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

/** Like `explore`, but pauses now and then. */
export function* exploreInSteps(
  scenario: Scenario,
  { bug, bounds: given, symmetry = true, maxStates = DEFAULT_MAX_STATES }: ExplorationOptions = {},
): Generator<SearchProgress, Exploration> {
  const scope = scenario.exploreScope?.();
  if (scope === undefined)
    throw new ContractError(`${scenario.name} has no small cluster: expected a scenario from defineScenario`);
  const bounds = { ...DEFAULT_BOUNDS, ...scope.bounds, ...given };
  const symmetric = symmetry ? (scope.symmetric ?? []) : [];
  const confirm = (violation: FoundViolation) => confirmViolation(scenario, scope, violation, bug);
  const search = new Search(scenario, { ...scope, symmetric }, bounds, bug);
  const result = yield* search.run(maxStates, (suspected) => confirm(suspected) !== undefined);
  const report = result.violation && confirm(result.violation);
  return { ...result, bounds, isSymmetric: symmetric.length > 0, stopsClocks: scope.stopsClocks === true, report };
}
