/**
 * Holds the messages that `late-delivery` faults withhold from a node until it restarts or its epoch changes. They are
 * still in the network, so they survive if the node crashes.
 */
import type { RandomStream } from '../../random/stream.ts';
import type { Micros } from '../../values/time.ts';
import type { ParkedEvent } from './work-queue.ts';

/** The fields of a `late-delivery` fault that this file uses. */
export interface Lateness {
  readonly ppm: number;
  readonly changes?: number;
  readonly keepsUptime?: boolean;
  readonly until?: Micros;
}

/** A node's boot count and epoch (such as its term). `late-delivery` faults delay messages until one changes. */
export interface Incarnation {
  readonly bootCount: number;
  readonly epoch: number | string | undefined;
}

export interface LateMessage {
  readonly event: ParkedEvent;
  readonly changesLeft: number;
  /** The message isn't delivered until its receiver has been up for this long, or until `latestMicros`. */
  readonly uptimeMicros: Micros;
  readonly latestMicros: Micros;
}

const NONE: readonly LateMessage[] = [];

export class LateMessages {
  faults: Lateness[] = [];
  #messages: LateMessage[] = [];
  #seen: Incarnation | undefined = undefined;

  /** Picks the fault that holds an arriving message. Returns undefined to deliver it now. */
  drawFault(random: RandomStream): Lateness | undefined {
    return this.faults.find(({ ppm }) => random.chance(ppm));
  }

  hold(event: ParkedEvent, { changes = 1, keepsUptime, until = Infinity }: Lateness, uptimeMicros: Micros): void {
    this.#messages.push({
      event,
      changesLeft: changes,
      uptimeMicros: keepsUptime === true ? uptimeMicros : 0,
      latestMicros: until,
    });
  }

  /** Records the node's current boot and epoch, then removes and returns the messages that have waited long enough. */
  takeDue(now: Incarnation): readonly LateMessage[] {
    if (now.bootCount === this.#seen?.bootCount && now.epoch === this.#seen.epoch) return NONE;
    this.#seen = now;
    const due = this.#messages.filter(({ changesLeft }) => changesLeft === 1);
    this.#messages = this.#messages
      .filter(({ changesLeft }) => changesLeft > 1)
      .map((message) => ({ ...message, changesLeft: message.changesLeft - 1 }));
    return due;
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
