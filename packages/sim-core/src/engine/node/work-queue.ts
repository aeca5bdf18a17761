/**
 * Models a node's processing capacity as a bounded queue and workers that serve one message each. A message is handled
 * when its service time has elapsed. This lets overload, retry storms and metastable failures (Bronson et al., HotOS
 * 2021) emerge without any fault.
 *
 * Timers, syncs and a node's messages to itself bypass the workers, unless a `slow-node` fault sets `handlerMicros`.
 *
 * Not modeled: priorities, and cancelling requests whose client has given up.
 */
import { MESSAGE } from '../../events/event-kind.ts';
import { DROP_POLICIES } from '../../network/send-queue.ts';
import type { NodeId } from '../../values/ids.ts';
import { DELAY, drawDelay } from '../../random/delay.ts';
import type { SeededStreams } from '../../random/seeded-streams.ts';
import type { Stream } from '../../random/stream.ts';
import type { Micros } from '../../values/time.ts';
import * as s from '../../validation/schema.ts';
import type { CapacityOptions } from '../world-spec.ts';

/** An event that is deferred because the node is paused, busy or has a gray failure. */
export interface ParkedEvent {
  readonly kind: number;
  readonly source: number;
  readonly code: number;
  readonly ticket: number;
  readonly payload: unknown;
  /** The event that began this chain of messages. Defaults to `EventQueue.origin` when this event is requeued. */
  readonly origin?: number;
}

const CAPACITY = s.fields({
  workers: s.integer(1),
  queueLimit: s.count,
  dropPolicy: s.oneOf(DROP_POLICIES),
  service: DELAY,
});

export class WorkQueue {
  readonly #capacity: CapacityOptions | undefined;
  readonly #streams: SeededStreams;
  readonly #path: string;
  #knownStream: Stream | undefined = undefined;
  #waiting: ParkedEvent[] = [];
  /** The events that workers are processing, oldest first, keyed by the ids of their scheduled completions. */
  #served = new Map<number, ParkedEvent>();
  #nextTicket = 1;

  // Set by faults.
  /** The time that `slow-node` faults add to each service time. If nonzero, timers and syncs also wait for a worker. */
  slowMicros: Micros = 0;
  /** Scales all service times by this percentage. */
  servicePercent = 100;

  /** `name` is the node's name. Throws ContractError if the capacity is invalid. */
  constructor(capacity: CapacityOptions | undefined, name: string, streams: SeededStreams) {
    if (capacity !== undefined) s.checkOptions(capacity, CAPACITY, `the capacity of ${name}`);
    this.#capacity = capacity;
    this.#streams = streams;
    this.#path = `work/${name}`;
  }

  get #stream(): Stream {
    return (this.#knownStream ??= this.#streams.stream(this.#path));
  }

  /** Whether all events bypass the workers. */
  get isUnlimited(): boolean {
    return this.#capacity === undefined && this.slowMicros === 0;
  }

  get hasCapacity(): boolean {
    return this.#capacity !== undefined;
  }

  /** Number of queued events. */
  get length(): number {
    return this.#waiting.length;
  }

  /** Whether an event of this kind is queued or in service. */
  holds(kind: number): boolean {
    return [...this.#served.values(), ...this.#waiting].some((event) => event.kind === kind);
  }

  /** Removes the effects of all faults. */
  restore(): void {
    this.slowMicros = 0;
    this.servicePercent = 100;
  }

  needsWorker(kind: number, source: NodeId, self: NodeId): boolean {
    if (this.slowMicros > 0) return true;
    return this.#capacity !== undefined && kind === MESSAGE && source !== self;
  }

  /** Queues an event. If the queue was full, returns the dropped event, which may be the new one. */
  add(event: ParkedEvent): ParkedEvent | undefined {
    const isFull = this.#capacity !== undefined && this.#waiting.length >= this.#capacity.queueLimit;
    // A free worker picks up the new event immediately, so the queue limit doesn't apply.
    const dropped = event.kind === MESSAGE && isFull && !this.hasFreeWorker ? this.#dropFor(event) : undefined;
    if (dropped !== event) this.#waiting.push(event);
    return dropped;
  }

  #dropFor(event: ParkedEvent): ParkedEvent {
    const policy = this.#capacity?.dropPolicy;
    const messages = this.#waiting.filter(({ kind }) => kind === MESSAGE);
    if (messages.length === 0 || policy === 'newest') return event;
    const victim = policy === 'oldest' ? messages[0] : messages[this.#stream.int(0, messages.length)];
    if (victim === undefined) return event;
    this.#waiting.splice(this.#waiting.indexOf(victim), 1);
    return victim;
  }

  get isSlowed(): boolean {
    return this.slowMicros > 0 || this.servicePercent !== 100;
  }

  get hasFreeWorker(): boolean {
    return this.#served.size < (this.#capacity?.workers ?? 1);
  }

  /** Starts serving the oldest queued event. Returns undefined if there is no event or no free worker. */
  begin(): { readonly ticket: number; readonly micros: Micros; readonly tie: number } | undefined {
    if (!this.hasFreeWorker) return undefined;
    const event = this.#waiting.shift();
    if (event === undefined) return undefined;
    const ticket = this.#nextTicket++;
    this.#served.set(ticket, event);
    return { ticket, micros: this.#serviceMicros(event), tie: this.#stream.next() >>> 12 };
  }

  #serviceMicros({ kind }: ParkedEvent): Micros {
    const shape = kind === MESSAGE ? this.#capacity?.service : undefined;
    if (shape === undefined) return this.slowMicros;
    return Math.floor((drawDelay(shape, this.#stream.next()) * this.servicePercent) / 100) + this.slowMicros;
  }

  /** Frees the worker and returns the event that it served. Returns undefined if the job was canceled. */
  end(ticket: number): ParkedEvent | undefined {
    const event = this.#served.get(ticket);
    this.#served.delete(ticket);
    return event;
  }

  /** Requeues the events in service, so that they start over at the current `servicePercent`. */
  restartJobs(): void {
    this.#waiting = this.drain();
  }

  /** Removes all events, in service or queued, and returns them in order of arrival. */
  drain(): ParkedEvent[] {
    const events = [...this.#served.values(), ...this.#waiting];
    this.#waiting = [];
    this.#served.clear();
    return events;
  }

  save() {
    return { waiting: this.#waiting, served: this.#served, nextTicket: this.#nextTicket };
  }

  load(saved: ReturnType<WorkQueue['save']>): void {
    this.#waiting = saved.waiting;
    this.#served = saved.served;
    this.#nextTicket = saved.nextTicket;
  }
}
