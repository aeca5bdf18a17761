/**
 * The pending timers of a node.
 *
 * Postponing a timer does not touch the event queue. The timer gets a later deadline, and is queued again when the old
 * entry is due. Otherwise, each heartbeat would leave a dead entry of the election timer in the queue.
 *
 * The id of a timer is `token * SLOTS + slot`. The token is 0 once the timer has fired or was cancelled. A queue entry
 * fires the timer only if it has the ticket of the slot.
 */
import type { TimerId, Typed } from '../ids.ts';
import type { Micros } from '../time.ts';

/** Maximum number of pending timers of a node. Programs that reach it leak timers. */
const SLOTS = 4096;

export class TimerTable {
  readonly tokens: number[] = [];
  readonly tickets: number[] = [];
  readonly deadlines: Micros[] = [];
  /** Time of the queue entry: at or before the deadline. */
  readonly queuedFor: Micros[] = [];
  readonly codes: number[] = [];
  readonly timers: (Typed | undefined)[] = [];
  #free: number[] = [];
  #nextToken = 1;
  #nextTicket = 1;

  /** Adds a timer and returns its slot. The caller must queue an entry with the ticket of the slot. */
  add(timer: Typed, code: number, deadline: Micros): number {
    let slot: number;
    if (this.#free.length > 0) {
      slot = this.#free.pop() as number;
    } else {
      slot = this.tokens.length;
      if (slot === SLOTS) {
        throw new RangeError(
          `a node has ${SLOTS} pending timers: expected it to cancel or reset timers it no longer needs`,
        );
      }
    }
    this.tokens[slot] = this.#nextToken++;
    this.tickets[slot] = this.#nextTicket++;
    this.deadlines[slot] = deadline;
    this.queuedFor[slot] = deadline;
    this.codes[slot] = code;
    this.timers[slot] = timer;
    return slot;
  }

  idOf(slot: number): TimerId {
    return (this.tokens[slot] as number) * SLOTS + slot;
  }

  /** Returns the slot of a timer, or -1 if the timer is not pending. */
  slotOf(id: TimerId): number {
    const slot = id % SLOTS;
    const token = (id - slot) / SLOTS;
    return token !== 0 && this.tokens[slot] === token ? slot : -1;
  }

  /** Invalidates the queue entry of a slot. Returns the ticket for a new entry. */
  newTicket(slot: number): number {
    const ticket = this.#nextTicket++;
    this.tickets[slot] = ticket;
    return ticket;
  }

  release(slot: number): void {
    this.tokens[slot] = 0;
    this.tickets[slot] = 0;
    this.timers[slot] = undefined;
    this.#free.push(slot);
  }

  /** Cancels all timers. Tokens are not reused, so an old id never identifies a new timer. */
  clear(): void {
    for (let slot = 0; slot < this.tokens.length; slot += 1) {
      if (this.tokens[slot] !== 0) this.release(slot);
    }
  }

  save(): TimerTableSave {
    return {
      tokens: [...this.tokens],
      tickets: [...this.tickets],
      deadlines: [...this.deadlines],
      queuedFor: [...this.queuedFor],
      codes: [...this.codes],
      timers: [...this.timers],
      free: [...this.#free],
      nextToken: this.#nextToken,
      nextTicket: this.#nextTicket,
    };
  }

  load(saved: TimerTableSave): void {
    for (const name of ['tokens', 'tickets', 'deadlines', 'queuedFor', 'codes'] as const) {
      this[name].splice(0, this[name].length, ...saved[name]);
    }
    this.timers.splice(0, this.timers.length, ...saved.timers);
    this.#free = [...saved.free];
    this.#nextToken = saved.nextToken;
    this.#nextTicket = saved.nextTicket;
  }
}

export interface TimerTableSave {
  readonly tokens: readonly number[];
  readonly tickets: readonly number[];
  readonly deadlines: readonly Micros[];
  readonly queuedFor: readonly Micros[];
  readonly codes: readonly number[];
  readonly timers: readonly (Typed | undefined)[];
  readonly free: readonly number[];
  readonly nextToken: number;
  readonly nextTicket: number;
}
