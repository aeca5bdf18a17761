/**
 * A node program that acts as a Raft cluster's operator. It makes membership changes one at a time, retrying each until
 * it succeeds or times out. Its position in the task list survives restarts.
 *
 * It doesn't send concurrent requests or undo abandoned changes.
 */
import type { Micros, NodeId, TimerId } from '@barksim/authoring';
import type { Host, NodeProgram } from '@barksim/authoring/protocols';
import type { ChangeStep } from '../membership/change.ts';
import type { ChangeReply, LoggedConfiguration, RaftMessage } from '../messages.ts';
import { NOBODY, RAFT_MESSAGE_TYPES } from '../messages.ts';
import { nextStep } from './next-step.ts';
import type { OperatorOptions, OperatorTask } from './operator-options.ts';

const NEXT_TASK_CELL = 'operator/next-task';

/**
 * A deliberately invalid configuration index. The leader rejects a request that carries it, and the rejection tells the
 * operator the current configuration.
 */
const UNKNOWN_BASIS = -1;

export type OperatorTimer = { readonly type: 'begin-task' } | { readonly type: 'ask' };

const BEGIN_TASK: OperatorTimer = { type: 'begin-task' };
const ASK: OperatorTimer = { type: 'ask' };

/** A task's result. An abandoned task may have partly taken effect, or may still do so. */
export interface TaskOutcome {
  readonly task: number;
  readonly outcome: 'done' | 'given-up';
  readonly configuration: LoggedConfiguration | null;
}

export interface OperatorState {
  readonly options: OperatorOptions;
  /** The index of the current or next membership change in `options.tasks`, and its deadline (0 while idle). */
  task: number;
  untilMicros: Micros;
  /** The task's goals, with `'leader'` resolved to a node id. */
  aims: ChangeStep[];
  /** The last request number. It starts at a random value, so that replies from before a restart are ignored. */
  sequence: number;
  /** The configuration that a leader most recently reported. */
  current: LoggedConfiguration | null;
  isCommitted: boolean;
  /** The node to send the next request to. */
  server: NodeId;
  /**
   * The last node chosen in round-robin order. Redirects don't change it, or else two nodes with outdated hints could
   * bounce the operator between them forever.
   */
  turn: NodeId;
  /** Whether a leader has replied to the last request. */
  isAnswered: boolean;
  askTimer: TimerId;
  outcomes: TaskOutcome[];
}

type OperatorHost = Host<RaftMessage, OperatorTimer>;

export type OperatorProgram = NodeProgram<OperatorState, RaftMessage, OperatorTimer, OperatorOptions>;

export const raftOperator: OperatorProgram = {
  kind: 'raft-operator',
  messageTypes: RAFT_MESSAGE_TYPES,
  timerTypes: ['begin-task', 'ask'],
  start,
  onMessage,
  onTimer,
};

function start(host: OperatorHost, options: OperatorOptions): OperatorState {
  const turn = host.random.int(0, options.serverCount - 1);
  const state: OperatorState = {
    options: { ...options },
    task: host.disk.cell<number>(NEXT_TASK_CELL).read() ?? 0,
    untilMicros: 0,
    aims: [],
    sequence: host.random.int(0, 1_000_000) * 1_000,
    current: null,
    isCommitted: false,
    server: turn,
    turn,
    isAnswered: false,
    askTimer: 0,
    outcomes: [],
  };
  awaitTask(state, host);
  return state;
}

function awaitTask(state: OperatorState, host: OperatorHost): void {
  const task = state.options.tasks[state.task];
  if (task !== undefined) host.after(Math.max(0, task.atMicros - host.clock.monotonic()), BEGIN_TASK);
}

function onTimer(state: OperatorState, timer: OperatorTimer, host: OperatorHost): void {
  const task = state.options.tasks[state.task];
  if (task === undefined) return;
  if (timer.type === 'ask') {
    state.askTimer = 0;
    // Try the next server.
    if (!state.isAnswered) {
      state.turn = (state.turn + 1) % state.options.serverCount;
      state.server = state.turn;
    }
  } else {
    state.untilMicros = host.clock.monotonic() + task.patienceMicros;
    state.aims = [];
    state.current = null;
  }
  continueTask(state, task, host);
}

/** Sends the next request, or ends the task. */
function continueTask(state: OperatorState, task: OperatorTask, host: OperatorHost): void {
  if (host.clock.monotonic() >= state.untilMicros) {
    endTask(state, 'given-up', host);
    return;
  }
  const { current } = state;
  let next = current === null ? 'wait' : nextStep(current.configuration, state.aims, task.joint);
  if (next === 'done' && state.isCommitted) {
    endTask(state, 'done', host);
    return;
  }
  if (next === 'done') next = 'wait';
  else if (task.isHasty === true && current !== null) next = { steps: state.aims, joint: task.joint };
  state.sequence += 1;
  state.isAnswered = false;
  host.send(state.server, {
    type: 'change-request',
    sequence: state.sequence,
    basis: next === 'wait' ? UNKNOWN_BASIS : current!.index,
    steps: next === 'wait' ? [] : next.steps,
    joint: next !== 'wait' && next.joint,
    autoLeave: task.autoLeave,
  });
  host.cancelTimer(state.askTimer);
  state.askTimer = host.after(state.options.retryMicros, ASK);
}

function onMessage(state: OperatorState, message: RaftMessage, from: NodeId, host: OperatorHost): void {
  const task = state.options.tasks[state.task];
  if (message.type !== 'change-reply' || task === undefined || message.sequence !== state.sequence) return;
  if (message.outcome === 'not-leader') onNotLeader(state, task, message, from, host);
  else onLeaderReply(state, task, message, from, host);
}

/** Follows a redirect, unless it points back to the sender. */
function onNotLeader(
  state: OperatorState,
  task: OperatorTask,
  reply: ChangeReply,
  from: NodeId,
  host: OperatorHost,
): void {
  if (from !== state.server || reply.leader === NOBODY || reply.leader === from) return;
  state.server = reply.leader;
  continueTask(state, task, host);
}

/** Records the leader's configuration, and takes the next step if it has changed. */
function onLeaderReply(
  state: OperatorState,
  task: OperatorTask,
  reply: ChangeReply,
  from: NodeId,
  host: OperatorHost,
): void {
  state.server = from;
  state.turn = from;
  state.isAnswered = true;
  const isNews =
    state.current === null || reply.current.index !== state.current.index || reply.isCommitted !== state.isCommitted;
  state.current = reply.current;
  state.isCommitted = reply.isCommitted;
  if (state.aims.length === 0) {
    for (const { kind, node } of task.aims) state.aims.push({ kind, node: node === 'leader' ? from : node });
  }
  // If nothing changed, wait for the retry timer.
  if (isNews) continueTask(state, task, host);
}

function endTask(state: OperatorState, outcome: TaskOutcome['outcome'], host: OperatorHost): void {
  host.probe.sometimes(outcome === 'done' ? 'raft/task-done' : 'raft/task-given-up');
  state.outcomes.push({ task: state.task, outcome, configuration: state.current });
  host.cancelTimer(state.askTimer);
  state.askTimer = 0;
  state.untilMicros = 0;
  state.task += 1;
  host.disk.cell<number>(NEXT_TASK_CELL).write(state.task);
  host.disk.sync();
  awaitTask(state, host);
}
