/**
 * A client of a replicated register store with several writers (Lynch and Shvartsman, 1997, based on Attiya, Bar-Noy
 * and Dolev). Each operation has two phases. The client queries a quorum for the latest value, and then stores a value
 * on a quorum: a new one for a write, the latest one for a read.
 *
 * The client has one operation in progress at a time. It calls each replica. If a call fails, the outcome is unknown.
 */
import type { Micros, OperationId } from '@barksim/authoring';
import type { Host, NodeProgram } from '@barksim/authoring/nodes';
import { endCall, newCaller, onCallTimer, startCall, type Caller, type CallTimer } from '@barksim/authoring/rpc';
import type { Answer, RegisterMessage, Stamp } from './messages.ts';
import { isLater, NEVER, REGISTER_MESSAGE_TYPES } from './messages.ts';
import type { RegisterRules } from './register-rules.ts';
import { correctRegisterRules } from './register-rules.ts';

export interface RegisterClientOptions {
  /** The replicas are nodes 0 to `replicaCount - 1`. */
  readonly replicaCount: number;
  /** Maximum number of replicas that may lose acknowledged writes or return stale values. */
  readonly mostForgetful: number;
  /** Registers are 0 to `keyCount - 1`. */
  readonly keyCount: number;
  readonly writePpm: number;
  readonly thinkMinMicros: Micros;
  readonly thinkMaxMicros: Micros;
  /** Time to wait for a reply, and number of attempts of a call. */
  readonly retryMicros: Micros;
  readonly giveUpAfterTries: number;
  /** Monotonic time after which no operation starts. */
  readonly stopAtMicros: Micros;
}

interface Operation {
  readonly id: OperationId;
  readonly key: number;
  /** Undefined for a read. */
  readonly value: number | undefined;
  phase: 'query' | 'store';
  /** Number of replies in this phase. */
  replyCount: number;
  stamp: Stamp;
  text: string;
}

export interface RegisterClientState {
  readonly options: RegisterClientOptions;
  readonly caller: Caller<RegisterMessage>;
  operation: Operation | null;
}

export type RegisterTimer = { readonly type: 'next-operation' } | CallTimer;

type ClientHost = Host<RegisterMessage, RegisterTimer>;

export function makeRegisterClientProgram(
  rules: RegisterRules = correctRegisterRules,
): NodeProgram<RegisterClientState, RegisterMessage, RegisterTimer, RegisterClientOptions> {
  return {
    kind: 'register-client',
    messageTypes: REGISTER_MESSAGE_TYPES,
    timerTypes: ['next-operation', 'call'],
    start(host, options) {
      const service = Array.from({ length: options.replicaCount }, (_, replica) => replica);
      const caller = newCaller<RegisterMessage>({ service, attemptTimeoutMicros: options.retryMicros }, host.random);
      think(options, host);
      return { options, caller, operation: null };
    },
    onMessage: (state, message, _from, host) => onMessage(rules, state, message, host),
    onTimer(state, timer, host) {
      if (timer.type === 'next-operation') startOperation(state, host);
      else if (onCallTimer(state.caller, timer.number, host) !== undefined) giveUp(state, host);
    },
  };
}

function think({ thinkMinMicros, thinkMaxMicros }: RegisterClientOptions, host: ClientHost): void {
  host.after(host.random.int(thinkMinMicros, thinkMaxMicros), { type: 'next-operation' });
}

function startOperation(state: RegisterClientState, host: ClientHost): void {
  const { options } = state;
  if (host.clock.monotonic() >= options.stopAtMicros) return;
  const key = host.random.int(0, options.keyCount - 1);
  const value = host.random.chance(options.writePpm) ? host.random.int(1, 4_000_000_000) : undefined;
  const id = host.history.invoke(value === undefined ? { f: 'get', key } : { f: 'put', key, value });
  state.operation = { id, key, value, phase: 'query', replyCount: 0, stamp: NEVER, text: '' };
  startPhase(state, state.operation, host);
}

/** Sends the request of a phase to all replicas. */
function startPhase({ caller, options }: RegisterClientState, operation: Operation, host: ClientHost): void {
  const { key, stamp, text, phase } = operation;
  operation.replyCount = 0;
  const request = (number: number): RegisterMessage =>
    phase === 'query'
      ? { type: 'query', request: number, key }
      : { type: 'store', request: number, key, stamp: { ...stamp }, text };
  for (const callee of caller.options.service)
    startCall(caller, { request, callee, maxAttempts: options.giveUpAfterTries }, host);
}

function cancelCalls({ caller }: RegisterClientState, host: ClientHost): void {
  for (const number of Array.from(caller.open.keys())) endCall(caller, number, host);
}

function giveUp(state: RegisterClientState, host: ClientHost): void {
  cancelCalls(state, host);
  host.history.unknown(state.operation!.id, 'too few replicas answered');
  state.operation = null;
  think(state.options, host);
}

function onMessage(rules: RegisterRules, state: RegisterClientState, message: RegisterMessage, host: ClientHost): void {
  const { operation, options } = state;
  if (operation === null || endCall(state.caller, message.request, host) === undefined) return;
  operation.replyCount += 1;
  if (message.type === 'answer') recordAnswer(operation, message);
  if (operation.replyCount < rules.quorumSize(options.replicaCount, options.mostForgetful)) return;
  cancelCalls(state, host);
  if (operation.phase === 'query') {
    // A read stores the value too, so that later reads do not return an older one.
    if (operation.value !== undefined) {
      operation.stamp = { count: operation.stamp.count + 1, nonce: host.random.int(1, 4_000_000_000) };
      operation.text = `${operation.value}`;
    }
    operation.phase = 'store';
    startPhase(state, operation, host);
    return;
  }
  host.history.ok(operation.id, operation.value === undefined ? valueOf(operation.text) : null);
  state.operation = null;
  think(options, host);
}

/** Keeps the latest value received so far. */
function recordAnswer(operation: Operation, { stamp, text }: Answer): void {
  if (!isLater(stamp, operation.stamp)) return;
  operation.stamp = { ...stamp };
  operation.text = text;
}

function valueOf(text: string): number | null {
  return text === '' ? null : Number(text);
}
