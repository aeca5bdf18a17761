/**
 * Tracks which calls on a connection are waiting for a reply, and counts them by outcome.
 *
 * Protocols other than HTTP are tracked less precisely:
 *
 * - Calls that are written together count as one.
 * - Any data from the server counts as the reply, because the client might never ask for the rest (as with a cursor).
 * - The outcome counts treat the whole connection as one request.
 * - Until the server first sends something, we assume that the client doesn't expect replies.
 */
import type { Call as TargetedCall, Micros } from '@barksim/sim-core';
import type { Call, CallEvent, Protocol, Reading, ShownReply } from '@barksim/wire';
import { BodyOutline } from './body-outline.ts';

/** How many recent replies to keep. A failed call is often followed by one or two cleanup calls. */
const KEPT_REPLIES = 3;

type Settle = (outcome: string) => void;

/** A call that is waiting for a complete reply or, on a multiplexed connection, just for the response headers. */
export interface OpenCall {
  readonly call: Call;
  /** Counts the call's outcome. */
  readonly settle: Settle;
  readonly kind: string;
  readonly protocol: Protocol;
  /** When the call started, on the caller's monotonic clock. */
  readonly startedAtMicros: Micros;
  /** Whether this is the first request on an HTTP/1 connection, which means that the connection was opened for it. */
  readonly hasOpenedConnection: boolean;
  /** Set once the HTTP response headers have arrived. */
  status?: number;
  hasLength?: boolean;
  /** The part of the response body that has arrived. */
  body?: BodyOutline;
}

/** The clock and callbacks of the process that owns the connection. */
export interface Caller {
  now(): Micros;
  countRequest(): Settle;
  onReply(call: OpenCall): void;
}

export class OutgoingCalls {
  /** The kinds of calls made so far. */
  readonly kinds = new Set<string>();
  /** The last call that wasn't a rollback. */
  lastWork: Call | undefined = undefined;
  readonly #lastReplies: { readonly call: Call; readonly describe: () => ShownReply; readonly atMicros: Micros }[] = [];
  readonly #caller: Caller;
  /** The pending calls, oldest first. For non-HTTP protocols, just the first call since the last reply. */
  readonly open: OpenCall[] = [];
  /** Whether either side has sent data. */
  isUsed = false;
  /** Whether the server has sent data on a non-HTTP connection. */
  #isAnswered = false;
  /** Records the outcome of the connection attempt that `onConnectUnanswered` counted as a request. */
  #awaitsConnection: Settle | undefined = undefined;
  /** Records the outcome of a non-HTTP connection, which counts as a single request. */
  #settleConnection: Settle | undefined = undefined;

  constructor(caller: Caller) {
    this.#caller = caller;
  }

  /** Returns the earliest of the recent calls that failed at or after `sinceMicros`. */
  findFailure(sinceMicros: Micros): { readonly kind: string; readonly outcome: string } | undefined {
    const failed = this.#lastReplies.find(({ atMicros, describe }) => atMicros >= sinceMicros && describe().isFailed);
    return failed && { kind: failed.call.kind, outcome: failed.describe().outcome };
  }

  #startRequest(): Settle {
    const settle = this.#awaitsConnection ?? this.#caller.countRequest();
    this.#awaitsConnection = undefined;
    return settle;
  }

  /** Counts an unanswered connection attempt as a request, since clients like `fetch` send nothing until connected. */
  onConnectUnanswered(): void {
    if (!this.isUsed) this.#awaitsConnection ??= this.#caller.countRequest();
  }

  onConnectFailed(outcome: string): void {
    (this.open.shift()?.settle ?? this.#startRequest())(outcome);
  }

  /** Records the calls in the bytes that were just sent, and returns those that faults can target. */
  onSent({ protocol, events }: Reading): TargetedCall[] {
    const calls: Call[] = [];
    for (const event of events) if (event.type === 'call') calls.push(event.call);
    for (const call of calls) {
      this.kinds.add(call.kind);
      if (call.statement?.kind.verb !== 'ROLLBACK') this.lastWork = call;
    }
    const targeted =
      protocol!.replies === 'status' ? this.#beginEach(calls, protocol!) : this.#beginOne(calls, protocol!);
    this.isUsed = true;
    for (const event of events) if (event.type === 'cancel') this.#onEvent(event);
    const medium = protocol!.refuse === undefined ? 'stream' : 'proxied';
    return targeted.map((call) => ({
      kind: call.kind,
      medium,
      ...(call.isCommit !== undefined && { isCommit: call.isCommit }),
      ...(call.uploadBytes !== undefined && { uploadBytes: call.uploadBytes }),
      isRead: () => call.describe().isRead === true,
    }));
  }

  #beginEach(calls: readonly Call[], protocol: Protocol): readonly Call[] {
    for (const call of calls) this.#begin(call, protocol, this.#startRequest());
    return calls;
  }

  #beginOne(calls: readonly Call[], protocol: Protocol): readonly Call[] {
    if (!this.isUsed) (this.#settleConnection = this.#startRequest())('one-way');
    const call =
      calls.find(({ isCommit }) => isCommit) ?? calls.find(({ isPreparation }) => !isPreparation) ?? calls[0];
    if (call === undefined) return [];
    if (this.open.length === 0) this.#begin(call, protocol, () => {});
    return [call];
  }

  #begin(call: Call, protocol: Protocol, settle: Settle): void {
    const hasOpenedConnection = !this.isUsed && protocol.replies === 'status' && protocol.isMultiplexed !== true;
    this.open.push({
      call,
      kind: call.kind,
      protocol,
      settle,
      hasOpenedConnection,
      startedAtMicros: this.#caller.now(),
    });
  }

  onReceived({ protocol, events }: Reading): void {
    for (const event of events)
      if (event.type === 'reply' && this.#lastReplies.push({ ...event, atMicros: this.#caller.now() }) > KEPT_REPLIES)
        this.#lastReplies.shift();
    const wasUsed = this.isUsed;
    this.isUsed = true;
    if (protocol?.replies === 'status') return events.forEach((event) => this.#onEvent(event));
    if (!wasUsed) this.#settleConnection = this.#startRequest();
    if (!this.#isAnswered) this.#settleConnection?.('connections');
    this.#isAnswered = true;
    this.#complete(0);
  }

  /** Handles a close, which can complete a response. Other calls stay pending, so built-in checks can report them. */
  onEnd({ protocol, events }: Reading): void {
    for (const event of events) {
      if (event.type === 'refusal') this.#settleConnection?.(`login fails with ${event.reason}`);
      else if (protocol?.replies === 'status') this.#onEvent(event);
    }
  }

  #onEvent(event: CallEvent): void {
    const at = 'call' in event ? this.open.findIndex(({ call }) => call === event.call) : -1;
    if (at < 0) return;
    const open = this.open[at]!;
    const { http } = open.call;
    if (event.type === 'cancel') this.open.splice(at, 1);
    else if (event.type === 'reply') this.#complete(at);
    else if (event.type === 'reply-head') this.#onHead(open, at);
    // A body that simply ends with the connection can't be recognized as incomplete.
    else if (event.type === 'reply-body' && !http!.endsWithConnection)
      (open.body ??= new BodyOutline()).add(event.bytes, 'latin1');
  }

  #onHead(open: OpenCall, position: number): void {
    const { status, hasLength, outcome } = open.call.http!;
    open.status = status!;
    open.hasLength = hasLength;
    // gRPC reports errors with HTTP status 200.
    const errors = status === 200 && outcome !== 'success' ? ' with errors' : '';
    open.settle(status === 101 ? 'connections' : `${Math.floor(status! / 100)}xx${errors}`);
    if (open.protocol.isMultiplexed === true) this.#complete(position);
  }

  #complete(position: number): void {
    for (const call of this.open.splice(position, 1)) this.#caller.onReply(call);
  }
}
