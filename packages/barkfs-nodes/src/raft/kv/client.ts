/**
 * A client for the replicated key-value store, which runs one operation at a time. It sends the operation to the last
 * known leader, follows redirects, and retries with the same session and sequence number until it gets a reply. The
 * history records all attempts as one operation.
 *
 * Each boot starts a new session. The session number is persisted before the first request, so a restarted client never
 * reuses one. If a crash interrupts an operation, its outcome remains unknown.
 *
 * If the servers limit sessions, the client opens one before its first operation, and opens another when it expires.
 * The pending operation isn't retried in the new session, because it may already have been executed.
 *
 * The client doesn't support concurrent operations, or losing its disk (which would make it reuse session numbers).
 */
import type { Micros, NodeId, OperationId, TimerId } from '@barksim/authoring';
import type { Host, NodeProgram } from '@barksim/authoring/protocols';
import type { ClientReply, NotLeader, RaftMessage, SessionExpired } from '../messages.ts';
import { NOBODY, RAFT_MESSAGE_TYPES } from '../messages.ts';
import type { KeyValueClientOptions } from './client-options.ts';
import type { KeyValueCommand, KeyValueResult } from './operation.ts';

const SESSION_CELL = 'kv/session';

/** Maximum number of redirects to follow per attempt, since two nodes may redirect to each other. */
const MAX_HINTS_PER_TRY = 3;

const MILLION = 1_000_000;

export type KeyValueClientTimer =
  | { readonly type: 'session-durable' }
  | { readonly type: 'next-operation' }
  | { readonly type: 'retry' };

const SESSION_DURABLE: KeyValueClientTimer = { type: 'session-durable' };
const NEXT_OPERATION: KeyValueClientTimer = { type: 'next-operation' };
const RETRY: KeyValueClientTimer = { type: 'retry' };

export interface KeyValueClientState {
  readonly options: KeyValueClientOptions;
  /** The current session, and the number of operations started in it. */
  session: number;
  sequence: number;
  /** Whether the client is opening its session. */
  isOpening: boolean;
  /** The operation in progress (null if idle) and its id in `host.history`. */
  command: KeyValueCommand | null;
  operation: OperationId;
  /** Number of attempts, not counting redirects. */
  tries: number;
  /** Whether the operation is a direct read, which bypasses the log. */
  isDirect: boolean;
  /** Whether the operation may be sent to any server. */
  isForAnyServer: boolean;
  /** The server that the client believes is the leader. */
  server: NodeId;
  /**
   * The last server chosen in round-robin order. Redirects don't change it, or else two servers with outdated hints
   * could bounce the client between them forever.
   */
  turn: NodeId;
  hintsLeft: number;
  retryTimer: TimerId;
  /** The last known value of each key, or null. A `cas` uses it as the expected value. */
  known: (number | null)[];
  /** When the last reply arrived, on the monotonic clock. Initially the boot time. */
  answeredAtMicros: Micros;
}

type ClientHost = Host<RaftMessage, KeyValueClientTimer>;

export type KeyValueClientProgram = NodeProgram<
  KeyValueClientState,
  RaftMessage,
  KeyValueClientTimer,
  KeyValueClientOptions
>;

export const correctClientRules = {
  /** The outcome of an operation that got no reply. It may still be executed, if it is in flight or in a log (§8). */
  outcomeOfGivingUp: (): 'unknown' | 'failed' => 'unknown',

  /** The outcome of an operation whose session expired. It may already have been executed (dissertation 6.3). */
  outcomeOfExpiry: (): 'unknown' | 'failed' => 'unknown',
};

/** The client's protocol decisions, as functions that can be replaced to inject a known bug. */
export type KeyValueClientRules = typeof correctClientRules;

/**
 * Creates a client program that sends random operations to the key-value store and records them in the history.
 *
 * @example
 * import { makeKeyValueClient } from 'barksim/raft';
 *
 * const program = makeKeyValueClient();
 */
export function makeKeyValueClient(rules: KeyValueClientRules = correctClientRules): KeyValueClientProgram {
  return {
    kind: 'kv-client',
    messageTypes: RAFT_MESSAGE_TYPES,
    timerTypes: ['session-durable', 'next-operation', 'retry'],
    start,
    onMessage: (state, message, from, host) => onMessage(rules, state, message, from, host),
    onTimer: (state, timer, host) => onTimer(rules, state, timer, host),
  };
}

function start(host: ClientHost, options: KeyValueClientOptions): KeyValueClientState {
  const session = startSession(host);
  const known: null[] = [];
  for (let key = 0; key < options.keyCount; key += 1) known.push(null);
  const server = host.random.int(0, options.serverCount - 1);
  return {
    options: { ...options },
    session,
    sequence: 0,
    isOpening: false,
    command: null,
    operation: 0,
    tries: 0,
    isDirect: false,
    isForAnyServer: false,
    server,
    turn: server,
    hintsLeft: 0,
    retryTimer: 0,
    known,
    answeredAtMicros: host.clock.monotonic(),
  };
}

/** Increments the persistent session number. The session starts once the number is durable. */
function startSession(host: ClientHost): number {
  const cell = host.disk.cell<number>(SESSION_CELL);
  const session = (cell.read() ?? 0) + 1;
  cell.write(session);
  host.whenDurable(SESSION_DURABLE);
  return session;
}

function onTimer(
  rules: KeyValueClientRules,
  state: KeyValueClientState,
  timer: KeyValueClientTimer,
  host: ClientHost,
): void {
  switch (timer.type) {
    case 'session-durable':
      return state.options.opensSessions ? openSession(state, host) : think(state, host);
    case 'next-operation':
      return begin(state, host);
    case 'retry':
      return retry(rules, state, host);
  }
}

function think(state: KeyValueClientState, host: ClientHost): void {
  host.after(host.random.int(state.options.thinkMinMicros, state.options.thinkMaxMicros), NEXT_OPERATION);
}

function openSession(state: KeyValueClientState, host: ClientHost): void {
  state.isOpening = true;
  state.isDirect = false;
  state.isForAnyServer = false;
  sendFirst(state, host);
}

function begin(state: KeyValueClientState, host: ClientHost): void {
  const { transferPpm, transfersUntilMicros = Infinity } = state.options;
  const mayTransfer = transferPpm > 0 && host.clock.monotonic() < transfersUntilMicros;
  if (mayTransfer && host.random.chance(transferPpm)) requestTransfer(state, host);
  state.sequence += 1;
  const command = chooseCommand(state, host);
  state.command = command;
  state.operation = host.history.invoke(command);
  chooseRoute(state, command, host);
  sendFirst(state, host);
}

function sendFirst(state: KeyValueClientState, host: ClientHost): void {
  state.tries = 1;
  state.hintsLeft = MAX_HINTS_PER_TRY;
  send(state, host);
  state.retryTimer = host.after(drawRetryDelay(state, host), RETRY);
}

function requestTransfer(state: KeyValueClientState, host: ClientHost): void {
  const target = host.random.int(0, state.options.serverCount - 1);
  host.send(state.server, { type: 'transfer-leadership', target });
}

/** Decides whether a `get` bypasses the log, and if so, whether it goes to a random server. */
function chooseRoute(state: KeyValueClientState, command: KeyValueCommand, host: ClientHost): void {
  const { directReadPpm, anyServerPpm } = state.options;
  state.isDirect = command.f === 'get' && directReadPpm > 0 && host.random.chance(directReadPpm);
  state.isForAnyServer = state.isDirect && host.random.chance(anyServerPpm);
}

function chooseCommand(state: KeyValueClientState, host: ClientHost): KeyValueCommand {
  const { session, sequence, options } = state;
  const key = host.random.int(0, options.keyCount - 1);
  const share = host.random.int(0, MILLION - 1);
  if (share < options.putPpm) return { f: 'put', key, value: uniqueValue(state), session, sequence };
  if (share < options.putPpm + options.casPpm) {
    return { f: 'cas', key, expected: state.known[key]!, value: uniqueValue(state), session, sequence };
  }
  return { f: 'get', key, session, sequence };
}

/** Returns a unique value whose decimal digits are the session, a six-digit sequence number, and the client slot. */
function uniqueValue(state: KeyValueClientState): number {
  return (state.session * MILLION + state.sequence) * 10 + state.options.slot;
}

function drawRetryDelay(state: KeyValueClientState, host: ClientHost): Micros {
  return host.random.int(state.options.retryMinMicros, state.options.retryMaxMicros);
}

/** Sends the operation in progress, or the request to open a session (sequence 0, no command). */
function send(state: KeyValueClientState, host: ClientHost): void {
  const { session, sequence, command } = state;
  const to = state.isForAnyServer ? host.random.int(0, state.options.serverCount - 1) : state.server;
  host.send(to, { type: state.isDirect ? 'read-request' : 'client-request', session, sequence, command });
}

/** Sends the operation to the next server, or gives up. */
function retry(rules: KeyValueClientRules, state: KeyValueClientState, host: ClientHost): void {
  state.retryTimer = 0;
  if (state.command === null && !state.isOpening) return;
  if (!state.isOpening && state.tries === state.options.giveUpAfterTries) {
    giveUp(rules, state, host);
    return;
  }
  state.tries += 1;
  state.isForAnyServer = false;
  state.turn = (state.turn + 1) % state.options.serverCount;
  state.server = state.turn;
  state.hintsLeft = MAX_HINTS_PER_TRY;
  send(state, host);
  state.retryTimer = host.after(drawRetryDelay(state, host), RETRY);
}

function giveUp(rules: KeyValueClientRules, state: KeyValueClientState, host: ClientHost): void {
  if (rules.outcomeOfGivingUp() === 'failed') host.history.fail(state.operation, 'no leader answered');
  else host.history.unknown(state.operation, 'no leader answered');
  state.command = null;
  state.operation = 0;
  think(state, host);
}

function onMessage(
  rules: KeyValueClientRules,
  state: KeyValueClientState,
  message: RaftMessage,
  from: NodeId,
  host: ClientHost,
): void {
  if (message.type === 'client-reply') onReply(state, message, from, host);
  else if (message.type === 'not-leader') onNotLeader(state, message, from, host);
  else if (message.type === 'session-expired') onSessionExpired(rules, state, message, host);
}

/** Whether a message is a reply to the current request. Replies may be late or duplicated. */
function isAwaited(state: KeyValueClientState, message: ClientReply | NotLeader | SessionExpired): boolean {
  return (
    (state.command !== null || state.isOpening) &&
    message.session === state.session &&
    message.sequence === state.sequence
  );
}

function onReply(state: KeyValueClientState, reply: ClientReply, from: NodeId, host: ClientHost): void {
  // A reply counts as progress even if the client has given up, because a busy cluster may never reply in time.
  if (state.options.giveUpAfterTries > 0 && reply.sequence < state.sequence)
    state.answeredAtMicros = host.clock.monotonic();
  if (!isAwaited(state, reply)) return;
  const { command } = state;
  if (command !== null) {
    host.history.ok(state.operation, reply.result);
    recordValue(state, command, reply.result as KeyValueResult);
  }
  finishRequest(state, host);
  if (!state.isForAnyServer) {
    state.server = from;
    state.turn = from;
  }
  think(state, host);
}

function finishRequest(state: KeyValueClientState, host: ClientHost): void {
  host.cancelTimer(state.retryTimer);
  state.retryTimer = 0;
  state.isOpening = false;
  state.command = null;
  state.operation = 0;
  state.answeredAtMicros = host.clock.monotonic();
}

/** Abandons the pending operation and starts a new session. */
function onSessionExpired(
  rules: KeyValueClientRules,
  state: KeyValueClientState,
  message: SessionExpired,
  host: ClientHost,
): void {
  if (!isAwaited(state, message)) return;
  host.probe.sometimes('raft/client-told-of-expiry');
  if (state.command !== null) {
    if (rules.outcomeOfExpiry() === 'failed') host.history.fail(state.operation, 'the session has ended');
    else host.history.unknown(state.operation, 'the session has ended');
  }
  finishRequest(state, host);
  state.session = startSession(host);
  state.sequence = 0;
}

/** Remembers the key's value, so that later `cas` operations can succeed. */
function recordValue(state: KeyValueClientState, command: KeyValueCommand, result: KeyValueResult): void {
  if (command.f === 'get') state.known[command.key] = result as number | null;
  else if (command.f === 'put' || result === true) state.known[command.key] = command.value;
}

/** Follows a redirect, up to the limit. A read that went to a random server is resent to the known leader instead. */
function onNotLeader(state: KeyValueClientState, message: NotLeader, from: NodeId, host: ClientHost): void {
  if (!isAwaited(state, message)) return;
  if (state.isForAnyServer) {
    state.isForAnyServer = false;
    send(state, host);
    return;
  }
  if (from !== state.server) return;
  if (state.hintsLeft === 0 || (message.leader === NOBODY && !state.options.asksOn)) return;
  state.hintsLeft -= 1;
  if (message.leader === NOBODY) state.turn = (state.turn + 1) % state.options.serverCount;
  state.server = message.leader === NOBODY ? state.turn : message.leader;
  send(state, host);
}
