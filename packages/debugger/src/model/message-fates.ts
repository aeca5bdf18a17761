/** Finds the messages that were lost, that arrived after a later one, and that arrived twice. */
import type { EventLines, TraceLine } from '@barksim/sim-core';

/** A message from one node to another. A program may send the same object several times. */
interface Sent {
  /** Position among the messages of the link. */
  readonly order: number;
  readonly line: TraceLine;
  /** Number of sends minus number of arrivals. */
  arrivalsDue: number;
}

interface Link {
  readonly sent: Map<unknown, Sent>;
  sentCount: number;
  /** `order` of the latest message that has arrived. */
  latestArrival: number;
}

export class MessageFates {
  readonly #links = new Map<string, Link>();
  /** What is special about the arrival of a message, by event. */
  readonly #arrivals = new Map<number, string>();
  /** The `send` lines of lost messages. */
  readonly #lost = new Set<TraceLine>();

  /** Expects the events in order. */
  constructor(events: Iterable<EventLines>) {
    for (const { header, lines } of events) {
      if (header.kind === 'message') this.#noteArrival(header);
      for (const line of lines) {
        if (line.kind === 'send') this.#noteSend(line);
        if (line.kind === 'drop') this.#noteDrop(line);
      }
    }
  }

  #linkOf({ from, to, node = to }: TraceLine): Link {
    const name = `${from} ${node}`;
    const link = this.#links.get(name) ?? { sent: new Map(), sentCount: 0, latestArrival: 0 };
    this.#links.set(name, link);
    return link;
  }

  #noteSend(line: TraceLine): void {
    const link = this.#linkOf(line);
    link.sentCount += 1;
    const arrivalsDue = (link.sent.get(line.data)?.arrivalsDue ?? 0) + 1;
    link.sent.set(line.data, { order: link.sentCount, line, arrivalsDue });
  }

  #noteDrop(line: TraceLine): void {
    const sent = this.#linkOf(line).sent.get((line.data as { readonly message: unknown }).message);
    if (sent !== undefined) this.#lost.add(sent.line);
  }

  #noteArrival(header: TraceLine): void {
    const link = this.#linkOf(header);
    const sent = link.sent.get(header.data);
    if (sent === undefined) return;
    if (sent.arrivalsDue === 0) this.#arrivals.set(header.i, `second copy, sent at #${sent.line.i}`);
    else if (sent.order < link.latestArrival) this.#arrivals.set(header.i, `late, sent at #${sent.line.i}`);
    sent.arrivalsDue = Math.max(0, sent.arrivalsDue - 1);
    link.latestArrival = Math.max(link.latestArrival, sent.order);
  }

  /** Returns the `send` lines whose message was lost. */
  lostAmong(lines: readonly TraceLine[]): TraceLine[] {
    return lines.filter((line) => this.#lost.has(line));
  }

  /** Returns an empty string if the message of the event has arrived in order. */
  describeArrival(eventIndex: number): string {
    return this.#arrivals.get(eventIndex) ?? '';
  }
}
