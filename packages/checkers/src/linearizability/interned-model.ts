/**
 * Adapts any specification for the search by interning its states and operations as numbers and caching the result of
 * each step. States are compared using `canonicalText`.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { isPending, type Operation } from '../history/operation.ts';
import { IMPOSSIBLE, type Specification } from '../models/specification.ts';
import { ILLEGAL, type SequentialModel } from './linearization-search.ts';

/** A sequential model for the operations on one object. */
export interface ObjectModel extends SequentialModel {
  /**
   * Loads new operations, which must be sorted by invocation. Invalidates existing state numbers.
   *
   * If `initial` is given, the model can prune steps that aren't part of any legal order starting from that state.
   * Otherwise, the search visits every reachable state.
   */
  load(operations: readonly Operation[], initial?: { readonly state: unknown }): void;
  stateOf(state: unknown): number;
  valueOf(state: number): unknown;
}

/** Caps memory use by limiting the total length of all serialized states. */
const MAX_STATE_LENGTH = 100_000_000;
/** The cache is cleared between histories if it holds more states than this. */
const MAX_KEPT_STATES = 20_000;

/** Operations with the same effect. */
interface OperationClass {
  readonly number: number;
  readonly sample: Operation;
  readonly isObserver: boolean;
  readonly isBlind: boolean;
  /** Cached transitions, from the state before the operation to the state after it. */
  readonly steps: Map<number, number>;
}

export class InternedModel implements ObjectModel {
  count = 0;
  readonly invoked: number[] = [];
  readonly returned: number[] = [];
  readonly #original: Specification;
  /** The specification in use: either the original or the result of its `narrow` method. */
  #specification: Specification;
  readonly #classOf: OperationClass[] = [];
  readonly #classes = new Map<string, OperationClass>();
  /** Each operation's equivalence class. Cached because explaining a violation reloads the same operations often. */
  readonly #classByOperation = new Map<Operation, OperationClass>();
  readonly #numbers = new Map<string, number>();
  readonly #states: unknown[] = [];
  #stateLength = 0;

  constructor(specification: Specification) {
    this.#original = specification;
    this.#specification = specification;
  }

  load(operations: readonly Operation[], initial?: { readonly state: unknown }): void {
    const specification = (initial && this.#original.narrow?.(operations)) ?? this.#original;
    if (specification !== this.#specification || this.#states.length > MAX_KEPT_STATES) this.#clear();
    this.#specification = specification;
    this.count = operations.length;
    for (let index = 0; index < operations.length; index += 1) {
      const operation = operations[index]!;
      this.invoked[index] = operation.invokedOrder;
      this.returned[index] = operation.returnedOrder;
      let ofClass = this.#classByOperation.get(operation);
      if (ofClass === undefined) this.#classByOperation.set(operation, (ofClass = this.#classify(operation)));
      this.#classOf[index] = ofClass;
    }
  }

  #clear(): void {
    this.#classes.clear();
    this.#classByOperation.clear();
    this.#numbers.clear();
    this.#states.length = 0;
    this.#stateLength = 0;
  }

  get isExhausted(): boolean {
    return this.#stateLength > MAX_STATE_LENGTH;
  }

  stateOf(state: unknown): number {
    const text = canonicalText(state);
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;
    const number = this.#states.length;
    this.#stateLength += text.length;
    this.#numbers.set(text, number);
    this.#states.push(state);
    return number;
  }

  valueOf(state: number): unknown {
    return this.#states[state];
  }

  step(state: number, operation: number): number {
    const { sample, steps } = this.#classOf[operation]!;
    const known = steps.get(state);
    if (known !== undefined) return known;
    const after = this.#specification.apply(this.#states[state], sample);
    const number = after === IMPOSSIBLE ? ILLEGAL : this.stateOf(after);
    steps.set(state, number);
    return number;
  }

  isObserver(operation: number): boolean {
    return this.#classOf[operation]!.isObserver;
  }

  isBlind(operation: number): boolean {
    return this.#classOf[operation]!.isBlind;
  }

  effectClass(operation: number): number {
    return this.#classOf[operation]!.number;
  }

  #classify(operation: Operation): OperationClass {
    const result = isPending(operation) ? '?' : canonicalText(operation.result);
    const text = `${operation.f} ${canonicalText(operation.value)} ${canonicalText(operation.expected)} ${result}`;
    const known = this.#classes.get(text);
    if (known !== undefined) return known;
    const isObserver = this.#specification.isObserver(operation);
    const isBlind = this.#specification.isBlind?.(operation) === true;
    const created = { number: this.#classes.size, sample: operation, isObserver, isBlind, steps: new Map() };
    this.#classes.set(text, created);
    return created;
  }
}
