/** Records a process's outgoing calls for the built-in rules. */
import type { Timeout } from '@barksim/processes';
import { MILLISECOND, type Micros, type NodeId } from '@barksim/sim-core';
import { outcomeOfReply } from '@barksim/wire';
import type { OpenCall } from './outgoing-calls.ts';
import { IDLE, type Resource } from './resources.ts';
import type { WatchedProcess } from './watched-process.ts';

const SHORTEST_TIMEOUT: Micros = 100 * MILLISECOND;
/** A timer counts as a call's timeout if it was set within this long of the call being sent. */
const NEAR: Micros = 50 * MILLISECOND;

/** The latest series of consecutive failed attempts on one server. */
export interface FailuresInARow {
  /** When each attempt failed, oldest first. */
  readonly times: Micros[];
  /** The last attempt's connection and error. */
  readonly socket: Resource;
  readonly failure: string;
  /** Whether a successful reply has ended this streak of failures. */
  isOver: boolean;
}

export class CallHistory {
  /** Called for each complete HTTP response. */
  onResponse: ((route: string, status: number) => void) | undefined = undefined;
  /** The latest streak of failed calls to each server, keyed by server name. */
  readonly failuresInARow = new Map<string, FailuresInARow>();
  /** The calls that TCP timed out and `process/calls-end` reported. */
  readonly givenUp: { readonly call: OpenCall; readonly atMicros: Micros }[] = [];
  readonly #watched: WatchedProcess;
  /** How many times each kind of call has promptly received a complete reply. */
  readonly #promptReplies = new Map<string, number>();
  readonly #failureTimes: Micros[] = [];
  readonly #expiredTimerStarts: Micros[] = [];
  /** The node that the process last used in each group, and its connection attempts since switching to that node. */
  readonly #lastPeers = new Map<string, { readonly peer: NodeId; readonly attemptTimes: Micros[] }>();

  constructor(watched: WatchedProcess) {
    this.#watched = watched;
  }

  get #nowMicros(): Micros {
    return this.#watched.clock.eventMicros;
  }

  /** Whether this kind of call has had at least two prompt replies. A single one could just be a server's greeting. */
  getsReplies(kind: string): boolean {
    return (this.#promptReplies.get(kind) ?? 0) > 1;
  }

  /** Whether a timer that was set along with this call has fired, which suggests that the program gave up on it. */
  hasTimedOut({ startedAtMicros }: OpenCall): boolean {
    return this.#expiredTimerStarts.some((setAtMicros) => Math.abs(setAtMicros - startedAtMicros) <= NEAR);
  }

  hasFailedAt(micros: Micros): boolean {
    return this.#failureTimes.some((each) => Math.abs(each - micros) <= MILLISECOND);
  }

  /** Counts connection attempts to `peer` since `sinceMicros`. Switching to another replica resets the count. */
  countLoneAttempts(peer: NodeId, sinceMicros: Micros): number {
    const last = this.#lastPeers.get(this.#watched.groupOf(peer));
    return last?.peer === peer ? last.attemptTimes.filter((micros) => micros >= sinceMicros).length : 0;
  }

  /** Call this when the process opens a connection to a node of `group`, or writes to one. */
  notePeer(group: string, peer: NodeId, isAttempt: boolean): void {
    if (this.#lastPeers.get(group)?.peer !== peer) this.#lastPeers.set(group, { peer, attemptTimes: [] });
    if (isAttempt) this.#lastPeers.get(group)!.attemptTimes.push(this.#nowMicros);
  }

  /** Call this when a timer fires. */
  noteTimer({ delayMicros, isInterval, setAtMicros }: Timeout): void {
    this.#watched.rules.onTimerFired(delayMicros);
    if (!isInterval && delayMicros >= SHORTEST_TIMEOUT) this.#expiredTimerStarts.push(setAtMicros!);
  }

  noteReply(socket: Resource, call: OpenCall): void {
    const { kind, status = 0, startedAtMicros } = call;
    if (this.#nowMicros - startedAtMicros < IDLE && socket.isWebSocket !== true)
      this.#promptReplies.set(kind, (this.#promptReplies.get(kind) ?? 0) + 1);
    if (status > 0) this.onResponse?.(kind, status);
    if (status === 101) socket.isWebSocket = true;
    this.#watched.rules.onReply(call);
    if (outcomeOfReply({ status }) === 'undecided') this.#noteFailure(socket, `status ${status}`);
    else this.#noteSuccess(socket);
  }

  /** Call this when a connection fails, when the server closes it, or when the process abandons it. */
  noteBreak(socket: Resource, code: string): void {
    const { calls, connection, hasPeerEnded, usedMicros } = socket;
    const [call] = calls!.open;
    if (call !== undefined) this.#watched.rules.onCallBroken(call);
    // In some protocols, the client waits for a greeting before its first call.
    const isTurnedAway =
      hasPeerEnded === true && !calls!.isUsed && !connection!.hasEnded && this.#nowMicros - usedMicros < IDLE;
    if (call !== undefined || !connection!.isOpen || isTurnedAway) this.#noteFailure(socket, code);
  }

  #noteSuccess(socket: Resource): void {
    const failures = this.failuresInARow.get(socket.target);
    if (failures !== undefined) failures.isOver = true;
    this.#watched.rules.onOutcome(socket, undefined);
  }

  #noteFailure(socket: Resource, failure: string): void {
    this.#failureTimes.push(this.#nowMicros);
    const earlier = this.failuresInARow.get(socket.target);
    const times = earlier?.isOver === false ? earlier.times : [];
    times.push(this.#nowMicros);
    this.failuresInARow.set(socket.target, { times, socket, failure, isOver: false });
    this.#watched.rules.onOutcome(socket, failure);
  }
}
