/**
 * Detects message exchanges that never end (docs/reference/rules.md).
 *
 * An exchange is everything that one event causes without going through a timer. Correct protocols have long exchanges
 * too, so one is only reported if it repeats its messages, changes no state and outlasts the faults. Checking this is
 * expensive, so events are only sampled until one turns out to belong to a long exchange.
 *
 * A loop isn't watched while a fault may affect its own nodes. It could also be waiting for a node that takes no part
 * in it, such as a crashed leader, so it's only a warning until it has outlasted that fault too. We assume that servers
 * never wait for a client.
 */
import { MESSAGE, SYNC, TIMER } from '../events/event-kind.ts';
import { tryDigest } from '../fingerprint/digest.ts';
import type { RuleFinding } from '../properties/findings.ts';
import { isRuleOn, suggestDisabling, type DisabledRule } from '../properties/rules.ts';
import type { Target } from '../values/fault-data.ts';
import type { NodeId, Typed } from '../values/ids.ts';
import { formatMicros, type Micros } from '../values/time.ts';
import type { World } from './world.ts';

const RULE = 'run/exchanges-end';
const EXPECTED = 'every message exchange makes progress or ends';

/** Only every Nth event is inspected. N is prime, so that it doesn't fall into step with a message loop. */
export const SAMPLE_EVENTS = 127;
/** A chain of messages, each caused by the previous one, must be this long before it is checked for a loop. */
const LONG_HOPS = 250;
/** A message chain with more distinct messages and state changes than this is progressing, not looping. */
const MAX_STEPS = 64;
/** How many events to observe before reporting a loop. Node states are only hashed for these, as hashing is slow. */
const COMPARED_EVENTS = 500;
/**
 * A message chain that reaches one of these limits is checked for a loop right away, instead of at the end of the run.
 * The limits are divided by the highest node `eventCost`.
 */
const LIMITS = { hops: 100_000, events: 1_000_000, inFlight: 100_000 };
/** A message chain counts as finished after this many unrelated events, plus the length of the event queue. */
const SILENT_EVENTS = 1_000;
/** The busiest link is chosen from this many of the latest samples. */
const RECENT_SAMPLES = 32;

export interface ExchangeOptions {
  /** The senders and message types that loop nonstop even without faults, such as `follower fetch`. */
  readonly busyRoutes?: readonly string[] | undefined;
  readonly disabledRules?: readonly DisabledRule[] | undefined;
  /** The run's normal end time. If a run stops earlier, unfinished message exchanges aren't reported. */
  readonly endMicros?: Micros;
}

interface Route {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
}

/** A sampled message between two nodes, and its place in a chain. */
interface Sample extends Route {
  readonly origin: number;
  readonly hops: number;
}

/**
 * Where the temporary faults are, from a loop's point of view: on its `own` nodes, only on `other` nodes that it may be
 * waiting for, or on `none` that matter to it.
 */
type Exposure = 'own' | 'other' | 'none';

/** A long chain of messages that all stem from one event, and which is being watched for an endless loop. */
interface Exchange {
  readonly origin: number;
  readonly firstEventIndex: number;
  readonly firstHops: number;
  /** Maps a hash of each message and its state change to the position in the chain where it first appeared. */
  readonly steps: Map<number, number>;
  readonly routes: Map<string, Route>;
  /**
   * Whether a message led to an identical one. This tells a loop from a large but finite broadcast, whose messages
   * differ at each hop because their TTL decreases.
   */
  hasRecurred: boolean;
  /** Whether any handler in the chain wrote to disk, which could be progress that node states don't show. */
  hasWritten: boolean;
  /** The nodes that have handled its messages. */
  readonly members: Set<NodeId>;
  /** The faults while it's being watched. If that changes, watching starts over. */
  readonly exposure: Exposure;
  hops: number;
  events: number;
  lastEventIndex: number;
  /** The value of `events` at which to next check whether the chain's messages are multiplying. */
  nextCountEvents: number;
  /** How many of the chain's messages were in flight when it was first checked for multiplying messages. */
  firstInFlight?: number;
}

/** A fault that has started, or a call that a call fault has hit. */
interface NotedFault {
  readonly name: string;
  readonly eventIndex: number;
  readonly atMicros: Micros;
  readonly targets: readonly Target[];
  /** The time until which a call fault may still be in effect. */
  readonly untilMicros: Micros;
}

/** The message loop detector's state. The maps are keyed by the event that started each message chain. */
export interface ExchangeState {
  readonly followed: Map<number, Exchange>;
  /** For each message chain that was already examined, the length at which to examine it again. */
  readonly postponed: Map<number, number>;
  /** The message chains that looped for a while during a fault on another node. */
  readonly waited: Set<number>;
  readonly faults: NotedFault[];
}

/** Returns a key for `Plan.busyRoutes`. It omits the receiver, which changes after a failover. */
export function nameRoute(from: string, type: string): string {
  return `${from} ${type}`;
}

export class ExchangeWatch {
  state: ExchangeState = { followed: new Map(), postponed: new Map(), waited: new Set(), faults: [] };
  readonly #world: World;
  readonly #clients: readonly Target[];
  readonly #options: ExchangeOptions;
  readonly #eventCost: number;
  /** A ring buffer, with undefined for other events. Checkpoints omit it, because it doesn't affect the run. */
  readonly #samples: (Sample | undefined)[] = [];
  // A hash of the message's content, captured at the start of the current event.
  #content = 0;
  #stateBefore = 0;
  #writesBefore = 0;

  constructor(world: World, clients: readonly NodeId[], options: ExchangeOptions = {}) {
    this.#world = world;
    this.#clients = clients;
    this.#options = options;
    this.#eventCost = Math.max(...world.nodes.map(({ nodeKind }) => nodeKind.eventCost));
  }

  /** Records the start of a fault. A call fault starts when it hits a call and lasts for `durationMicros`. */
  noteFault(name: string, targets: readonly Target[], durationMicros: Micros = 0): void {
    const { eventCount: eventIndex, nowMicros: atMicros } = this.#world;
    const { followed, faults } = this.state;
    // Earlier steps no longer count. Reset now, because the fault may end before the next sample.
    for (const { origin, members, exposure } of followed.values()) {
      const added = this.#exposureTo(targets, members);
      if (added === 'own' || (added === 'other' && exposure === 'none')) followed.delete(origin);
    }
    faults.push({ name, eventIndex, atMicros, targets, untilMicros: atMicros + durationMicros });
  }

  /** A fault without targets affects every node, and a role may stand for any. */
  #exposureTo(targets: readonly Target[], members: ReadonlySet<NodeId>): Exposure {
    if (targets.length === 0 || targets.some((target) => typeof target !== 'number' || members.has(target)))
      return 'own';
    const isClient = (target: Target): boolean => this.#clients.includes(target);
    return targets.every(isClient) && ![...members].some(isClient) ? 'none' : 'other';
  }

  /** Returns the exposure to all the temporary faults that are in effect. */
  #exposureOf(members: ReadonlySet<NodeId>): Exposure {
    const { faults, nowMicros } = this.#world;
    const windows = faults.active
      .map((position) => faults.faults[position]!)
      .filter(({ kind, until }) => kind !== 'call-fault' && until !== undefined)
      .map((fault) => faults.targetsOf(fault));
    const calls = this.state.faults.filter(({ untilMicros }) => nowMicros < untilMicros).map(({ targets }) => targets);
    const exposures = [...windows, ...calls].map((targets) => this.#exposureTo(targets, members));
    return exposures.find((each) => each === 'own') ?? exposures.find((each) => each === 'other') ?? 'none';
  }

  /** Inspects the event that is about to run. Returns whether `afterEvent` must be called. */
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
    // The event was a timer, which starts a new exchange.
    if (exchange === undefined) return;
    const { steps } = exchange;
    const step = this.#content + this.#digestState(exchange) - this.#stateBefore;
    if (!steps.has(step)) steps.set(step, queue.hops);
    exchange.hasRecurred ||= this.#content !== 0 && queue.hops > steps.get(step)!;
    exchange.hasWritten ||= this.#writeCount !== this.#writesBefore;
    exchange.members.add(queue.node);
    exchange.hops = Math.max(exchange.hops, queue.hops);
    exchange.events += 1;
    exchange.lastEventIndex = eventCount;
    if (steps.size > MAX_STEPS || Number.isNaN(step)) this.#postpone(exchange);
    else if (this.#isAtLimit(exchange)) this.#judgeLoop(exchange);
    else if (exchange.events >= exchange.nextCountEvents && this.#isCrowded) this.#judgeFlood(exchange);
  }

  /** Whether the chain has enough hops to check for a loop. Fewer are needed if it has fanned out into many events. */
  #isAtLimit({ hops, firstHops, events }: Exchange): boolean {
    const isCostly = events >= LIMITS.events / this.#eventCost;
    return hops - firstHops >= (isCostly ? COMPARED_EVENTS : LIMITS.hops / this.#eventCost);
  }

  /** Checks the message exchanges that are still active when the run ends. */
  finish(): void {
    if (this.#world.nowMicros < (this.#options.endMicros ?? Infinity)) return;
    const { followed, waited } = this.state;
    for (const exchange of followed.values()) {
      // The fault may have ended too recently to tell whether the loop was waiting for it.
      const mayHaveWaited = !isLong(exchange) && waited.has(exchange.origin);
      if ((isLong(exchange) || mayHaveWaited) && this.#countInFlight(exchange) > 0)
        this.#judgeLoop(exchange, mayHaveWaited || exchange.hasWritten || this.#awaitsTimer(exchange));
    }
  }

  /** Whether a node in the message loop has a long-pending timer, which might break the loop if the run continued. */
  #awaitsTimer(exchange: Exchange): boolean {
    const { queue, nodes } = this.#world;
    const members = findCycles(exchange).map(({ from }) => from);
    const timers = queue.entries().filter(({ kind, node }) => kind === TIMER && members.includes(node));
    const pending = timers.filter(({ node, source, ticket }) => nodes[node]!.timers.slots[source]?.ticket === ticket);
    return pending.some(({ origin }) => origin <= exchange.firstEventIndex);
  }

  #sample(): void {
    const { queue, eventCount } = this.#world;
    const { origin, hops, source: from, node: to } = queue;
    const { followed, postponed, waited } = this.state;
    const isOnLink = queue.kind === MESSAGE && from !== to;
    const sample = isOnLink ? { from, to, type: (queue.payload as Typed).type, origin, hops } : undefined;
    this.#samples[(eventCount / SAMPLE_EVENTS) % RECENT_SAMPLES] = sample;
    if (followed.size === 0 && hops < LONG_HOPS && !this.#isCrowded) return;
    if (!isRuleOn(this.#options.disabledRules, RULE)) return;
    for (const exchange of followed.values()) {
      const isSilent = eventCount - exchange.lastEventIndex > SILENT_EVENTS + queue.size;
      const exposure = this.#exposureOf(exchange.members);
      const isSteady = this.#isCrowded || (this.#isAfterFaults(exposure) && exposure === exchange.exposure);
      if (exchange.exposure === 'other' && isLong(exchange)) waited.add(exchange.origin);
      if (isSilent || !isSteady) followed.delete(exchange.origin);
    }
    const leastHops = postponed.get(origin) ?? (this.#isCrowded ? 2 : LONG_HOPS);
    if (queue.kind !== MESSAGE || hops < leastHops || followed.has(origin)) return;
    const members = new Set([from, to]);
    const exposure = this.#exposureOf(members);
    if (!this.#isCrowded && !this.#isAfterFaults(exposure)) return;
    const counts = { firstHops: hops, hops, events: 0, lastEventIndex: eventCount, nextCountEvents: COMPARED_EVENTS };
    followed.set(origin, {
      origin,
      firstEventIndex: eventCount,
      steps: new Map(),
      routes: new Map(),
      hasRecurred: false,
      hasWritten: false,
      members,
      exposure,
      ...counts,
    });
  }

  get #writeCount(): number {
    const { nodes, queue } = this.#world;
    return nodes[queue.node]!.disk.changeCount;
  }

  get #isCrowded(): boolean {
    return this.#world.queue.size * this.#eventCost > LIMITS.inFlight;
  }

  /** Whether a fault has occurred, and none is in effect on the loop's own nodes. */
  #isAfterFaults(exposure: Exposure): boolean {
    return this.state.faults.length > 0 && exposure !== 'own';
  }

  /** Records a message's sender, receiver and type. Returns a hash of its content, or 0 for overhead like TCP acks. */
  #noteMessage({ routes }: Exchange): number {
    const { source: from, node: to, payload } = this.#world.queue;
    const message = payload as Typed;
    const { inspector } = this.#world.nodes[to]!.nodeKind;
    if (inspector.isRoutine?.(message) === true) return 0;
    if (from !== to) routes.set(`${from} ${to} ${message.type}`, { from, to, type: message.type });
    return tryDigest(inspector.contentOf?.(message) ?? message, Number.NaN);
  }

  #digestState({ events }: Exchange): number {
    const { nodes, queue } = this.#world;
    return events < COMPARED_EVENTS ? tryDigest(nodes[queue.node]!.state, Number.NaN) : 0;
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
    const { origin, members, exposure } = exchange;
    // A loop that may be waiting is watched again right away, because the fault could end at any time.
    if (exposure === 'other') this.state.followed.delete(origin);
    else this.#postpone(exchange);
    const { view } = this.#world;
    const { busyRoutes } = this.#options;
    const routes = findCycles(exchange);
    const usual = routes.filter(({ from, type }) => busyRoutes?.includes(nameRoute(view.kindOf(from), type)));
    if (usual.length === routes.length || !this.#isAfterFaults(exposure) || this.#exposureOf(members) === 'own') return;
    const precedesFaults = origin < this.state.faults[0]!.eventIndex;
    const mayBeUsual = precedesFaults || usual.length > 0 || busyRoutes === undefined;
    const mayBeWaiting = exposure === 'other' || this.#exposureOf(members) === 'other';
    const extent = `${exchange.hops} in a row so far, each caused by the one before`;
    if (mayBeWaiting) this.#report(exchange, `${extent}. They may be waiting for a fault on another node to end`, true);
    else this.#report(exchange, extent, mayEnd || mayBeUsual);
  }

  #judgeFlood(exchange: Exchange): void {
    exchange.nextCountEvents = 2 * exchange.events;
    const count = this.#countInFlight(exchange);
    exchange.firstInFlight ??= count;
    if (exchange.hasRecurred && count >= 2 * exchange.firstInFlight + COMPARED_EVENTS)
      this.#report(exchange, `they are multiplying, and ${count} are in flight`, false);
  }

  #report(exchange: Exchange, extent: string, isWarning: boolean): void {
    const { view, eventCount, nowMicros } = this.#world;
    const { findings } = this.#world.results;
    const { origin } = exchange;
    const routes = findCycles(exchange);
    const nodes = [...new Set(routes.map(({ from }) => from))].sort((left, right) => left - right);
    const groups = nodes.map((node) => view.kindOf(node));
    if (nodes.length === 0 || !groups.every((group) => isRuleOn(this.#options.disabledRules, RULE, group))) return;
    const loop =
      `${listOf(nodes.map((node) => view.nameOf(node)))} keep sending each other the same ` +
      `${listOf(routes.map(({ type }) => type).sort())} messages nonstop: ${extent}`;
    const advice = suggestDisabling(`${RULE}:${groups[0]}`, this.#world.configuredBy);
    const seen = [loop, this.#describeOrigin(exchange), ...advice].join('. ');
    const subject = `messages from ${listOf(groups)} never stop`;
    const finding: RuleFinding = { rule: RULE, subject, expected: EXPECTED, seen, isWarning };
    const details = { title: findings.titleOf(finding), ...(origin > 0 && { evidence: origin }) };
    // Stop here, because the rest of the run would be slow and reveal nothing new.
    if (findings.wouldFail(finding)) this.#world.results.findings.violation(RULE, EXPECTED, seen, nodes, details);
    else findings.add(finding, nodes[0], { eventIndex: eventCount, atMicros: nowMicros });
  }

  /** Names the link with the most recent messages, their types, and what started them if they form a long chain. */
  describeBusiestLink(): string | undefined {
    const { view } = this.#world;
    const samples = this.#samples.filter((sample) => sample !== undefined);
    const [busiest] = samples
      .map(({ from, to }) => samples.filter((other) => other.from === from && other.to === to))
      .sort((left, right) => right.length - left.length);
    // A single sample doesn't show that a link is busy.
    if (busiest === undefined || busiest.length < 2) return undefined;
    const longest = busiest.sort((left, right) => right.hops - left.hops)[0]!;
    const link = `The busiest link was from ${view.nameOf(longest.from)} to ${view.nameOf(longest.to)}`;
    const types = this.#describeTypes(samples, longest);
    if (longest.hops < LONG_HOPS) return link + types;
    const origin = this.#describeOrigin({ origin: longest.origin, members: new Set([longest.from, longest.to]) });
    return `${link}, in a chain of at least ${longest.hops} messages, each caused by the one before${types}. ${origin}`;
  }

  /** Returns a sentence with the message types in each direction, or nothing for transport packets such as TCP's. */
  #describeTypes(samples: readonly Sample[], link: Route): string {
    const { view, nodes } = this.#world;
    if (nodes[link.from]!.nodeKind.handshakeType !== undefined) return '';
    const describe = (sender: NodeId, receiver: NodeId): string[] => {
      const types = samples.filter(({ from, to }) => from === sender && to === receiver).map(({ type }) => type);
      return types.length === 0 ? [] : [`${view.nameOf(sender)} kept sending ${listOf(types.sort())}`];
    };
    return `. On that link, ${[...describe(link.from, link.to), ...describe(link.to, link.from)].join(', and ')}`;
  }

  /** Names the event that started a chain, and the last fault before it. Prefers a fault that touches the chain. */
  #describeOrigin({ origin, members }: Pick<Exchange, 'origin' | 'members'>): string {
    const earlier = this.state.faults.filter(({ eventIndex }) => eventIndex <= origin);
    const fault = earlier.findLast(({ targets }) => this.#exposureTo(targets, members) === 'own') ?? earlier.at(-1);
    const start = origin === 0 ? 'startup' : `event ${origin}`;
    const after = fault === undefined ? '' : `, after the ${fault.name} at ${formatMicros(fault.atMicros)}`;
    return `The chain goes back to ${start}${after}`;
  }
}

/** Whether a chain has been watched for long enough to call it a loop. */
function isLong({ hops, firstHops }: Exchange): boolean {
  return hops - firstHops >= COMPARED_EVENTS;
}

/** Returns the sender-receiver pairs that are part of a cycle. Empty if messages only flow one way. */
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

function listOf(names: readonly string[]): string {
  const distinct = [...new Set(names)];
  return distinct.length === 1 ? distinct[0]! : `${distinct.slice(0, -1).join(', ')} and ${distinct.at(-1)}`;
}
