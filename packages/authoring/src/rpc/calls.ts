/**
 * Calls to other nodes. A call sends its request again until there is a reply, its deadline passes, or it is cancelled.
 * All attempts have the same number, so that the callee can recognize them (`reply-table.ts`).
 *
 * Calls are plain data. The caller keeps them in its state, and passes its replies and timers to the functions here.
 */
import type { Host, Micros, NodeId, RandomStream, TimerId, Typed } from '@barksim/sim-core';
import { MILLISECOND } from '@barksim/sim-core';
import { followFirst, followOther, type FollowedLeader } from './followed-leader.ts';
import type { OnceHeader } from './reply-table.ts';

/** As the callee of a call: the node that leads the service. */
export const LEADER: NodeId = -1;

/** The options of `newCaller`. */
export interface CallerOptions {
  /** The nodes of the replicated service. */
  readonly service: readonly NodeId[];
  /** How long to wait for the reply to one attempt. */
  readonly attemptTimeoutMicros: Micros;
}

/** The calls of one node. Plain data, for its state. */
export interface Caller<Request extends Typed = Typed> {
  readonly options: CallerOptions;
  leader: FollowedLeader;
  /**
   * Number of the next call. Starts at a random number, so that no call of a restarted node has the number of an earlier
   * one. A clock would not do: some restart with the machine.
   */
  nextNumber: number;
  /** By number, in ascending order. */
  open: Map<number, Call<Request>>;
}

/** A call in progress. */
export interface Call<Request extends Typed = Typed> {
  readonly number: number;
  readonly request: Request;
  /** What the call is for. The caller chooses it. */
  readonly owner: number;
  /** A node, or `LEADER`. */
  readonly callee: NodeId;
  /** On the caller's monotonic clock. */
  readonly deadlineMicros: Micros;
  readonly maxAttempts: number;
  attempts: number;
  /** When the call started. The reply may be this old. */
  readonly startedAtMicros: Micros;
  /** The node that has the last attempt, or null while the call waits for its next one. */
  asked: NodeId | null;
  timer: TimerId;
}

/** The arguments of `startCall`. */
export interface NewCall<Request extends Typed> {
  /** A node, or `LEADER`. */
  readonly callee: NodeId;
  /** Returns the request with this number. */
  readonly request: (number: number) => Request;
  /** A number for the caller's own use, such as the id of an operation. Default: 0. */
  readonly owner?: number;
  /** On the caller's monotonic clock. Default: none. */
  readonly deadlineMicros?: Micros;
  /** Default: no limit until the deadline. */
  readonly maxAttempts?: number;
}

/** The timer of a call. Pass its number to `onCallTimer`. */
export interface CallTimer {
  readonly type: 'call';
  readonly number: number;
}

/** The `node` of a handler, or the host of a program on the node contract. */
export type CallHost<Request extends Typed = any> = Pick<
  Host<Request, CallTimer>,
  'send' | 'after' | 'cancelTimer' | 'clock' | 'random'
>;

const MAX_FIRST_NUMBER = 2 ** 32 - 1;
/** The distance between two possible first numbers. */
const NUMBERS_PER_BOOT = 2 ** 20;

/**
 * Returns the state of a node that calls others. Create it at every start of the node.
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
 * Sends the request, and returns the number of the call.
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
 * Ends a call, because its reply has arrived or because it is cancelled. Returns undefined if it has ended before.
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
 * Handles the timer `call`. Sends the request again, or ends and returns the call if it has failed.
 *
 * @example
 * import type { Node } from 'barksim';
 * import { onCallTimer, type Caller, type CallTimer } from 'barksim/protocols';
 *
 * function onTimer(caller: Caller, timer: CallTimer, node: Node) {
 *   if (onCallTimer(caller, timer.number, node) !== undefined) node.probe.note('the call has failed');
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
    // No reply. Other calls may have noticed it before.
    if (call.callee === LEADER && call.asked === caller.leader.node) followOther(caller.leader, caller.options.service);
    postpone(call, host);
  }
  return undefined;
}

/**
 * Handles the reply that `from` does not lead. Asks the node that it has `named`, or tries later if that is -1.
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
 * Tries again later. Also for a callee that is overloaded.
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
 * Returns the delay after this number of failed attempts: 10 to 20 ms after the first. It doubles up to four times.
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
 * Returns the part of a request that must be executed at most once. `request` is the number of its call.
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
