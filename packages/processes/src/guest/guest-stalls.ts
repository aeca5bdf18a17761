/**
 * Models busy-waiting. Polling the clock advances the process's own time, which gets ahead of its node's. Until the
 * node catches up, the process doesn't handle events and its outgoing messages are held back.
 *
 * If the process is alone on its machine, the engine stalls the whole node. Otherwise, this class blocks just the busy
 * process or thread, so that the others keep running.
 */
import { MIN_STALL_MICROS } from './guest-clock.ts';
import type { Guest } from './guest.ts';

export class GuestStalls {
  readonly #guest: Guest;
  readonly #heldSends: (() => void)[] = [];

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  get #isStalled(): boolean {
    return this.#guest.clock.leadMicros >= MIN_STALL_MICROS;
  }

  /** Calls `send` immediately or, if the process is busy, once the busy period is over. */
  send(send: () => void): void {
    if (this.#isStalled) this.#heldSends.push(send);
    else send();
  }

  /** Sends the messages that were delayed while the process was busy. Call this before each event, and on exit. */
  release(): void {
    if (this.#heldSends.length === 0) return;
    for (const send of this.#heldSends.splice(0)) send();
  }

  /** Pauses the process for as long as its code spent busy-waiting, if that was 1 ms or more. Call after each event. */
  endEvent(): void {
    if (!this.#isStalled) return;
    const guest = this.#guest;
    const { leadMicros } = guest.clock;
    guest.note(() => `is busy for ${Math.round(leadMicros / 1_000)} ms`, leadMicros < 100 * MIN_STALL_MICROS);
    if (guest.machine.guests.length > 1) guest.blocking.blockFor(leadMicros);
    else guest.probe.stall(leadMicros);
    if (this.#heldSends.length > 0) guest.timers.setImmediate(() => this.release(), []);
  }
}
