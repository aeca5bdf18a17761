/**
 * Clients that request operations, one after the other, and record them in the history. They retry when nobody answers,
 * and give up after some attempts. Once the faults have ended, they read back all that they have written.
 */
import type { Specification } from '@barksim/checkers';
import {
  MILLISECOND,
  type ClientMix,
  type Micros,
  type NodeId,
  type RandomStream,
  type TimerId,
  type Typed,
} from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { DURATION, toMicros, type Duration } from '../duration.ts';
import { program, type MessageOf, type Node, type Program } from '../program.ts';

/** The request of an operation, such as `{ type: 'get', id: 7, key: 'x' }`. */
export interface ClientRequest extends Typed {
  /** The same for each attempt, and higher than the ids of the client's earlier operations. */
  readonly id: number;
}

/** Where requests go, and which messages are answers. */
export interface ClientOptions<Request extends ClientRequest, Message extends Typed> {
  /** Returns the node to ask, and the message, which may be the request itself. `attempt` counts from 0. */
  request(request: Request, node: Node<Message>, attempt: number): readonly [to: NodeId, message: Message];
  /** Reads the answers: one function for each type of message that is an answer. */
  readonly answers: {
    readonly [Type in Message['type']]?: (message: MessageOf<Message, Type>) => Answer;
  };
  /** Time to wait for an answer. Default: 50 ms. */
  readonly timeout?: Duration;
  /** Number of attempts before the client gives up. Default: 10. */
  readonly attempts?: number;
}

/** The answer to a request. */
export interface Answer {
  /** The id of the request. Answers to earlier requests are ignored. */
  readonly id: number;
  /** Absent for operations without a result, such as a write. */
  readonly result?: unknown;
  /** `refused`: the operation did not take effect, and never will. `retry`: the client asks again after 1 ms. */
  readonly outcome?: 'ok' | 'refused' | 'retry';
}

/** The requests of a kind of client. */
export interface Workload<Request extends ClientRequest> {
  readonly records: Specification | 'transactions';
  /**
   * Draws the next request. `name` is that of the client. Together with `id`, it makes values unique. Half of the runs
   * have a `mix`.
   */
  draw(random: RandomStream, id: number, name: string, last: LastOperation | null, mix: ClientMix | null): Request;
  /**
   * Returns the reads that show whether the effect of a request is still there, by what they read. Once the faults have
   * ended, the client makes each of them with a new id. Default: none.
   */
  readBack?(request: Request): Readonly<Record<string, Request>>;
}

/** The last operation that was answered. */
export interface LastOperation {
  readonly request: ClientRequest;
  readonly result: unknown;
}

/** The state of a client. */
export interface ClientState {
  /** The operation in progress, or null between operations. */
  current: ClientRequest | null;
  /** Its id in the history. */
  recordId: number;
  attempt: number;
  retryTimer: TimerId;
  lastId: number;
  last: LastOperation | null;
  /** Null in an exhaustive search. */
  readonly run: ClientRun | null;
  /** The results of `readBack` that have no answer yet. Null once all have one. */
  unread: Record<string, ClientRequest> | null;
  /** The name in `unread` of the current operation, or null. */
  reading: string | null;
}

/** The options that a scenario gives to these clients. */
export interface ClientRun {
  readonly mix: ClientMix | null;
  /** Null if faults never end. */
  readonly faultsEndMicros: Micros | null;
}

const OPTIONS = s.object<ClientOptions<any, any>>(
  {
    request: s.callable('a function that returns [node, message]'),
    answers: s.recordOf(s.callable(), 'functions by message type'),
    timeout: DURATION,
    attempts: s.satisfying((attempts) => attempts >= 1, 'a number >= 1'),
  },
  { required: ['request', 'answers'] },
);

const DEFAULT_TIMEOUT: Micros = 50 * MILLISECOND;
const DEFAULT_ATTEMPTS = 10;
/** Probability that a client pauses for a while, in parts per million. */
const PAUSE_PPM = 20_000;
/** The longest usual pause, for each operation of a burst. */
const THINK_MILLIS = 20;

const readyMadeStarts = new WeakSet<object>();

/** Whether `createClient` has made the program, or the one whose `start` it has. */
export function isReadyMadeClient(program: object): boolean {
  return 'start' in program && readyMadeStarts.has(program.start as object);
}

/**
 * Creates clients for operations of your own. `workload` draws the requests.
 *
 * @example
 * import { createClient } from 'barksim';
 * import { keyValue } from 'barksim/protocols';
 *
 * type Get = { type: 'get'; id: number; key: string };
 *
 * const reader = createClient<Get, Get | { type: 'answer'; id: number; result: unknown }>(
 *   { records: keyValue(), draw: (random, id) => ({ type: 'get', id, key: random.pick(['a', 'b']) }) },
 *   { request: (request, node) => [node.find('server'), request], answers: { answer: (message) => message } },
 * );
 */
export function createClient<Request extends ClientRequest, Message extends Typed>(
  workload: Workload<Request>,
  options: ClientOptions<Request, Message>,
): Program<ClientState, Message> {
  s.checkOptions(options, OPTIONS, 'the clients');
  const { request, answers, attempts = DEFAULT_ATTEMPTS } = options;
  const timeoutMicros = toMicros(options.timeout ?? DEFAULT_TIMEOUT, '`timeout` of the clients');

  function ask(state: ClientState, node: Node<Message>): void {
    node.send(...request(state.current as Request, node, state.attempt));
    state.retryTimer = node.after(timeoutMicros, 'retry');
  }

  function askAgain(state: ClientState, node: Node<Message>): void {
    state.attempt += 1;
    if (state.attempt < attempts) ask(state, node);
    else end(state, node, () => node.history.unknown(state.recordId, 'no answer'));
  }

  function end(state: ClientState, node: Node<Message>, record: () => void): void {
    record();
    state.current = null;
    node.after(findUnread(state, node) === null ? drawPause(node.random, state.run?.mix) : MILLISECOND, 'next');
  }

  function drawRequest(state: ClientState, node: Node<Message>): Request {
    const { unread, lastId: id, run } = state;
    state.reading = findUnread(state, node);
    if (state.reading !== null) return { ...(unread![state.reading] as Request), id };
    const request = workload.draw(node.random, id, node.name, state.last, run?.mix ?? null);
    if (hasEnded(run, node)) state.unread = null;
    else if (unread !== null) Object.assign(unread, workload.readBack?.(request));
    return request;
  }

  function receive(state: ClientState, { id, result = null, outcome = 'ok' }: Answer, node: Node<Message>): void {
    if (state.current?.id !== id) return;
    node.cancelTimer(state.retryTimer);
    if (outcome !== 'retry' && state.reading !== null) delete state.unread![state.reading];
    if (outcome === 'retry') {
      // Not at once: each copy of the answer would cause another request.
      state.retryTimer = node.after(MILLISECOND, 'retry');
    } else if (outcome === 'refused') {
      end(state, node, () => node.history.fail(state.recordId, 'refused'));
    } else {
      state.last = { request: state.current, result };
      end(state, node, () => node.history.ok(state.recordId, result));
    }
  }

  function start(node: Node, run: ClientRun | null = null): ClientState {
    node.after(node.random.int(0, THINK_MILLIS) * MILLISECOND, 'next');
    // Ids grow across restarts, because a client completes at most one operation per millisecond.
    const lastId = Math.floor(node.clock.monotonic() / MILLISECOND);
    const unread = (run?.faultsEndMicros ?? null) === null ? null : {};
    return { current: null, recordId: 0, attempt: 0, retryTimer: 0, lastId, last: null, run, unread, reading: null };
  }

  readyMadeStarts.add(start);
  return program<ClientState, Typed>({
    records: workload.records,
    start,
    on: Object.fromEntries(
      Object.entries(answers).map(([type, read]) => [
        type,
        (state: ClientState, message: Typed, _from: NodeId, node: Node) =>
          receive(state, (read as (message: Typed) => Answer)(message), node),
      ]),
    ),
    timers: {
      next(state, node) {
        state.lastId += 1;
        const request = drawRequest(state, node);
        const { type: f, id: _id, ...details } = request;
        state.current = request;
        state.attempt = 0;
        state.recordId = node.history.invoke({ f, ...details });
        ask(state, node);
      },
      retry: askAgain,
    },
  }) as Program<ClientState, Message>;
}

function hasEnded(run: ClientRun | null, { clock }: Node): boolean {
  const endMicros = run?.faultsEndMicros ?? null;
  return endMicros !== null && clock.monotonic() >= endMicros;
}

/** Returns the name of the next read, if the faults have ended and one is left. */
function findUnread({ unread, run }: ClientState, node: Node): string | null {
  return unread !== null && hasEnded(run, node) ? (Object.keys(unread)[0] ?? null) : null;
}

/** The mean number of operations per second does not depend on the length of the bursts. */
function drawPause(random: RandomStream, mix: ClientMix | null | undefined): Micros {
  const burstLength = mix?.burstLength ?? 1;
  if (burstLength > 1 && random.int(1, burstLength) > 1) return MILLISECOND;
  return random.int(1, random.chance(PAUSE_PPM) ? 1_000 : burstLength * THINK_MILLIS) * MILLISECOND;
}
