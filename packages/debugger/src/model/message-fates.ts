/** Tracks each message from the handler that sent it until it is delivered or lost. */
import { addToGroup } from '@barksim/checkers/internal';
import type { EventLines, TimelineEvent, TraceLine } from '@barksim/sim-core';

/** One transmission of a message. Sending the same object twice creates two of these. */
export interface SentMessage {
  readonly line: TraceLine;
  /** The event whose handler sent it. Earlier than `line.i` if the message had to wait for a sync. */
  readonly senderIndex: number;
  /** The indexes of the events that delivered the message. A duplicated message has several. */
  readonly arrivals: number[];
  /** The `drop` trace line, if the message was lost. */
  drop?: TraceLine;
  /** Whether a fault has held the message back. It may have arrived since. */
  isHeld?: boolean;
}

interface Sent extends SentMessage {
  /** The message's position in send order. */
  readonly order: number;
  /** Number of sends minus number of arrivals. */
  arrivalsDue: number;
}

interface Link {
  readonly sent: WeakMap<object, Sent>;
  /** For each message that is waiting for a sync, the event whose handler sent it. */
  readonly awaitingSync: WeakMap<object, number>;
  /** The highest `order` among the messages delivered so far. */
  latestArrival: number;
}

export class MessageFates {
  readonly #links = new Map<string, Link>();
  /** Deliveries, keyed by event. `remark` is empty unless the message is a duplicate or arrived out of order. */
  readonly #arrivals = new Map<number, { readonly sent: Sent; readonly remark: string }>();
  /** Messages, keyed by the event whose handler sent them. */
  readonly #sent = new Map<number, Sent[]>();
  /** Messages, keyed by the event in which they entered the network. */
  readonly #released = new Map<number, Sent[]>();
  /** Each receiver's deliveries and losses, in order. */
  readonly #ends = new Map<string, { readonly index: number; readonly sent: Sent }[]>();
  #sentCount = 0;
  /** The events that delivered a message after one that was sent later on the same link. */
  readonly overtaken: TraceLine[] = [];

  /** Call this with all events, in order. */
  add({ header, lines, accesses }: EventLines & Pick<TimelineEvent, 'accesses'>): void {
    if (header.kind === 'message') this.#noteArrival(header);
    for (const line of accesses?.awaitingSync ?? []) this.#linkOf(line).awaitingSync.set(line.data as object, line.i);
    for (const line of lines) {
      if (line.kind === 'send') this.#noteSend(line);
      if (line.kind === 'drop') this.#noteDrop(line);
      if (line.kind === 'hold') this.#noteHold(line);
    }
  }

  #linkOf({ from, to, node = to }: TraceLine): Link {
    const name = `${from} ${node}`;
    const link = this.#links.get(name) ?? { sent: new WeakMap(), awaitingSync: new WeakMap(), latestArrival: 0 };
    this.#links.set(name, link);
    return link;
  }

  #noteSend(line: TraceLine): void {
    const link = this.#linkOf(line);
    const message = line.data as object;
    this.#sentCount += 1;
    const arrivalsDue = (link.sent.get(message)?.arrivalsDue ?? 0) + 1;
    const senderIndex = link.awaitingSync.get(message) ?? line.i;
    const sent: Sent = { order: this.#sentCount, line, senderIndex, arrivals: [], arrivalsDue };
    link.awaitingSync.delete(message);
    link.sent.set(message, sent);
    addToGroup(this.#sent, senderIndex, sent);
    addToGroup(this.#released, line.i, sent);
  }

  #noteDrop(line: TraceLine): void {
    const sent = this.#linkOf(line).sent.get((line.data as { readonly message: object }).message);
    if (sent === undefined) return;
    sent.drop = line;
    addToGroup(this.#ends, line.to!, { index: line.i, sent });
  }

  #noteHold(line: TraceLine): void {
    const sent = this.#linkOf(line).sent.get(line.data as object);
    if (sent !== undefined) sent.isHeld = true;
  }

  #noteArrival(header: TraceLine): void {
    const link = this.#linkOf(header);
    const sent = link.sent.get(header.data as object);
    if (sent === undefined) return;
    const isOvertaken = sent.order < link.latestArrival;
    if (isOvertaken) this.overtaken.push(header);
    let oddity = '';
    if (sent.arrivalsDue === 0) oddity = 'second copy';
    else if (isOvertaken) oddity = 'late';
    this.#arrivals.set(header.i, { sent, remark: oddity && `${oddity}, sent at #${sent.senderIndex}` });
    sent.arrivals.push(header.i);
    addToGroup(this.#ends, header.node!, { index: header.i, sent });
    sent.arrivalsDue = Math.max(0, sent.arrivalsDue - 1);
    link.latestArrival = Math.max(link.latestArrival, sent.order);
  }

  /** Returns the messages sent by an event's handler, except those still waiting for a sync. */
  sentBy(eventIndex: number): readonly SentMessage[] {
    return this.#sent.get(eventIndex) ?? [];
  }

  /** Returns the message delivered in an event, unless it was sent before tracking began. */
  arrivingIn(eventIndex: number): SentMessage | undefined {
    return this.#arrivals.get(eventIndex)?.sent;
  }

  /** Returns each sender's last delivered and last lost message to `node`, between events `start` and `end`. */
  lastSentTo(node: string, start: number, end: number): SentMessage[] {
    const last = new Map<string, Sent>();
    const ends = this.#ends.get(node) ?? [];
    for (let at = ends.findLastIndex(({ index }) => index < end); at >= 0 && ends[at]!.index >= start; at -= 1) {
      const { sent } = ends[at]!;
      const key = `${sent.line.from} ${sent.drop === undefined}`;
      if (!last.has(key)) last.set(key, sent);
    }
    return [...last.values()];
  }

  /** Returns an event's `send` lines for the messages that were lost, in send order. */
  lostIn(eventIndex: number): TraceLine[] {
    return (this.#released.get(eventIndex) ?? []).flatMap(({ line, drop }) => (drop === undefined ? [] : line));
  }

  /** Returns a remark if the event's message is late or a duplicate, and an empty string otherwise. */
  describeArrival(eventIndex: number): string {
    return this.#arrivals.get(eventIndex)?.remark ?? '';
  }
}
