/** The event model shared by all front ends: stories, the terminal, the HTML viewer, editors and exports. */
import type { EventLines, Micros, SourcePlace, StoryLine, StoryLineParts } from '@barksim/sim-core';
import type { PlainSentence } from './plain-narrator.ts';

/** One event. It is plain JSON, because it reaches the HTML viewer through a worker or a file. */
export interface RunEvent {
  /** The event's index, as in `TraceLine`. Event 0 is of kind `start`. */
  readonly index: number;
  readonly atMicros: Micros;
  readonly kind: string;
  readonly type?: string | undefined;
  readonly node?: string | undefined;
  /** Index of the event that sent the message, set the timer or began the sync, if it is known. */
  readonly cause?: number | undefined;
  /** The delivered message, if the event is a delivery. */
  readonly arrival?: RunMessage;
  /** Set if the message is connection overhead, such as a TCP handshake. Diagrams omit these. */
  readonly isRoutineArrival?: true;
  /** The targeted nodes, if the event starts or ends a fault. */
  readonly targets?: readonly string[];
  readonly sentences: readonly EventSentence[];
  /** Whether the event changed nothing worth reporting, in which case it only has a generic description. */
  readonly isMinor: boolean;
  /** The messages sent in this event that were lost, excluding routine messages. */
  readonly losses: readonly RunMessage[];
  /** The routine messages that were lost, such as heartbeats. */
  readonly routineLosses: readonly RunMessage[];
  /** The kinds of calls that a `call-fault` hits in this event. */
  readonly faultedCalls?: readonly string[];
  /** The console output and trace notes that nodes produced in this event. */
  readonly output?: string;
}

/** An event together with its trace lines, which include message payloads. */
export interface TracedEvent extends RunEvent, EventLines {}

export interface RunMessage {
  readonly from: string;
  readonly to: string;
  /** A short description of the message, in the protocol's own terms if the scenario has a `Narrator`. */
  readonly name: string;
}

export interface EventSentence extends StoryLineParts, Pick<StoryLine, 'parts'> {
  /** The entry in `remarks` that lists lost messages. */
  readonly loss?: string;
  /** Whether the sentence describes a fault or an intervention. */
  readonly isFault?: boolean;
  /** Whether the sentence describes unsynced writes that a node lost when its power failed. */
  readonly isLostWrite?: boolean;
  /** The SQL transaction that the sentence is about. `waits` is true if it is blocked on a lock. */
  readonly transaction?: { readonly name: string; readonly number: number; readonly waits: boolean };
  /** The id of the call that the sentence describes. */
  readonly call?: string | undefined;
  /** The source line that the sentence cites for this call. */
  readonly place?: SourcePlace | undefined;
  /** Any other source lines that the sentence cites. */
  readonly mentions?: readonly SourcePlace[];
}

/** A sentence together with its event's index and time. */
export interface PlacedSentence extends EventSentence, StoryLine {}

/** A sentence that describes what one node did in an event. */
export interface NodeSentence extends PlacedSentence, PlainSentence {
  readonly node: string;
  readonly importance: PlainSentence['importance'];
}

/** Returns the sentence without its leading node name. */
export function predicateOf({ node = '', text }: EventSentence): string {
  return text.startsWith(node) ? text.slice(node.length) : text;
}

export function withRemark<Line extends EventSentence>(sentence: Line, remark: string): Line {
  return { ...sentence, remarks: [...(sentence.remarks ?? []), remark] };
}

/** Returns a sentence's text, followed by its remarks in brackets. */
export function inWords({ text, remarks = [] }: EventSentence): string {
  return remarks.length === 0 ? text : `${text} [${remarks.join('; ')}]`;
}

/** Formats a sentence without its remark about lost messages, for front ends that show those separately. */
export function withoutLosses({ text, remarks = [], loss }: EventSentence): string {
  return inWords({ text, remarks: remarks.filter((remark) => remark !== loss) });
}

/** Joins an event's sentences into one string, without the lost messages. */
export function summaryOf({ sentences }: RunEvent): string {
  return sentences.map(withoutLosses).join('; ');
}

/** Returns text such as `21 of 280`. A failed run's `count` ends at the violation, but the run itself may continue. */
export function describePosition(index: number, count: number): string {
  return index <= count ? `${index} of ${count}` : `${index} (after the violation)`;
}

/** Returns the nodes that appear in `events` or `involved`, in the order of `nodeNames`. */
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

/** Groups sentences or other items by event index. */
export function groupByEvent<Item extends { readonly eventIndex: number }>(
  items: readonly Item[],
): Map<number, Item[]> {
  return Map.groupBy(items, ({ eventIndex }) => eventIndex);
}
