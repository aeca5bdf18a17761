/**
 * Decides whether a state can still reach one in which the properties of the end hold. The runs from there have no faults,
 * and any number of timers and operations. One such run is enough, so this search is depth first.
 */
import type { NodeStates } from './node-states.ts';
import type { PropertyChecker } from './property-checker.ts';
import { StateSpace, type StateSpaceOptions } from './state-space.ts';
import { StateTable } from './state-table.ts';

/** `stuck`: no run reaches the end. `undecided`: no run was found, but there are more. */
export type Prospect = 'live' | 'stuck' | 'undecided';

/** Maximum number of states that are tried from one state. */
const MAX_TRIED = 2_000;
/** After this number of undecided searches, all unknown states are undecided. */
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
  /** Rotates the timers, so that a periodic one does not keep the others from firing. */
  #turn = 0;

  constructor(options: StateSpaceOptions, checker: PropertyChecker, maxStates: number) {
    const bounds = { ...options.bounds, timers: Infinity, operations: Infinity, crashes: 0, duplicates: 0 };
    this.#space = new StateSpace({ ...options, bounds, scope: { ...options.scope, losesMessages: false } });
    this.#nodes = options.nodes;
    this.#checker = checker;
    this.#live = new StateTable(this.#space.width);
    this.#maxStates = maxStates;
  }

  /** The counts of `start` are 0. */
  prospectOf(start: Int32Array): Prospect {
    if (this.#live.find(start) >= 0) return 'live';
    if (this.#undecidedCount >= MAX_UNDECIDED || this.#live.count >= this.#maxStates || this.#nodes.isFull)
      return 'undecided';
    const prospect = this.#search(start);
    if (prospect === 'undecided') this.#undecidedCount += 1;
    return prospect;
  }

  #search(start: Int32Array): Prospect {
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
