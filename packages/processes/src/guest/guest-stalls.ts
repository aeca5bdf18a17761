/**
 * Busy code holds up its process. Code that polls the clock moves it ahead of the node's. Until the node's clock has
 * caught up, the process handles no event, and the messages wait that it has sent since.
 *
 * The engine can only hold up a whole node. A guest that shares its machine is blocked instead, so that the others go on.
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

  /** Call this before each event, and when the process exits. */
  release(): void {
    if (this.#heldSends.length === 0) return;
    const sends = this.#heldSends;
    this.#heldSends = [];
    for (const send of sends) send();
  }

  /** Call this after each event. */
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
