/** An event as all front ends show it: stories, the terminal, the page, editors and exports. */
import type { EventLines, Gist, Micros, SourcePlace, StoryLine } from '@barksim/sim-core';
import type { PlainSentence } from './plain-narrator.ts';

/** Plain JSON, because a worker or a file passes it to the page. */
export interface RunEvent {
  /** As in `TraceLine`. Event 0 has the kind `start`. */
  readonly index: number;
  readonly atMicros: Micros;
  readonly kind: string;
  readonly type?: string | undefined;
  readonly node?: string | undefined;
  /** Index of the event that sent the message, set the timer or began the sync, if it is known. */
  readonly cause?: number | undefined;
  /** Set if the event is the arrival of a message. */
  readonly arrival?: RunMessage;
  /** Set if that message only manages a connection, such as a TCP handshake. Diagrams leave it out. */
  readonly isRoutineArrival?: true;
  /** Set if a fault starts or ends: the nodes that it targets. */
  readonly targets?: readonly string[];
  readonly sentences: readonly EventSentence[];
  /** Whether the event changed nothing that is worth telling. Its sentence then only says what it was. */
  readonly isMinor: boolean;
  /** The messages that were sent in this event and lost, except for routine ones. */
  readonly losses: readonly RunMessage[];
  /** The other lost messages, such as heartbeats. */
  readonly routineLosses: readonly RunMessage[];
  /** The kinds of the calls of its node that a `call-fault` affects in this event. */
  readonly faultedCalls?: readonly string[];
  /** Text that nodes printed or noted. */
  readonly output?: string;
}

/** An event with its lines of the trace, which contain its messages. */
export interface TracedEvent extends RunEvent, EventLines {}

export interface RunMessage {
  readonly from: string;
  readonly to: string;
  /** Such as `vote request of term 2`. */
  readonly name: string;
}

export interface EventSentence {
  /** Missing for a fault, and for a sentence about the whole run. */
  readonly node?: string;
  /** Starts with the name of the node, if there is one. */
  readonly text: string;
  /** `inWords` adds them to the text. */
  readonly remarks?: readonly string[];
  /** The one of the remarks that is about lost messages. */
  readonly loss?: string;
  /** Whether the sentence tells a fault or an intervention. */
  readonly isFault?: boolean;
  /** Whether the story of a protocol tells in it what a crash has lost. */
  readonly isLostWrite?: boolean;
  /** Set if the sentence tells a step of an explicit transaction. `waits`: the step begins to wait for a lock. */
  readonly transaction?: { readonly name: string; readonly number: number; readonly waits: boolean };
  /** The id of the call that the sentence tells. */
  readonly call?: string | undefined;
  /** The line of the user's code that the sentence names for this call. */
  readonly place?: SourcePlace | undefined;
  /** The other lines that it names. */
  readonly mentions?: readonly SourcePlace[];
}

/** A sentence with the index and the time of its event. */
export interface PlacedSentence extends EventSentence, StoryLine {}

/** A sentence of a narrator. */
export interface NodeSentence extends PlacedSentence, PlainSentence {
  readonly node: string;
  /** The gist of the remark `loss`. */
  readonly lost?: Gist;
  /** The remark about a message that is late or a copy. It is only compared with others. */
  readonly arrival?: string;
}

export function withRemark<Told extends EventSentence>(sentence: Told, remark: string): Told {
  return { ...sentence, remarks: [...(sentence.remarks ?? []), remark] };
}

/** Returns the text of a sentence, and its remarks in brackets. */
export function inWords({ text, remarks = [] }: EventSentence): string {
  return remarks.length === 0 ? text : `${text} [${remarks.join('; ')}]`;
}

/** Returns the sentence without the lost messages, for front ends that draw or list them. */
export function withoutLosses({ text, remarks = [], loss }: EventSentence): string {
  return inWords({ text, remarks: remarks.filter((remark) => remark !== loss) });
}

/** Returns the sentences of an event as one text, without the lost messages. */
export function summaryOf({ sentences }: RunEvent): string {
  return sentences.map(withoutLosses).join('; ');
}

/** Returns the nodes that take part in the events, and the `involved` ones, in the order of `nodeNames`. */
export function nodesIn(
  events: readonly RunEvent[],
  involved: readonly string[],
  nodeNames: readonly string[],
): string[] {
  const mentioned = events.flatMap(({ node, arrival, losses, sentences }) => [
    node,
    arrival?.from,
    ...losses.map(({ to }) => to),
    ...sentences.map((sentence) => sentence.node),
  ]);
  const shown = new Set([...involved, ...mentioned]);
  return nodeNames.filter((name) => shown.has(name));
}

/** Returns the sentences or other items about each event. */
export function groupByEvent<Item extends { readonly eventIndex: number }>(
  items: readonly Item[],
): Map<number, Item[]> {
  const groups = new Map<number, Item[]>();
  for (const item of items) groups.set(item.eventIndex, [...(groups.get(item.eventIndex) ?? []), item]);
  return groups;
}
