/**
 * Finds exchanges of messages that never end (docs/reference/rules.md).
 *
 * An exchange is everything that follows from one event without a timer. Correct protocols have long ones too, so an
 * exchange counts only if it repeats its messages, changes no state, and outlasts the faults. That takes time to check,
 * so only a sample of the events is examined until one of them belongs to a long exchange.
 */
import { MESSAGE, SYNC, TIMER } from '../events/event-kind.ts';
import { digest } from '../fingerprint/digest.ts';
import type { RuleFinding } from '../properties/findings.ts';
import { isRuleOn, type DisabledRule } from '../properties/rules.ts';
import type { NodeId, Typed } from '../values/ids.ts';
import { formatMicros, type Micros } from '../values/time.ts';
import type { World } from './world.ts';

const RULE = 'run/exchanges-end';
const EXPECTED = 'an exchange of messages makes progress or ends';

/** A prime, so that the samples do not keep missing a part of a cycle. */
export const SAMPLE_EVENTS = 127;
/** A shorter exchange is not followed. */
const LONG_HOPS = 250;
/** An exchange with more distinct steps makes progress. */
const MAX_STEPS = 64;
/** States may be large, so they are compared only in the first events. No verdict rests on fewer. */
const COMPARED_EVENTS = 500;
/** The run ends early at these limits, divided by the `eventCost` of the nodes. */
const LIMITS = { hops: 100_000, events: 1_000_000, inFlight: 100_000 };
/** An exchange has ended if it has no event among this many, beyond those that the queue holds. */
const SILENT_EVENTS = 1_000;

export interface ExchangeOptions {
  /** See `Plan.busyRoutes`. */
  readonly busyRoutes?: readonly string[] | undefined;
  readonly disabledRules?: readonly DisabledRule[] | undefined;
  /** The usual end of the run. An exchange may well outlast a run that is cut short. */
  readonly endMicros?: Micros;
}

interface Route {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
}

/** An exchange's steps and counts, from the event at which the watch began to follow it. */
interface Exchange {
  readonly origin: number;
  readonly firstEventIndex: number;
  readonly firstHops: number;
  /** The hops at the first occurrence of each step: a message's content together with the change of state it causes. */
  readonly steps: Map<number, number>;
  readonly routes: Map<string, Route>;
  /** Whether a step has occurred again after more hops. The copies in a flood with a hop limit never do. */
  hasRecurred: boolean;
  /** Whether it has written to a disk, where its progress would not show. */
  hasWritten: boolean;
  hops: number;
  events: number;
  lastEventIndex: number;
  /** The value of `events` from which its messages in a crowded queue are counted again. */
  nextCountEvents: number;
  /** The first such count. */
  firstInFlight?: number;
}

/** Plain data. The maps are by origin. */
export interface ExchangeState {
  readonly followed: Map<number, Exchange>;
  /** The hops from which an exchange is followed again. */
  readonly postponed: Map<number, number>;
  readonly faults: { readonly kind: string; readonly eventIndex: number; readonly atMicros: Micros }[];
  /** Until then, a fault at a call may have an effect. */
  affectedUntilMicros: Micros;
}

/** Returns an entry of `Plan.busyRoutes`. It has only the sender's kind, because a failover changes the receiver. */
export function nameRoute(from: string, type: string): string {
  return `${from} ${type}`;
}

export class ExchangeWatch {
  state: ExchangeState = { followed: new Map(), postponed: new Map(), faults: [], affectedUntilMicros: 0 };
  readonly #world: World;
  readonly #options: ExchangeOptions;
  readonly #eventCost: number;
  // From the start of the current event.
  #content = 0;
  #stateBefore = 0;
  #writesBefore = 0;

  constructor(world: World, options: ExchangeOptions = {}) {
    this.#world = world;
    this.#options = options;
    this.#eventCost = Math.max(...world.nodes.map(({ nodeKind }) => nodeKind.eventCost));
  }

  /** Call this when a fault starts. A fault at a call starts when it meets the call, and has a duration of its own. */
  noteFault(kind: string, durationMicros: Micros = 0): void {
    const { eventCount: eventIndex, nowMicros: atMicros } = this.#world;
    // The fault may end before the next sample, and what came before it no longer counts.
    this.state.followed.clear();
    this.state.faults.push({ kind, eventIndex, atMicros });
    this.state.affectedUntilMicros = Math.max(this.state.affectedUntilMicros, atMicros + durationMicros);
  }

  /** Returns whether `afterEvent` must be called. */
  beforeEvent(): boolean {
    const world = this.#world;
    const { queue, eventCount } = world;
    const { followed } = this.state;
    if (eventCount % SAMPLE_EVENTS === 0) this.#sample();
    world.nextWatchedEvent = eventCount + (followed.size > 0 ? 1 : SAMPLE_EVENTS - (eventCount % SAMPLE_EVENTS));
    const exchange = followed.get(queue.origin);
    if (exchange === undefined) return false;
    this.#content = queue.kind === MESSAGE ? this.#noteMessage(exchange) : 0;
    this.#stateBefore = this.#digestState(exchange);
    this.#writesBefore = this.#writeCount;
    return true;
  }

  afterEvent(): void {
    const { queue, eventCount } = this.#world;
    const exchange = this.state.followed.get(queue.origin);
    // A timer has started an exchange of its own.
    if (exchange === undefined) return;
    const { steps } = exchange;
    const step = this.#content + this.#digestState(exchange) - this.#stateBefore;
    if (!steps.has(step)) steps.set(step, queue.hops);
    exchange.hasRecurred ||= this.#content !== 0 && queue.hops > steps.get(step)!;
    exchange.hasWritten ||= this.#writeCount !== this.#writesBefore;
    exchange.hops = Math.max(exchange.hops, queue.hops);
    exchange.events += 1;
    exchange.lastEventIndex = eventCount;
    if (steps.size > MAX_STEPS || Number.isNaN(step)) this.#postpone(exchange);
    else if (this.#isAtLimit(exchange)) this.#judgeLoop(exchange);
    else if (exchange.events >= exchange.nextCountEvents && this.#isCrowded) this.#judgeFlood(exchange);
  }

  /** A loop with many messages in flight would take too long to reach the limit on hops. */
  #isAtLimit({ hops, firstHops, events }: Exchange): boolean {
    const isCostly = events >= LIMITS.events / this.#eventCost;
    return hops - firstHops >= (isCostly ? COMPARED_EVENTS : LIMITS.hops / this.#eventCost);
  }

  /** Judges the exchanges that outlast the run. */
  finish(): void {
    if (this.#world.nowMicros < (this.#options.endMicros ?? Infinity)) return;
    for (const exchange of this.state.followed.values())
      if (exchange.hops - exchange.firstHops >= COMPARED_EVENTS && this.#countInFlight(exchange) > 0)
        this.#judgeLoop(exchange, exchange.hasWritten || this.#awaitsTimer(exchange));
  }

  /** Whether a timer has been pending for as long as the exchange was followed. It might end it in a longer run. */
  #awaitsTimer(exchange: Exchange): boolean {
    const { queue, nodes } = this.#world;
    const members = findCycles(exchange).map(({ from }) => from);
    const timers = queue.entries().filter(({ kind, node }) => kind === TIMER && members.includes(node));
    const pending = timers.filter(({ node, source, ticket }) => nodes[node]!.timers.slots[source]?.ticket === ticket);
    return pending.some(({ origin }) => origin <= exchange.firstEventIndex);
  }

  #sample(): void {
    const { queue, eventCount } = this.#world;
    const { origin, hops } = queue;
    const { followed, postponed } = this.state;
    if (followed.size === 0 && hops < LONG_HOPS && !this.#isCrowded) return;
    if (!isRuleOn(this.#options.disabledRules, RULE)) return;
    if (!this.#isCrowded && !this.#isAfterFaults) return followed.clear();
    for (const exchange of followed.values())
      if (eventCount - exchange.lastEventIndex > SILENT_EVENTS + queue.size) followed.delete(exchange.origin);
    const leastHops = postponed.get(origin) ?? (this.#isCrowded ? 2 : LONG_HOPS);
    if (queue.kind !== MESSAGE || hops < leastHops || followed.has(origin)) return;
    const counts = { firstHops: hops, hops, events: 0, lastEventIndex: eventCount, nextCountEvents: COMPARED_EVENTS };
    followed.set(origin, {
      origin,
      firstEventIndex: eventCount,
      steps: new Map(),
      routes: new Map(),
      hasRecurred: false,
      hasWritten: false,
      ...counts,
    });
  }

  get #writeCount(): number {
    const { nodes, queue } = this.#world;
    return nodes[queue.node]!.disk.writtenCount;
  }

  get #isCrowded(): boolean {
    return this.#world.queue.size * this.#eventCost > LIMITS.inFlight;
  }

  /** Whether there have been faults, and none is still due to end. The end of a fault might end a loop too. */
  get #isAfterFaults(): boolean {
    const { faults, nowMicros } = this.#world;
    if (this.state.faults.length === 0 || nowMicros < this.state.affectedUntilMicros) return false;
    return faults.active
      .map((position) => faults.faults[position]!)
      .every(({ kind, until }) => kind === 'call-fault' || until === undefined);
  }

  /** Returns the digest of the message's content, or 0 if it only belongs to the transport. */
  #noteMessage({ routes }: Exchange): number {
    const { source: from, node: to, payload } = this.#world.queue;
    const message = payload as Typed;
    const { inspector } = this.#world.nodes[to]!.nodeKind;
    if (inspector.isRoutine?.(message) === true) return 0;
    if (from !== to) routes.set(`${from} ${to} ${message.type}`, { from, to, type: message.type });
    return digestIfPlain(inspector.contentOf?.(message) ?? message);
  }

  #digestState({ events }: Exchange): number {
    const { nodes, queue } = this.#world;
    return events < COMPARED_EVENTS ? digestIfPlain(nodes[queue.node]!.state) : 0;
  }

  #countInFlight({ origin }: Exchange): number {
    const entries = this.#world.queue.entries().filter(({ kind }) => kind === MESSAGE || kind === SYNC);
    return entries.filter((entry) => entry.origin === origin).length;
  }

  #postpone({ origin, hops }: Exchange): void {
    this.state.followed.delete(origin);
    this.state.postponed.set(origin, 2 * hops);
  }

  #judgeLoop(exchange: Exchange, mayEnd = false): void {
    this.#postpone(exchange);
    const { view } = this.#world;
    const { busyRoutes } = this.#options;
    const routes = findCycles(exchange);
    const usual = routes.filter(({ from, type }) => busyRoutes?.includes(nameRoute(view.kindOf(from), type)));
    if (usual.length === routes.length || !this.#isAfterFaults) return;
    const precedesFaults = exchange.origin < this.state.faults[0]!.eventIndex;
    const mayBeUsual = precedesFaults || usual.length > 0 || busyRoutes === undefined;
    this.#report(exchange, `${exchange.hops} in a row so far, each caused by the one before`, mayEnd || mayBeUsual);
  }

  #judgeFlood(exchange: Exchange): void {
    exchange.nextCountEvents = 2 * exchange.events;
    const count = this.#countInFlight(exchange);
    exchange.firstInFlight ??= count;
    if (exchange.hasRecurred && count >= 2 * exchange.firstInFlight + COMPARED_EVENTS)
      this.#report(exchange, `they multiply, and ${count} are in flight`, false);
  }

  #report(exchange: Exchange, extent: string, isWarning: boolean): void {
    const { view, findings, eventCount, nowMicros } = this.#world;
    const { origin } = exchange;
    const routes = findCycles(exchange);
    const nodes = [...new Set(routes.map(({ from }) => from))].sort((left, right) => left - right);
    const groups = nodes.map((node) => view.kindOf(node));
    if (nodes.length === 0 || !groups.every((group) => isRuleOn(this.#options.disabledRules, RULE, group))) return;
    const fault = this.state.faults.findLast(({ eventIndex }) => eventIndex <= origin);
    const start = origin === 0 ? 'the start of the nodes' : `event ${origin}`;
    const after = fault === undefined ? '' : `, after the ${fault.kind} at ${formatMicros(fault.atMicros)}`;
    const seen =
      `${listOf(nodes.map((node) => view.nameOf(node)))} keep sending each other the same ` +
      `${listOf(routes.map(({ type }) => type).sort())} messages without a pause: ${extent}. ` +
      `The chain goes back to ${start}${after}. If it's intended, add rules: { disable: ['${RULE}:${groups[0]}'] }`;
    const subject = `messages of ${listOf(groups)} never stop`;
    const finding: RuleFinding = { rule: RULE, subject, expected: EXPECTED, seen, isWarning };
    const details = { title: findings.titleOf(finding), ...(origin > 0 && { evidence: origin }) };
    // The rest of the run would take long, and show nothing else.
    if (findings.wouldFail(finding)) this.#world.violation(RULE, EXPECTED, seen, nodes, details);
    else findings.add(finding, nodes[0], { eventIndex: eventCount, atMicros: nowMicros });
  }
}

/** Leaves out the routes that only lead into a cycle, or out of one. A one-way stream has no others. */
function findCycles(exchange: Exchange): Route[] {
  let routes = [...exchange.routes.values()];
  for (;;) {
    const senders = new Set(routes.map(({ from }) => from));
    const receivers = new Set(routes.map(({ to }) => to));
    const inner = routes.filter(({ from, to }) => receivers.has(from) && senders.has(to));
    if (inner.length === routes.length) return routes;
    routes = inner;
  }
}

/** Returns NaN for anything else. Only strict runs refuse such values. */
function digestIfPlain(value: unknown): number {
  try {
    return digest(value);
  } catch {
    return Number.NaN;
  }
}

function listOf(names: readonly string[]): string {
  const distinct = [...new Set(names)];
  return distinct.length === 1 ? distinct[0]! : `${distinct.slice(0, -1).join(', ')} and ${distinct.at(-1)}`;
}
