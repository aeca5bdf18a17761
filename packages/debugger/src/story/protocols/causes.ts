/** The direct causes of an event: its message or timer, the values that its handler read, and what it waited for. */
import type { StatePath } from '@barksim/sim-core/internal';
import type { MessageFates, SentMessage } from '../../model/message-fates.ts';
import type { Narration } from '../../model/narration.ts';
import type { ReplayedEvent } from '../../model/replayed-events.ts';
import { isWorthTelling } from '../../model/short-texts.ts';
import { formatPath } from '../../rendering/paths.ts';
import { ValueHistory } from '../../model/value-history.ts';

/** An earlier event, and what connects it to a later one. */
export interface Link {
  readonly index: number;
  /** A value that it has changed. */
  readonly value?: NodeValue;
  /** A message that it has sent. The later event has handled it, or has waited for it in vain. */
  readonly message?: SentMessage;
  /** Whether it has written to the disk what the later event reads. */
  readonly isOnDisk?: true;
  /** Whether no node has the value any more after it, although a client has written it. */
  readonly losesLastCopy?: true;
}

export interface NodeValue {
  readonly node: string;
  readonly path: StatePath;
}

export class Causes {
  readonly #narration: Narration;
  readonly #fates: MessageFates;
  readonly #values: ValueHistory;

  constructor(narration: Narration) {
    this.#narration = narration;
    this.#fates = narration.fates;
    this.#values = new ValueHistory(narration.events);
  }

  /** `followed` has the values for which the event is of interest. Their earlier writers are causes too. */
  of(event: ReplayedEvent, followed: readonly NodeValue[]): Link[] {
    return [
      ...this.#triggersOf(event),
      ...this.#readsOf(event),
      ...this.writersOf(followed, event.index),
      ...this.#awaitedBy(event),
    ];
  }

  /** Returns the last events before `end` that changed the values. */
  writersOf(values: readonly NodeValue[], end: number): Link[] {
    return values.flatMap((value) => {
      if (!isWorthTelling(formatPath(value.path))) return [];
      const index = this.#values.lastChange(value.node, value.path, end);
      return index === undefined ? [] : { index, value };
    });
  }

  /**
   * Returns the last event before `end` for each kind of sentence about a node, such as its last vote and its last
   * commit. These replace the writers of its values if the reads are unknown.
   */
  lastStepsOf(node: string | undefined, end: number): Link[] {
    const deeds = this.#narration.sentencesAbout(node).filter(({ eventIndex }) => eventIndex < end);
    return [...new Map(deeds.map(({ gist, eventIndex }) => [gist.kind, { index: eventIndex }])).values()];
  }

  #triggersOf({ index, cause, accesses }: ReplayedEvent): Link[] {
    const message = this.#fates.arrivingIn(index);
    if (message !== undefined) return [{ index: message.senderIndex, message }];
    if (accesses !== undefined && accesses.notified.length > 0) return accesses.notified.map((at) => ({ index: at }));
    return cause === undefined ? [] : [{ index: cause.index }];
  }

  #readsOf({ index, header: { node }, accesses }: ReplayedEvent): Link[] {
    if (accesses === undefined) return this.lastStepsOf(node, index);
    const values = accesses.reads.map((path) => ({ node: node!, path }));
    const onDisk = [...accesses.diskReads].flatMap((name): Link | [] => {
      const writer = this.#values.lastDiskWrite(name, index);
      return writer === undefined ? [] : { index: writer, isOnDisk: true };
    });
    return [...this.writersOf(values, index), ...onDisk];
  }

  /**
   * A timer fires because nothing has cancelled it. So it depends on the messages since it was set: those that its node
   * sent at that time, and the last one that it has received or missed from each node.
   */
  #awaitedBy({ index, header, cause }: ReplayedEvent): Link[] {
    if (header.kind !== 'timer' || cause === undefined) return [];
    const own = this.#fates.sentBy(cause.index);
    const awaited = this.#fates.lastSentTo(header.node!, cause.index, index);
    return [...own, ...awaited].flatMap((message): Link[] => {
      if (message.drop !== undefined) return [{ index: message.senderIndex, message }];
      return message.arrivals.filter((at) => at < index).map((at) => ({ index: at }));
    });
  }
}
