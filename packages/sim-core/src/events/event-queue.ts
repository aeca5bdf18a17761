/**
 * The event queue, ordered by time, then tie-breaker (`tie`), then sequence number. The tie-breaker is random, so the
 * seed decides the order of simultaneous events.
 *
 * Most entries come due within a few events of being added, while faults and long timers wait much longer. The earliest
 * entries are therefore kept in a short sorted list, and the rest in a binary heap.
 */
import { asSmallInteger } from '../values/small-integer.ts';
import type { Micros } from '../values/time.ts';

/** Maximum number of list entries to scan on insert. Past that, the new entry and the tail move to the heap. */
const MAX_STEPS = 32;

/** The largest tie-breaker. Entries that use it run after almost all others at the same time. */
export const LAST_TIE = 0xf_ffff;

/** An entry in the event queue. Entries are pooled to avoid allocating an object per event. */
class Entry {
  time: Micros = 0;
  /** The next entry in the sorted list or the free list. Null for entries in the heap. */
  next: Entry | null = null;
  tie = 0;
  sequence = 0;
  kind = 0;
  node = 0;
  source = 0;
  code = 0;
  ticket = 0;
  payload: unknown = undefined;
  origin = 0;
  hops = 0;
}

export type QueueEntry = Readonly<Omit<Entry, 'next'>>;

export class EventQueue {
  size = 0;
  #sequence = 0;
  /** The head of the sorted list. Null only if the queue is empty. */
  #first: Entry | null = null;
  /** The remaining entries, all of which sort after those in the list. */
  #heap: Entry[] = [];
  /** The time of the earliest entry in the heap. */
  #heapMicros: Micros = Infinity;
  #unused: Entry | null = null;

  // The fields of the last popped entry.
  time: Micros = 0;
  kind = 0;
  node = 0;
  /** A message's sender, a timer's slot, or the index of a fault or deadline. */
  source = 0;
  /** Code of the message or timer type. */
  code = 0;
  /** A generation number for a timer, sync or job. An outdated one means that the entry was canceled. */
  ticket = 0;
  payload: unknown = undefined;
  /** The event at the start of this entry's chain of messages, or 0 for the initial boot. New entries inherit it. */
  origin = 0;
  /** How many messages, each caused by the one before, lead from `origin` to this entry. `push` copies this value. */
  hops = 0;

  /** Starts a new chain of messages. Entries pushed from now on have this event as their `origin`. */
  startExchange(eventIndex: number): void {
    this.origin = eventIndex;
    this.hops = 0;
  }

  /**
   * Calls `add` with `origin` temporarily replaced, so that a delayed message that it requeues is still attributed to
   * the event that originally led to it.
   */
  resumeExchange(origin: number, add: () => void): void {
    const current = this.origin;
    this.origin = origin;
    add();
    this.origin = current;
  }

  /** Whether the earliest entry is due at or before `time`. */
  isDueBy(time: Micros): boolean {
    return this.#first !== null && this.#first.time <= time;
  }

  /** Adds an entry. `tie` is an integer from 0 to `LAST_TIE`. */
  push(
    time: Micros,
    tie: number,
    kind: number,
    node: number,
    source: number,
    code: number,
    ticket: number,
    payload: unknown,
  ): void {
    const entry = this.#unused ?? new Entry();
    this.#unused = entry.next;
    entry.time = asSmallInteger(time);
    entry.tie = tie;
    entry.sequence = this.#sequence;
    entry.kind = kind;
    entry.node = node;
    entry.source = source;
    entry.code = code;
    entry.ticket = ticket;
    entry.payload = payload;
    entry.origin = this.origin;
    entry.hops = this.hops;
    // The sequence number wraps around after 2^32 entries. The queue never contains two entries that far apart.
    this.#sequence = (this.#sequence + 1) >>> 0;
    this.#insert(entry);
  }

  #insert(entry: Entry): void {
    this.size += 1;
    let previous = this.#first;
    if (previous === null || isBefore(entry, previous)) {
      entry.next = previous;
      this.#first = entry;
      return;
    }
    if (entry.time >= this.#heapMicros && !isBefore(entry, this.#heap[0]!)) return this.#addToHeap(entry);
    let { next } = previous;
    for (let steps = 0; next !== null && !isBefore(entry, next); steps += 1) {
      if (steps === MAX_STEPS) return this.#cutList(previous, entry);
      previous = next;
      next = next.next;
    }
    entry.next = next;
    previous.next = entry;
  }

  /** Removes the earliest entry and copies it to the fields above. The queue must not be empty. */
  pop(): void {
    const entry = this.#first!;
    this.time = asSmallInteger(entry.time);
    this.kind = entry.kind;
    this.node = entry.node;
    this.source = entry.source;
    this.code = entry.code;
    this.ticket = entry.ticket;
    this.payload = entry.payload;
    this.origin = entry.origin;
    this.hops = entry.hops;
    this.size -= 1;
    this.#first = entry.next ?? this.#takeFromHeap();
    entry.payload = undefined;
    entry.next = this.#unused;
    this.#unused = entry;
  }

  /** Moves `added` and all list entries after `last` to the heap. */
  #cutList(last: Entry, added: Entry): void {
    added.next = last.next;
    last.next = null;
    for (let entry: Entry | null = added; entry !== null;) {
      const next: Entry | null = entry.next;
      this.#addToHeap(entry);
      entry = next;
    }
  }

  #addToHeap(entry: Entry): void {
    entry.next = null;
    this.#heap.push(entry);
    this.#siftUp(this.#heap.length - 1, entry);
  }

  /** Removes the heap's earliest entry. Sifts bottom-up, which takes fewer comparisons than sifting down. */
  #takeFromHeap(): Entry | null {
    const heap = this.#heap;
    const last = heap.pop();
    if (last === undefined || heap.length === 0) {
      this.#heapMicros = Infinity;
      return last ?? null;
    }
    const earliest = heap[0]!;
    let hole = 0;
    for (let child = 1; child < heap.length; child = 2 * hole + 1) {
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child += 1;
      heap[hole] = heap[child]!;
      hole = child;
    }
    this.#siftUp(hole, last);
    return earliest;
  }

  #siftUp(start: number, entry: Entry): void {
    const heap = this.#heap;
    let at = start;
    while (at > 0 && isBefore(entry, heap[(at - 1) >> 1]!)) {
      heap[at] = heap[(at - 1) >> 1]!;
      at = (at - 1) >> 1;
    }
    heap[at] = entry;
    this.#heapMicros = heap[0]!.time;
  }

  /** Returns a copy of all entries, earliest first. */
  entries(): QueueEntry[] {
    const entries = [...this.#heap];
    for (let entry = this.#first; entry !== null; entry = entry.next) entries.push(entry);
    return entries.sort((one, other) => (isBefore(one, other) ? -1 : 1)).map(({ next: _next, ...fields }) => fields);
  }

  /** Removes the entries that match. It rebuilds the queue, so it's slow. */
  remove(matches: (entry: QueueEntry) => boolean): void {
    this.load({ sequence: this.#sequence, entries: this.entries().filter((entry) => !matches(entry)) });
  }

  save(): { sequence: number; entries: QueueEntry[] } {
    return { sequence: this.#sequence, entries: this.entries() };
  }

  load(saved: { sequence: number; entries: readonly QueueEntry[] }): void {
    this.size = 0;
    this.#first = null;
    this.#heap = [];
    this.#heapMicros = Infinity;
    for (const entry of saved.entries) this.#insert(Object.assign(new Entry(), entry));
    this.#sequence = saved.sequence;
  }
}

function isBefore(one: Entry, other: Entry): boolean {
  if (one.time !== other.time) return one.time < other.time;
  return one.tie === other.tie ? one.sequence < other.sequence : one.tie < other.tie;
}
