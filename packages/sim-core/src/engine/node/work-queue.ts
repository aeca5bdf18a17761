/**
 * Models a node's processing capacity as a bounded queue and workers that serve one message each. A message is handled
 * when its service time has elapsed. This lets overload, retry storms and metastable failures (Bronson et al., HotOS
 * 2021) emerge without any fault.
 *
 * Timers, syncs and a node's messages to itself bypass the workers, except under a `slow-node` fault.
 *
 * Not modeled: priorities, and cancelling requests whose client has given up.
 */
import { MESSAGE } from '../../events/event-kind.ts';
import type { NodeId } from '../../values/ids.ts';
import { drawDelay, type DelayShape } from '../../random/delay.ts';
import type { SeededStreams } from '../../random/seeded-streams.ts';
import type { Stream } from '../../random/stream.ts';
import type { Micros } from '../../values/time.ts';
import { checkCapacity } from './check-capacity.ts';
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

export class WorkQueue {
  readonly #capacity: CapacityOptions | undefined;
  readonly #streams: SeededStreams;
  readonly #path: string;
  #knownStream: Stream | undefined = undefined;
  /** The service time distribution for each message type, indexed by type code. Empty if the capacity is unlimited. */
  readonly #shapes: readonly (DelayShape | undefined)[];
  #waiting: ParkedEvent[] = [];
  /** The event that each worker is processing. `#tickets` holds the ids of their scheduled completions. */
  #served: (ParkedEvent | undefined)[] = [];
  #tickets: number[] = [];
  #busy = 0;
  #nextTicket = 1;

  // Set by faults.
  /** The time that `slow-node` faults add to each service time. If nonzero, timers and syncs also wait for a worker. */
  slowMicros: Micros = 0;
  /** Scales all service times by this percentage. */
  servicePercent = 100;
  lostWorkers = 0;

  /** `name` is the node's name. Throws ContractError if the capacity is invalid. */
  constructor(
    capacity: CapacityOptions | undefined,
    name: string,
    messageNames: readonly string[],
    streams: SeededStreams,
  ) {
    if (capacity !== undefined) checkCapacity(capacity, name, messageNames);
    this.#capacity = capacity;
    this.#streams = streams;
    this.#path = `work/${name}`;
    this.#shapes =
      capacity === undefined ? [] : messageNames.map((type) => capacity.serviceByType?.[type] ?? capacity.service);
  }

  /** The queue's random stream, created on first use. */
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
    return [...this.#served, ...this.#waiting].some((event) => event?.kind === kind);
  }

  /** Removes the effects of all faults. */
  restore(): void {
    this.slowMicros = 0;
    this.servicePercent = 100;
    this.lostWorkers = 0;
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

  get isUnderFaults(): boolean {
    return this.slowMicros > 0 || this.servicePercent !== 100 || this.lostWorkers > 0;
  }

  /** Returns the fault kinds that affect the most recently added event. */
  faultsInEffect(): string[] {
    const kinds: string[] = [];
    if (this.slowMicros > 0) kinds.push('slow-node');
    if (this.servicePercent !== 100) kinds.push('slow-service');
    if (this.lostWorkers > 0 && this.#waiting.length > 0) kinds.push('lost-workers');
    return kinds;
  }

  get #workers(): number {
    return Math.max(0, (this.#capacity?.workers ?? 1) - this.lostWorkers);
  }

  get hasFreeWorker(): boolean {
    return this.#busy < this.#workers;
  }

  /** Starts serving the oldest queued event. Returns undefined if there is no event or no free worker. */
  begin():
    | { readonly worker: number; readonly ticket: number; readonly micros: Micros; readonly tie: number }
    | undefined {
    if (!this.hasFreeWorker) return undefined;
    const event = this.#waiting.shift();
    if (event === undefined) return undefined;
    let worker = this.#served.indexOf(undefined);
    if (worker < 0) worker = this.#served.length;
    const ticket = this.#nextTicket++;
    this.#served[worker] = event;
    this.#tickets[worker] = ticket;
    this.#busy += 1;
    return { worker, ticket, micros: this.#serviceMicros(event), tie: this.#stream.next() >>> 12 };
  }

  #serviceMicros({ kind, code }: ParkedEvent): Micros {
    const shape = kind === MESSAGE ? this.#shapes[code] : undefined;
    if (shape === undefined) return this.slowMicros;
    return Math.floor((drawDelay(shape, this.#stream.next()) * this.servicePercent) / 100) + this.slowMicros;
  }

  /** Frees the worker and returns the event that it served. Returns undefined if the job was canceled. */
  end(worker: number, ticket: number): ParkedEvent | undefined {
    if (this.#tickets[worker] !== ticket) return undefined;
    const event = this.#served[worker];
    this.#served[worker] = undefined;
    this.#tickets[worker] = 0;
    this.#busy -= 1;
    return event;
  }

  /** Removes all events, in service or queued, and returns them in order of arrival. */
  drain(): ParkedEvent[] {
    const served = this.#served
      .map((event, worker) => ({ event, ticket: this.#tickets[worker] as number }))
      .filter(({ event }) => event !== undefined)
      .sort((a, b) => a.ticket - b.ticket);
    const events = [...served.map(({ event }) => event as ParkedEvent), ...this.#waiting];
    this.#waiting = [];
    this.#served = [];
    this.#tickets = [];
    this.#busy = 0;
    return events;
  }

  save(): WorkSave {
    return {
      waiting: [...this.#waiting],
      served: [...this.#served],
      tickets: [...this.#tickets],
      nextTicket: this.#nextTicket,
    };
  }

  load(saved: WorkSave): void {
    this.#waiting = [...saved.waiting];
    this.#served = [...saved.served];
    this.#tickets = [...saved.tickets];
    this.#busy = saved.served.filter((event) => event !== undefined).length;
    this.#nextTicket = saved.nextTicket;
  }
}

export interface WorkSave {
  readonly waiting: readonly ParkedEvent[];
  readonly served: readonly (ParkedEvent | undefined)[];
  readonly tickets: readonly number[];
  readonly nextTicket: number;
}
