/**
 * Searches depth-first for a serial order of transactions in which every read sees the latest write. The search never
 * overwrites a version that still has readers, so a dead end depends only on which transactions have been placed, not
 * on their order.
 */
import { byInvocation, byReturn } from '../history/operation.ts';
import type { SearchOutcome } from '../linearizability/linearization-search.ts';
import { INITIAL, type AtomicHistory, type OutsideRead } from './atomic-history.ts';

/** An item to put in order: a transaction, or just its reads or its writes. Index 0 stands for the initial state. */
export interface SerialUnit {
  readonly invokedOrder: number;
  readonly returnedOrder: number;
  /** The index of the previous transaction in the same session, or INITIAL. */
  readonly previous: number;
  /** The indexes of any other transactions that must come before this one. */
  readonly predecessors: readonly number[];
  readonly reads: readonly OutsideRead[];
  readonly writes: readonly string[];
}

interface Frame {
  readonly unit: number;
  /** For each key that the transaction wrote, its previous writer, which backtracking restores. */
  readonly overwritten: readonly number[];
}

const STEPS_PER_TRANSACTION = 200;
const MAX_DEAD_ENDS = 1_000_000;

/**
 * Whether a short search finds a serial order that respects real time and session order. Such an order satisfies every
 * consistency model, and can usually be found quickly even in a long history.
 */
export function hasSerialOrder({ nodes }: AtomicHistory): boolean {
  const units = nodes.map(({ transaction, previous, reads, writes }) => ({
    invokedOrder: transaction?.invokedOrder ?? -Infinity,
    returnedOrder: transaction?.returnedOrder ?? -Infinity,
    previous,
    predecessors: [],
    reads,
    writes: [...writes],
  }));
  return new SerialSearch(units).run(units.length * STEPS_PER_TRANSACTION) === 'found';
}

export class SerialSearch {
  /** How many times the search has tried to place a transaction. */
  steps = 0;
  readonly #units: readonly SerialUnit[];
  /** A linked list of the transactions not yet placed, in the order they returned. INITIAL is its sentinel. */
  readonly #next: number[] = [];
  readonly #before: number[] = [];
  readonly #isTaken: boolean[];
  /** Each session's first unplaced transaction. The earliest one is last, where it's cheapest to remove. */
  readonly #heads: number[] = [];
  /** Maps each transaction to the next one in its session. */
  readonly #successors = new Map<number, number>();
  /** The writer of each key's current version. */
  readonly #writers = new Map<string, number>();
  /** For each writer and key, the number of reads that haven't been placed yet. */
  readonly #unread: Map<string, number>[];

  constructor(units: readonly SerialUnit[]) {
    this.#units = units;
    this.#unread = units.map(() => new Map());
    for (const { reads } of units) this.#countReads(reads, 1);
    this.#isTaken = units.map((_, unit) => unit === INITIAL);
    const sorted = [...units.keys()].slice(1).sort((left, right) => byReturn(units[left]!, units[right]!));
    for (const unit of sorted.toReversed()) {
      const { previous } = units[unit]!;
      if (previous === INITIAL) this.#addHead(unit);
      else this.#successors.set(previous, unit);
    }
    let last = INITIAL;
    for (const unit of [...sorted, INITIAL]) {
      this.#next[last] = unit;
      this.#before[unit] = last;
      last = unit;
    }
  }

  run(maxSteps: number): SearchOutcome {
    const frames: Frame[] = [];
    const deadEnds = new Set<string>();
    let lastTried = INITIAL;
    while (this.#next[INITIAL] !== INITIAL) {
      const candidates = this.#listCandidates();
      // A read-only unit can't have blocked another unit, so there's no point in trying it later instead.
      const hasAlternatives = lastTried === INITIAL || this.#units[lastTried]!.writes.length > 0;
      const mayBeKnown = lastTried === INITIAL && deadEnds.size > 0;
      const isDeadEnd = !hasAlternatives || (mayBeKnown && deadEnds.has(candidates.join()));
      const untried = isDeadEnd ? [] : candidates.slice(candidates.indexOf(lastTried) + 1);
      const unit = untried.find((candidate) => this.#mayFollow(this.#units[candidate]!));
      if (this.steps > maxSteps) return 'out-of-steps';
      if (unit !== undefined) {
        frames.push(this.#take(unit));
        lastTried = INITIAL;
        continue;
      }
      if (deadEnds.size < MAX_DEAD_ENDS) deadEnds.add(candidates.join());
      const undone = frames.pop();
      if (undone === undefined) return 'none';
      this.#putBack(undone);
      lastTried = undone.unit;
    }
    return 'found';
  }

  /**
   * Lists the transactions that can go next without violating real-time order or session order. The list also
   * identifies the search state.
   */
  #listCandidates(): number[] {
    const earliestReturn = this.#units[this.#next[INITIAL]!]!.returnedOrder;
    const lastBlocked = this.#heads.findLastIndex((head) => this.#units[head]!.invokedOrder > earliestReturn);
    return this.#heads.slice(lastBlocked + 1).reverse();
  }

  #addHead(unit: number | undefined): void {
    if (unit === undefined) return;
    const isLater = (head: number): boolean =>
      (byInvocation(this.#units[head]!, this.#units[unit]!) || head - unit) > 0;
    this.#heads.splice(this.#heads.findLastIndex(isLater) + 1, 0, unit);
  }

  #removeHead(unit: number | undefined): void {
    if (unit !== undefined) this.#heads.splice(this.#heads.lastIndexOf(unit), 1);
  }

  /** Whether a transaction can go next: it reads current versions and doesn't overwrite any that others still need. */
  #mayFollow({ predecessors, reads, writes }: SerialUnit): boolean {
    this.steps += 1;
    if (reads.some(({ key, from }) => this.#writerOf(key) !== from)) return false;
    const hasOtherReaders = (key: string): boolean =>
      (this.#unread[this.#writerOf(key)]!.get(key) ?? 0) > reads.filter((read) => read.key === key).length;
    return !writes.some(hasOtherReaders) && predecessors.every((other) => this.#isTaken[other]);
  }

  #take(unit: number): Frame {
    const { reads, writes } = this.#units[unit]!;
    const overwritten = writes.map((key) => this.#writerOf(key));
    this.#countReads(reads, -1);
    for (const key of writes) this.#writers.set(key, unit);
    this.#isTaken[unit] = true;
    this.#removeHead(unit);
    this.#addHead(this.#successors.get(unit));
    this.#next[this.#before[unit]!] = this.#next[unit]!;
    this.#before[this.#next[unit]!] = this.#before[unit]!;
    return { unit, overwritten };
  }

  #putBack({ unit, overwritten }: Frame): void {
    const { reads, writes } = this.#units[unit]!;
    for (const [place, key] of writes.entries()) this.#writers.set(key, overwritten[place]!);
    this.#countReads(reads, 1);
    this.#isTaken[unit] = false;
    this.#removeHead(this.#successors.get(unit));
    this.#addHead(unit);
    this.#next[this.#before[unit]!] = unit;
    this.#before[this.#next[unit]!] = unit;
  }

  #writerOf(key: string): number {
    return this.#writers.get(key) ?? INITIAL;
  }

  #countReads(reads: readonly OutsideRead[], change: number): void {
    for (const { key, from } of reads) this.#unread[from]!.set(key, (this.#unread[from]!.get(key) ?? 0) + change);
  }
}
