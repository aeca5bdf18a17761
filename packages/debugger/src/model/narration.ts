/** Describes a range of events in words (see `Narrator`). This is slow, because it records every state. */
import { formatMicros, type OperationId, type StoryLineParts, type TraceLine } from '@barksim/sim-core';
import { describeCall, type CallSentence } from './call-sentences.ts';
import { toRunEvent, withLosses } from './describe-event.ts';
import { MessageFates } from './message-fates.ts';
import { kindOfText, narrateLine, type PlainSentence } from './plain-narrator.ts';
import type { Ending, NodeChange, ReplayedEvent, ReplayedRun } from './replayed-events.ts';
import { groupByEvent, predicateOf, type NodeSentence, type PlacedSentence, type TracedEvent } from './run-event.ts';
import type { RunModel } from './run-model.ts';
import type { RunNodes } from './run-nodes.ts';
import { differencesOf, ownState, StateFields } from './state-fields.ts';
import { StateTexts, type Handling } from './state-texts.ts';
import { factOf } from './trace-facts.ts';
import { followOperations, type RunOperation } from './run-operations.ts';

export class Narration {
  readonly events: readonly ReplayedEvent[];
  readonly ending: Ending;
  /** The sentences about all events, in order. */
  readonly sentences: readonly NodeSentence[];
  /** The client nodes, which are those that record operations in the run's history. */
  readonly clients: ReadonlySet<string | undefined>;
  readonly fates = new MessageFates();
  /** The client operations that start in these events. */
  readonly operations: ReadonlyMap<OperationId, RunOperation>;
  readonly #byEvent: ReadonlyMap<number, readonly NodeSentence[]>;
  readonly #nodes: RunNodes;
  readonly #calls: ReadonlyMap<number, readonly CallSentence[]>;
  /** The latest state of each node. */
  readonly #states: Map<string, unknown>;
  readonly #memory = new Map<unknown, unknown>();
  readonly #firstStates: ReplayedRun['firstStates'];
  /** The nodes that get generic descriptions of their handlers and state, because the scenario has no narrator. */
  readonly #unnarrated: ReadonlySet<string>;
  /**
   * The values that each process last published with `expose()`, kept across restarts so that reports can show which
   * ones it lost. Omits processes whose state is already described by `Narrator.replica`.
   */
  readonly #exposed = new Map<string, object>();
  #fields: StateFields | undefined = undefined;
  #texts: StateTexts | undefined = undefined;

  constructor(model: RunModel, { events, firstStates, ending }: ReplayedRun) {
    const { nodes } = model;
    const lines = events.flatMap((event) => event.lines);
    this.clients = new Set(lines.filter(({ kind }) => kind === 'invoke').map(({ node }) => node));
    const hasNarrators = nodes.names.some((name) => nodes.narratorOf(name).event !== undefined);
    this.#unnarrated = new Set(nodes.names.filter((name) => !hasNarrators && !this.clients.has(name)));
    this.#firstStates = firstStates;
    for (const [name, state] of firstStates) {
      const { piece, replica } = nodes.narratorOf(name);
      const isProcess = piece !== undefined && name !== nodes.tester && ownState(state) !== state;
      if (isProcess && replica === undefined) this.#exposed.set(name, ownState(state) as object);
    }
    const operations = followOperations(model);
    for (const event of events) operations.add(event);
    this.operations = operations.byId;
    this.#nodes = nodes;
    this.#calls = groupByEvent(model.activity.calls.flatMap(describeCall));
    for (const event of events) this.fates.add(event);
    this.#states = new Map(firstStates);
    this.ending = ending;
    this.events = events;
    this.sentences = events.flatMap((event) => this.#narrate(event));
    this.#byEvent = groupByEvent(this.sentences);
  }

  /** Guesses about how each state field behaves, such as whether it's a log or a constant. Computed on first access. */
  get fields(): StateFields {
    return (this.#fields ??= new StateFields(this.#nodes.names, {
      events: this.events,
      firstStates: this.#firstStates,
    }));
  }

  get texts(): StateTexts {
    return (this.#texts ??= new StateTexts(this.#nodes, this.fields, this.ending.mask));
  }

  /** Returns an event, or undefined if it is outside the narrated range. */
  eventAt(index: number): ReplayedEvent | undefined {
    return this.events[index - (this.events[0]?.index ?? 0)];
  }

  sentencesIn(eventIndex: number): readonly NodeSentence[] {
    return this.#byEvent.get(eventIndex) ?? [];
  }

  /** Whether the scenario's `Narrator` described the event, but gave every sentence an `importance` of 0. */
  isDismissed(eventIndex: number): boolean {
    const sentences = this.sentencesIn(eventIndex);
    return sentences.length > 0 && sentences.every(({ isNarrated, importance }) => isNarrated && importance === 0);
  }

  #narrate(event: ReplayedEvent): NodeSentence[] {
    const { index: eventIndex, atMicros } = event;
    const nodes = this.#nodes;
    const stateOf = (name: string): unknown => this.#states.get(name);
    const clockMicrosOf = (name: string): number | undefined => event.clocksMicros[nodes.names.indexOf(name)];
    const losses = this.fates.lostIn(eventIndex).filter((line) => !nodes.isRoutine(line));
    const { mask } = this.ending;
    return event.changes.flatMap((change) => {
      const { node } = change;
      this.#states.set(node, change.after);
      const narrated = { ...event, ...change, nodeNames: nodes.names, stateOf, clockMicrosOf, memory: this.#memory };
      // Hide a Linux program's raw log lines if its narrator already parses them into protocol state.
      const hidesLog = nodes.printsState(node);
      const lines = hidesLog ? event.lines.filter((line) => factOf(line, 'placed-note') === undefined) : event.lines;
      // Several nodes can boot in one event.
      const own = lines.filter((line) => (line.node ?? node) === node);
      const all: PlainSentence[] = [
        ...(nodes.narratorOf(node).event?.(narrated) ?? []).map((sentence) => ({
          ...sentence,
          kind: kindOfText('narrator', predicateOf({ node, text: sentence.text })),
          isNarrated: !change.hasBooted,
        })),
        ...(this.#calls.get(eventIndex) ?? []).filter((sentence) => sentence.node === node),
        ...own.flatMap((line) => narrateLine(node, line, this.operations)),
      ].map((sentence) => mask(sentence));
      const sentences = nodes.hasDebugLog(node) ? limitNotes(all) : all;
      sentences.push(...this.#narrateExposed(event, change));
      if (sentences.length === 0 && this.#isUnnarrated(node)) {
        const sent = lines.filter(({ kind, from, to }) => kind === 'send' && from === node && to !== node);
        sentences.push(...this.#narrateHandling({ change, header: event.header, sent }));
      }
      const lost = nodes.listSent(node, losses);
      // A message that waited for a sync is sent in an event that has no other description. If the message is lost,
      // report that only once, even if the node also restarts in this event.
      const isLastChange = change === event.changes.findLast((each) => each.node === node);
      const showsOnlyLoss = lost !== '' && sentences.length === 0 && isLastChange;
      if (showsOnlyLoss)
        sentences.push(
          mask({ text: `${node} sends ${lost}`, kind: kindOfText('send', lost, 1), importance: 1, isPlain: true }),
        );
      // Arrival order doesn't matter to a process, because it always reads a stream's segments in order.
      const arrival = nodes.narratorOf(node).piece === undefined ? this.fates.describeArrival(eventIndex) : '';
      const loss = showsOnlyLoss ? 'lost' : `lost in transit: ${lost}`;
      const remarks = [...(arrival === '' ? [] : [arrival]), ...(lost === '' ? [] : [loss])];
      return sentences.map((sentence, place) =>
        Object.assign(sentence, {
          eventIndex,
          atMicros,
          node,
          ...(remarks.length > 0 && place === 0 && { remarks }),
          ...(lost !== '' && place === 0 && { loss }),
        }),
      );
    });
  }

  #isUnnarrated(node: string): boolean {
    return this.#unnarrated.has(node) || (this.#nodes.narratorProblems.has(node) && this.#nodes.isStateMachine(node));
  }

  #narrateHandling(handling: Handling): PlainSentence[] {
    const { change, header, sent = [] } = handling;
    const { hasBooted } = change;
    const hasChanged = this.texts.shownDifferences(change).length > 0;
    if (!hasBooted && !hasChanged && sent.length === 0) return [];
    let parts: StoryLineParts | undefined;
    const describe = (): StoryLineParts => (parts ??= this.ending.mask(this.texts.describeHandling(handling)));
    const kind = hasBooted ? 'restart' : `handle ${header?.type ?? header?.kind}`;
    const importanceOfChange = hasChanged ? 2 : 0;
    const importance = hasBooted ? 3 : importanceOfChange;
    // Build the text lazily, because a story shows only a few of the thousands of sentences.
    const sentence = {
      kind,
      importance,
      isPlain: true,
      get text() {
        return describe().text;
      },
      get abbreviations() {
        return describe().abbreviations!;
      },
    } as const;
    return [sentence];
  }

  #narrateExposed(event: ReplayedEvent, change: NodeChange): PlainSentence[] {
    const { node } = change;
    const known = this.#exposed.get(node);
    if (known === undefined || differencesOf(change).length === 0) return [];
    const after = { ...known, ...(ownState(change.after) as object) };
    const header = this.findTrigger(event, node);
    // A value that is first exposed at boot hasn't changed.
    const before = header === undefined ? { ...after, ...known } : known;
    this.#exposed.set(node, after);
    return this.#narrateHandling({
      change: { node, hasBooted: false, before, after },
      header,
      isResumed: header !== event.header,
    });
  }

  /** Returns the message or timer that a process is handling, even if it has since waited for disk I/O. */
  findTrigger(last: ReplayedEvent, node: string): TraceLine | undefined {
    let event: ReplayedEvent | undefined = last;
    while (event?.header.node === node) {
      const { header } = event;
      if (['message', 'timer'].includes(header.kind) && !this.#nodes.isRoutineEvent(header)) return header;
      event = event.cause && this.eventAt(event.cause.index);
    }
    return undefined;
  }

  /** Returns all events, each with the sentences that describe it. */
  describeEvents(sentences: readonly PlacedSentence[] = this.sentences): TracedEvent[] {
    const byEvent = groupByEvent(sentences);
    return this.events.map((event) => ({
      ...withLosses(this.#nodes, this.fates, toRunEvent(this.#nodes, event, byEvent.get(event.index))),
      header: event.header,
      lines: event.lines,
    }));
  }

  /** Describes a node after the last event. Returns an empty string if there is nothing to say. */
  describeNode(name: string, wanted: readonly string[], isChecked: (field: unknown) => boolean): string {
    const whole = this.ending.states.get(name);
    const state = this.#exposed.has(name) ? this.ending.mask(whole) : whole;
    const narrated = this.#nodes.narratorOf(name).node?.(state, this.#nodes.names);
    const listsFields = this.#isUnnarrated(name) || ownState(state) !== state;
    return this.ending.mask(
      narrated ?? (listsFields ? this.texts.describeState(name, state, wanted, isChecked) : this.#describeWait(name)),
    );
  }

  #describeWait(node: string): string {
    const oldest = [...this.operations.values()].find(({ client, end }) => client === node && end === undefined);
    return oldest
      ? `has been waiting for ${oldest.call} since ${formatMicros(this.eventAt(oldest.start)!.atMicros)}`
      : '';
  }
}

/** A debug log would crowd out the protocol's steps, so this only keeps its last line, and only next to such a step. */
function limitNotes(sentences: readonly PlainSentence[]): PlainSentence[] {
  const steps = sentences.filter(({ isNote }) => isNote !== true);
  const last = sentences.findLast(({ isNote }) => isNote);
  return steps.length === 0 || last === undefined ? steps : [...steps, { ...last, importance: 0 }];
}
