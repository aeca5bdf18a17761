/**
 * The tester is a key-value client that executes a lab test's script.
 *
 * - `agree` sends a command and retries until it receives the reply, like `one` in the lab.
 * - `start` sends commands without waiting for replies, like `Start` in the lab.
 * - `remember-leader` stores the current leader, so that later faults can target it.
 *
 * The tester never crashes, so it has no durable state.
 */
import { NOBODY, RAFT_MESSAGE_TYPES, type KeyValueCommand, type RaftMessage } from '@barksim/barkfs-nodes/raft';
import type { Micros, NodeId, OperationId, TimerId } from '@barksim/authoring';
import type { Host, NodeProgram } from '@barksim/authoring/protocols';

export type TesterStep =
  | { readonly do: 'agree'; readonly atMicros: Micros }
  /**
   * Sends `count` commands without retrying. `to` is the last known leader, every server, or the Nth remembered leader
   * (starting at 1). The history records the outcomes as unknown.
   */
  | {
      readonly do: 'start';
      readonly atMicros: Micros;
      readonly count: number;
      readonly to: 'leader' | 'everyone' | number;
    }
  | { readonly do: 'remember-leader'; readonly atMicros: Micros };

export interface TesterOptions {
  /** The servers are the nodes 0 to `serverCount - 1`. */
  readonly serverCount: number;
  /** Last digit of every written value. It is different for each client. */
  readonly slot: number;
  readonly keyCount: number;
  /** How long to wait for a reply before trying the next server. */
  readonly retryMicros: Micros;
  /** Sorted by time. */
  readonly steps: readonly TesterStep[];
}

export interface TesterState {
  readonly options: TesterOptions;
  stepsDone: number;
  sequence: number;
  /** The command in progress, or null. */
  command: KeyValueCommand | null;
  operation: OperationId;
  /** Sequence number of the last command with a reply. */
  answeredSequence: number;
  /** The server that the tester believes is the leader. */
  server: NodeId;
  /** The leaders saved by `remember-leader` steps. */
  leaders: NodeId[];
  /** Server for the next retry. Retries ignore hints, because two servers may name each other as leader. */
  next: NodeId;
  /** Number of hints to follow before the next retry. */
  hintsLeft: number;
  retryTimer: TimerId;
}

type TesterTimer = { readonly type: 'step' } | { readonly type: 'retry' };
type TesterHost = Host<RaftMessage, TesterTimer>;

const STEP: TesterTimer = { type: 'step' };
const RETRY: TesterTimer = { type: 'retry' };
const SESSION = 1;
const MAX_HINTS_PER_TRY = 3;

export const tester: NodeProgram<TesterState, RaftMessage, TesterTimer, TesterOptions> = {
  kind: 'tester',
  messageTypes: RAFT_MESSAGE_TYPES,
  timerTypes: ['step', 'retry'],
  start,
  onMessage,
  onTimer: (state, timer, host) => (timer.type === 'step' ? doStep(state, host) : retry(state, host)),
};

function start(host: TesterHost, options: TesterOptions): TesterState {
  const state: TesterState = {
    options: { ...options },
    stepsDone: 0,
    sequence: 0,
    command: null,
    operation: 0,
    answeredSequence: 0,
    server: host.random.int(0, options.serverCount - 1),
    leaders: [],
    next: 0,
    hintsLeft: 0,
    retryTimer: 0,
  };
  awaitNextStep(state, host);
  return state;
}

function awaitNextStep(state: TesterState, host: TesterHost): void {
  const next = state.options.steps[state.stepsDone];
  if (next !== undefined) host.after(Math.max(0, next.atMicros - host.clock.monotonic()), STEP);
}

function doStep(state: TesterState, host: TesterHost): void {
  const step = state.options.steps[state.stepsDone]!;
  state.stepsDone += 1;
  if (step.do === 'agree') agree(state, host);
  else if (step.do === 'remember-leader') state.leaders.push(state.server);
  else for (let i = 0; i < step.count; i += 1) submit(state, step.to, host);
  awaitNextStep(state, host);
}

/** Sends a new command with retries, abandoning the previous one if it is still in progress. */
function agree(state: TesterState, host: TesterHost): void {
  if (state.command !== null) {
    host.history.unknown(state.operation, 'no reply before the next step');
    host.cancelTimer(state.retryTimer);
  }
  const command = nextCommand(state);
  state.command = command;
  state.operation = host.history.invoke(command);
  state.hintsLeft = MAX_HINTS_PER_TRY;
  send(command, state.server, host);
  state.retryTimer = host.after(state.options.retryMicros, RETRY);
}

function submit(state: TesterState, to: 'leader' | 'everyone' | number, host: TesterHost): void {
  const command = nextCommand(state);
  host.history.unknown(host.history.invoke(command), 'sent without waiting for a reply');
  if (to === 'everyone')
    for (let server = 0; server < state.options.serverCount; server += 1) send(command, server, host);
  else send(command, to === 'leader' ? state.server : (state.leaders[to - 1] ?? state.server), host);
}

/** Returns a command that writes a value that no other client writes. */
function nextCommand(state: TesterState): KeyValueCommand {
  state.sequence += 1;
  const { sequence, options } = state;
  return {
    f: 'put',
    key: sequence % options.keyCount,
    value: sequence * 10 + options.slot,
    session: SESSION,
    sequence,
  };
}

function send(command: KeyValueCommand, to: NodeId, host: TesterHost): void {
  host.send(to, { type: 'client-request', session: SESSION, sequence: command.sequence, command });
}

function retry(state: TesterState, host: TesterHost): void {
  if (state.command === null) return;
  state.server = state.next;
  state.next = (state.next + 1) % state.options.serverCount;
  state.hintsLeft = MAX_HINTS_PER_TRY;
  send(state.command, state.server, host);
  state.retryTimer = host.after(state.options.retryMicros, RETRY);
}

function onMessage(state: TesterState, message: RaftMessage, from: NodeId, host: TesterHost): void {
  const { command } = state;
  if (command === null) return;
  if (message.type === 'client-reply' && message.sequence === command.sequence) {
    host.history.ok(state.operation, message.result);
    host.cancelTimer(state.retryTimer);
    state.command = null;
    state.answeredSequence = command.sequence;
    state.server = from;
  } else if (message.type === 'not-leader' && message.sequence === command.sequence) {
    // Follow a limited number of hints, and only from the most recently contacted server.
    if (from !== state.server || message.leader === NOBODY || state.hintsLeft === 0) return;
    state.hintsLeft -= 1;
    state.server = message.leader;
    send(command, message.leader, host);
  }
}
