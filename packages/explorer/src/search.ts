/**
 * A breadth-first search over every ordering of messages, timers, crashes and losses in a small cluster. The first
 * violation it finds therefore has the shortest possible path.
 */
import type { NodeId, Scenario, ExploreBounds, ExploreScope } from '@barksim/sim-core';
import { Histories } from './histories.ts';
import { Liveness } from './liveness.ts';
import type { StepViolation } from './node-run.ts';
import { NodeStates, type KnownMessage, type StepOutcome } from './node-states.ts';
import { PropertyChecker } from './property-checker.ts';
import { StateSpace, type StateSpaceOptions, type Visit } from './state-space.ts';
import { grown, StateTable } from './state-table.ts';
import { Symmetry, type Permutation } from './symmetry.ts';

export const DEFAULT_BOUNDS: ExploreBounds = {
  messages: 10,
  timers: 3,
  crashes: 0,
  errors: 0,
  duplicates: 0,
  operations: 3,
};

/** One event in a counterexample, along with its outcome. */
export interface PathStep {
  readonly node: NodeId;
  /** The event, encoded as described in `node-states.ts`. */
  readonly event: number;
  readonly outcome: StepOutcome;
  /** Whether the message arrives again later. */
  readonly isDuplicated: boolean;
}

export interface FoundViolation extends StepViolation {
  /** The events that lead to the violation. */
  readonly path: readonly PathStep[];
  /** All known messages, indexed by message number. */
  readonly messages: readonly KnownMessage[];
  /** Whether this is a liveness violation: after `path`, no sequence of events can satisfy the property. */
  readonly isStuck: boolean;
}

export interface SearchProgress {
  readonly states: number;
  /** Number of states that have been fully expanded. */
  readonly searched: number;
  /** The current search depth, in events from the initial state. */
  readonly depth: number;
}

export interface SearchResult extends SearchProgress {
  /**
   * Why the search ended. `complete` means it covered every run within the bounds, and `limit` that it hit its state or
   * memory limit.
   */
  readonly end: 'complete' | 'limit' | 'violation';
  readonly violation: FoundViolation | undefined;
  /**
   * Number of states for which the search couldn't decide whether the end-of-run properties can still be satisfied.
   * Undefined if the scenario has no such properties, or if the search ended before checking them.
   */
  readonly undecidedStates: number | undefined;
  /** Whether some runs continue beyond the bounds. */
  readonly reachesBounds: boolean;
  /** Whether clients recorded operations. */
  readonly hasOperations: boolean;
}

/** Number of states to expand between progress reports. */
const REPORT_EVERY = 20_000;

/** Returns whether an ordinary run reproduces a suspected violation. */
type Confirm = (suspected: FoundViolation) => boolean;

export class Search {
  readonly #options: StateSpaceOptions;
  readonly #space: StateSpace;
  readonly #checker: PropertyChecker;
  readonly #states: StateTable;
  readonly #permutations: readonly Permutation[];
  readonly #image: Int32Array;
  /** For each state, the state from which it was first reached. */
  #parents = new Int32Array(1 << 12);
  #searched = 0;
  #depth = 0;
  #undecidedStates: number | undefined;

  constructor(scenario: Scenario, scope: ExploreScope, bounds: ExploreBounds, bug?: string) {
    const spec = scenario.build(scope.plan, bug);
    const nodes: NodeStates = new NodeStates(spec.nodes, scope, bounds, (event, outcomes) =>
      symmetry.mirror(event, outcomes),
    );
    const symmetry = new Symmetry(scope.symmetric ?? [], spec.nodes.length, nodes);
    this.#options = { spec, scope, bounds, nodes, histories: new Histories(scenario.durationMicros) };
    this.#space = new StateSpace(this.#options);
    this.#permutations = symmetry.permutations;
    this.#checker = new PropertyChecker(this.#options, this.#permutations, scenario.durationMicros);
    this.#states = new StateTable(this.#space.width);
    this.#states.add(this.#space.createStart());
    this.#image = this.#space.createStart();
  }

  /** Runs the search, yielding its progress periodically. */
  *run(maxStates: number, confirm: Confirm): Generator<SearchProgress, SearchResult> {
    const states = this.#states;
    const space = this.#space;
    let found: (StepViolation & { readonly last: PathStep }) | undefined;
    const visit: Visit = (event, node, outcome, isDuplicated) => {
      const finding = found === undefined ? (outcome.finding ?? this.#addNext(node)) : undefined;
      if (finding !== undefined) found = { ...finding, last: { event, node, outcome, isDuplicated } };
    };
    for (let endOfDepth = 1; this.#searched < states.count; this.#searched += 1) {
      if (this.#searched === endOfDepth) {
        this.#depth += 1;
        endOfDepth = states.count;
      }
      if (states.count >= maxStates || this.#options.nodes.isFull) return this.#report('limit');
      if (this.#searched % REPORT_EVERY === 0) yield this.#takeProgress();
      states.read(this.#searched, space.current);
      if (!space.hasBooted(space.current) || this.#checker.isWithin(space.current)) space.expand(visit);
      else space.cutCount += 1;
      if (found === undefined) continue;
      const { last, ...finding } = found;
      const path = [...this.#pathTo(this.#searched), last];
      const { messages } = this.#options.nodes;
      return this.#report('violation', { ...finding, path, messages, isStuck: false });
    }
    const stuck = yield* this.#findStuckState(maxStates, confirm);
    return this.#report(stuck === undefined ? 'complete' : 'violation', stuck);
  }

  #takeProgress(): SearchProgress {
    this.#checker.assertStateless();
    return { states: this.#states.count, searched: this.#searched, depth: this.#depth };
  }

  #report(end: SearchResult['end'], violation?: FoundViolation): SearchResult {
    const { histories } = this.#options;
    return {
      end,
      violation,
      ...this.#takeProgress(),
      undecidedStates: this.#undecidedStates,
      reachesBounds: this.#space.cutCount > 0,
      hasOperations: histories.count > 1,
    };
  }

  /** Adds the state that results from an event on `node`, and returns its violation, if any. */
  #addNext(node: NodeId): StepViolation | undefined {
    const states = this.#states;
    const { next } = this.#space;
    const hasBooted = this.#space.hasBooted(next);
    if (this.#permutations.length > 0 && hasBooted && this.#hasImageOf(next)) return undefined;
    if (!states.add(next)) return undefined;
    if (states.count > this.#parents.length) this.#parents = grown(this.#parents);
    this.#parents[states.count - 1] = this.#searched;
    return hasBooted ? this.#checker.check(next, node) : undefined;
  }

  /** Whether this state or a symmetric equivalent has already been visited. */
  #hasImageOf(state: Int32Array): boolean {
    if (this.#states.find(state) >= 0) return true;
    for (const permutation of this.#permutations) {
      this.#space.permute(state, permutation, this.#image);
      if (this.#states.find(this.#image) >= 0) return true;
    }
    return false;
  }

  /** Finds the events that lead to a state. */
  #pathTo(number: number): PathStep[] {
    const space = this.#space;
    const steps: PathStep[] = [];
    for (let at = number; at > 0; at = this.#parents[at]!) {
      let found: PathStep | undefined;
      this.#states.read(this.#parents[at]!, space.current);
      space.expand((event, node, outcome, isDuplicated) => {
        if (this.#states.find(space.next) === at) found ??= { event, node, outcome, isDuplicated };
      });
      steps.push(found!);
    }
    return steps.reverse();
  }

  /** Finds the first state from which the end-of-run properties can no longer be satisfied. */
  *#findStuckState(maxStates: number, confirm: Confirm): Generator<SearchProgress, FoundViolation | undefined> {
    const { spec, scope, nodes } = this.#options;
    if ((spec.deadlines ?? []).length === 0) return undefined;
    const space = this.#space;
    const liveness = new Liveness(this.#options, this.#checker, maxStates);
    const state = space.createStart();
    let undecided = 0;
    for (let number = 0; number < this.#states.count; number += 1) {
      if (number % REPORT_EVERY === 0) yield this.#takeProgress();
      this.#states.read(number, state);
      if (!space.hasBooted(state)) continue;
      space.clearCounts(state);
      // In the worst case, all messages in flight are lost.
      if (scope.losesMessages) space.clearMessages(state);
      const verdict = liveness.classify(state);
      if (verdict === 'live') continue;
      if (verdict === 'undecided') undecided += 1;
      // Ordinary runs are slow, so only try to confirm the first undecided state.
      const finding = verdict === 'stuck' || undecided === 1 ? this.#checker.checkEnd(state) : undefined;
      if (finding === undefined) continue;
      const path = this.#pathTo(number);
      const violation = { ...finding, path, messages: nodes.messages, isStuck: true };
      if (verdict === 'stuck' || confirm(violation)) return violation;
    }
    this.#undecidedStates = undecided;
    return undefined;
  }
}
