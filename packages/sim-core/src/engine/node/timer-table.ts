/**
 * A node's pending timers.
 *
 * Postponing a timer does not touch the event queue. The timer just gets a later deadline and is requeued when the old
 * entry comes due. Otherwise, every heartbeat would leave a stale election timer entry in the queue.
 *
 * Timers live in reusable slots, and two serial numbers detect stale references to a slot. The token identifies the
 * timer, whose id is `token * SLOTS + slot`. It is reset to 0 when the timer fires or is canceled. The ticket
 * identifies the timer's current event queue entry, and entries with any other ticket are ignored.
 */
import type { TimerId, Typed } from '../../values/ids.ts';
import type { Micros } from '../../values/time.ts';

/** Maximum number of pending timers per node. A program that reaches it is leaking timers. */
const SLOTS = 4096;

export interface TimerSlot {
  token: number;
  ticket: number;
  deadline: Micros;
  /** When the timer's event queue entry is due. This is before `deadline` if the timer has been postponed. */
  queuedFor: Micros;
  code: number;
  /** The pending timer, or undefined if the slot is free. */
  timer: Typed | undefined;
}

export class TimerTable {
  slots: TimerSlot[] = [];
  #free: number[] = [];
  #nextToken = 1;
  #nextTicket = 1;

  /** Adds a timer and returns its slot. The caller must add it to the event queue, tagged with the slot's `ticket`. */
  add(timer: Typed, code: number, deadline: Micros): number {
    const slot = this.#free.pop() ?? this.#addSlot();
    const pending = this.slots[slot]!;
    pending.token = this.#nextToken++;
    pending.ticket = this.#nextTicket++;
    pending.deadline = deadline;
    pending.queuedFor = deadline;
    pending.code = code;
    pending.timer = timer;
    return slot;
  }

  #addSlot(): number {
    if (this.slots.length === SLOTS)
      throw new RangeError(
        `a node has ${SLOTS} pending timers: cancel timers that are no longer needed, or reset existing ones`,
      );
    return this.slots.push({ token: 0, ticket: 0, deadline: 0, queuedFor: 0, code: 0, timer: undefined }) - 1;
  }

  idOf(slot: number): TimerId {
    return this.slots[slot]!.token * SLOTS + slot;
  }

  /** Returns the timer's slot, or -1 if the timer already fired or was canceled. */
  slotOf(id: TimerId): number {
    const slot = id % SLOTS;
    const token = (id - slot) / SLOTS;
    return token !== 0 && this.slots[slot]?.token === token ? slot : -1;
  }

  /** Invalidates a slot's event queue entry, and returns the ticket (serial number) that its next entry must carry. */
  newTicket(slot: number): number {
    return (this.slots[slot]!.ticket = this.#nextTicket++);
  }

  release(slot: number): void {
    const pending = this.slots[slot]!;
    pending.token = 0;
    pending.ticket = 0;
    pending.timer = undefined;
    this.#free.push(slot);
  }

  listPending(): { readonly timer: Typed; readonly deadline: Micros }[] {
    return this.slots.flatMap(({ timer, deadline }) => (timer === undefined ? [] : [{ timer, deadline }]));
  }

  /** Cancels all timers. Their ids are never reused. */
  clear(): void {
    for (const [slot, { token }] of this.slots.entries()) if (token !== 0) this.release(slot);
  }

  save() {
    return { slots: this.slots, free: this.#free, nextToken: this.#nextToken, nextTicket: this.#nextTicket };
  }

  load(saved: ReturnType<TimerTable['save']>): void {
    this.slots = saved.slots;
    this.#free = saved.free;
    this.#nextToken = saved.nextToken;
    this.#nextTicket = saved.nextTicket;
  }
}
