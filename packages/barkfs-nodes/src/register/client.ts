/**
 * A client of a replicated register store with several writers (Lynch and Shvartsman, 1997, based on Attiya, Bar-Noy
 * and Dolev). Each operation has two phases. The client queries a quorum for the latest value, and then stores a value
 * on a quorum: a new one for a write, the latest one for a read.
 *
 * The client has one operation in progress at a time. An operation that takes too long has an unknown outcome.
 */
import type { Micros, NodeId, OperationId, TimerId } from '@barksim/authoring';
import type { Host, NodeProgram } from '@barksim/authoring/nodes';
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
  /** Delay before a retry, and number of attempts before the client gives up. */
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
  /** Number of the current request. Each phase has a new one. */
  request: number;
  answered: NodeId[];
  stamp: Stamp;
  text: string;
  tries: number;
}

export interface RegisterClientState {
  readonly options: RegisterClientOptions;
  lastRequest: number;
  operation: Operation | null;
  retryTimer: TimerId;
}

export type RegisterTimer = { readonly type: 'next-operation' } | { readonly type: 'retry' };

type ClientHost = Host<RegisterMessage, RegisterTimer>;

export function makeRegisterClientProgram(
  rules: RegisterRules = correctRegisterRules,
): NodeProgram<RegisterClientState, RegisterMessage, RegisterTimer, RegisterClientOptions> {
  return {
    kind: 'register-client',
    messageTypes: REGISTER_MESSAGE_TYPES,
    timerTypes: ['next-operation', 'retry'],
    start(host, options) {
      // Replies to requests from before a restart must not count.
      const lastRequest = host.random.int(0, 1_000_000_000) * 1_000;
      think(options, host);
      return { options, lastRequest, operation: null, retryTimer: 0 };
    },
    onMessage: (state, message, from, host) => onMessage(rules, state, message, from, host),
    onTimer: (state, timer, host) => (timer.type === 'retry' ? retry(state, host) : startOperation(state, host)),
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
  state.operation = { id, key, value, phase: 'query', request: 0, answered: [], stamp: NEVER, text: '', tries: 0 };
  startPhase(state, state.operation, host);
}

/** Sends the request of a phase to all replicas. */
function startPhase(state: RegisterClientState, operation: Operation, host: ClientHost): void {
  state.lastRequest += 1;
  operation.request = state.lastRequest;
  operation.answered = [];
  sendToMissing(state, operation, host);
  state.retryTimer = host.after(state.options.retryMicros, { type: 'retry' });
}

function sendToMissing({ options }: RegisterClientState, operation: Operation, host: ClientHost): void {
  const { request, key, stamp, text } = operation;
  for (let replica = 0; replica < options.replicaCount; replica += 1) {
    if (operation.answered.includes(replica)) continue;
    host.send(
      replica,
      operation.phase === 'query'
        ? { type: 'query', request, key }
        : { type: 'store', request, key, stamp: { ...stamp }, text },
    );
  }
}

function retry(state: RegisterClientState, host: ClientHost): void {
  const { operation, options } = state;
  if (operation === null) return;
  operation.tries += 1;
  if (operation.tries < options.giveUpAfterTries) {
    sendToMissing(state, operation, host);
    state.retryTimer = host.after(options.retryMicros, { type: 'retry' });
    return;
  }
  host.history.unknown(operation.id, 'too few replicas answered');
  state.operation = null;
  think(options, host);
}

function onMessage(
  rules: RegisterRules,
  state: RegisterClientState,
  message: RegisterMessage,
  replica: NodeId,
  host: ClientHost,
): void {
  const { operation, options } = state;
  if (operation === null || message.request !== operation.request || operation.answered.includes(replica)) return;
  const isOfPhase = operation.phase === 'query' ? message.type === 'answer' : message.type === 'stored';
  if (!isOfPhase) return;
  operation.answered.push(replica);
  if (message.type === 'answer') recordAnswer(operation, message);
  if (operation.answered.length < rules.quorumSize(options.replicaCount, options.mostForgetful)) return;
  host.cancelTimer(state.retryTimer);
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
