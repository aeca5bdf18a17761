/**
 * The messages that `late-delivery` faults keep from one node until it has changed: it has restarted, or has another
 * epoch. They are still in the network, so they survive a crash of the node.
 */
import type { RandomStream } from '../../random/stream.ts';
import type { ParkedEvent } from './work-queue.ts';

/** The fields of a `late-delivery` fault that this file uses. */
export interface Lateness {
  readonly ppm: number;
  readonly changes?: number;
}

/** Differs after each change of a node. */
export interface Incarnation {
  readonly bootCount: number;
  readonly epoch: number | string | undefined;
}

interface LateMessage {
  readonly event: ParkedEvent;
  readonly changesLeft: number;
}

export interface LateMessagesSave {
  readonly messages: readonly LateMessage[];
  readonly seen: Incarnation | undefined;
}

const NONE: readonly ParkedEvent[] = [];

export class LateMessages {
  /** The active faults. */
  faults: Lateness[] = [];
  #messages: LateMessage[] = [];
  #seen: Incarnation | undefined = undefined;

  /** Draws how many changes an arriving message waits for. 0: it is delivered now. */
  drawChanges(random: RandomStream): number {
    const fault = this.faults.find(({ ppm }) => random.chance(ppm));
    return fault === undefined ? 0 : (fault.changes ?? 1);
  }

  hold(event: ParkedEvent, changes: number): void {
    this.#messages.push({ event, changesLeft: changes });
  }

  /** Notes the node as it is now. Removes and returns the messages that have waited for enough changes. */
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

  save(): LateMessagesSave {
    return { messages: [...this.#messages], seen: this.#seen };
  }

  load({ messages, seen }: LateMessagesSave): void {
    this.#messages = [...messages];
    this.#seen = seen;
  }
}
