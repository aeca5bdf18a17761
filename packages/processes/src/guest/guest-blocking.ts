/** Queues a blocked thread's events while the machine's other threads and processes keep running. */
import type { Micros } from '@barksim/sim-core';
import type { Guest } from './guest.ts';

export class GuestBlocking {
  readonly #guest: Guest;
  readonly #parked: (() => void)[] = [];
  #blockCount = 0;

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  get isBlocked(): boolean {
    return this.#blockCount > 0;
  }

  get keepsRunning(): boolean {
    return this.isBlocked || this.#parked.length > 0;
  }

  park(event: () => void): void {
    this.#parked.push(event);
  }

  block(): void {
    this.#blockCount += 1;
  }

  /** Undoes `block`. The thread runs `resume`, then the events queued meanwhile. Call this from a `Tasks` callback. */
  unblock(resume: () => void): void {
    this.#blockCount -= 1;
    this.#parked.unshift(() => this.#guest.enter(resume));
    while (!this.isBlocked && this.#parked.length > 0) this.#guest.handleEvent(this.#parked.shift()!);
  }

  blockFor(micros: Micros): void {
    this.block();
    this.#guest.machine.tasks.after(this.#guest, micros, () => this.unblock(() => {}));
  }
}
