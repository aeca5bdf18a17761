/**
 * A sequential model of one register or key, optimized for the search. Values must be strings, numbers or booleans.
 * They are interned, so a step only has to compare and look up integers.
 */
import type { Operation } from '../history/operation.ts';
import type { ObjectModel } from '../linearizability/interned-model.ts';
import { ILLEGAL } from '../linearizability/linearization-search.ts';
import { isFailedCas, isRead, isWrite } from '../models/registers.ts';
import { ANY, observedAdjacency, type Adjacency } from './append-order.ts';

const READ = 0;
const WRITE = 1;
const CAS = 2;
const FAILED_CAS = 3;
const APPEND = 4;

/** State of an absent key. */
const ABSENT = 0;

export class RegisterModel implements ObjectModel {
  count = 0;
  readonly invoked: number[] = [];
  readonly returned: number[] = [];
  readonly #kind: number[] = [];
  /** The value that a read returned, or that another operation writes or appends. */
  readonly #value: number[] = [];
  readonly #expected: number[] = [];

  readonly #numbers = new Map<unknown, number>();
  readonly #values: unknown[] = [null];
  /** Caches the state after an append, keyed by the previous state and the appended string. */
  readonly #appended = new Map<number, number>();
  #adjacency: Adjacency | undefined;

  load(operations: readonly Operation[], initial?: { readonly state: unknown }): void {
    this.#numbers.clear();
    this.#values.length = 1;
    this.#appended.clear();
    this.count = operations.length;
    for (let index = 0; index < operations.length; index += 1) {
      const operation = operations[index]!;
      const kind = kindOf(operation);
      this.invoked[index] = operation.invokedOrder;
      this.returned[index] = operation.returnedOrder;
      this.#kind[index] = kind;
      this.#value[index] = this.stateOf(kind === READ ? operation.result : operation.value);
      this.#expected[index] = operation.f === 'cas' ? this.stateOf(operation.expected) : ABSENT;
    }
    this.#adjacency = initial && observedAdjacency(operations, initial.state, this);
  }

  stateOf(value: unknown): number {
    if (value === undefined || value === null) return ABSENT;
    const known = this.#numbers.get(value);
    if (known !== undefined) return known;
    const state = this.#values.length;
    this.#values.push(value);
    this.#numbers.set(value, state);
    return state;
  }

  valueOf(state: number): unknown {
    return this.#values[state];
  }

  step(state: number, operation: number): number {
    switch (this.#kind[operation]) {
      case READ:
        return state === this.#value[operation] ? state : ILLEGAL;
      case WRITE:
        return (this.#adjacency?.next[state] ?? ANY) === ANY ? this.#value[operation]! : ILLEGAL;
      case CAS:
        return state === this.#expected[operation] ? this.#value[operation]! : ILLEGAL;
      case FAILED_CAS:
        return state === this.#expected[operation] ? ILLEGAL : state;
      default:
        return this.#mayAppend(state, operation) ? this.append(state, this.#value[operation]!) : ILLEGAL;
    }
  }

  isObserver(operation: number): boolean {
    const kind = this.#kind[operation];
    return kind === READ || kind === FAILED_CAS;
  }

  isBlind(operation: number): boolean {
    return this.#kind[operation] === WRITE;
  }

  effectClass(operation: number): number {
    return (this.#kind[operation]! * 0x200000 + this.#value[operation]!) * 0x200000 + this.#expected[operation]!;
  }

  /** Returns the state after appending a string. `text` is the string's number, as returned by `stateOf`. */
  append(state: number, text: number): number {
    const pair = pairOf(state, text);
    const known = this.#appended.get(pair);
    if (known !== undefined) return known;
    const after = this.stateOf(`${this.#values[state] ?? ''}${this.#values[text] ?? ''}`);
    this.#appended.set(pair, after);
    return after;
  }

  #mayAppend(state: number, operation: number): boolean {
    const adjacency = this.#adjacency;
    if (adjacency === undefined) return true;
    const before = adjacency.before[operation]!;
    if (before !== ANY && before !== state) return false;
    const next = adjacency.next[state] ?? ANY;
    return next === ANY || next === this.#value[operation];
  }
}

/** Maps a pair to a unique integer (Szudzik 2006). Small pairs give small integers, which are the fastest Map keys. */
function pairOf(first: number, second: number): number {
  return first < second ? second * second + first : first * first + first + second;
}

function kindOf(operation: Operation): number {
  if (isRead(operation)) return READ;
  if (isWrite(operation)) return WRITE;
  if (operation.f === 'append') return APPEND;
  return isFailedCas(operation) ? FAILED_CAS : CAS;
}
