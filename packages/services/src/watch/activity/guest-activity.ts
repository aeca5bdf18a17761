/** Traces a process's calls and output from its own point of view. Only used in runs that trace activity. */
import {
  currentCalls,
  placeOfCall,
  withProgramFrames,
  type ClientRequestListener,
  type Guest,
  type Timeout,
} from '@barksim/processes';
import {
  formatDuration,
  type CallPlaces,
  type ActivityTrace,
  type NodeId,
  type OwnExit,
  type SourcePlace,
} from '@barksim/sim-core';
import { GIVEN_UP, httpKind, shownBytes, textKind, type CallStart } from '@barksim/wire';
import type { IncomingRequest } from '../incoming-requests.ts';
import type { WatchedProcess } from '../watched-process.ts';
import type { ConnectionTracer } from './connection-tracer.ts';
import { FileTracer } from './file-tracer.ts';
import {
  creatorOf,
  currentContext,
  endEventOfOrigins,
  enterRequest,
  enterStep,
  enterTimer,
  followOrigins,
  triggerOf,
  type Context,
  type OpenStep,
  type Origin,
  activities,
} from './origins.ts';
import { placesOf, TracedCall, UNKNOWN_PROTOCOL } from './traced-call.ts';

type Side = 'client' | 'server';

/** Tracing state shared by all processes in a run. */
interface SharedRecords {
  callCount: number;
  sqliteTransactionCount: number;
  /** The client-side tracer for each connection, keyed by connection id. The server side updates it too. */
  readonly deliveries: Map<number, ConnectionTracer>;
}

const sharedByRun = new WeakMap<ActivityTrace, SharedRecords>();

/** An HTTP request that the program has started, but that hasn't been written to a connection yet. */
interface Announcement {
  readonly call: TracedCall;
  readonly title: string;
  readonly host: string;
}

type ExitCause = Pick<OwnExit, 'reason' | 'place' | 'request'>;

const withoutPort = (host: string): string => host.replace(/:\d+$/, '').toLowerCase();

export class GuestActivity {
  readonly trace: ActivityTrace;
  readonly node: NodeId;
  readonly files = new FileTracer(this);
  /** The line of user code that set each timer. */
  readonly timerPlaces = new WeakMap<Timeout, SourcePlace | undefined>();
  /** All connections that the process has opened or accepted. */
  readonly connections: { readonly id: number; readonly side: Side }[] = [];
  /** The steps in progress, oldest first. Only the test process has any. */
  readonly openSteps = new Set<OpenStep>();
  readonly #watched: WatchedProcess;
  readonly #guest: Guest;
  readonly #shared: SharedRecords;
  #stopFollowing: (() => void) | undefined = followOrigins();
  #announcements: Announcement[] = [];
  /** The first call to `process.exit`. */
  #exitCall: ExitCause | undefined;

  // The remaining fields are reset after each event.
  /** The calls made during this event whose source line is only a guess so far. */
  #candidates: { readonly call: TracedCall; readonly origin: Origin }[] = [];
  /** The calls that received a reply during this event. */
  #answered: TracedCall[] = [];
  /** For each promise that settled in this event after a reply arrived, the source line that it came from. */
  #woken: Origin[] = [];
  /** The source lines that ran while handling a request. */
  #handling: Origin[] = [];

  constructor(watched: WatchedProcess, trace: ActivityTrace) {
    const { guest } = watched;
    activities.set(guest, this);
    this.#watched = watched;
    this.#guest = guest;
    this.trace = trace;
    this.node = guest.nodeId;
    this.#shared = sharedByRun.getOrInsert(trace, { callCount: 0, sqliteTransactionCount: 0, deliveries: new Map() });
  }

  get ownPackages(): readonly string[] | undefined {
    return this.#watched.options.ownPackages;
  }

  get deliveries(): Map<number, ConnectionTracer> {
    return this.#shared.deliveries;
  }

  nextSqliteTransaction(): number {
    return (this.#shared.sqliteTransactionCount += 1);
  }

  /** Whether an HTTP request is waiting for a connection. */
  get awaitsConnection(): boolean {
    return this.#announcements.length > 0;
  }

  /** Returns the requests that the process is handling. */
  listUnfinished(): IncomingRequest[] {
    return [...this.#watched.requests.unfinished];
  }

  isHandling(request: IncomingRequest): boolean {
    return this.#watched.requests.unfinished.has(request);
  }

  mask<Value>(value: Value): Value {
    return this.#guest.mask(value);
  }

  dispose(): void {
    for (const { id, side } of this.connections.splice(0)) this.deliveries.get(id)?.noteProcessEnd(side);
    this.#stopFollowing?.();
    this.#stopFollowing = undefined;
  }

  /** Starts tracing a call. `context` identifies the code that makes it. */
  start(start: Omit<CallStart, 'id'> & CallPlaces, context: Context = currentContext()): TracedCall {
    this.#shared.callCount += 1;
    const call = new TracedCall(this, `c${this.#shared.callCount}`, start);
    const { origin, isCertain, isOnStack } = context;
    if (origin === undefined) return call;
    if (isCertain === true) call.setOrigin(origin);
    // A client library writes a whole batch in the async context of the batch's first call.
    else if (isOnStack === true || !this.#candidates.some((each) => each.origin === origin))
      this.#candidates.push({ call, origin });
    return call;
  }

  /** Records that a call got its reply in this event. Call this before the program sees the reply. */
  noteAnswered(call: TracedCall): void {
    this.#answered.push(call);
  }

  noteWoken(origin: Origin): void {
    if (this.#answered.length > 0) this.#woken.push(origin);
  }

  noteHandling(origin: Origin): void {
    this.#handling.push(origin);
  }

  /**
   * Works out which source line made each call. A call that started in this event is attributed to the line that is
   * awaiting it. Failing that, it is attributed to the line that resumes when its reply arrives.
   */
  endEvent(): void {
    for (const { call, origin } of this.#candidates) if (origin.pendingPromises > 0) call.setOrigin(origin);
    const woken = this.#answered.length === 1 ? [...new Set(this.#woken)] : this.#woken;
    if (woken.length === this.#answered.length)
      for (const [at, call] of this.#answered.entries()) if (!call.hasOrigin) call.setOrigin(woken[at]!);
    this.#recordHandlers();
    this.#candidates = [];
    this.#answered = [];
    this.#woken = [];
    this.#handling = [];
    endEventOfOrigins();
  }

  /**
   * Records the source line that each request handler has reached. If a handler ran several lines in this event, picks
   * one that is awaiting a promise, and breaks ties by taking the deepest call stack.
   */
  #recordHandlers(): void {
    const waits = ({ pendingPromises }: Origin): number => Number(pendingPromises > 0);
    const ranked = this.#handling.toSorted((a, b) => waits(a) - waits(b) || a.calls.length - b.calls.length);
    for (const [request, { calls }] of new Map(ranked.map((origin) => [origin.request!, origin])))
      if (this.isHandling(request.record))
        this.trace.addCall(this.node, 'update', { id: request.id, handlerPlaces: placesOf(calls) });
  }

  /** Returns the innermost line of the user's code on the stack. */
  locateCaller(calls = currentCalls()): SourcePlace | undefined {
    const { origin, isOnStack } = currentContext(calls);
    return isOnStack === true ? placeOfCall(origin!.calls[0]!) : undefined;
  }

  /** Records which source line set a timer. Call this right after the process sets it. */
  noteTimer(timer: Timeout): void {
    const calls = currentCalls();
    this.timerPlaces.set(timer, this.locateCaller(calls));
    enterTimer(timer, calls);
  }

  /** Starts tracing an HTTP request before it has a connection. */
  announce(method: string, host: string, path: string): ClientRequestListener {
    const title = `${method} ${path}`;
    const target = withoutPort(host);
    const start = {
      protocol: 'http',
      replies: 'status',
      target,
      title,
      kind: httpKind(target, title),
      request: { body: '' },
    } as const;
    const announcement = {
      call: this.start({ ...start, ...(method === 'GET' && { isRead: true }) }),
      title,
      host: target,
    };
    this.#announcements.push(announcement);
    const fail = (outcome: string): void => {
      if (this.#guest.isDead || !this.#announcements.includes(announcement)) return;
      this.#announcements = this.#announcements.filter((each) => each !== announcement);
      announcement.call.end(outcome, true);
    };
    return { onError: (error) => fail(outcomeOfError(error)), onClose: () => fail(GIVEN_UP) };
  }

  announceUrl(method: string, url: string): ClientRequestListener | undefined {
    if (!URL.canParse(url)) return undefined;
    const { host, pathname, search } = new URL(url);
    return this.announce(method, host, pathname + search);
  }

  /** Returns the trace record that was started for an HTTP request while it waited for a connection, if any. */
  takeAnnounced(title: string, host: string): TracedCall | undefined {
    const at = this.#announcements.findIndex(
      (each) => each.title.toUpperCase() === title.toUpperCase() && each.host === withoutPort(host),
    );
    return at < 0 ? undefined : this.#announcements.splice(at, 1)[0]!.call;
  }

  /** Attributes the code that runs next to an incoming request. Call this before the program sees the request. */
  noteRequest(request: IncomingRequest): void {
    const connection = request.connection?.connection?.endpoints.id;
    const id = this.deliveries.get(connection ?? -1)?.takeRequest(request.name);
    enterRequest(id === undefined ? undefined : { id, record: request });
  }

  /** Marks the start of a workload step, and returns a callback that marks its end. */
  beginStep(title: string): () => void {
    const step = { title, origins: [] };
    this.openSteps.add(step);
    enterStep(step);
    return () => this.openSteps.delete(step);
  }

  noteDatagram(to: NodeId, bytes: string): void {
    const target = this.trace.nameOf(to);
    const body = shownBytes(bytes);
    const kind = textKind(target, bytes);
    const title = `UDP ${body}`;
    this.start({ ...UNKNOWN_PROTOCOL, target, title, kind, request: { body }, isDatagram: true }).endSilently('sent');
  }

  noteExitCall(): void {
    const place = this.locateCaller();
    this.#exitCall ??= { reason: 'it calls process.exit', ...(place && { place }) };
  }

  /** Traces the main process's exit, unless a deploy requested it. */
  noteExit(): void {
    const { exitCode, uncaught, machine } = this.#guest;
    if (machine.stopMicros !== undefined) return;
    const cause = this.#watched.options.isReadyMade === true ? undefined : this.#explainExit();
    this.trace.addExit(this.node, { code: exitCode!, ...cause, isUncaught: uncaught !== undefined });
  }

  #explainExit(): ExitCause | undefined {
    const { uncaught, rejected, signal, hasRunOutOfWork } = this.#guest;
    if (rejected !== undefined) return explainRejection(rejected);
    if (uncaught !== undefined) return { reason: 'of an uncaught error' };
    if (signal !== undefined) return { reason: `it receives ${signal}` };
    return this.#exitCall ?? (hasRunOutOfWork ? { reason: 'its event loop is empty' } : undefined);
  }

  print(text: string): void {
    const place = this.locateCaller();
    const hasPlace = place !== undefined && this.#guest.device === undefined;
    this.trace.addOutput(this.node, { text: withProgramFrames(text), ...(hasPlace && { place }) });
  }
}

/**
 * Describes an unhandled rejection, naming the request, timer or unawaited call that started the work, because that's
 * where a `catch` is missing. The error's own stack may only point into a library, such as a connection pool.
 */
function explainRejection(promise: Promise<unknown>): ExitCause {
  const { request, timer: set } = triggerOf(promise);
  const creator = creatorOf(promise);
  const call = creator ?? set?.call;
  const triggers: string[] = [];
  if (request !== undefined) triggers.push(`the request ${request.record.route}`);
  if (set !== undefined)
    triggers.push(`a ${formatDuration(set.timer.delayMicros)} ${set.timer.isInterval ? 'interval' : 'timer'}`);
  if (creator !== undefined) triggers.push('an unawaited call');
  const origin = triggers.length === 0 ? '' : ` from ${triggers.join(' and ')}`;
  return {
    reason: `of an unhandled rejection${origin}`,
    ...(call && { place: placeOfCall(call) }),
    ...(request && { request: request.id }),
  };
}

/** Returns why a `fetch` or `node:http` request failed, such as `ECONNREFUSED`. */
function outcomeOfError(error: unknown): string {
  const { name, code, cause } = Object(error) as { name?: unknown; code?: unknown; cause?: unknown };
  if (name === 'AbortError' || name === 'TimeoutError') return GIVEN_UP;
  if (typeof code === 'string') return code;
  return cause === undefined ? 'failed' : outcomeOfError(cause);
}
