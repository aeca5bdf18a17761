/**
 * Cluster states and the transitions between them. A state is a row of integers holding each node's state, the history,
 * the event counts and the messages in flight, padded with -1.
 */
import type { NodeId, ExploreBounds, ExploreScope, WorldSpec } from '@barksim/sim-core';
import type { Histories } from './histories.ts';
import { BOOT, CRASH, timerEvent, UNBOOTED, type NodeStates, type StepOutcome } from './node-states.ts';
import type { Permutation } from './symmetry.ts';

/** The crash, duplicate, disk error and timer counts are packed into one integer. These are the increments for each. */
const ONE_CRASH = 1;
const ONE_DUPLICATE = 1 << 8;
const ONE_ERROR = 1 << 16;
const ONE_TIMER = 1 << 20;
const MAX_COUNT = 0xff;
const MAX_ERRORS = 0xf;

/** Size of the cache that records which messages a node state ignores. It is small enough for the CPU cache. */
const IGNORED_SIZE = 1 << 16;

/** Called for each event. The resulting state is in `StateSpace.next`. */
export type Visit = (event: number, node: NodeId, outcome: StepOutcome, isDuplicated: boolean) => void;

export interface StateSpaceOptions {
  readonly spec: WorldSpec;
  readonly scope: ExploreScope;
  /** Timers are not counted if their bound is Infinity. */
  readonly bounds: ExploreBounds;
  readonly nodes: NodeStates;
  readonly histories: Histories;
}

export class StateSpace {
  readonly width: number;
  /** The state that `expand` starts from. */
  readonly current: Int32Array;
  readonly next: Int32Array;
  /** Number of times the bounds forced the search to skip an event or drop a message. */
  cutCount = 0;
  readonly #scope: ExploreScope;
  readonly #bounds: ExploreBounds;
  readonly #nodes: NodeStates;
  readonly #histories: Histories;
  readonly #nodeCount: number;
  readonly #countsAt: number;
  readonly #messagesAt: number;
  readonly #isFifo: boolean;
  /**
   * Whether a message stays in flight, undelivered, for as long as its receiver would ignore it. False for FIFO links.
   * Also false when checking liveness on lossless links, where a message left in flight could hide a deadlock.
   */
  readonly #keepsIgnored: boolean;
  /** Caches pairs of a node state and a message it ignores. This pays off because most in-flight messages are stale. */
  readonly #ignored = new Int32Array(IGNORED_SIZE);
  /** Scratch list that is reused for every event. `#collectInFlight` returns its valid length. */
  readonly #inFlight: number[] = [];
  /** The half-open range of messages that the current event removes from the network. */
  #takenFrom = 0;
  #takenUntil = 0;
  /** The index in `next` where the in-flight messages end and the -1 padding starts. */
  #nextEnd = 0;

  constructor({ spec, scope, bounds, nodes, histories }: StateSpaceOptions) {
    this.#scope = scope;
    this.#bounds = bounds;
    this.#nodes = nodes;
    this.#histories = histories;
    this.#nodeCount = spec.nodes.length;
    this.#countsAt = this.#nodeCount + 1;
    this.#messagesAt = this.#nodeCount + 2;
    this.#isFifo = spec.network.defaults.fifo;
    this.#keepsIgnored = !this.#isFifo && (scope.losesMessages || (spec.deadlines ?? []).length === 0);
    this.width = this.#messagesAt + bounds.messages;
    this.current = this.createStart();
    this.next = this.createStart();
  }

  /** Returns the state before the first node boots. */
  createStart(): Int32Array {
    return new Int32Array(this.width).fill(-1, this.#messagesAt);
  }

  hasBooted(state: Int32Array): boolean {
    return state[this.#nodeCount - 1] !== UNBOOTED;
  }

  clearCounts(state: Int32Array): void {
    state[this.#countsAt] = 0;
  }

  clearMessages(state: Int32Array): void {
    state.fill(-1, this.#messagesAt);
  }

  /** Applies a node permutation to `state` and writes the result to `into`. */
  permute(state: Int32Array, { nodes, states, messages }: Permutation, into: Int32Array): void {
    for (let node = 0; node < this.#nodeCount; node += 1) into[nodes[node]!] = states[state[node]!]!;
    for (let at = this.#nodeCount; at < this.width; at += 1) into[at] = state[at]!;
    for (let at = this.#messagesAt; at < this.width && state[at]! >= 0; at += 1)
      this.#insert(into, this.#messagesAt, at, messages[state[at]!]!);
  }

  /** Visits the events that can follow `current`: first messages, then timers, then crashes. */
  expand(visit: Visit): void {
    const { current } = this;
    if (!this.hasBooted(current)) return this.#handle(current.indexOf(UNBOOTED), BOOT, 0, visit);
    this.#deliverMessages(visit);
    const { timers, crashes } = this.#bounds;
    const counts = current[this.#countsAt]!;
    const added = timers === Infinity ? 0 : ONE_TIMER;
    for (let node = 0; node < this.#nodeCount; node += 1) {
      const pending = this.#nodes.timersOf(current[node]!);
      if (pending.length === 0) continue;
      if (counts >> 20 >= timers) this.cutCount += 1;
      else for (const timer of pending) this.#handle(node, timerEvent(timer), added, visit);
    }
    if ((counts & MAX_COUNT) < crashes) for (const node of this.#scope.servers) this.#handle(node, CRASH, 0, visit);
  }

  #deliverMessages(visit: Visit): void {
    const { current } = this;
    const mayDuplicate = ((current[this.#countsAt]! >> 8) & MAX_COUNT) < this.#bounds.duplicates;
    for (let at = this.#messagesAt; at < this.width && current[at]! >= 0; at += 1) {
      const message = current[at]!;
      const before = at > this.#messagesAt ? current[at - 1]! : -1;
      if (message === before) continue;
      // On a FIFO link, a message can only arrive next if all the messages ahead of it are lost.
      const isBehind = this.#isFifo && before >= 0 && this.#linkOf(message) === this.#linkOf(before);
      if (!isBehind) this.#takenFrom = at;
      else if (!this.#scope.losesMessages) continue;
      const { to } = this.#nodes.messages[message]!;
      if (this.#keepsIgnored && this.#isIgnored(to, message)) continue;
      this.#takenUntil = at + 1;
      this.#handle(to, message, 0, visit);
      this.#takenUntil = at;
      if (mayDuplicate) this.#handle(to, message, ONE_DUPLICATE, visit);
    }
    this.#takenUntil = 0;
  }

  #isIgnored(node: NodeId, message: number): boolean {
    const state = this.current[node]!;
    const slot = (Math.imul(state, 0x9e3779b2) + 2 * message) & (IGNORED_SIZE - 2);
    if (this.#ignored[slot] === state && this.#ignored[slot + 1] === message) return true;
    for (const outcome of this.#nodes.outcomesOf(node, state, message)) if (!hasNoEffect(outcome, state)) return false;
    this.#ignored[slot] = state;
    this.#ignored[slot + 1] = message;
    return true;
  }

  #linkOf(message: number): number {
    const { from, to } = this.#nodes.messages[message]!;
    return from * this.#nodeCount + to;
  }

  /**
   * Visits each outcome of an event. `added` is added to the state's packed event counts: `ONE_TIMER` to count a timer,
   * `ONE_DUPLICATE` to count a duplicated message, or 0.
   */
  #handle(node: NodeId, event: number, added: number, visit: Visit): void {
    const { current, next } = this;
    const { operations, messages } = this.#bounds;
    const nodeCount = this.#nodeCount;
    for (const outcome of this.#nodes.outcomesOf(node, current[node]!, event)) {
      if (event >= 0 && this.#keepsIgnored && hasNoEffect(outcome, current[node]!)) continue;
      const faults = (outcome.survives === undefined ? 0 : ONE_CRASH) + (outcome.error === undefined ? 0 : ONE_ERROR);
      const counts = current[this.#countsAt]! + added + faults;
      if (faults > 0 && !this.#allowsFaults(node, counts)) continue;
      let history = current[nodeCount]!;
      if (outcome.historySteps.length > 0) {
        history = this.#histories.continue(history, node, outcome.historySteps);
        if (this.#histories.operationsOf(history).length > operations) {
          this.cutCount += 1;
          continue;
        }
      }
      for (let at = 0; at < nodeCount; at += 1) next[at] = current[at]!;
      next[node] = outcome.next;
      next[nodeCount] = history;
      next[this.#countsAt] = counts;
      const count = this.#collectInFlight(outcome.sent);
      if (count <= messages) {
        this.#write(this.#inFlight, count);
        visit(event, node, outcome, added === ONE_DUPLICATE);
        continue;
      }
      this.cutCount += 1;
      if (!this.#scope.losesMessages) continue;
      for (const left of withLosses(this.#inFlight.slice(0, count), messages)) {
        this.#write(left, messages);
        visit(event, node, outcome, added === ONE_DUPLICATE);
      }
    }
  }

  #allowsFaults(node: NodeId, counts: number): boolean {
    const { crashes, errors } = this.#bounds;
    const isWithin = (counts & MAX_COUNT) <= crashes && ((counts >> 16) & MAX_ERRORS) <= errors;
    return isWithin && this.#scope.servers.includes(node);
  }

  /** Fills `#inFlight` with the messages in flight after the current event, and returns their count. */
  #collectInFlight(sent: readonly number[]): number {
    const { current } = this;
    const inFlight = this.#inFlight;
    let count = 0;
    for (let at = this.#messagesAt; at < this.width && current[at]! >= 0; at += 1)
      if (at < this.#takenFrom || at >= this.#takenUntil) inFlight[count++] = current[at]!;
    for (const message of sent) this.#insert(inFlight, 0, count++, message);
    return count;
  }

  #write(inFlight: readonly number[], count: number): void {
    const { next } = this;
    const end = this.#messagesAt + count;
    for (let at = 0; at < count; at += 1) next[this.#messagesAt + at] = inFlight[at]!;
    for (let at = end; at < this.#nextEnd; at += 1) next[at] = -1;
    this.#nextEnd = end;
  }

  /** Inserts a message in sorted order, so that equal message sets give equal states. FIFO links keep their order. */
  #insert(list: number[] | Int32Array, start: number, end: number, message: number): void {
    let at = end;
    for (; at > start && this.#isAfter(list[at - 1]!, message); at -= 1) list[at] = list[at - 1]!;
    list[at] = message;
  }

  #isAfter(left: number, right: number): boolean {
    return this.#isFifo ? this.#linkOf(left) > this.#linkOf(right) : left > right;
  }
}

/** Whether an outcome changes nothing, in which case the message may as well stay in flight. */
function hasNoEffect({ next, sent, historySteps, finding }: StepOutcome, state: number): boolean {
  return next === state && sent.length === 0 && historySteps.length === 0 && finding === undefined;
}

/**
 * Yields every way of dropping messages until at most `most` remain. Other losses don't need to be modeled, because a
 * lost message is indistinguishable from one that is never delivered.
 */
function* withLosses(inFlight: readonly number[], most: number, firstLost = 0): Generator<readonly number[]> {
  if (inFlight.length <= most) yield inFlight;
  else
    for (let lost = firstLost; lost < inFlight.length; lost += 1)
      yield* withLosses(inFlight.toSpliced(lost, 1), most, lost);
}
