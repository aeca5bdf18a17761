/**
 * Searches for a legal order: one that respects real time and a sequential model. The search is depth-first over the
 * operations that may come next (Wing and Gong 1993), with a memo of visited configurations (Lowe 2017) and three
 * pruning rules:
 *
 * - Observers first. An operation that never changes the state, such as a read, is taken as soon as it is legal. The
 *   search does not branch on it. A write of the current value is not an observer: a later read may need it.
 * - Pending operations on demand. Since they are optional, the search takes one only if it changes the state, and only
 *   right before an operation that depends on the state.
 * - Equivalent operations in order. If several pending operations have the same effect, the earliest is taken first.
 *
 * Operations and states are numbers. The budget counts steps, so the outcome does not depend on the machine.
 */
import { countLeading } from '../history/count-leading.ts';
import { VisitedConfigurations } from './visited-configurations.ts';

/** Returned by `SequentialModel.step` if the operation is not legal in the state. */
export const ILLEGAL = -1;

/** Describes how operations change a state. States are numbered from 0, and so are operations, in invocation order. */
export interface SequentialModel {
  /** Number of operations. */
  readonly count: number;
  /** When each operation was called, in ascending order. */
  readonly invoked: readonly number[];
  /** When each operation returned. Infinity if its outcome is unknown. */
  readonly returned: readonly number[];
  /** The state after the operation, or ILLEGAL. */
  step(state: number, operation: number): number;
  /** Whether the operation never changes any state. */
  isObserver(operation: number): boolean;
  /** Whether the operation is legal in every state and always leads to the same state. */
  isBlind(operation: number): boolean;
  /** Returns a number shared by all pending operations that have the same effect. */
  effectClass(operation: number): number;
  /** Whether the model has reached its memory limit. The search then stops as if out of steps. */
  readonly isExhausted?: boolean;
}

export type SearchOutcome = 'found' | 'none' | 'out-of-steps';

const NO_OPERATION = -1;

export class LinearizationSearch {
  /** Steps taken by the last search. */
  steps = 0;
  /** If the outcome was `none`, the first operation whose result no legal order can explain. */
  blockedOperation = NO_OPERATION;
  /** If `find` returned `none`, the states in which the search tried and rejected `blockedOperation`. */
  readonly statesMet: number[] = [];
  /** Every state in which a legal order can end. Set by `findAll`. */
  readonly finalStates: number[] = [];

  #model!: SequentialModel;
  #wantsAll = false;
  #watched = NO_OPERATION;

  /** A linked list of the completed operations not yet ordered, in invocation order. Index `count` is its sentinel. */
  #next: number[] = [];
  #previous: number[] = [];
  #pending: number[] = [];
  /** For each pending operation, the index in `#pending` of the previous equivalent one, or -1. */
  #previousEquivalent: number[] = [];
  #pendingUsed: boolean[] = [];
  /** Maps an operation to its index in `#pending`. */
  #placeOf: number[] = [];
  readonly #lastInClass = new Map<number, number>();

  /** One bit per completed operation, set if the operation has been linearized. */
  #linearized = new Int32Array(0);
  readonly #visited = new VisitedConfigurations();
  #configuration = new Int32Array(0);
  #windowWords = 0;
  #memoReady = false;
  #furthestReturn = -Infinity;

  /** A stack of the read-only operations taken without branching, so that backtracking can undo them. */
  readonly #trail: number[] = [];
  readonly #frameOperation: number[] = [];
  readonly #frameState: number[] = [];
  readonly #frameTrail: number[] = [];
  readonly #frameCursor: number[] = [];
  readonly #frameLimit: number[] = [];
  readonly #frameNeedsUse: boolean[] = [];
  /** The search depth at which the last complete order was found. */
  #depth = 0;

  /** Searches for a legal order from the initial state. If there is none, searches again to collect `statesMet`. */
  find(model: SequentialModel, initial: number, maxSteps: number): SearchOutcome {
    const outcome = this.decide(model, initial, maxSteps);
    if (outcome === 'none') {
      this.#watched = this.blockedOperation;
      this.statesMet.length = 0;
      this.#search(model, initial, maxSteps);
    }
    return outcome;
  }

  /** Like `find`, but doesn't collect `statesMet`. */
  decide(model: SequentialModel, initial: number, maxSteps: number): SearchOutcome {
    this.#wantsAll = false;
    this.#watched = NO_OPERATION;
    return this.#search(model, initial, maxSteps);
  }

  /** Returns the linearization that the last search found, including any pending operations that it relies on. */
  foundOrder(): number[] {
    const order: number[] = [];
    for (let depth = 0; depth <= this.#depth; depth += 1) {
      if (depth > 0) order.push(this.#frameOperation[depth]!);
      const end = depth === this.#depth ? this.#trail.length : this.#frameTrail[depth + 1]!;
      for (let at = this.#frameTrail[depth]!; at < end; at += 1) order.push(this.#trail[at]!);
    }
    return order;
  }

  /** Collects `finalStates`. Returns `found` if there are any. */
  findAll(model: SequentialModel, initial: number, maxSteps: number): SearchOutcome {
    this.#wantsAll = true;
    this.#watched = NO_OPERATION;
    this.finalStates.length = 0;
    const outcome = this.#search(model, initial, maxSteps);
    return outcome === 'none' && this.finalStates.length > 0 ? 'found' : outcome;
  }

  #search(model: SequentialModel, initial: number, maxSteps: number): SearchOutcome {
    this.#model = model;
    this.#prepare();
    let depth = 0;
    this.#frameOperation[0] = NO_OPERATION;
    let entered = this.#enter(0, initial, false);
    while (true) {
      if (entered === 'complete') {
        this.#depth = depth;
        if (!this.#wantsAll) return 'found';
        const state = this.#frameState[depth]!;
        if (!this.finalStates.includes(state)) this.finalStates.push(state);
      }
      const operation = entered === 'open' ? this.#nextCandidate(depth) : NO_OPERATION;
      if (this.steps > maxSteps || this.#model.isExhausted === true) return 'out-of-steps';
      if (operation !== NO_OPERATION) {
        const state = this.#model.step(this.#frameState[depth]!, operation);
        this.#take(operation);
        depth += 1;
        this.#frameOperation[depth] = operation;
        entered = this.#enter(depth, state, this.#model.returned[operation] === Infinity);
        continue;
      }
      if (entered === 'open') this.#remember(depth);
      this.#leave(depth);
      if (depth === 0) return 'none';
      this.#untake(this.#frameOperation[depth]!);
      depth -= 1;
      entered = 'open';
    }
  }

  #prepare(): void {
    const model = this.#model;
    const { count } = model;
    this.steps = 0;
    this.#furthestReturn = -Infinity;
    this.#memoReady = false;
    this.#trail.length = 0;
    this.#pending.length = 0;
    this.#pendingUsed.length = 0;
    this.#previousEquivalent.length = 0;
    if (this.#lastInClass.size > 0) this.#lastInClass.clear();
    const words = (count >> 5) + 1;
    if (this.#linearized.length < words) this.#linearized = new Int32Array(words * 2);
    else this.#linearized.fill(0, 0, words);
    let last = count;
    for (let operation = 0; operation < count; operation += 1) {
      if (model.returned[operation] === Infinity) {
        if (!model.isObserver(operation)) this.#addPending(operation);
        continue;
      }
      this.#next[last] = operation;
      this.#previous[operation] = last;
      last = operation;
    }
    this.#next[last] = count;
    this.#previous[count] = last;
  }

  #addPending(operation: number): void {
    const effectClass = this.#model.effectClass(operation);
    this.#placeOf[operation] = this.#pending.length;
    this.#previousEquivalent.push(this.#lastInClass.get(effectClass) ?? -1);
    this.#lastInClass.set(effectClass, this.#pending.length);
    this.#pending.push(operation);
    this.#pendingUsed.push(false);
  }

  /** Starts a search frame by linearizing every legal read-only operation, then checks the memo table. */
  #enter(depth: number, state: number, viaPending: boolean): 'complete' | 'open' | 'closed' {
    const model = this.#model;
    const next = this.#next;
    const anchor = model.count;
    this.#frameState[depth] = state;
    this.#frameTrail[depth] = this.#trail.length;
    let limit = Infinity;
    let limiting = NO_OPERATION;
    let needsUse = viaPending;
    for (let at = next[anchor]!; at !== anchor && model.invoked[at]! <= limit; at = next[at]!) {
      if (model.isObserver(at)) {
        this.steps += 1;
        if (model.step(state, at) !== ILLEGAL) {
          this.#take(at);
          this.#trail.push(at);
          needsUse = false;
          continue;
        }
        if (at === this.#watched) this.#meet(state);
      }
      if (model.returned[at]! < limit) {
        limit = model.returned[at]!;
        limiting = at;
      }
    }
    this.#frameLimit[depth] = limit;
    this.#frameNeedsUse[depth] = needsUse;
    this.#frameCursor[depth] = next[anchor]!;
    if (next[anchor] === anchor) return needsUse ? 'closed' : 'complete';
    if (limit > this.#furthestReturn && this.#watched === NO_OPERATION) {
      this.#furthestReturn = limit;
      this.blockedOperation = limiting;
    }
    if (this.#memoReady) {
      this.#describe(depth);
      if (this.#visited.has(this.#configuration)) return 'closed';
    }
    return 'open';
  }

  /**
   * Returns the next operation to try at this search depth. The cursor visits the completed operations first, and then
   * the pending ones: a value of `model.count + i` means `#pending[i]`.
   */
  #nextCandidate(depth: number): number {
    const model = this.#model;
    const next = this.#next;
    const anchor = model.count;
    const state = this.#frameState[depth]!;
    const limit = this.#frameLimit[depth]!;
    const needsUse = this.#frameNeedsUse[depth]!;
    let cursor = this.#frameCursor[depth]!;
    while (cursor < anchor) {
      const operation = cursor;
      if (model.invoked[operation]! > limit) {
        cursor = anchor;
        break;
      }
      cursor = next[operation]!;
      if (model.isObserver(operation) || (needsUse && model.isBlind(operation))) continue;
      this.steps += 1;
      if (model.step(state, operation) !== ILLEGAL) {
        this.#frameCursor[depth] = cursor;
        return operation;
      }
      if (operation === this.#watched) this.#meet(state);
    }
    for (let place = cursor - anchor; place < this.#pending.length; place += 1) {
      const operation = this.#pending[place]!;
      if (model.invoked[operation]! > limit) break;
      if (this.#pendingUsed[place] || (needsUse && model.isBlind(operation))) continue;
      const equivalent = this.#previousEquivalent[place]!;
      if (equivalent >= 0 && !this.#pendingUsed[equivalent]) continue;
      this.steps += 1;
      const after = model.step(state, operation);
      if (after === ILLEGAL || after === state) continue;
      this.#frameCursor[depth] = anchor + place + 1;
      return operation;
    }
    return NO_OPERATION;
  }

  #meet(state: number): void {
    if (!this.statesMet.includes(state)) this.statesMet.push(state);
  }

  #take(operation: number): void {
    if (this.#model.returned[operation] === Infinity) {
      this.#pendingUsed[this.#placeOf[operation]!] = true;
      return;
    }
    const next = this.#next;
    const previous = this.#previous;
    next[previous[operation]!] = next[operation]!;
    previous[next[operation]!] = previous[operation]!;
    this.#linearized[operation >> 5]! |= 1 << (operation & 31);
  }

  #untake(operation: number): void {
    if (this.#model.returned[operation] === Infinity) {
      this.#pendingUsed[this.#placeOf[operation]!] = false;
      return;
    }
    const next = this.#next;
    const previous = this.#previous;
    next[previous[operation]!] = operation;
    previous[next[operation]!] = operation;
    this.#linearized[operation >> 5]! &= ~(1 << (operation & 31));
  }

  #leave(depth: number): void {
    for (let at = this.#trail.length; at > this.#frameTrail[depth]!; at -= 1) this.#untake(this.#trail.pop()!);
  }

  /** Records the current search state as a dead end. The table is set up lazily, as most searches never backtrack. */
  #remember(depth: number): void {
    if (!this.#memoReady) {
      this.#windowWords = this.#widestWindow();
      const words = 2 + this.#windowWords + ((this.#pending.length + 31) >> 5);
      if (this.#configuration.length !== words) this.#configuration = new Int32Array(words);
      this.#visited.reset(words);
      this.#memoReady = true;
    }
    this.#describe(depth);
    this.#visited.add(this.#configuration);
  }

  /**
   * Encodes the frame's configuration: the state, the first operation not yet linearized, a bit for each operation
   * after it, and a bit for each pending operation. Only operations called before that first operation returned can be
   * linearized, so the size depends on the concurrency rather than the length of the history.
   */
  #describe(depth: number): void {
    const configuration = this.#configuration;
    const linearized = this.#linearized;
    const windowWords = this.#windowWords;
    const pendingUsed = this.#pendingUsed;
    const first = this.#next[this.#model.count]!;
    configuration[0] = this.#frameState[depth]! * 2 + (this.#frameNeedsUse[depth] ? 1 : 0);
    configuration[1] = first;
    const firstWord = first >> 5;
    for (let word = 0; word < windowWords; word += 1) configuration[2 + word] = linearized[firstWord + word] ?? 0;
    const pendingStart = 2 + windowWords;
    configuration.fill(0, pendingStart);
    for (let place = 0; place < pendingUsed.length; place += 1) {
      if (pendingUsed[place]) configuration[pendingStart + (place >> 5)]! |= 1 << (place & 31);
    }
  }

  /** Returns the maximum distance from the first unlinearized operation to the last linearized one, in 32-bit words. */
  #widestWindow(): number {
    const { invoked, returned, count } = this.#model;
    let widest = 1;
    for (let first = 0; first < count; first += 1) {
      if (returned[first] === Infinity) continue;
      const last = countLeading(count, (other) => invoked[other]! <= returned[first]!) - 1;
      widest = Math.max(widest, (last >> 5) - (first >> 5) + 1);
    }
    return widest;
  }
}
