/**
 * Remote calls between nodes. A call resends its request until it gets a reply, reaches its deadline or is canceled.
 * All attempts carry the same call number, so the callee can detect duplicates (see `reply-table.ts`).
 *
 * Calls are plain data. The caller keeps them in its state and passes replies and timers to the functions in this file.
 */
import type { Host, Micros, NodeId, RandomStream, TimerId, Typed } from '@barksim/sim-core';
import { MILLISECOND } from '@barksim/sim-core';
import { followFirst, followOther, type FollowedLeader } from './followed-leader.ts';
import type { OnceHeader } from './reply-table.ts';

/** Use this as the callee to send a call to the service's current leader. */
export const LEADER: NodeId = -1;

/** Options for `newCaller`. */
export interface CallerOptions {
  /** The nodes that make up the replicated service. */
  readonly service: readonly NodeId[];
  /** How long to wait for the reply to one attempt. */
  readonly attemptTimeoutMicros: Micros;
}

/** A node's outgoing calls. This is plain data, so it can be stored in the node's state. */
export interface Caller<Request extends Typed = Typed> {
  readonly options: CallerOptions;
  leader: FollowedLeader;
  /**
   * The next call number. It starts at a random value so that a restarted node doesn't reuse numbers. We can't derive
   * it from a clock, because some clocks reset on reboot.
   */
  nextNumber: number;
  /** The calls in progress, by call number in ascending order. */
  open: Map<number, Call<Request>>;
}

/** A call in progress. */
export interface Call<Request extends Typed = Typed> {
  readonly number: number;
  readonly request: Request;
  /** A number for the caller's own use, such as an operation id. */
  readonly owner: number;
  /** The node being called, or `LEADER` for the service's current leader. */
  readonly callee: NodeId;
  /** When to give up, according to the caller's monotonic clock. */
  readonly deadlineMicros: Micros;
  readonly maxAttempts: number;
  attempts: number;
  /** When the call started. The callee may have produced its reply at any time since then. */
  readonly startedAtMicros: Micros;
  /** The node that the latest attempt was sent to, or null while the call is backing off. */
  asked: NodeId | null;
  timer: TimerId;
}

/** Options for `startCall`. */
export interface NewCall<Request extends Typed> {
  /** The node to call, or `LEADER` for the service's current leader. */
  readonly callee: NodeId;
  /** Builds the request for the given call number. */
  readonly request: (number: number) => Request;
  /** A number for the caller's own use, such as an operation id. Default: 0. */
  readonly owner?: number;
  /** When to give up, according to the caller's monotonic clock. Default: never. */
  readonly deadlineMicros?: Micros;
  /** The maximum number of attempts. Default: keep retrying until the deadline. */
  readonly maxAttempts?: number;
}

/** A call's retry timer. When it fires, pass its `number` to `onCallTimer`. */
export interface CallTimer {
  readonly type: 'call';
  readonly number: number;
}

/** A handler's `node` argument, or the host of a low-level `NodeProgram`. */
export type CallHost<Request extends Typed = any> = Pick<
  Host<Request, CallTimer>,
  'send' | 'after' | 'cancelTimer' | 'clock' | 'random'
>;

const MAX_FIRST_NUMBER = 2 ** 32 - 1;
/** Each boot starts numbering its calls at a random multiple of this value. */
const NUMBERS_PER_BOOT = 2 ** 20;

/**
 * Creates the state that a node needs to make calls. Call this every time the node starts.
 *
 * @example
 * import type { Node } from 'barksim';
 * import { newCaller } from 'barksim/protocols';
 *
 * function start(node: Node) {
 *   return { caller: newCaller({ service: node.group('server'), attemptTimeoutMicros: 50_000 }, node.random) };
 * }
 */
export function newCaller<Request extends Typed>(options: CallerOptions, random: RandomStream): Caller<Request> {
  const nextNumber = random.int(1, MAX_FIRST_NUMBER) * NUMBERS_PER_BOOT;
  return { options, leader: followFirst(options.service), nextNumber, open: new Map() };
}

/**
 * Starts a call by sending its request. Returns the call number.
 *
 * @example
 * import type { Node } from 'barksim';
 * import { startCall, LEADER, type Caller } from 'barksim/protocols';
 *
 * function ask(caller: Caller, node: Node) {
 *   startCall(caller, { callee: LEADER, request: (number) => ({ type: 'get', number }), maxAttempts: 5 }, node);
 * }
 */
export function startCall<Request extends Typed>(
  caller: Caller<Request>,
  { request, owner = 0, callee, deadlineMicros = Infinity, maxAttempts = Infinity }: NewCall<Request>,
  host: CallHost<Request>,
): number {
  const number = caller.nextNumber;
  caller.nextNumber += 1;
  const call: Call<Request> = {
    number,
    request: request(number),
    owner,
    callee,
    deadlineMicros,
    maxAttempts,
    attempts: 0,
    startedAtMicros: host.clock.monotonic(),
    asked: null,
    timer: 0,
  };
  caller.open.set(number, call);
  attempt(caller, call, host);
  return number;
}

function attempt<Request extends Typed>(caller: Caller<Request>, call: Call<Request>, host: CallHost<Request>): void {
  call.attempts += 1;
  const node = call.callee === LEADER ? caller.leader.node : call.callee;
  call.asked = node;
  host.send(node, call.request);
  wait(call, caller.options.attemptTimeoutMicros, host);
}

/** Sets the timer for the next attempt, or for the deadline if that is earlier. */
function wait(call: Call, delayMicros: Micros, host: CallHost): void {
  const leftMicros = Math.max(0, call.deadlineMicros - host.clock.monotonic());
  host.cancelTimer(call.timer);
  call.timer = host.after(Math.min(delayMicros, leftMicros), { type: 'call', number: call.number });
}

/**
 * Ends a call because its reply arrived or you want to cancel it. Returns the call, or undefined if it had already
 * ended.
 *
 * @example
 * import type { Node } from 'barksim';
 * import { endCall, type Caller } from 'barksim/protocols';
 *
 * function onReply(caller: Caller, reply: { number: number }, node: Node) {
 *   if (endCall(caller, reply.number, node) !== undefined) node.probe.note('the first reply has arrived');
 * }
 */
export function endCall<Request extends Typed>(
  caller: Caller<Request>,
  number: number,
  host: CallHost<Request>,
): Call<Request> | undefined {
  const call = caller.open.get(number);
  if (call === undefined) return undefined;
  host.cancelTimer(call.timer);
  caller.open.delete(number);
  return call;
}

/**
 * Handles a `call` timer by backing off or retrying. If the call has reached its deadline or attempt limit, this
 * function ends the call and returns it.
 *
 * @example
 * import type { Node } from 'barksim';
 * import { onCallTimer, type Caller, type CallTimer } from 'barksim/protocols';
 *
 * function onTimer(caller: Caller, timer: CallTimer, node: Node) {
 *   if (onCallTimer(caller, timer.number, node) !== undefined) node.probe.note('the call failed');
 * }
 */
export function onCallTimer<Request extends Typed>(
  caller: Caller<Request>,
  number: number,
  host: CallHost<Request>,
): Call<Request> | undefined {
  const call = caller.open.get(number);
  if (call === undefined) return undefined;
  const isLate = host.clock.monotonic() >= call.deadlineMicros;
  if (isLate || (call.asked !== null && call.attempts >= call.maxAttempts)) return endCall(caller, number, host);
  if (call.asked === null) {
    attempt(caller, call, host);
  } else {
    // The attempt timed out. Switch to another node, unless another call has already done so.
    if (call.callee === LEADER && call.asked === caller.leader.node) followOther(caller.leader, caller.options.service);
    postpone(call, host);
  }
  return undefined;
}

/**
 * Handles a reply saying that `from` isn't the leader. Retries with the suggested leader (`named`), or backs off if
 * `named` is -1.
 *
 * @example
 * import type { Node } from 'barksim';
 * import { onOtherLeader, type Caller } from 'barksim/protocols';
 *
 * function onRefusal(caller: Caller, reply: { number: number; leader: number }, from: number, node: Node) {
 *   onOtherLeader(caller, reply.number, from, reply.leader, node);
 * }
 */
export function onOtherLeader<Request extends Typed>(
  caller: Caller<Request>,
  number: number,
  from: NodeId,
  named: NodeId,
  host: CallHost<Request>,
): void {
  const call = caller.open.get(number);
  if (call === undefined || call.asked !== from) return;
  if (from === caller.leader.node) followOther(caller.leader, caller.options.service, named);
  if (caller.leader.isHint) attempt(caller, call, host);
  else postpone(call, host);
}

/**
 * Retries a call after a backoff delay, for example because the callee is overloaded.
 *
 * @example
 * import type { Node } from 'barksim';
 * import { postponeCall, type Caller } from 'barksim/protocols';
 *
 * function onBusy(caller: Caller, reply: { number: number }, node: Node) {
 *   postponeCall(caller, reply.number, node);
 * }
 */
export function postponeCall<Request extends Typed>(
  caller: Caller<Request>,
  number: number,
  host: CallHost<Request>,
): void {
  const call = caller.open.get(number);
  if (call !== undefined && call.asked !== null) postpone(call, host);
}

function postpone(call: Call, host: CallHost): void {
  call.asked = null;
  wait(call, backoffMicros(call.attempts, host.random), host);
}

const MIN_BACKOFF_MICROS = 10 * MILLISECOND;
const MAX_DOUBLINGS = 4;

/**
 * Returns the backoff delay after `attempts` failed attempts. It starts at 10 to 20 ms and doubles up to four times.
 *
 * @example
 * import type { Node } from 'barksim';
 * import { backoffMicros } from 'barksim/protocols';
 *
 * function retryLater(attempts: number, node: Node) {
 *   node.after(backoffMicros(attempts, node.random), 'retry');
 * }
 */
export function backoffMicros(attempts: number, random: RandomStream): Micros {
  const micros = MIN_BACKOFF_MICROS << Math.min(Math.max(attempts - 1, 0), MAX_DOUBLINGS);
  return micros + random.int(0, micros);
}

/**
 * Returns the header for a request that must be executed at most once. `request` is the call number.
 *
 * @example
 * import { onceHeader, type Caller } from 'barksim/protocols';
 *
 * function requestOf(caller: Caller, session: number, number: number) {
 *   return { type: 'add', once: onceHeader(caller, session, number) };
 * }
 */
export function onceHeader(caller: Caller<any>, session: number, request: number): OnceHeader {
  const [oldest = request] = caller.open.keys();
  return { session, request, firstOpen: oldest };
}
