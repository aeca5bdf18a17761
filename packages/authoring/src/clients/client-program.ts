/**
 * A client that performs one operation at a time and records it in the history. It retries on timeout, up to a limit.
 * Once the faults have ended, it reads back everything it wrote.
 */
import type { Specification } from '@barksim/checkers';
import {
  ContractError,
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

/** A client's request, such as `{ type: 'get', id: 7, key: 'x' }`. */
export interface ClientRequest extends Typed {
  /** Increases with each of the client's operations. Retries reuse the same id. */
  readonly id: number;
}

/** Tells a client how to send requests and how to interpret replies. */
export interface ClientOptions<Request extends ClientRequest, Message extends Typed> {
  /** Returns the destination and the message to send, which may be the request itself. `attempt` starts at 0. */
  request(request: Request, node: Node<Message>, attempt: number): readonly [to: NodeId, message: Message];
  /** A function for each type of reply message, which converts the message to an `Answer`. */
  readonly answers: {
    readonly [Type in Message['type']]?: (message: MessageOf<Message, Type>) => Answer;
  };
  /** How long to wait for a reply before retrying. Default: 50 ms. */
  readonly timeout?: Duration;
  /** Number of attempts before the client gives up. Default: 10. */
  readonly attempts?: number;
}

/** The reply to a request. */
export interface Answer {
  /** The request's id. Replies to earlier requests are ignored. */
  readonly id: number;
  /** The operation's result. Omit it for operations that return nothing, such as writes. */
  readonly result?: unknown;
  /** `refused` means that the operation didn't take effect and never will. With `retry`, the client retries in 1 ms. */
  readonly outcome?: 'ok' | 'refused' | 'retry';
}

/** Generates the requests for one kind of client. */
export interface Workload<Request extends ClientRequest> {
  readonly records: Specification | 'transactions';
  /**
   * Generates the next request. Combine the client's `name` with `id` to create unique values. `mix` is the run's
   * operation mix, or null if the run doesn't have one.
   */
  draw(random: RandomStream, id: number, name: string, last: LastOperation | null, mix: ClientMix | null): Request;
  /**
   * Returns read requests that detect whether this request's write was lost, keyed by the item to read. Once the faults
   * have ended, the client sends each read with a new id. Default: no reads.
   */
  readBack?(request: Request): Readonly<Record<string, Request>>;
}

/** A client's most recent successful operation. */
export interface LastOperation {
  readonly request: ClientRequest;
  readonly result: unknown;
}

/** The state of a client made by `createClient`. */
export interface ClientState {
  /** The operation in progress, or null between operations. */
  current: ClientRequest | null;
  /** The current operation's id in the history. */
  recordId: number;
  attempt: number;
  retryTimer: TimerId;
  lastId: number;
  last: LastOperation | null;
  /** The client's options for this run. Null in an exhaustive search. */
  readonly run: ClientRun | null;
  /** The reads that the client still has to send to verify its writes after the faults. Null once all are done. */
  unread: Record<string, ClientRequest> | null;
  /** The current operation's key in `unread`, or null if it is an ordinary operation. */
  reading: string | null;
}

/** The per-run options that a scenario passes to ready-made clients. */
export interface ClientRun {
  readonly mix: ClientMix | null;
  /** The time by which all faults have ended, or null if they never end. */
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

const OUTCOMES: readonly Answer['outcome'][] = ['ok', 'refused', 'retry'];
const OUTCOME_HINT = "'ok', 'refused' if the operation didn't take effect and never will, or 'retry'";

const DEFAULT_TIMEOUT: Micros = 50 * MILLISECOND;
const DEFAULT_ATTEMPTS = 10;
/** Probability that a client takes a long pause (up to a second), in parts per million. */
const PAUSE_PPM = 20_000;
/**
 * The usual maximum delay between operations. If a client sends operations in bursts, the maximum delay between bursts
 * is this value times the mean number of operations per burst.
 */
const THINK_MILLIS = 20;

const readyMadeStarts = new WeakSet<object>();

/** Whether the program came from `createClient`, or reuses the `start` function of one that did. */
export function isReadyMadeClient(program: object): boolean {
  return 'start' in program && readyMadeStarts.has(program.start as object);
}

/**
 * Creates a client program for custom operations. `workload` generates the requests.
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
  const timeoutMicros = toMicros(options.timeout ?? DEFAULT_TIMEOUT, "the clients' `timeout`");

  function sendAttempt(state: ClientState, node: Node<Message>): void {
    const pair = request(state.current as Request, node, state.attempt);
    if (pair?.length !== 2) refuseResult('request', "didn't return a pair: expected [node, message]");
    if (typeof pair[0] !== 'number') checkDestination(pair[0]);
    node.send(...pair);
    state.retryTimer = node.after(timeoutMicros, 'retry');
  }

  function retry(state: ClientState, node: Node<Message>): void {
    state.attempt += 1;
    if (state.attempt < attempts) sendAttempt(state, node);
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
    if (haveFaultsEnded(run, node)) state.unread = null;
    else if (unread !== null) Object.assign(unread, workload.readBack?.(request));
    return request;
  }

  function receive(state: ClientState, type: string, answer: Answer, node: Node<Message>): void {
    if (typeof answer !== 'object' || answer === null)
      refuseResult(`answers.${type}`, "didn't return an object: expected { id, result }");
    const { id, result = null, outcome = 'ok' } = answer;
    if (id === undefined)
      refuseResult(`answers.${type}`, "returned no `id`: include the request's `id` in the reply, and return it");
    if (!OUTCOMES.includes(outcome))
      refuseResult(`answers.${type}`, `returned the outcome ${JSON.stringify(outcome)}: expected ${OUTCOME_HINT}`);
    if (state.current === null) return;
    if (typeof id !== typeof state.current.id) noteIdType(node, typeof id, typeof state.current.id);
    if (state.current.id !== id) return;
    node.cancelTimer(state.retryTimer);
    if (outcome !== 'retry' && state.reading !== null) {
      delete state.unread![state.reading];
      // A refused read is repeated after the others.
      if (outcome === 'refused') state.unread![state.reading] = { ...state.current };
    }
    if (outcome === 'retry') {
      // Don't retry immediately, or each duplicate of the reply would trigger another request.
      state.retryTimer = node.after(MILLISECOND, 'retry');
    } else if (outcome === 'refused') {
      end(state, node, () => node.history.fail(state.recordId, 'refused'));
    } else {
      // This is valid, but may explain a failure. A write's reply often echoes the request's `value`.
      const ignoresValue = 'value' in answer && !('result' in answer) && !('value' in state.current);
      if (ignoresValue)
        node.probe.note(() => `records null, because \`answers.${type}\` returned \`value\` but no \`result\``);
      state.last = { request: state.current, result };
      end(state, node, () => node.history.ok(state.recordId, result));
    }
  }

  function start(node: Node, run: ClientRun | null = null): ClientState {
    node.after(node.random.int(0, THINK_MILLIS) * MILLISECOND, 'next');
    // Ids keep increasing across restarts, because a client completes at most one operation per millisecond.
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
          receive(state, type, (read as (message: Typed) => Answer)(message), node),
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
        sendAttempt(state, node);
      },
      retry,
    },
  }) as Program<ClientState, Message>;
}

/** Throws unless a destination that isn't a node id is a list, which `node.send` also accepts. */
function checkDestination(to: unknown): void {
  if (typeof to === 'object' && to !== null && Symbol.iterator in to) return;
  refuseResult('request', `returned ${JSON.stringify(to)} as the destination: expected a node id, from node.find()`);
}

/** Explains why a reply can't match any request. It isn't an error, because a client may ignore replies on purpose. */
function noteIdType({ probe }: Node, seen: string, expected: string): void {
  probe.note(() => `ignores a reply, because its \`id\` has type ${seen} instead of ${expected}`);
}

function refuseResult(option: string, problem: string): never {
  const error = new ContractError(`the clients' \`${option}\` ${problem}`);
  // The user's function has returned, so the stack would point at barksim.
  throw Object.assign(error, { stack: String(error) });
}

function haveFaultsEnded(run: ClientRun | null, { clock }: Node): boolean {
  const endMicros = run?.faultsEndMicros ?? null;
  return endMicros !== null && clock.monotonic() >= endMicros;
}

/** Returns the next key to verify from `unread`, or null if the faults haven't ended or nothing is left to read. */
function findUnread({ unread, run }: ClientState, node: Node): string | null {
  return unread !== null && haveFaultsEnded(run, node) ? (Object.keys(unread)[0] ?? null) : null;
}

/** Draws the delay before the next operation. Longer bursts get longer pauses, to keep the average rate similar. */
function drawPause(random: RandomStream, mix: ClientMix | null | undefined): Micros {
  const burstLength = mix?.burstLength ?? 1;
  if (burstLength > 1 && random.int(1, burstLength) > 1) return MILLISECOND;
  return random.int(1, random.chance(PAUSE_PPM) ? 1_000 : burstLength * THINK_MILLIS) * MILLISECOND;
}
