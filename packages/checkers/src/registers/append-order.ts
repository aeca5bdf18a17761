/**
 * Derives rules for the order of appends from reads. The rules reject only steps that no legal order contains, so they
 * speed up the search and do not change the verdict.
 *
 * The rules need values that can be split into the written texts in only one way. This holds if no text is a prefix of
 * another.
 */
import { isPending, type Operation } from '../history/operation.ts';

/** No rule. */
export const ANY = -1;

export interface Adjacency {
  /**
   * By operation: the only state in which the append can be legal, or ANY. A read shows it if the text is written once.
   */
  readonly before: readonly number[];
  /**
   * By state: the only text that may be appended, as the state that holds only this text, or ANY. A state that contains
   * a text written once cannot occur again, so a read that shows its continuation leaves no choice.
   */
  readonly next: readonly number[];
}

export interface ValueNumbers {
  stateOf(value: unknown): number;
  append(state: number, text: number): number;
}

/** Returns undefined if the operations have no appends, or if the rules do not apply. */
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

/** How often each text is written. Undefined unless values can be split in only one way. */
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
  // In sorted order, a prefix comes right before a text that it begins.
  const sorted = [...writes.keys()].sort();
  return sorted.some((text, place) => place > 0 && text.startsWith(sorted[place - 1]!)) ? undefined : writes;
}

interface Split {
  readonly texts: readonly string[];
  /** The state after each text. */
  readonly states: readonly number[];
}

export class Splitter {
  readonly #writes: ReadonlyMap<string, number>;
  readonly #numbers: ValueNumbers;
  readonly #lengths: readonly number[];
  /** The last split. A value that continues the last one reuses it. */
  #lastValue = '';
  #lastSplit: Split = { texts: [], states: [] };

  constructor(writes: ReadonlyMap<string, number>, numbers: ValueNumbers) {
    this.#writes = writes;
    this.#numbers = numbers;
    this.#lengths = [...new Set([...writes.keys()].map((text) => text.length))];
  }

  /** Returns undefined if the value contains other text. */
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
