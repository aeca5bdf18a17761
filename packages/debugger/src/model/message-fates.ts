/** Follows each message from the handler that sent it to its arrivals, or to its loss. */
import type { EventLines, TimelineEvent, TraceLine } from '@barksim/sim-core';

/** A message from one node to another. A program may send the same object several times. */
export interface SentMessage {
  readonly line: TraceLine;
  /** The event whose handler sent it. It is earlier than the line if the message awaited a sync. */
  readonly senderIndex: number;
  /** The events in which it arrived. */
  readonly arrivals: readonly number[];
  /** Its `drop` line, if it was lost. */
  readonly drop: TraceLine | undefined;
}

interface Sent extends SentMessage {
  /** Position among all messages. */
  readonly order: number;

  readonly arrivals: number[];
  drop: TraceLine | undefined;
  /** Number of sends minus number of arrivals. */
  arrivalsDue: number;
}

interface Link {
  readonly sent: WeakMap<object, Sent>;
  /** The event whose handler sent each message that awaits a sync. */
  readonly awaitingSync: WeakMap<object, number>;
  /** `order` of the latest message that has arrived. */
  latestArrival: number;
}

export class MessageFates {
  readonly #links = new Map<string, Link>();
  /** By the event of the arrival. `remark` is empty if the message has arrived once, and in order. */
  readonly #arrivals = new Map<number, { readonly sent: Sent; readonly remark: string }>();
  /** By the event of their handler. */
  readonly #sent = new Map<number, Sent[]>();
  /** Lost messages, by the event in which they entered the network. */
  readonly #losses = new Map<number, Set<Sent>>();
  /** The arrivals and losses of messages in their order, by receiver. */
  readonly #ends = new Map<string, { readonly index: number; readonly sent: Sent }[]>();
  #sentCount = 0;

  /** Call this with all events, in order. */
  add({ header, lines, accesses }: EventLines & Pick<TimelineEvent, 'accesses'>): void {
    if (header.kind === 'message') this.#noteArrival(header);
    for (const line of accesses?.awaitingSync ?? []) this.#linkOf(line).awaitingSync.set(line.data as object, line.i);
    for (const line of lines) {
      if (line.kind === 'send') this.#noteSend(line);
      if (line.kind === 'drop') this.#noteDrop(line);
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
    const sent = { order: this.#sentCount, line, senderIndex, arrivals: [], drop: undefined, arrivalsDue };
    link.awaitingSync.delete(message);
    link.sent.set(message, sent);
    listIn(this.#sent, senderIndex).push(sent);
  }

  #noteDrop(line: TraceLine): void {
    const sent = this.#linkOf(line).sent.get((line.data as { readonly message: object }).message);
    if (sent === undefined) return;
    sent.drop = line;
    this.#losses.set(sent.line.i, (this.#losses.get(sent.line.i) ?? new Set()).add(sent));
    listIn(this.#ends, line.to!).push({ index: line.i, sent });
  }

  #noteArrival(header: TraceLine): void {
    const link = this.#linkOf(header);
    const sent = link.sent.get(header.data as object);
    if (sent === undefined) return;
    const oddity = sent.arrivalsDue === 0 ? 'second copy' : sent.order < link.latestArrival ? 'late' : '';
    this.#arrivals.set(header.i, { sent, remark: oddity && `${oddity}, sent at #${sent.senderIndex}` });
    sent.arrivals.push(header.i);
    listIn(this.#ends, header.node!).push({ index: header.i, sent });
    sent.arrivalsDue = Math.max(0, sent.arrivalsDue - 1);
    link.latestArrival = Math.max(link.latestArrival, sent.order);
  }

  /** Returns the messages that the handler of an event sent, and that have entered the network. */
  sentBy(eventIndex: number): readonly SentMessage[] {
    return this.#sent.get(eventIndex) ?? [];
  }

  /** Returns the message that arrives in an event, if its sending is known. */
  arrivingIn(eventIndex: number): SentMessage | undefined {
    return this.#arrivals.get(eventIndex)?.sent;
  }

  /**
   * Returns the last message from each sender that has reached a node between two events, and the last one that was
   * lost instead.
   */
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

  /** Returns the `send` lines of an event whose message was lost, in their order. */
  lostIn(eventIndex: number): TraceLine[] {
    return [...(this.#losses.get(eventIndex) ?? [])].sort((a, b) => a.order - b.order).map(({ line }) => line);
  }

  /** Returns an empty string if the message of the event has arrived in order. */
  describeArrival(eventIndex: number): string {
    return this.#arrivals.get(eventIndex)?.remark ?? '';
  }
}

/** Returns the list under a key, and adds an empty one if there is none. */
export function listIn<Key, Item>(lists: Map<Key, Item[]>, key: Key): Item[] {
  if (!lists.has(key)) lists.set(key, []);
  return lists.get(key)!;
}
