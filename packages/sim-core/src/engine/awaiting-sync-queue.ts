/**
 * Messages and notifications of a node that wait until its writes are durable, in order. Each one waits for a number of
 * writes (`SimDisk.durableCount`), which never decreases along the queue.
 *
 * The arrays are reused, so that the queue does not allocate an object per item.
 */
import type { NodeId, Typed } from '../ids.ts';

/** Replaces the receiver in a notification. */
export const NOTIFICATION = -1;

export class AwaitingSyncQueue {
  readonly #barriers: number[] = [];
  readonly #receivers: number[] = [];
  readonly #codes: number[] = [];
  readonly #payloads: (Typed | undefined)[] = [];
  #first = 0;
  #end = 0;

  // The fields of the last taken item.
  to: NodeId = 0;
  code = 0;
  payload: Typed = { type: '' };

  get length(): number {
    return this.#end - this.#first;
  }

  add(barrier: number, to: NodeId, code: number, payload: Typed): void {
    const at = this.#end++;
    this.#barriers[at] = barrier;
    this.#receivers[at] = to;
    this.#codes[at] = code;
    this.#payloads[at] = payload;
  }

  /** Removes the oldest item and copies it to the fields above. Returns false if its writes are not durable yet. */
  take(durableCount: number): boolean {
    const at = this.#first;
    if (at === this.#end || (this.#barriers[at] as number) > durableCount) return false;
    this.to = this.#receivers[at] as number;
    this.code = this.#codes[at] as number;
    this.payload = this.#payloads[at] as Typed;
    this.#payloads[at] = undefined;
    this.#first = at + 1;
    if (this.#first === this.#end) {
      this.#first = 0;
      this.#end = 0;
    } else if (this.#first === 1024) {
      this.#moveToFront();
    }
    return true;
  }

  #moveToFront(): void {
    for (const column of [this.#barriers, this.#receivers, this.#codes, this.#payloads]) {
      column.copyWithin(0, this.#first, this.#end);
    }
    this.#end -= this.#first;
    this.#first = 0;
  }

  clear(): void {
    this.#payloads.fill(undefined);
    this.#first = 0;
    this.#end = 0;
  }

  save(): AwaitingSyncSave {
    const items = [];
    for (let at = this.#first; at < this.#end; at += 1) {
      items.push({
        barrier: this.#barriers[at] as number,
        to: this.#receivers[at] as number,
        code: this.#codes[at] as number,
        payload: this.#payloads[at] as Typed,
      });
    }
    return items;
  }

  load(saved: AwaitingSyncSave): void {
    this.clear();
    for (const { barrier, to, code, payload } of saved) this.add(barrier, to, code, payload);
  }
}

export type AwaitingSyncSave = readonly {
  readonly barrier: number;
  readonly to: NodeId;
  readonly code: number;
  readonly payload: Typed;
}[];
