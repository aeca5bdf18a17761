/**
 * Searches all runs of a small cluster, breadth first: every order of messages and timers, with crashes and losses. The
 * first violation is therefore one with the fewest events.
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

export const DEFAULT_BOUNDS: ExploreBounds = { messages: 10, timers: 3, crashes: 0, duplicates: 0, operations: 3 };

/** An event of a path, and what the node did. */
export interface PathStep {
  readonly node: NodeId;
  /** As in `node-states.ts`. */
  readonly event: number;
  readonly outcome: StepOutcome;
  /** Whether the message arrives again later. */
  readonly isDuplicated: boolean;
}

export interface FoundViolation extends StepViolation {
  /** The events that lead to it. */
  readonly path: readonly PathStep[];
  /** By number. */
  readonly messages: readonly KnownMessage[];
  /** Whether the property must hold at the end, and no continuation of the path can satisfy it. */
  readonly isStuck: boolean;
}

export interface SearchProgress {
  readonly states: number;
  /** Number of states whose events were all tried. */
  readonly searched: number;
  /** Number of events from the start to the states that are being searched. */
  readonly depth: number;
}

export interface SearchResult extends SearchProgress {
  /** `complete`: all runs within the bounds were searched. `limit`: there is no room for more states. */
  readonly end: 'complete' | 'limit' | 'violation';
  readonly violation: FoundViolation | undefined;
  /**
   * Number of states from which no run to the properties of the end was found, although there may be one. Undefined if the
   * scenario has no such properties, or if the search ended before it checked them.
   */
  readonly undecidedStates: number | undefined;
  /** Whether some runs continue beyond the bounds. */
  readonly reachesBounds: boolean;
  /** Whether clients recorded operations. */
  readonly hasOperations: boolean;
}

/** States between two reports of progress. */
const REPORT_EVERY = 20_000;

/** Returns whether an ordinary run shows a violation that the search only suspects. */
type Confirm = (suspected: FoundViolation) => boolean;

export class Search {
  readonly #options: StateSpaceOptions;
  readonly #space: StateSpace;
  readonly #checker: PropertyChecker;
  readonly #states: StateTable;
  readonly #permutations: readonly Permutation[];
  readonly #image: Int32Array;
  /** The state from which each state was reached first. */
  #parents = new Int32Array(1 << 12);
  #searched = 0;
  #depth = 0;
  #undecidedStates: number | undefined;

  constructor(scenario: Scenario, scope: ExploreScope, bounds: ExploreBounds, bug?: string) {
    const spec = scenario.build(scope.plan, bug);
    const nodes: NodeStates = new NodeStates(spec.nodes, scope, (event, outcomes) => symmetry.mirror(event, outcomes));
    const symmetry = new Symmetry(scope.symmetric ?? [], spec.nodes.length, nodes);
    this.#options = { spec, scope, bounds, nodes, histories: new Histories(scenario.durationMicros) };
    this.#space = new StateSpace(this.#options);
    this.#permutations = symmetry.permutations;
    this.#checker = new PropertyChecker(this.#options, this.#permutations, scenario.durationMicros);
    this.#states = new StateTable(this.#space.width);
    this.#states.add(this.#space.createStart());
    this.#image = this.#space.createStart();
  }

  /** Pauses now and then. */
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
    this.#checker.refuseMemory();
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

  /** Adds the state after an event of `node`. Returns a violation if there is one. */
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

  /** Whether the state is known, with its nodes in any order. */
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

  /** Finds the first state from which no run reaches a state where the properties of the end hold. */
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
      const prospect = liveness.prospectOf(state);
      if (prospect === 'live') continue;
      if (prospect === 'undecided') undecided += 1;
      // Ordinary runs are slow, so they only continue the first undecided state.
      const finding = prospect === 'stuck' || undecided === 1 ? this.#checker.checkEnd(state) : undefined;
      if (finding === undefined) continue;
      const path = this.#pathTo(number);
      const violation = { ...finding, path, messages: nodes.messages, isStuck: true };
      if (prospect === 'stuck' || confirm(violation)) return violation;
    }
    this.#undecidedStates = undecided;
    return undefined;
  }
}
