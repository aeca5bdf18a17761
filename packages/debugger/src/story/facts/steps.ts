/** Builds a dependency graph of steps. A step is one handler call or boot on a node. */
import { addToGroup } from '@barksim/checkers/internal';
import { kindOfLine, type Micros } from '@barksim/sim-core';
import { findCheckedValues, type StatePath } from '@barksim/sim-core/internal';
import type { SentMessage } from '../../model/message-fates.ts';
import type { Narration } from '../../model/narration.ts';
import type { ReplayedEvent } from '../../model/replayed-events.ts';
import type { RunModel } from '../../model/run-model.ts';
import { operationsEndedBy } from '../../model/trace-facts.ts';
import { changedFields, growthOf, ValueHistory } from '../../model/value-history.ts';
import { formatPath } from '../../rendering/paths.ts';
import { isSameValue, isWorthShowing } from '../../rendering/short-texts.ts';
import { partsOf } from '../../rendering/short-values.ts';
import { END_OF_EVENT, toTrail, type Fact, type StepFact, type Trail } from './facts.ts';

/**
 * Events are ranked by their causal distance from the violation. Going from a message's delivery back to its send adds
 * only this much, because the send is the direct cause.
 */
const SENDER_DISTANCE = 1 / 4;
/** Maximum number of earlier changes to a single value that count as causes. */
const MAX_CHANGES = 4;

export class Steps {
  readonly model: RunModel;
  readonly narration: Narration;
  /** Every handler call and boot, in chronological order. */
  readonly all: readonly StepFact[];
  /** Whether the violation is that something didn't happen by a deadline or by the end of the run. */
  readonly isStandstill: boolean;
  /** The indexes of the events that complete the client operations mentioned in the violation. */
  readonly returns: readonly number[];
  readonly #byEvent = new Map<number, readonly StepFact[]>();
  readonly #byBehavior = new Map<string, StepFact[]>();
  /** Steps, keyed by node and then by the field they changed or the kind of sentence that describes them. */
  readonly #byTopic = new Map<string, Map<string, StepFact[]>>();
  readonly #exposing: ReadonlySet<string>;
  readonly #callers: ReadonlySet<string>;
  readonly #narrated: ReadonlySet<string>;
  readonly #values: ValueHistory;
  #checked: ReadonlyMap<number, readonly StatePath[]> | undefined;

  constructor(model: RunModel, narration: Narration) {
    this.model = model;
    this.narration = narration;
    const last = narration.eventAt(model.violation!.eventIndex);
    this.isStandstill =
      last?.atMicros !== model.violation!.atMicros || ['deadline', 'liveness'].includes(last.header.kind);
    this.returns = narration.events
      .filter((event) => operationsEndedBy(event, model.violation!).length > 0)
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
    // A step is listed before its event's calls and faults, unless a request or reply triggered it.
    const isFirst = event.accesses !== undefined || isDatagram(event) || event.header.kind === 'heal';
    const at = { eventIndex: event.index, atMicros: event.atMicros, order: event.index + (isFirst ? 0 : END_OF_EVENT) };
    // Several nodes can boot in one event.
    const changes = new Map(event.changes.map((change) => [change.node, change]));
    return Array.from(changes, ([node, change]) => {
      const own = this.narration.sentencesIn(event.index).filter((each) => each.node === node && !each.isFault);
      // A process's calls and output are separate facts.
      const sentences = own.filter(({ call, isNote }) => !this.isProcess(node) || !(call || isNote));
      const kinds = sentences.flatMap(({ kind }) => kind ?? []);
      if (isDatagram(event) && !this.hasAllSteps(node))
        kinds.push(kindOfLine(this.model.nodes.nameMessage(event.header)));
      const isSilent = !change.hasBooted && this.#isSilent(event, kinds);
      const behavior = this.#behaviorOf(event, kinds);
      const alike = this.#byBehavior.get(behavior) ?? [];
      const step: StepFact = { kind: 'step', at, node, event, change, sentences, alike, isSilent };
      alike.push(step);
      this.#byBehavior.set(behavior, alike);
      if (!this.#byTopic.has(node)) this.#byTopic.set(node, new Map());
      const isRoutine =
        sentences.length > 0 &&
        sentences.every(({ importance }) => importance < 2) &&
        isSameValue(change.before, change.after);
      const topics = new Set([...(isRoutine ? [] : kinds), ...(event.accesses ? changedFields(event) : [])]);
      for (const topic of topics) addToGroup(this.#byTopic.get(node)!, topic, step);
      return step;
    });
  }

  #isSilent({ index, header, accesses }: ReplayedEvent, kinds: readonly string[]): boolean {
    if (index === this.model.violation!.eventIndex && !this.isStandstill && this.hasAllSteps(header.node!))
      return false;
    // For a history violation, show only the results of the offending operations. Their requests already appear in the
    // servers' story lines.
    if (this.returns.length > 0 && this.isClient(header.node!)) return !this.returns.includes(index);
    if (this.narration.isDismissed(index)) return true;
    if (accesses === undefined) return kinds.length === 0;
    return (header.kind === 'sync' || header.kind === 'release') && accesses.notified.length === 0;
  }

  /** Returns a key that groups events by message or timer type, changed fields, and types of messages sent. */
  #behaviorOf(event: ReplayedEvent, kinds: readonly string[]): string {
    const { index, header, accesses, change } = event;
    if (accesses === undefined) return kinds.join();
    const sent = new Set(this.narration.fates.sentBy(index).map(({ line }) => line.type));
    // Distinguish adding an item from changing one.
    const operations = new Set(change?.patches.map(({ op }) => op));
    return [header.type ?? header.kind, changedFields(event), [...operations].sort(), [...sent], kinds].join(';');
  }

  /** Returns the handler calls and boots in an event, optionally for a single node. */
  in(eventIndex: number | undefined, node?: string): StepFact[] {
    return (this.#byEvent.get(eventIndex!) ?? []).filter((step) => step.node === (node ?? step.node));
  }

  /**
   * Whether a story can show just a node's handler calls, leaving out its requests and output. This is true for state
   * machines, and for processes whose events are described in protocol terms.
   */
  hasAllSteps(node: string): boolean {
    return this.#narrated.has(node) || !this.isProcess(node);
  }

  /** Whether a node has sockets, as a Node.js process or a Linux server does. */
  isProcess(node: string): boolean {
    return this.model.nodes.narratorOf(node).piece !== undefined;
  }

  /** Whether a node's state is visible: it is a state machine, calls `expose`, or records client operations. */
  showsState(node: string): boolean {
    // If a client makes requests, they are more informative than its operations.
    return this.hasAllSteps(node) || this.#exposing.has(node) || (this.isClient(node) && !this.#callers.has(node));
  }

  /** Whether a node is a test client: it records operations in the history, and doesn't `expose` any state. */
  isClient(node: string): boolean {
    return this.narration.clients.has(node) && !this.#exposing.has(node);
  }

  causesOf(step: StepFact): Trail[] {
    const { node, event } = step;
    const { index, accesses } = event;
    const startsOperation = this.isClient(node) && step.sentences.some(({ isStart }) => isStart);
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

  /** Returns a node's last log truncation. Even an old one affects the log that the node recovers after a crash. */
  #lastTruncationBefore({ node, at }: StepFact): Trail[] {
    const logs = this.narration.fields.of(node).filter(({ kind }) => kind === 'log');
    const earlier = this.all.filter((step) => step.node === node && step.at.order < at.order && !step.change.hasBooted);
    const last = earlier.findLast(({ change }) => logs.some(({ path }) => growthOf(change, [...path, 'length']) < 0));
    return last === undefined ? [] : [{ facts: [last], origin: last.at.eventIndex, distance: 1 / 2 }];
  }

  /** Replaces each client event with the event that sent the message it handled. Other nodes' events are kept. */
  answersTo(steps: readonly StepFact[]): StepFact[] {
    return steps.flatMap((step) => {
      const message = this.narration.fates.arrivingIn(step.at.eventIndex);
      return this.isClient(step.node) ? this.in(message?.senderIndex, message?.line.from) : step;
    });
  }

  /** Returns each node's last handler call for each timer type, and for each message type and sender. */
  lastOfEachType(nodes: readonly string[]): StepFact[] {
    const names = new Set(nodes);
    const typeOf = ({ node, event: { header } }: StepFact): string => `${node} ${header.type} ${header.from}`;
    const lasts = new Map(this.all.filter(({ node }) => names.has(node)).map((step) => [typeOf(step), step]));
    return [...lasts.values()];
  }

  /** Returns the handler call that caused this one by sending its message, setting its timer or requesting its sync. */
  #triggersOf({ event: { index, cause, accesses } }: StepFact): Trail[] {
    const message = this.narration.fates.arrivingIn(index);
    if (message !== undefined)
      return [{ facts: this.in(message.senderIndex, message.line.from), distance: SENDER_DISTANCE }];
    const triggers = accesses?.notified.length ? accesses.notified : [cause?.index];
    return triggers.map((trigger) => ({ facts: this.in(trigger) }));
  }

  /** Returns the latest changes to a value before event `end`. */
  changesOf(node: string, path: StatePath, end: number): Trail {
    const changes = isWorthShowing(formatPath(path)) ? this.#values.lastChanges(node, path, end, MAX_CHANGES) : [];
    return { facts: changes.flatMap((index) => this.in(index, node)), path };
  }

  /**
   * Returns a node's latest events of each kind, such as votes. These are the best guess at an event's causes when we
   * don't know which state its handler read.
   */
  memoryOf(node: string, end: number): StepFact[][] {
    const series = Array.from(this.#byTopic.get(node)?.values() ?? [], (steps) => {
      const count = steps.findLastIndex(({ at }) => at.eventIndex < end) + 1;
      return steps.slice(Math.max(0, count - MAX_CHANGES), count).reverse();
    });
    return series.filter(({ length }) => length > 0).sort(([one], [other]) => other!.at.order - one!.at.order);
  }

  /** Returns the last change, before the given step, to each of the node's string fields, such as its role. */
  lastRoleChange({ node, at, change }: StepFact): StepFact[] {
    const words = partsOf(change.before).filter(([, value]) => typeof value === 'string');
    return words.flatMap(([name]) => this.in(this.#values.lastChange(node, [String(name)], at.eventIndex), node));
  }

  /** The state paths that the failed check read, keyed by node id. These reads are only tracked for state machines. */
  get #checkedPaths(): ReadonlyMap<number, readonly StatePath[]> {
    const { timeline, violation } = this.model;
    const isTracked = timeline.hasCheckpoints && violation!.eventIndex > 0;
    return (this.#checked ??= isTracked ? findCheckedValues(timeline, violation!.eventIndex) : new Map());
  }

  isChecked(node: string, field: unknown): boolean {
    return (this.#checkedPaths.get(this.model.nodes.names.indexOf(node)) ?? []).some(([name]) => name === field);
  }

  /** Returns the changes to the values that the failed check read. */
  findChecked(): Trail[] {
    const { nodes, violation } = this.model;
    return [...this.#checkedPaths]
      .flatMap(([id, paths]) => paths.map((path) => this.changesOf(nodes.names[id]!, path, violation!.eventIndex + 1)))
      .filter(({ facts }) => facts.length > 0);
  }

  /** If `fact` reports writes lost in a crash, returns the last handler call that wrote each affected item. */
  writersOf(fact: Fact): StepFact[] {
    if (fact.kind !== 'life' || fact.change.type !== 'lost-writes') return [];
    const { node, at } = fact;
    const names = fact.change.writes.flatMap((write) =>
      'name' in write ? `${node} ${'first' in write ? 'log' : write.type} ${write.name}` : [],
    );
    return names.flatMap((name) => this.in(this.#values.lastDiskWrite(name, at.eventIndex + 1), node));
  }

  /**
   * With `--only-harm`, a run continues after a protocol invariant breaks, so the first invariant to break may do so
   * repeatedly. Returns the last event in which it did, looking only at events before the reported violation.
   */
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

  /** Returns the messages from a handler call that never arrived, except routine ones such as heartbeats. */
  lossesOf({ at, node }: StepFact): SentMessage[] {
    const sent = this.narration.fates.sentBy(at.eventIndex);
    return sent.filter(
      ({ line, drop, arrivals }) =>
        line.from === node && drop && arrivals.length === 0 && !this.model.nodes.isRoutine(line),
    );
  }

  /** For a timer, returns when its node last heard from each peer. */
  lastHeardBy({ node, at, event }: StepFact): Map<string, Micros> {
    const earlier = event.header.kind === 'timer' ? this.all.filter((step) => step.at.order < at.order) : [];
    const arrivals = earlier.filter((step) => step.node === node && step.event.header.kind === 'message');
    return new Map(arrivals.map((step) => [step.event.header.from!, step.at.atMicros]));
  }

  /**
   * Returns the messages that could have prevented a timer from firing. These are the messages that the node sent when
   * it set the timer, and the last message that each peer has sent it since, whether or not it arrived.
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
