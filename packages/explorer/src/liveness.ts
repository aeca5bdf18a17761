/**
 * Decides whether the end-of-run properties can still be satisfied from a given state, assuming that no more faults
 * occur and that there is no limit on timers or operations. The search is depth-first, because one successful run is
 * enough.
 */
import type { NodeStates } from './node-states.ts';
import type { PropertyChecker } from './property-checker.ts';
import { StateSpace, type StateSpaceOptions } from './state-space.ts';
import { StateTable } from './state-table.ts';

/** `stuck` means that no run satisfies the properties. `undecided` means that the search hit a limit first. */
export type LivenessVerdict = 'live' | 'stuck' | 'undecided';

/** Maximum number of states to visit from one starting state. */
const MAX_TRIED = 2_000;
/** Once this many searches have hit a limit, we stop searching and report new states as `undecided`. */
const MAX_UNDECIDED = 10;

interface Reached {
  readonly state: Int32Array;
  readonly from: Reached | undefined;
}

export class Liveness {
  readonly #space: StateSpace;
  readonly #nodes: NodeStates;
  readonly #checker: PropertyChecker;
  readonly #live: StateTable;
  readonly #maxStates: number;
  #undecidedCount = 0;
  /** A counter that varies which timer is tried first, so that a periodic timer can't starve the others. */
  #turn = 0;

  constructor(options: StateSpaceOptions, checker: PropertyChecker, maxStates: number) {
    const bounds = { ...options.bounds, timers: Infinity, operations: Infinity, crashes: 0, errors: 0, duplicates: 0 };
    this.#space = new StateSpace({ ...options, bounds, scope: { ...options.scope, losesMessages: false } });
    this.#nodes = options.nodes;
    this.#checker = checker;
    this.#live = new StateTable(this.#space.width);
    this.#maxStates = maxStates;
  }

  /**
   * Decides whether some run from `start` satisfies the end-of-run properties. The caller must first reset the event
   * counts in `start` to zero.
   */
  classify(start: Int32Array): LivenessVerdict {
    if (this.#live.find(start) >= 0) return 'live';
    const isFull = this.#live.count >= this.#maxStates || this.#nodes.isFull;
    if (isFull || this.#undecidedCount >= MAX_UNDECIDED) return 'undecided';
    const verdict = this.#search(start);
    if (verdict === 'undecided') this.#undecidedCount += 1;
    return verdict;
  }

  #search(start: Int32Array): LivenessVerdict {
    const { cutCount } = this.#space;
    const tried = new Set<string>();
    const stack: Reached[] = [{ state: start, from: undefined }];
    while (stack.length > 0 && tried.size < MAX_TRIED) {
      const reached = stack.pop()!;
      const { state } = reached;
      const key = state.join();
      if (tried.has(key)) continue;
      tried.add(key);
      if (this.#live.find(state) >= 0 || this.#checker.checkEnd(state) === undefined) {
        for (let at: Reached | undefined = reached; at !== undefined; at = at.from) this.#live.add(at.state);
        return 'live';
      }
      for (const next of this.#successorsOf(state).reverse()) stack.push({ state: next, from: reached });
    }
    return stack.length === 0 && this.#space.cutCount === cutCount ? 'stuck' : 'undecided';
  }

  /** Returns the most promising states first. As in a healthy network, messages arrive before timers fire. */
  #successorsOf(state: Int32Array): Int32Array[] {
    const space = this.#space;
    const afterMessages: Int32Array[] = [];
    const afterTimers: Int32Array[] = [];
    space.current.set(state);
    space.expand((event) => void (event >= 0 ? afterMessages : afterTimers).push(space.next.slice()));
    const live = [...afterMessages, ...afterTimers].find((next) => this.#live.find(next) >= 0);
    if (live !== undefined) return [live];
    if (afterMessages.length === 0) this.#turn += 1;
    const first = this.#turn % Math.max(1, afterTimers.length);
    return [...afterMessages, ...afterTimers.slice(first), ...afterTimers.slice(0, first)];
  }
}
