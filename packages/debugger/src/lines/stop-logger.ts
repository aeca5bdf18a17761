/** Replays a run to build its `StopLog`, including which line sent each message and set each timer. */
import { createHook, executionAsyncResource } from 'node:async_hooks';
import type { Timeline, TimerId, TraceLine, Typed } from '@barksim/sim-core';
import type { World } from '@barksim/sim-core/internal';
import { LineError } from './line-types.ts';
import { StopLog } from './stop-log.ts';
import type { StopTracker, TrackedCall } from './stop-tracker.ts';

/** Maximum number of executed statements to record. Each takes about 20 bytes of memory. */
const MAX_STOPS = 50_000_000;
/** Number of events between progress reports. */
export const EVENTS_AT_ONCE = 256;
/** Async resource types that can be attributed to one line. Sockets can't be, because they carry many messages. */
const CALLBACKS = /^(?:PROMISE|Timeout|Immediate|TickObject|Microtask|FSREQCALLBACK|WORK)$/;

/** The source line that scheduled the running code, for example by setting a timer or sending a message. */
interface Origin {
  readonly stop: number;
  /**
   * How the line at `stop` caused the current code to run. `relay` means indirectly: the line sent a message, which got
   * an automatic response such as a TCP ack.
   */
  readonly link: 'callback' | 'message' | 'relay' | 'request';
}

export class StopLogger {
  readonly #stopLog = new StopLog();
  readonly #tracker: StopTracker;
  readonly #functionIds = new Map<string, number>();
  /** The line that sent each message or set each timer, keyed by payload and then by receiving node. */
  readonly #payloads = new WeakMap<object, Map<number, Origin | undefined>>();
  readonly #resources = new WeakMap<object, Origin | undefined>();
  /** The statement that started each call, such as an HTTP request, keyed by call id. */
  readonly #calls = new Map<string, number>();
  #world!: World;
  /** The line that sent the current event's message or set its timer. */
  #origin: Origin | undefined;
  #node: string | undefined;

  constructor(tracker: StopTracker) {
    this.#tracker = tracker;
  }

  /** Records every statement that the run executes. `onEvent` reports progress. */
  run(timeline: Timeline, onEvent: (event: number) => void): StopLog {
    const hook = createHook({
      init: (_id, type, _trigger, resource) => {
        if (CALLBACKS.test(type)) this.#resources.set(resource, this.#findOrigin());
      },
    });
    this.#tracker.current = undefined;
    if (!timeline.hasCheckpoints) hook.enable();
    let world: World | undefined;
    try {
      world = timeline.worldAt(0, (created) => this.#listenTo(created), timeline.hasCheckpoints ? undefined : {});
      for (let event = 0; event < timeline.totalEvents; event += EVENTS_AT_ONCE) {
        onEvent(event);
        timeline.advance(world, Math.min(event + EVENTS_AT_ONCE, timeline.totalEvents));
        if (this.#stopLog.length < MAX_STOPS) continue;
        const limit = `${MAX_STOPS.toLocaleString('en')} lines by event ${world.eventCount}`;
        throw new LineError(`the run executes more than ${limit}: shrink it, or end it earlier with --until`);
      }
      this.#startEvents();
    } finally {
      this.#tracker.listener = undefined;
      hook.disable();
      world?.dispose();
    }
    return this.#stopLog;
  }

  #listenTo(world: World): (line: TraceLine) => void {
    this.#world = world;
    // Start listening only now, so that the scenario's setup code isn't logged.
    this.#tracker.listener = { world, onStop: (call, line) => this.#addStop(call, line) };
    for (const node of world.nodes) this.#listenToHost(node);
    return (line) => this.#trace(line);
  }

  #listenToHost({ host, id, nodeKind }: World['nodes'][number]): void {
    for (const name of ['send', 'sendWhenDurable'] as const) {
      const send = host[name].bind(host);
      host[name] = (to: number, message: Typed): void => {
        const origin = this.#findOrigin();
        const isOwn = origin?.link === 'callback';
        if (isOwn && !this.#stopLog.receivers.has(origin.stop)) this.#stopLog.receivers.set(origin.stop, -1);
        this.#note(message, to, origin && { stop: origin.stop, link: isOwn ? 'message' : 'relay' });
        send(to, message);
      };
    }
    // A process's timers are already tracked as async resources.
    if (!nodeKind.canCheckpoint) return;
    const timers = new Map<TimerId, Typed>();
    const after = host.after.bind(host);
    const whenDurable = host.whenDurable.bind(host);
    const resetTimer = host.resetTimer.bind(host);
    host.after = (delay, timer) => {
      const timerId = after(delay, timer);
      timers.set(timerId, timer);
      this.#note(timer, id, this.#findOrigin());
      return timerId;
    };
    host.whenDurable = (timer) => {
      this.#note(timer, id, this.#findOrigin());
      whenDurable(timer);
    };
    host.resetTimer = (timerId, delay) => {
      const isPending = resetTimer(timerId, delay);
      if (isPending) this.#note(timers.get(timerId), id, this.#findOrigin());
      return isPending;
    };
  }

  #note(payload: unknown, node: number, origin: Origin | undefined): void {
    if (typeof payload !== 'object' || payload === null) return;
    this.#payloads.set(payload, (this.#payloads.get(payload) ?? new Map()).set(node, origin));
  }

  /** Returns the line that is executing, or else the line that caused the current code to run. */
  #findOrigin(): Origin | undefined {
    const stop = this.#runningStop(this.#tracker.current);
    if (stop >= 0) return { stop, link: 'callback' };
    return this.#resources.get(executionAsyncResource()) ?? this.#origin;
  }

  #runningStop(innermost: TrackedCall | undefined): number {
    let call = innermost;
    while (call !== undefined && call.lastStop < 0) call = call.below;
    return call?.lastStop ?? -1;
  }

  #trace({ kind, type, data }: TraceLine): void {
    this.#startEvents();
    if (kind !== 'call') return;
    const { id } = data as { readonly id: string };
    const running = this.#runningStop(this.#tracker.current);
    if (type === 'start' && running >= 0) this.#calls.set(id, running);
    // Match by call id, because a connection pool can write one request in another request's async context.
    if (type === 'arrival' && this.#calls.has(id)) this.#origin = { stop: this.#calls.get(id)!, link: 'request' };
  }

  /** Logs any events that have started since the last call. */
  #startEvents(): void {
    const { firstStops, times, length } = this.#stopLog;
    const { eventCount, nowMicros, nodes, queue, handled } = this.#world;
    if (firstStops.length > eventCount) return;
    while (firstStops.length <= eventCount) {
      firstStops.push(length);
      times.push(nowMicros);
    }
    this.#tracker.current = undefined;
    this.#node = eventCount === 0 ? undefined : nodes[queue.node]?.name;
    this.#origin = this.#payloads.get(handled as object)?.get(queue.node);
  }

  #addStop(call: TrackedCall, line: number): void {
    this.#startEvents();
    const { lines, stretches, previous, next, length } = this.#stopLog;
    if (length >= MAX_STOPS) return;
    if (call.stretch < 0) this.#startStretch(call);
    const stop = lines.push(line);
    stretches.push(call.stretch);
    previous.push(call.lastStop);
    next.push(-1);
    if (call.lastStop >= 0) next.set(call.lastStop, stop);
    call.lastStop = stop;
  }

  #startStretch(call: TrackedCall): void {
    const { functions, functionIds, firstStretches, callers, schedulers } = this.#stopLog;
    const { file, functionName } = call;
    const node = this.#world.nodes[this.#world.bootingNode]?.name ?? this.#node;
    const key = `${node} ${functionName} ${file}`;
    if (!this.#functionIds.has(key)) this.#functionIds.set(key, functions.push({ file, functionName, node }) - 1);
    call.stretch = functionIds.push(this.#functionIds.get(key)!);
    if (call.firstStretch < 0) call.firstStretch = call.stretch;
    firstStretches.push(call.firstStretch);
    const caller = this.#runningStop(call.below);
    callers.push(caller);
    if (caller >= 0 && call.below!.stretch < 0) this.#stopLog.afterAwaits.add(call.stretch);
    if (caller >= 0) return;
    const inherited = this.#resources.get(executionAsyncResource()) ?? this.#origin;
    if (inherited?.link === 'callback') schedulers.set(call.stretch, inherited.stop);
    // Code that resumes from an `await` is handling the current event's message, which is the reply.
    const isResumed = call.stretch !== call.firstStretch;
    // Only a request remains the origin in later events. A reply doesn't cause later code, such as the next test step.
    const arrived = !isResumed && inherited?.link === 'request' ? inherited : this.#origin;
    if (arrived !== undefined && arrived.link !== 'callback') this.#addArrival(call.stretch, arrived, node);
  }

  #addArrival(stretch: number, { stop, link }: Origin, node: string | undefined): void {
    const { senders, receivers, requests, schedulers, length } = this.#stopLog;
    // A server with no user code replied to this node, so treat the reply as a callback.
    if (link === 'relay' && this.#stopLog.functionOf(stop).node === node) {
      if (!schedulers.has(stretch)) schedulers.set(stretch, stop);
      return;
    }
    senders.set(stretch, stop);
    const isBetter = link === 'request' ? !requests.has(stop) : (receivers.get(stop) ?? -1) < 0;
    if (isBetter) receivers.set(stop, length);
    if (link === 'request') requests.add(stop);
  }
}
