/**
 * Holds the messages that `late-delivery` faults withhold from a node until it restarts or its epoch changes. They are
 * still in the network, so they survive if the node crashes.
 */
import type { RandomStream } from '../../random/stream.ts';
import type { ParkedEvent } from './work-queue.ts';

/** The fields of a `late-delivery` fault that this file uses. */
export interface Lateness {
  readonly ppm: number;
  readonly changes?: number;
}

/** A node's boot count and epoch (such as its term). `late-delivery` faults delay messages until one changes. */
export interface Incarnation {
  readonly bootCount: number;
  readonly epoch: number | string | undefined;
}

export interface LateMessage {
  readonly event: ParkedEvent;
  readonly changesLeft: number;
}

const NONE: readonly ParkedEvent[] = [];

export class LateMessages {
  faults: Lateness[] = [];
  #messages: LateMessage[] = [];
  #seen: Incarnation | undefined = undefined;

  /** Picks how many reboots or epoch changes an arriving message waits for. Returns 0 to deliver it now. */
  drawChanges(random: RandomStream): number {
    const fault = this.faults.find(({ ppm }) => random.chance(ppm));
    return fault === undefined ? 0 : (fault.changes ?? 1);
  }

  hold(event: ParkedEvent, changes: number): void {
    this.#messages.push({ event, changesLeft: changes });
  }

  /** Records the node's current boot and epoch, then removes and returns the messages that have waited long enough. */
  takeDue(now: Incarnation): readonly ParkedEvent[] {
    if (now.bootCount === this.#seen?.bootCount && now.epoch === this.#seen.epoch) return NONE;
    this.#seen = now;
    const due = this.#messages.filter(({ changesLeft }) => changesLeft === 1);
    this.#messages = this.#messages
      .filter(({ changesLeft }) => changesLeft > 1)
      .map(({ event, changesLeft }) => ({ event, changesLeft: changesLeft - 1 }));
    return due.map(({ event }) => event);
  }

  takeAll(): readonly ParkedEvent[] {
    return this.#messages.splice(0).map(({ event }) => event);
  }

  save() {
    return { messages: this.#messages, seen: this.#seen };
  }

  load({ messages, seen }: ReturnType<LateMessages['save']>): void {
    this.#messages = messages;
    this.#seen = seen;
  }
}
