/**
 * Decides whether an event reaches its handler now or has to wait. Events wait while the node is paused or stalled,
 * while a gray failure or a `late-delivery` fault holds them, or until a worker is free.
 *
 * If none of these can apply, the node is open (`SimNode.isOpen`) and skips the checks.
 */
import { MESSAGE, RELEASE, TIMER, WORK } from '../../events/event-kind.ts';
import type { Typed } from '../../values/ids.ts';
import type { World } from '../world.ts';
import type { SimNode } from './sim-node.ts';
import type { ParkedEvent } from './work-queue.ts';

/** Marks a queued message that has already reached its node, so that later partitions don't drop it. */
export const ARRIVED = 1;

/** Selects the requests that hang during a `gray-failure` fault. A node's messages to itself never do. */
export interface StuckRequests {
  /** The message type codes to hold, or undefined for all types. */
  readonly codes: readonly number[] | undefined;
  /** The senders whose messages to hold, or undefined for all senders. */
  readonly from: readonly number[] | undefined;
  /** Whether the requests are handled when the fault ends. Otherwise they are dropped. */
  readonly released: boolean;
}

export interface StuckEvent {
  readonly event: ParkedEvent;
  readonly rule: StuckRequests;
}

type WorldContext = Pick<World, 'queue' | 'nowMicros' | 'network' | 'streams' | 'faults' | 'results'>;

export class Admission {
  readonly #world: WorldContext;

  constructor(world: WorldContext) {
    this.#world = world;
  }

  /** Returns whether to handle the popped event now, and defers it otherwise. Not called if `node.isOpen`. */
  admits(node: SimNode): boolean {
    const { kind, source, payload } = this.#world.queue;
    if (this.#isStopped(node)) {
      if (kind === MESSAGE) node.nodeKind.onMessageDuringPause?.(node.state, payload as Typed, source, node.host);
      this.#park(node, this.#poppedEvent());
      return false;
    }
    if (node.late.faults.length > 0 && this.#isLate(node)) return false;
    if (kind === MESSAGE && node.stuckRequests.length > 0) {
      const { code } = this.#world.queue;
      const rule = node.stuckRequests.find((each) => isStuck(each, node, source, code));
      if (rule !== undefined) {
        node.stuckEvents.push({ event: this.#poppedEvent(), rule });
        this.#world.results.tally.sometimes('effect/gray-failure');
        return false;
      }
    }
    const { work } = node;
    if (!work.needsWorker(kind, source, node.id)) return true;
    const dropped = work.add(this.#poppedEvent());
    if (dropped !== undefined) this.#drop(node, dropped, 'overload');
    this.startWork(node);
    if (work.isSlowed) this.#world.results.tally.sometimes('effect/slow-node');
    return false;
  }

  /** Whether the node is paused or stalled. Also clears an expired stall. */
  #isStopped(node: SimNode): boolean {
    if (node.stalledUntilMicros !== 0 && node.stalledUntilMicros <= this.#world.nowMicros) {
      node.stalledUntilMicros = 0;
      node.refreshOpen();
    }
    return node.pauseCount > 0 || node.stalledUntilMicros !== 0;
  }

  /** Applies `late-delivery` faults: releases the messages that are due, and returns whether to delay this one. */
  #isLate(node: SimNode): boolean {
    const { queue, network, streams, nowMicros } = this.#world;
    const { kind, source, ticket, payload } = queue;
    for (const { event, uptimeMicros, latestMicros } of node.late.takeDue(node.incarnation))
      this.deliverParked(node, [event], Math.max(nowMicros, Math.min(node.bootMicros + uptimeMicros, latestMicros)));
    if (kind !== MESSAGE || ticket === ARRIVED || source === node.id) return false;
    if (network.link(source, node.id).fifo) return false;
    const fault = node.late.drawFault(streams.stream(`late-delivery/${node.name}`));
    if (fault === undefined) return false;
    node.late.hold(this.#poppedEvent(), fault, nowMicros - node.bootMicros);
    this.#world.results.tally.sometimes('effect/late-delivery');
    network.trace?.add('hold', source, node.id, payload as Typed, payload as Typed);
    return true;
  }

  #park(node: SimNode, event: ParkedEvent): void {
    if (node.pauseCount === 0) {
      this.deliverParked(node, [event], node.stalledUntilMicros);
      return;
    }
    node.parked.push(event);
    this.#world.results.tally.sometimes('effect/pause');
  }

  /**
   * Returns whether the program can be notified of a completed sync now. If not, queues the notification as a RELEASE
   * event that carries `code`. Not called if `node.isOpen`.
   */
  releases(node: SimNode, code: number): boolean {
    // The process was killed, so there is no reason to defer.
    if (!node.isUp) return true;
    const { origin } = this.#world.queue;
    const release = { kind: RELEASE, source: node.id, code, ticket: node.bootCount, payload: undefined, origin };
    if (this.#isStopped(node)) {
      this.#park(node, release);
      return false;
    }
    if (!node.work.needsWorker(RELEASE, node.id, node.id)) return true;
    node.work.add(release);
    this.startWork(node);
    return false;
  }

  #drop(node: SimNode, { source, payload }: ParkedEvent, reason: 'overload' | 'stuck'): void {
    this.#world.results.tally.sometimes(`load/${reason}`);
    this.#world.network.trace?.onDrop(source, node.id, payload as Typed, reason);
  }

  #poppedEvent(): ParkedEvent {
    const { kind, source, code, payload, origin } = this.#world.queue;
    const ticket = kind === MESSAGE ? ARRIVED : this.#world.queue.ticket;
    return { kind, source, code, ticket, payload, origin };
  }

  /** Assigns queued events to free workers. */
  startWork(node: SimNode): void {
    const { work } = node;
    const { queue, nowMicros } = this.#world;
    for (let job = work.begin(); job !== undefined; job = work.begin()) {
      queue.push(nowMicros + job.micros, job.tie, WORK, node.id, 0, 0, job.ticket, undefined);
    }
  }

  /**
   * Called when a simulated worker finishes a job. Makes the job's message or timer the current event, so that its
   * handler runs. Returns false if the node is paused or the job was canceled.
   */
  finishWork(node: SimNode): boolean {
    const { queue } = this.#world;
    if (this.#isStopped(node)) {
      this.#park(node, { kind: WORK, source: 0, code: 0, ticket: queue.ticket, payload: undefined });
      return false;
    }
    const event = node.work.end(queue.ticket);
    if (event === undefined) return false;
    this.startWork(node);
    if (event.kind === TIMER) node.timerReleaseMicros = this.#world.nowMicros;
    queue.kind = event.kind;
    queue.source = event.source;
    queue.code = event.code;
    queue.ticket = event.ticket;
    queue.payload = event.payload;
    return true;
  }

  /** Requeues events in order at `atMicros`, ahead of all other events at that time. */
  deliverParked(node: SimNode, events: readonly ParkedEvent[], atMicros = this.#world.nowMicros): void {
    const { queue } = this.#world;
    for (const { kind, source, code, ticket, payload, origin = queue.origin } of events) {
      if (kind === TIMER) node.timerReleaseMicros = atMicros;
      queue.resumeExchange(origin, () => queue.push(atMicros, 0, kind, node.id, source, code, ticket, payload));
    }
  }

  /** Drops the messages that wait for the end of a stall, because their process has stopped. */
  dropStalledMessages({ id, stalledUntilMicros }: SimNode): void {
    this.#world.queue.remove(
      ({ time, kind, node, ticket }) =>
        time === stalledUntilMicros && kind === MESSAGE && node === id && ticket === ARRIVED,
    );
  }

  /** Releases deferred events that no longer have to wait. Call this after a fault starts or ends on the node. */
  settle(node: SimNode): void {
    const freed = node.stuckEvents.filter(({ rule }) => !node.stuckRequests.some((each) => equals(each, rule)));
    if (freed.length > 0) {
      const isReleased = ({ rule }: StuckEvent): boolean => rule.released || this.#world.faults.isHealed(node.id);
      node.stuckEvents = node.stuckEvents.filter((stuck) => !freed.includes(stuck));
      this.deliverParked(
        node,
        freed.filter(isReleased).map(({ event }) => event),
      );
      for (const stuck of freed) if (!isReleased(stuck)) this.#drop(node, stuck.event, 'stuck');
    }
    if (node.late.faults.length === 0) this.deliverParked(node, node.late.takeAll());
    if (node.work.isUnlimited) this.deliverParked(node, node.work.drain());
    else this.startWork(node);
    node.refreshOpen();
  }
}

function isStuck({ codes, from }: StuckRequests, node: SimNode, source: number, code: number): boolean {
  if (source === node.id) return false;
  return (codes === undefined || codes.includes(code)) && (from === undefined || from.includes(source));
}

/** Compares by value, because each change to the node's faults creates new rule objects. */
function equals(a: StuckRequests, b: StuckRequests): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
