/** Finds the messages that were lost, that arrived after a later one, and that arrived twice. */
import type { TimelineEvent, TraceLine } from '@barksim/sim-core';

/** A message from one node to another. A program may send the same object several times. */
interface Sent {
  /** Position among the messages of the link. */
  readonly order: number;
  readonly eventIndex: number;
  /** Number of sends minus number of arrivals. */
  arrivalsDue: number;
}

interface Link {
  readonly sent: Map<unknown, Sent>;
  readonly lost: Set<unknown>;
  sentCount: number;
  /** `order` of the latest message that has arrived. */
  latestArrival: number;
}

export class MessageFates {
  readonly #links = new Map<string, Link>();
  /** What is special about the arrival of a message, by event. */
  readonly #arrivals = new Map<number, string>();
  /** The event that sent the message of an event. */
  readonly #origins = new Map<number, number>();

  /** Expects the events in order. */
  constructor(events: Iterable<TimelineEvent>) {
    for (const { header, lines } of events) {
      if (header.kind === 'message') this.#noteArrival(header);
      for (const line of lines) {
        if (line.kind === 'send') this.#noteSend(line);
        if (line.kind === 'drop') this.#linkOf(line).lost.add((line.data as { readonly message: unknown }).message);
      }
    }
  }

  #linkOf({ from, to, node = to }: TraceLine): Link {
    const name = `${from} ${node}`;
    const link = this.#links.get(name) ?? { sent: new Map(), lost: new Set(), sentCount: 0, latestArrival: 0 };
    this.#links.set(name, link);
    return link;
  }

  #noteSend(line: TraceLine): void {
    const link = this.#linkOf(line);
    link.sentCount += 1;
    const arrivalsDue = (link.sent.get(line.data)?.arrivalsDue ?? 0) + 1;
    link.sent.set(line.data, { order: link.sentCount, eventIndex: line.i, arrivalsDue });
  }

  #noteArrival(header: TraceLine): void {
    const link = this.#linkOf(header);
    const sent = link.sent.get(header.data);
    if (sent === undefined) return;
    this.#origins.set(header.i, sent.eventIndex);
    if (sent.arrivalsDue === 0) this.#arrivals.set(header.i, `second copy, sent at #${sent.eventIndex}`);
    else if (sent.order < link.latestArrival) this.#arrivals.set(header.i, `late, sent at #${sent.eventIndex}`);
    sent.arrivalsDue = Math.max(0, sent.arrivalsDue - 1);
    link.latestArrival = Math.max(link.latestArrival, sent.order);
  }

  /** Returns the `send` lines of a node whose message was lost. */
  lostFrom(node: string, lines: readonly TraceLine[]): TraceLine[] {
    return lines.filter((line) => line.kind === 'send' && line.from === node && this.#linkOf(line).lost.has(line.data));
  }

  /** Returns the index of the event that sent the message of an event. Undefined if it is not among the events. */
  originOf(eventIndex: number): number | undefined {
    return this.#origins.get(eventIndex);
  }

  /** Returns an empty string if the message of the event has arrived in order. */
  describeArrival(eventIndex: number): string {
    return this.#arrivals.get(eventIndex) ?? '';
  }
}
