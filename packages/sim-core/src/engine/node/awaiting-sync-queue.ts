/**
 * A FIFO queue of the messages and `whenDurable` timers that are waiting for a node's writes to become durable. An
 * item's barrier is the number of writes made before it was queued. The item is released when `SimDisk.durableCount`
 * reaches that number.
 */
import type { NodeId, Typed } from '../../values/ids.ts';

/** The `to` value that marks an item as a `whenDurable` timer rather than a message. */
export const NOTIFICATION = -1;

export interface Awaiting {
  readonly barrier: number;
  readonly to: NodeId;
  readonly code: number;
  readonly payload: Typed;
}

interface Item extends Awaiting {
  next: Item | null;
}

export class AwaitingSyncQueue {
  length = 0;
  #first: Item | null = null;
  #last: Item | null = null;

  add(barrier: number, to: NodeId, code: number, payload: Typed): void {
    const item = { barrier, to, code, payload, next: null };
    if (this.#last === null) this.#first = item;
    else this.#last.next = item;
    this.#last = item;
    this.length += 1;
  }

  /** Removes the oldest item. Returns null if its writes are not durable yet. */
  take(durableCount: number): Awaiting | null {
    const item = this.#first;
    if (item === null || item.barrier > durableCount) return null;
    this.#first = item.next;
    if (item.next === null) this.#last = null;
    item.next = null;
    this.length -= 1;
    return item;
  }

  clear(): void {
    this.length = 0;
    this.#first = null;
    this.#last = null;
  }

  save() {
    const items: Awaiting[] = [];
    for (let item = this.#first; item !== null; item = item.next) {
      const { barrier, to, code, payload } = item;
      items.push({ barrier, to, code, payload });
    }
    return items;
  }

  load(saved: ReturnType<AwaitingSyncQueue['save']>): void {
    this.clear();
    for (const { barrier, to, code, payload } of saved) this.add(barrier, to, code, payload);
  }
}
