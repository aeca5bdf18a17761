/**
 * Uses reads to infer constraints on the order of appends. The constraints only reject steps that can't be part of a
 * legal order, so they speed up the search without changing the verdict.
 *
 * This requires each value to split unambiguously into the strings that were written, which is guaranteed if no string
 * is a prefix of another.
 */
import { isPending, type Operation } from '../history/operation.ts';

/** Marks an entry in `Adjacency` that the reads don't constrain. */
export const ANY = -1;

export interface Adjacency {
  /**
   * For each append, the value that the key must have had just before it (encoded by `stateOf`), or ANY. For example,
   * if `b` is written only once, a read of `ab` shows that it was appended to `a`.
   */
  readonly before: readonly number[];
  /**
   * For each value of the key, the only string that can be appended to it, or ANY. Both are encoded by `stateOf`. For
   * example, if `a` is written only once, the key holds `a` only once, so a read of `ab` shows that `b` came next.
   */
  readonly next: readonly number[];
}

export interface ValueNumbers {
  stateOf(value: unknown): number;
  append(state: number, text: number): number;
}

/** Infers from the reads which append follows which. Undefined if there are no appends, or they are ambiguous. */
export function observedAdjacency(
  operations: readonly Operation[],
  initial: unknown,
  numbers: ValueNumbers,
): Adjacency | undefined {
  const writes = countWrites(operations);
  if (writes === undefined) return undefined;
  const splitter = new Splitter(writes, numbers);
  const isEmptyAtFirst = (initial ?? '') === '';
  if (!isEmptyAtFirst) {
    const split = typeof initial === 'string' ? splitter.split(initial) : undefined;
    if (split === undefined) return undefined;
    for (const text of split.texts) writes.set(text, writes.get(text)! + 1);
  }
  const before = new Array<number>(operations.length).fill(ANY);
  const next: number[] = [];
  const appendOf = new Map<string, number>();
  for (const [index, { f, value }] of operations.entries()) {
    if (f === 'append' && writes.get(value as string) === 1) appendOf.set(value as string, index);
  }
  const initialState = numbers.stateOf(initial);
  for (const operation of operations) {
    const { f, result } = operation;
    if (f !== 'get' || isPending(operation) || typeof result !== 'string' || result === '') continue;
    const split = splitter.split(result);
    if (split === undefined) continue;
    let hasUnique = false;
    for (const [place, text] of split.texts.entries()) {
      const append = appendOf.get(text);
      if (append !== undefined && (place > 0 || isEmptyAtFirst))
        before[append] = place > 0 ? split.states[place - 1]! : initialState;
      if (writes.get(text) === 1) hasUnique = true;
      const following = split.texts[place + 1];
      if (hasUnique && following !== undefined) next[split.states[place]!] = numbers.stateOf(following);
    }
  }
  for (let state = 0; state < next.length; state += 1) next[state] ??= ANY;
  return { before, next };
}

/**
 * Counts how often each string is written. Returns undefined if there are no appends, or if a value that was read might
 * not split into the written strings in just one way.
 */
export function countWrites(operations: readonly Operation[]): Map<string, number> | undefined {
  const writes = new Map<string, number>();
  let hasAppends = false;
  for (const { f, value } of operations) {
    if (f === 'get') continue;
    if (f === 'cas' || typeof value !== 'string' || value === '') return undefined;
    if (f === 'append') hasAppends = true;
    writes.set(value, (writes.get(value) ?? 0) + 1);
  }
  if (!hasAppends) return undefined;
  // After sorting, any prefix is directly followed by a string that starts with it.
  const sorted = [...writes.keys()].sort();
  return sorted.some((text, place) => place > 0 && text.startsWith(sorted[place - 1]!)) ? undefined : writes;
}

interface Split {
  readonly texts: readonly string[];
  /** The key's value after each append, encoded as a number by `stateOf`. */
  readonly states: readonly number[];
}

export class Splitter {
  readonly #writes: ReadonlyMap<string, number>;
  readonly #numbers: ValueNumbers;
  readonly #lengths: readonly number[];
  /** The previous value and its split, which is reused if the next value extends it. */
  #lastValue = '';
  #lastSplit: Split = { texts: [], states: [] };

  constructor(writes: ReadonlyMap<string, number>, numbers: ValueNumbers) {
    this.#writes = writes;
    this.#numbers = numbers;
    this.#lengths = [...new Set([...writes.keys()].map((text) => text.length))];
  }

  /** Splits a value into the strings that were written. Returns undefined if it contains anything else. */
  split(value: string): Split | undefined {
    const isContinued = this.#lastValue !== '' && value.startsWith(this.#lastValue);
    const texts = isContinued ? this.#lastSplit.texts.slice() : [];
    const states = isContinued ? this.#lastSplit.states.slice() : [];
    let at = isContinued ? this.#lastValue.length : 0;
    while (at < value.length) {
      const text = this.#textAt(value, at);
      if (text === undefined) return undefined;
      const state = this.#numbers.stateOf(text);
      states.push(states.length === 0 ? state : this.#numbers.append(states.at(-1)!, state));
      texts.push(text);
      at += text.length;
    }
    this.#lastValue = value;
    this.#lastSplit = { texts, states };
    return this.#lastSplit;
  }

  #textAt(value: string, at: number): string | undefined {
    for (const length of this.#lengths) {
      const text = value.slice(at, at + length);
      if (text.length === length && this.#writes.has(text)) return text;
    }
    return undefined;
  }
}
