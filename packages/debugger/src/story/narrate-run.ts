/** Describes the events and nodes of a run with the narrators of its scenario. */
import type { Fault, Narrator, NodeSpec, TraceLine } from '@barksim/sim-core';
import { faultInWords } from './describe-faults.ts';
import { MessageFates } from './message-fates.ts';
import { PlainNarrator, type PlainSentence } from './plain-narrator.ts';
import type { RecordedEvent, RecordedRun } from './recorded-events.ts';
import type { RunStep } from './run-step.ts';
import { withoutLosses, withRemark, type ToldEvent, type ToldLine } from './told-event.ts';

export class RunNarrator {
  readonly #narrators: ReadonlyMap<string, Narrator>;
  /** Tell notes and operations, and changes of the state if the scenario has no narrator. */
  readonly #plain: ReadonlyMap<string, PlainNarrator>;
  readonly #nodeNames: readonly string[];
  readonly #messages: MessageFates;
  /** The latest state of each node. */
  readonly #states: Map<string, unknown>;
  readonly #mask: RecordedRun['mask'];
  readonly #memory = new Map<unknown, unknown>();

  constructor(nodes: readonly NodeSpec[], { events, firstStates, mask }: RecordedRun) {
    this.#mask = mask;
    const lines = events.flatMap((event) => event.lines);
    const clients = new Set(lines.filter(({ kind }) => kind === 'invoke').map(({ node }) => node));
    const hasNarrators = nodes.some(({ narrator }) => narrator?.event !== undefined);
    this.#nodeNames = nodes.map(({ name }) => name);
    this.#messages = new MessageFates(events);
    this.#states = new Map(firstStates);
    this.#plain = new Map(
      nodes.map(({ name, narrator = {} }) => [name, new PlainNarrator(!hasNarrators && !clients.has(name), narrator)]),
    );
    this.#narrators = new Map(nodes.map(({ name, narrator = {} }) => [name, narrator]));
  }

  /** Call this for all events, in order. */
  tell(event: RecordedEvent): ToldEvent[] {
    const { index: eventIndex, atMicros } = event;
    const stateOf = (name: string): unknown => this.#states.get(name);
    return event.changes.flatMap((change) => {
      const { node } = change;
      this.#states.set(node, change.after);
      const [narrator, plain] = [this.#narrators.get(node) as Narrator, this.#plain.get(node) as PlainNarrator];
      const narrated = { ...event, ...change, nodeNames: this.#nodeNames, stateOf, memory: this.#memory };
      const sentences: PlainSentence[] = [...(narrator.event?.(narrated) ?? []), ...plain.event(narrated)];
      const lost = this.#describeLosses(node, event, narrator);
      // A message that waits for a sync is sent later than its reason is told.
      if (lost !== '' && sentences.length === 0) sentences.push({ text: `${node} sends ${lost}`, importance: 1 });
      const arrival = this.#messages.describeArrival(eventIndex);
      const loss = sentences[0]?.text === `${node} sends ${lost}` ? 'lost' : `lost: ${lost}`;
      const remarks = [...(arrival === '' ? [] : [arrival]), ...(lost === '' ? [] : [loss])];
      return sentences.map((sentence, place) => ({
        ...sentence,
        text: (place === 0 ? remarks : []).reduce(withRemark, this.#mask(sentence.text)),
        eventIndex,
        atMicros,
        node,
        ...(lost !== '' && place === 0 && { loss }),
      }));
    });
  }

  /** Lists the lost messages that the node sent during the event. */
  #describeLosses(node: string, { lines }: RecordedEvent, narrator: Narrator): string {
    return listMessages(this.#findLosses(node, lines, narrator), narrator);
  }

  #findLosses(node: string, lines: readonly TraceLine[], narrator: Narrator): TraceLine[] {
    return this.#messages.lostFrom(node, lines).filter(({ data }) => narrator.isRoutine?.(data) !== true);
  }

  /** Returns the events with their messages and with the sentences about them. */
  stepsOf(events: readonly RecordedEvent[], sentences: readonly ToldLine[]): RunStep[] {
    const byEvent = new Map<number, ToldLine[]>();
    for (const line of sentences) byEvent.set(line.eventIndex, [...(byEvent.get(line.eventIndex) ?? []), line]);
    return events.map((event) => this.stepOf(event, byEvent.get(event.index) ?? []));
  }

  /** Returns the event with its messages. If there are no sentences about it, describes it in general. */
  stepOf(event: RecordedEvent, told: readonly ToldLine[]): RunStep {
    const { index, atMicros, header, lines } = event;
    const { node, from } = header;
    const general = node === undefined ? [{ text: this.#describeSystemEvent(header) }] : this.describeHandling(event);
    const sentences: readonly Pick<ToldLine, 'node' | 'text' | 'loss'>[] = told.length > 0 ? told : general;
    const senders = new Set(lines.flatMap((line) => (line.kind === 'send' ? [line.from as string] : [])));
    const losses = [...senders].flatMap((sender) => {
      const narrator = this.#narrators.get(sender) as Narrator;
      return this.#findLosses(sender, lines, narrator).map((line) => ({
        from: sender,
        to: line.to as string,
        name: nameOf(line, narrator),
      }));
    });
    const step: RunStep = {
      index,
      atMicros,
      header,
      lines,
      sentences: sentences.map((line) => ({ node: line.node, text: withoutLosses(line) })),
      isMinor: told.length === 0,
      losses,
    };
    if (header.kind !== 'message') return step;
    const name = nameOf(header, this.#narrators.get(node as string) as Narrator);
    const sentAt = this.#messages.originOf(index);
    return { ...step, arrival: { from: from as string, to: node as string, name, sentAt } };
  }

  /** Describes an event for which there is no sentence, because it changed nothing. */
  describeHandling({ index: eventIndex, atMicros, header, lines }: RecordedEvent): ToldEvent[] {
    const { kind, node, from, type } = header;
    if (node === undefined) return [];
    const narrator = this.#narrators.get(node) as Narrator;
    const what =
      kind === 'message'
        ? `receives ${nameOf(header, narrator)} from ${from}`
        : kind === 'sync'
          ? 'ends a sync'
          : `handles ${type ?? kind}`;
    const sent = this.describeSent(node, lines);
    const text = `${node} ${what}${sent === '' ? '' : `, and sends ${sent}`}`;
    return [{ eventIndex, atMicros, node, text, importance: 3 }];
  }

  /** Lists the messages that a node sent during an event. Returns an empty string if there are none. */
  describeSent(node: string, lines: readonly TraceLine[]): string {
    const sent = lines.filter((line) => line.kind === 'send' && line.from === node);
    return listMessages(sent, this.#narrators.get(node) as Narrator);
  }

  #describeSystemEvent({ kind, type, data }: TraceLine): string {
    if (kind === 'fault') return faultInWords(data as Fault, this.#nodeNames);
    if (kind === 'heal') return `Fault ${type} ends`;
    return kind === 'deadline' ? `The deadline of ${type} passes` : `${kind} ${type}`;
  }

  /** Returns an empty string if there is nothing to tell. */
  describeNode(name: string, state: unknown): string {
    const [narrator, plain] = [this.#narrators.get(name), this.#plain.get(name)];
    return this.#mask(narrator?.node?.(state, this.#nodeNames) ?? plain?.node(state) ?? '');
  }
}

/** Such as `vote to n1, n2; entry 3 to n1`. */
function listMessages(sent: readonly TraceLine[], narrator: Narrator): string {
  const receivers = new Map<string, string[]>();
  for (const line of sent) {
    const name = nameOf(line, narrator);
    receivers.set(name, [...(receivers.get(name) ?? []), line.to as string]);
  }
  return [...receivers].map(([name, nodes]) => `${name} to ${nodes.join(', ')}`).join('; ');
}

function nameOf({ type, data }: TraceLine, narrator: Narrator): string {
  return narrator.message?.(data) ?? (type as string);
}
