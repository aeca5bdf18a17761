/**
 * Explains why a history has no legal order. Finds the blocked operation (the first one whose result no legal order can
 * explain) and a witness (a small part of the history that has no legal order on its own).
 *
 * The witness omits operations that were called after the blocked operation returned. As long as the violation remains,
 * it also omits:
 * - operations before the object was last idle, except the few needed to reach its possible states at that point
 * - read-only operations (observers), and groups that the specification marks as removable
 */
import { canonicalText } from '../history/canonical-text.ts';
import { countLeading } from '../history/count-leading.ts';
import { describeValue, describeWithoutKey, listAlternatives } from '../history/describe-operation.ts';
import { completedInOrder, type Operation } from '../history/operation.ts';
import type { Specification } from '../models/specification.ts';
import type { ObjectModel } from './interned-model.ts';
import type { LinearizationSearch } from './linearization-search.ts';
import type { Contradiction } from './value-flow.ts';

export interface Explanation extends Contradiction {
  /** The states that the object could be in before the counterexample. It isn't linearizable from any of them. */
  readonly statesBefore: readonly unknown[];
}

const MAX_SEARCH_STEPS = 200_000;
/** Maximum number of search steps to spend on shrinking a counterexample. */
const MAX_REDUCING_STEPS = 2_000_000;
/** Maximum number of operations to replay while shrinking the history that leads up to a counterexample. */
const MAX_REPLAYED = 200_000;
/** The most operations to list before a counterexample. Beyond that, only the states they lead to are shown. */
const MAX_LEADING = 50;
const MAX_STATES_BEFORE = 16;
/** Maximum number of operations to list in an explanation, besides the one with the impossible result. */
const MAX_DESCRIBED = 8;

export class Explainer {
  readonly #specification: Specification;
  readonly #model: ObjectModel;
  readonly #search: LinearizationSearch;
  /** Maps each copy made by `#openPrefixOf` to the original operation. */
  readonly #originals = new Map<Operation, Operation>();
  #reducingSteps = 0;

  constructor(specification: Specification, model: ObjectModel, search: LinearizationSearch) {
    this.#specification = specification;
    this.#model = model;
    this.#search = search;
  }

  /** Explains why the operations have no legal order. They must access one object and be sorted by invocation. */
  explain(operations: readonly Operation[]): Explanation {
    const { blocked, statesMet } = this.#findBlocked(operations);
    const prefix = this.#prefixOf(operations, blocked);
    const { before, after, states } = this.#cutAtQuietMoment(prefix, blocked);
    const reduced = this.#reduce(after, states, blocked);
    const leading = this.#leadingTo(states, before);
    const witness = [...(leading ?? []), ...reduced].map((operation) => this.#originals.get(operation) ?? operation);
    const statesBefore = leading === undefined ? states : [this.#specification.initial];
    const label = leading === undefined ? 'Earlier state' : 'Initial state';
    const explanation = [
      `${describeWithoutKey(blocked)} does not fit into any legal order.`,
      ...(statesMet?.length
        ? [`While it was in progress, the state could only be ${this.#describeStates(statesMet)}.`]
        : []),
      `${label}: ${this.#describeStates(statesBefore)}.`,
      ...describeOthers(witness, blocked),
    ].join(' ');
    return { blocked, witness, statesBefore, explanation };
  }

  /** Finds the first operation with an impossible result and, budget permitting, the states it could have seen. */
  #findBlocked(operations: readonly Operation[]): { blocked: Operation; statesMet: readonly unknown[] | undefined } {
    const model = this.#model;
    const search = this.#search;
    model.load(operations);
    if (search.find(model, model.stateOf(this.#specification.initial), MAX_SEARCH_STEPS) === 'none') {
      const statesMet = search.statesMet.map((state) => model.valueOf(state));
      return { blocked: operations[search.blockedOperation]!, statesMet };
    }
    const completed = completedInOrder(operations);
    const mayHaveOrder = (at: number): boolean =>
      !this.#hasNoOrder(this.#openPrefixOf(operations, completed[at]!), [this.#specification.initial]);
    return { blocked: completed[countLeading(completed.length - 1, mayHaveOrder)]!, statesMet: undefined };
  }

  #prefixOf(operations: readonly Operation[], blocked: Operation): readonly Operation[] {
    const open = this.#openPrefixOf(operations, blocked);
    if (this.#hasNoOrder(open, [this.#specification.initial])) return open;
    // The violation depends on operations that returned later, so keep their results.
    return operations.filter(({ invokedOrder }) => invokedOrder <= blocked.returnedOrder);
  }

  /**
   * Returns the history as it stood when `last` returned. Operations that were still running become pending, or are
   * dropped if they are read-only.
   */
  #openPrefixOf(operations: readonly Operation[], last: Operation): Operation[] {
    const prefix: Operation[] = [];
    for (const operation of operations) {
      if (operation.invokedOrder > last.returnedOrder) break;
      if (operation.returnedOrder <= last.returnedOrder) prefix.push(operation);
      else if (!this.#specification.isObserver(operation)) {
        const open = { ...operation, returnedOrder: Infinity };
        this.#originals.set(open, operation);
        prefix.push(open);
      }
    }
    return prefix;
  }

  /** Splits the history at the last idle point (no operation in progress) before `blocked` was called. */
  #cutAtQuietMoment(operations: readonly Operation[], blocked: Operation): QuietCut {
    let cut = 0;
    let latestReturn = -Infinity;
    for (const [index, operation] of operations.entries()) {
      if (latestReturn < operation.invokedOrder) cut = index;
      if (operation === blocked) break;
      latestReturn = Math.max(latestReturn, operation.returnedOrder);
    }
    const before = operations.slice(0, cut);
    const after = operations.slice(cut);
    const states = this.#finalStatesOf(before);
    if (states !== undefined && this.#hasNoOrder(after, states)) return { before, after, states };
    return { before: [], after: operations, states: [this.#specification.initial] };
  }

  /** Shrinks `operations` to a few that still produce `states`. Returns undefined if too many are needed. */
  #leadingTo(states: readonly unknown[], operations: readonly Operation[]): readonly Operation[] | undefined {
    const expected = states.map(canonicalText).sort().join();
    let replayed = 0;
    const leadsThere = (fewer: readonly Operation[]): boolean => {
      replayed += fewer.length;
      return this.#finalStatesOf(fewer)?.map(canonicalText).sort().join() === expected;
    };
    if (leadsThere([])) return [];
    const singles = operations.map((operation) => [operation]);
    const kept = removeGroups(operations, singles, leadsThere, () => replayed < MAX_REPLAYED);
    return kept.length <= MAX_LEADING ? kept : undefined;
  }

  /** Shrinks a counterexample by dropping reads and then the model's `removableGroups`, in ever smaller batches. */
  #reduce(operations: readonly Operation[], states: readonly unknown[], blocked: Operation): readonly Operation[] {
    const specification = this.#specification;
    const stillFails = (fewer: readonly Operation[]): boolean => this.#hasNoOrder(fewer, states);
    const without = (all: readonly Operation[], groups: Iterable<readonly Operation[]>): readonly Operation[] => {
      const removable = [...groups].filter((group) => !group.includes(blocked));
      return removeGroups(all, removable, stillFails, () => this.#reducingSteps < MAX_REDUCING_STEPS);
    };
    const reads = operations.filter((operation) => specification.isObserver(operation)).map((read) => [read]);
    const witness = without(operations, reads);
    return without(witness, specification.removableGroups?.(witness) ?? []);
  }

  /** Returns the possible final states, or undefined if there are too many or the search runs out of steps. */
  #finalStatesOf(operations: readonly Operation[]): readonly unknown[] | undefined {
    const { initial } = this.#specification;
    if (operations.length === 0) return [initial];
    const model = this.#model;
    const search = this.#search;
    model.load(operations, { state: initial });
    const outcome = search.findAll(model, model.stateOf(initial), MAX_SEARCH_STEPS);
    if (outcome !== 'found' || search.finalStates.length > MAX_STATES_BEFORE) return undefined;
    return search.finalStates.map((state) => model.valueOf(state));
  }

  /** Whether the operations definitely have no legal order from any of the states. */
  #hasNoOrder(operations: readonly Operation[], states: readonly unknown[]): boolean {
    const model = this.#model;
    const search = this.#search;
    return states.every((state) => {
      model.load(operations, { state });
      const outcome = search.decide(model, model.stateOf(state), MAX_SEARCH_STEPS);
      this.#reducingSteps += search.steps;
      return outcome === 'none';
    });
  }

  #describeStates(states: readonly unknown[]): string {
    return listAlternatives(states.map(this.#specification.describeState ?? describeValue));
  }
}

/** Removes groups of operations in ever smaller batches, keeping each removal that `accepts` allows. */
function removeGroups(
  operations: readonly Operation[],
  groups: (readonly Operation[])[],
  accepts: (fewer: readonly Operation[]) => boolean,
  hasBudget: () => boolean,
): readonly Operation[] {
  let kept = operations;
  for (let size = (groups.length + 1) >> 1; size >= 1; size >>= 1) {
    for (let at = 0; at < groups.length && hasBudget();) {
      const removed = new Set(groups.slice(at, at + size).flat());
      const rest = kept.filter((operation) => !removed.has(operation));
      if (accepts(rest)) {
        kept = rest;
        groups.splice(at, size);
      } else {
        at += size;
      }
    }
  }
  return kept;
}

function describeOthers(witness: readonly Operation[], blocked: Operation): string[] {
  const others = witness.filter((operation) => operation !== blocked);
  if (others.length === 0) return [];
  const selection = others.length > MAX_DESCRIBED ? ` (last ${MAX_DESCRIBED} of ${others.length})` : '';
  return [`Other operations${selection}: ${others.slice(-MAX_DESCRIBED).map(describeWithoutKey).join('; ')}.`];
}

interface QuietCut {
  readonly before: readonly Operation[];
  readonly after: readonly Operation[];
  /** The object's possible states at the point where the history is split. */
  readonly states: readonly unknown[];
}
