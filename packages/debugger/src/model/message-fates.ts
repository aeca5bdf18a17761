/** Finds the messages that were lost, that arrived after a later one, and that arrived twice. */
import type { EventLines, TraceLine } from '@barksim/sim-core';

/** A message from one node to another. A program may send the same object several times. */
interface Sent {
  /** Position among all messages. */
  readonly order: number;
  readonly line: TraceLine;
  /** Number of sends minus number of arrivals. */
  arrivalsDue: number;
}

interface Link {
  readonly sent: WeakMap<object, Sent>;
  /** `order` of the latest message that has arrived. */
  latestArrival: number;
}

export class MessageFates {
  readonly #links = new Map<string, Link>();
  /** What is special about the arrival of a message, by event. */
  readonly #arrivals = new Map<number, string>();
  /** Lost messages, by the event that sent them. */
  readonly #losses = new Map<number, Set<Sent>>();
  #sentCount = 0;

  /** Call this with all events, in order. */
  add({ header, lines }: EventLines): void {
    if (header.kind === 'message') this.#noteArrival(header);
    for (const line of lines) {
      if (line.kind === 'send') this.#noteSend(line);
      if (line.kind === 'drop') this.#noteDrop(line);
    }
  }

  #linkOf({ from, to, node = to }: TraceLine): Link {
    const name = `${from} ${node}`;
    const link = this.#links.get(name) ?? { sent: new WeakMap(), latestArrival: 0 };
    this.#links.set(name, link);
    return link;
  }

  #noteSend(line: TraceLine): void {
    const link = this.#linkOf(line);
    this.#sentCount += 1;
    const arrivalsDue = (link.sent.get(line.data as object)?.arrivalsDue ?? 0) + 1;
    link.sent.set(line.data as object, { order: this.#sentCount, line, arrivalsDue });
  }

  #noteDrop(line: TraceLine): void {
    const sent = this.#linkOf(line).sent.get((line.data as { readonly message: object }).message);
    if (sent !== undefined) this.#losses.set(sent.line.i, (this.#losses.get(sent.line.i) ?? new Set()).add(sent));
  }

  #noteArrival(header: TraceLine): void {
    const link = this.#linkOf(header);
    const sent = link.sent.get(header.data as object);
    if (sent === undefined) return;
    if (sent.arrivalsDue === 0) this.#arrivals.set(header.i, `second copy, sent at #${sent.line.i}`);
    else if (sent.order < link.latestArrival) this.#arrivals.set(header.i, `late, sent at #${sent.line.i}`);
    sent.arrivalsDue = Math.max(0, sent.arrivalsDue - 1);
    link.latestArrival = Math.max(link.latestArrival, sent.order);
  }

  /** Returns the `send` lines of an event whose message was lost, in their order. */
  lostIn(eventIndex: number): TraceLine[] {
    return [...(this.#losses.get(eventIndex) ?? [])].sort((a, b) => a.order - b.order).map(({ line }) => line);
  }

  /** Returns an empty string if the message of the event has arrived in order. */
  describeArrival(eventIndex: number): string {
    return this.#arrivals.get(eventIndex) ?? '';
  }
}
