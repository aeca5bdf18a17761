/**
 * Models the time that a process spends busy. Code that polls the clock moves it ahead of the node's clock. Until the
 * node catches up, the process doesn't handle events and its outgoing messages are held back.
 *
 * The engine can only stall a whole node, so a guest that shares its machine is blocked instead. That lets the other
 * guests keep running.
 */
import { MIN_STALL_MICROS } from './guest-clock.ts';
import type { Guest } from './guest.ts';

export class GuestStalls {
  readonly #guest: Guest;
  #heldSends: (() => void)[] = [];

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  get #isStalled(): boolean {
    return this.#guest.clock.leadMicros >= MIN_STALL_MICROS;
  }

  /** Calls `send` now, or after the stall. */
  send(send: () => void): void {
    if (this.#isStalled) this.#heldSends.push(send);
    else send();
  }

  /** Sends any held messages. Call this before each event, and when the process exits. */
  release(): void {
    if (this.#heldSends.length === 0) return;
    const sends = this.#heldSends;
    this.#heldSends = [];
    for (const send of sends) send();
  }

  /** Starts a stall if the clock has run far enough ahead. Call this after each event. */
  endEvent(): void {
    if (!this.#isStalled) return;
    const guest = this.#guest;
    const { leadMicros } = guest.clock;
    guest.note(() => `is busy for ${Math.round(leadMicros / 1_000)} ms`, leadMicros < 100 * MIN_STALL_MICROS);
    if (guest.machine.lives.length > 1) guest.blocking.blockFor(leadMicros);
    else guest.probe.stall(leadMicros);
    if (this.#heldSends.length > 0) guest.timers.setImmediate(() => this.release(), []);
  }
}
