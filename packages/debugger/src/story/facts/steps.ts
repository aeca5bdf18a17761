/** The facts of nodes that show their state: each event that they handle, and what it takes from earlier events. */
import { kindOfLine } from '@barksim/sim-core';
import { findCheckedValues, type StatePath } from '@barksim/sim-core/internal';
import { listIn, type SentMessage } from '../../model/message-fates.ts';
import type { Narration } from '../../model/narration.ts';
import type { ReplayedEvent } from '../../model/replayed-events.ts';
import type { RunModel } from '../../model/run-model.ts';
import { endsOperationOf } from '../../model/trace-facts.ts';
import { changedFields, growthOf, valueAt, ValueHistory } from '../../model/value-history.ts';
import { formatPath } from '../../rendering/paths.ts';
import { isSameValue, isWorthTelling } from '../../rendering/short-texts.ts';
import { partsOf } from '../../rendering/short-values.ts';
import { END_OF_EVENT, toTrail, type Fact, type StepFact, type Trail } from './facts.ts';

/** An event has many causes, but only one message. So its sender is nearer than the others. */
const SENDER_DISTANCE = 1 / 4;
/** The number of changes of a value that a chain follows. */
const MAX_CHANGES = 4;

export class Steps {
  readonly model: RunModel;
  readonly narration: Narration;
  /** In order. */
  readonly all: readonly StepFact[];
  /** Whether the violation is that something has not happened in time, or by the end of the run. */
  readonly isStandstill: boolean;
  /** The events in which the violation's operations return. */
  readonly returns: readonly number[];
  readonly #byEvent = new Map<number, readonly StepFact[]>();
  readonly #byBehavior = new Map<string, StepFact[]>();
  /** For each node, the steps that change each of its fields or have each kind of sentence. */
  readonly #byTopic = new Map<string, Map<string, StepFact[]>>();
  readonly #exposing: ReadonlySet<string>;
  readonly #callers: ReadonlySet<string>;
  readonly #narrated: ReadonlySet<string>;
  readonly #values: ValueHistory;

  constructor(model: RunModel, narration: Narration) {
    this.model = model;
    this.narration = narration;
    const last = narration.eventAt(model.violation!.eventIndex);
    this.isStandstill =
      last?.atMicros !== model.violation!.atMicros || ['deadline', 'liveness'].includes(last.header.kind);
    this.returns = narration.events
      .filter((event) => endsOperationOf(model.violation!, event))
      .map(({ index }) => index);
    this.#values = new ValueHistory(narration.events);
    const { sentences } = narration;
    this.#callers = nodesOf(model.activity.calls.filter(({ replies, file }) => replies !== 'unknown' && !file));
    this.#narrated = nodesOf(sentences.filter(({ isNarrated }) => isNarrated));
    this.#exposing = nodesOf(sentences.filter(({ isPlain, importance }) => isPlain && importance > 1));
    for (const event of narration.events) this.#byEvent.set(event.index, this.#readEvent(event));
    this.all = [...this.#byEvent.values()].flat();
  }

  #readEvent(event: ReplayedEvent): StepFact[] {
    // A step precedes the calls and faults of its event, unless a request or a reply is behind it.
    const isFirst = event.accesses !== undefined || isDatagram(event) || event.header.kind === 'heal';
    const at = { eventIndex: event.index, atMicros: event.atMicros, order: event.index + (isFirst ? 0 : END_OF_EVENT) };
    // Several nodes can boot in one event.
    const changes = new Map(event.changes.map((change) => [change.node, change]));
    return Array.from(changes, ([node, change]) => {
      const own = this.narration.sentencesIn(event.index).filter((each) => each.node === node && !each.isFault);
      // A process's calls and output are facts of their own.
      const sentences = own.filter(({ call, isNote }) => !this.isProcess(node) || !(call || isNote));
      const kinds = sentences.map(({ gist }) => gist.kind);
      if (isDatagram(event) && !this.isFullyTold(node))
        kinds.push(kindOfLine(this.model.nodes.nameMessage(event.header)));
      const isSilent = !change.hasBooted && this.#isSilent(event, kinds);
      const alike = listIn(this.#byBehavior, this.#behaviorOf(event, kinds));
      const step: StepFact = { kind: 'step', at, node, event, change, sentences, alike, isSilent };
      alike.push(step);
      if (!this.#byTopic.has(node)) this.#byTopic.set(node, new Map());
      const isRoutine =
        sentences.length > 0 &&
        sentences.every(({ importance }) => importance < 2) &&
        isSameValue(change.before, change.after);
      const topics = new Set([...(isRoutine ? [] : kinds), ...(event.accesses ? changedFields(event) : [])]);
      for (const topic of topics) listIn(this.#byTopic.get(node)!, topic).push(step);
      return step;
    });
  }

  #isSilent({ index, header, accesses }: ReplayedEvent, kinds: readonly string[]): boolean {
    if (index === this.model.violation!.eventIndex && !this.isStandstill && this.isFullyTold(header.node!))
      return false;
    // If the history is wrong, only the operations of the violation matter, and their handlers' lines have the requests.
    if (this.returns.length > 0 && this.isClient(header.node!)) return !this.returns.includes(index);
    if (this.narration.isDismissed(index)) return true;
    if (accesses === undefined) return kinds.length === 0;
    return (header.kind === 'sync' || header.kind === 'release') && accesses.notified.length === 0;
  }

  /** Equal for events that handle the same type of message or timer, change the same fields, and send the same types. */
  #behaviorOf(event: ReplayedEvent, kinds: readonly string[]): string {
    const { index, header, accesses, change } = event;
    if (accesses === undefined) return kinds.join();
    const sent = new Set(this.narration.fates.sentBy(index).map(({ line }) => line.type));
    // Adding an item is not like changing one.
    const operations = new Set(change?.patches.map(({ op }) => op));
    return [header.type ?? header.kind, changedFields(event), [...operations].sort(), [...sent], kinds].join(';');
  }

  /** Returns the steps of an event, by default for all its nodes. */
  in(eventIndex: number | undefined, node?: string): StepFact[] {
    return (this.#byEvent.get(eventIndex!) ?? []).filter((step) => step.node === (node ?? step.node));
  }

  /** Whether steps say all that a node does. Otherwise its calls and its output are needed too. */
  isFullyTold(node: string): boolean {
    return this.#narrated.has(node) || !this.isProcess(node);
  }

  /** Whether a node has sockets, as a Node.js process or a Linux server does. */
  isProcess(node: string): boolean {
    return this.model.nodes.narratorOf(node).piece !== undefined;
  }

  /** Whether the node has a state that a story can follow: as a state machine, or through what it exposes or records. */
  showsState(node: string): boolean {
    // A client's requests say more than its operations.
    return this.isFullyTold(node) || this.#exposing.has(node) || (this.isClient(node) && !this.#callers.has(node));
  }

  /** Whether a node only records operations. A process that also exposes values is a part of the system. */
  isClient(node: string): boolean {
    return this.narration.clients.has(node) && !this.#exposing.has(node);
  }

  /** Returns the last change of a value before a restart, if the restart brings back an earlier value. */
  findUndone({ node, at, change }: StepFact, path: StatePath): StepFact[] {
    const writers = this.changesOf(node, path, at.eventIndex).facts as StepFact[];
    const restored = valueAt(change.after, path);
    const isUndone =
      restored === undefined || writers.some((each) => isSameValue(valueAt(each.change.before, path), restored));
    return change.hasBooted && isUndone ? writers.slice(0, 1) : [];
  }

  causesOf(step: StepFact): Trail[] {
    const { node, event } = step;
    const { index, accesses } = event;
    const startsOperation = this.isClient(node) && step.sentences.some(({ startOf }) => startOf !== undefined);
    // A client's earlier operations don't explain a new one.
    if (!this.showsState(node) || (startsOperation && step.isSilent)) return [];
    if (accesses === undefined && this.isClient(node)) return event.header.from ? this.#triggersOf(step) : [];
    if (accesses === undefined) return [...this.#triggersOf(step), ...this.memoryOf(node, index).map(toTrail)];
    const diskWriters = Array.from(accesses.diskReads, (name) => this.#values.lastDiskWrite(name, index));
    return [
      ...this.#triggersOf(step),
      ...accesses.reads.map((path) => this.changesOf(node, path, index)),
      ...diskWriters.map((writer) => ({ facts: this.in(writer, node) })),
      ...(step.change.hasBooted ? this.#lastTruncationBefore(step) : []),
      ...this.#awaitedBy(event),
    ];
  }

  /** A recovered log also depends on the entries that were removed from it, however long ago. */
  #lastTruncationBefore({ node, at }: StepFact): Trail[] {
    const logs = this.narration.fields.of(node).filter(({ kind }) => kind === 'log');
    const earlier = this.all.filter((step) => step.node === node && step.at.order < at.order && !step.change.hasBooted);
    const last = earlier.findLast(({ change }) => logs.some(({ path }) => growthOf(change, [...path, 'length']) < 0));
    return last === undefined ? [] : [{ facts: [last], origin: last.at.eventIndex, distance: 1 / 2 }];
  }

  /** Replaces each step of a client with the step that has answered it. */
  answersTo(steps: readonly StepFact[]): StepFact[] {
    return steps.flatMap((step) => {
      const message = this.narration.fates.arrivingIn(step.at.eventIndex);
      return this.isClient(step.node) ? this.in(message?.senderIndex, message?.line.from) : step;
    });
  }

  /** Returns what the nodes keep doing: their last steps for each type of timer, and of message from each sender. */
  lastOfEachType(nodes: readonly string[]): StepFact[] {
    const names = new Set(nodes);
    const typeOf = ({ node, event: { header } }: StepFact): string => `${node} ${header.type} ${header.from}`;
    const lasts = new Map(this.all.filter(({ node }) => names.has(node)).map((step) => [typeOf(step), step]));
    return [...lasts.values()];
  }

  /** Returns the step that sent the message, set the timer, or asked for the sync. */
  #triggersOf({ event: { index, cause, accesses } }: StepFact): Trail[] {
    const message = this.narration.fates.arrivingIn(index);
    if (message !== undefined)
      return [{ facts: this.in(message.senderIndex, message.line.from), distance: SENDER_DISTANCE }];
    const triggers = accesses?.notified.length ? accesses.notified : [cause?.index];
    return triggers.map((trigger) => ({ facts: this.in(trigger) }));
  }

  /** Returns the last changes of a value before event `end`. */
  changesOf(node: string, path: StatePath, end: number): Trail {
    const changes = isWorthTelling(formatPath(path)) ? this.#values.lastChanges(node, path, end, MAX_CHANGES) : [];
    return { facts: changes.flatMap((index) => this.in(index, node)), path };
  }

  /** Returns a node's last steps of each kind, such as its votes and its commits. Used if its reads are unknown. */
  memoryOf(node: string, end: number): StepFact[][] {
    const series = Array.from(this.#byTopic.get(node)?.values() ?? [], (steps) => {
      const count = steps.findLastIndex(({ at }) => at.eventIndex < end) + 1;
      return steps.slice(Math.max(0, count - MAX_CHANGES), count).reverse();
    });
    return series.filter(({ length }) => length > 0).sort(([one], [other]) => other!.at.order - one!.at.order);
  }

  /** Returns the last change before a step of each of its node's fields that holds a word, such as a role. */
  lastRoleChange({ node, at, change }: StepFact): StepFact[] {
    const words = partsOf(change.before).filter(([, value]) => typeof value === 'string');
    return words.flatMap(([name]) => this.in(this.#values.lastChange(node, [String(name)], at.eventIndex), node));
  }

  /** Returns the changes of the values that the violated check has read. Only state machines show those reads. */
  findChecked(): Trail[] {
    const { timeline, nodes, violation } = this.model;
    const { eventIndex } = violation!;
    if (!timeline.hasCheckpoints || eventIndex === 0) return [];
    return [...findCheckedValues(timeline, eventIndex)]
      .flatMap(([id, paths]) => paths.map((path) => this.changesOf(nodes.names[id]!, path, eventIndex + 1)))
      .filter(({ facts }) => facts.length > 0);
  }

  /** If a fact is a loss of unsynced writes, returns the last step that wrote each of its logs, cells and files. */
  writersOf(fact: Fact): StepFact[] {
    if (fact.kind !== 'life' || fact.change.type !== 'lost-writes') return [];
    const { node, at } = fact;
    const names = fact.change.writes.flatMap((write) =>
      'name' in write ? `${node} ${'first' in write ? 'log' : write.type} ${write.name}` : [],
    );
    return names.flatMap((name) => this.in(this.#values.lastDiskWrite(name, at.eventIndex + 1), node));
  }

  /** Returns the last step before the violation that breaks an ignored rule, if there is one. */
  lastRuleBreak(): StepFact[] {
    const { timeline, violation } = this.model;
    return this.in(timeline.firstRuleBreaks.findLast((each) => each.eventIndex < violation!.eventIndex)?.eventIndex);
  }

  /** Returns the events in which nodes go down. */
  listStops(): { readonly node: string; readonly eventIndex: number }[] {
    const { names } = this.model.nodes;
    return this.narration.events.flatMap(({ index: eventIndex, clocksMicros: after }, position, events) => {
      const wasUp = (id: number): boolean => position === 0 || events[position - 1]!.clocksMicros[id] !== undefined;
      return names.filter((_, id) => after[id] === undefined && wasUp(id)).map((node) => ({ node, eventIndex }));
    });
  }

  /** Returns the messages of a step that never arrive, except for routine ones. */
  lossesOf({ at, node }: StepFact): SentMessage[] {
    const sent = this.narration.fates.sentBy(at.eventIndex);
    return sent.filter(
      ({ line, drop, arrivals }) =>
        line.from === node && drop && arrivals.length === 0 && !this.model.nodes.isRoutine(line),
    );
  }

  /**
   * A timer fires because nothing has canceled it. So it depends on the messages since it was set: those that its node
   * sent at that time, and the last one that it has received or missed from each node.
   */
  #awaitedBy({ index, header, cause }: ReplayedEvent): Trail[] {
    if (header.kind !== 'timer' || cause === undefined) return [];
    const { fates } = this.narration;
    const messages = [...fates.sentBy(cause.index), ...fates.lastSentTo(header.node!, cause.index, index)];
    return messages.flatMap((message): Trail[] => {
      if (message.drop !== undefined) return [{ facts: this.in(message.senderIndex, message.line.from), message }];
      return message.arrivals.filter((at) => at < index).map((at) => ({ facts: this.in(at) }));
    });
  }
}

function isDatagram({ header }: ReplayedEvent): boolean {
  return header.kind === 'message' && header.type === 'udp';
}

function nodesOf(items: readonly { readonly node: string }[]): Set<string> {
  return new Set(items.map(({ node }) => node));
}
