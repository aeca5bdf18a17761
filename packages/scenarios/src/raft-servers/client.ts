/**
 * A client for a state machine replicated with Raft. It runs one operation at a time, tracks the leader, and retries
 * within the same session so that an operation is never applied twice (dissertation 6.3).
 *
 * In the simulator, the client generates its own operations. In a real deployment, the application supplies them.
 */
import {
  MILLISECOND,
  SECOND,
  type Micros,
  type NodeId,
  type OperationId,
  type RandomStream,
  type TimerId,
} from '@barksim/authoring';
import {
  ContractError,
  copyData,
  followFirst,
  followOther,
  type FollowedLeader,
  type Host,
  type NodeProgram,
  type Typed,
} from '@barksim/authoring/protocols';
import { NOBODY, RAFT_MESSAGE_TYPES, type RaftMessage } from '@barksim/barkfs-nodes/raft';
import { describeData } from './difference.ts';
import { isRead, typesOf, type Machine } from './machine.ts';

/** Returns a client's next operation. Combine the client's `name` and the operation's `id` to make unique values. */
export type DrawOperation<Operation> = (
  random: RandomStream,
  id: number,
  name: string,
  last: { readonly request: Operation; readonly result: any } | null,
) => Operation;

/** The state of a `raftServers` client. */
export interface MachineClientState {
  readonly session: number;
  sequence: number;
  /** The operation in progress, or null. */
  current: Typed | null;
  recordId: OperationId;
  giveUpAtMicros: Micros;
  retry: TimerId;
  leader: FollowedLeader;
  /** The last operation that was answered. */
  last: { readonly request: Typed; readonly result: unknown } | null;
}

interface ClientSetup {
  readonly machine: Machine;
  readonly servers: readonly NodeId[];
  /** Generates the next operation. Not set outside the simulator, where the application supplies operations. */
  readonly draw?: (state: MachineClientState, host: ClientHost) => Typed;
}

type ClientTimer = { readonly type: 'next' | 'retry' } | { readonly type: 'call'; readonly operation: Typed };
type ClientHost = Host<RaftMessage, ClientTimer>;
export type MachineClient = NodeProgram<MachineClientState, RaftMessage, ClientTimer, unknown>;

const SESSION_CELL = 'raft/session';
const RETRY_MICROS = 100 * MILLISECOND;
const GIVE_UP_MICROS = 10 * SECOND;

export function makeMachineClient(setup: ClientSetup): MachineClient {
  return {
    kind: 'raft-client',
    messageTypes: RAFT_MESSAGE_TYPES,
    timerTypes: ['next', 'retry', 'call'],
    start: (host) => start(setup, host),
    onMessage: (state, message, from, host) => onMessage(setup, state, message, from, host),
    onTimer(state, timer, host) {
      if (timer.type === 'retry') retry(setup, state, host);
      else begin(setup, state, timer.type === 'call' ? timer.operation : setup.draw!(state, host), host);
    },
  };
}

function start(setup: ClientSetup, host: ClientHost): MachineClientState {
  // Use both the disk and the clock, so that the session id is new even if the disk was lost or the clock is behind.
  const cell = host.disk.cell<number>(SESSION_CELL);
  const session = Math.max(cell.read() ?? 0, host.clock.monotonic()) + 1;
  cell.write(session);
  think(setup, host);
  // Sequence numbers keep increasing across restarts, because a client starts at most one operation per millisecond.
  const sequence = Math.floor(host.clock.monotonic() / MILLISECOND);
  const leader = followFirst(setup.servers);
  return { session, sequence, current: null, recordId: 0, giveUpAtMicros: 0, retry: 0, leader, last: null };
}

function think({ draw }: ClientSetup, host: ClientHost): void {
  if (draw !== undefined) host.after(host.random.int(1, 50) * MILLISECOND, { type: 'next' });
}

function begin(setup: ClientSetup, state: MachineClientState, given: Typed, host: ClientHost): void {
  const operation = copyData(given, 'operation');
  const types = typesOf(setup.machine);
  if (!types.includes(operation?.type))
    throw new ContractError(
      `unknown operation ${describeData(operation)}: \`type\` must be one of ${types.join(', ')}`,
    );
  if ('f' in operation)
    throw new ContractError(
      `the operation '${operation.type}' has a field named \`f\`, but barksim reserves that name. Rename the field`,
    );
  const { type: f, ...fields } = operation;
  state.sequence += 1;
  state.current = operation;
  state.recordId = host.history.invoke({ f, ...fields });
  state.giveUpAtMicros = host.clock.monotonic() + GIVE_UP_MICROS;
  ask(setup, state, host);
}

/** Sends the current request to the presumed leader, once the session id is durable. */
function ask({ machine }: ClientSetup, state: MachineClientState, host: ClientHost): void {
  const { session, sequence, leader } = state;
  const command = copyData(state.current!);
  const type = isRead(machine, command.type) ? 'read-request' : 'client-request';
  host.sendWhenDurable(leader.node, { type, session, sequence, command });
  host.cancelTimer(state.retry);
  state.retry = host.after(RETRY_MICROS, { type: 'retry' });
}

function retry(setup: ClientSetup, state: MachineClientState, host: ClientHost): void {
  if (host.clock.monotonic() >= state.giveUpAtMicros) {
    host.history.unknown(state.recordId, 'no leader has answered');
    return end(setup, state, host);
  }
  followOther(state.leader, setup.servers);
  ask(setup, state, host);
}

function onMessage(
  setup: ClientSetup,
  state: MachineClientState,
  message: RaftMessage,
  from: NodeId,
  host: ClientHost,
): void {
  if (message.type !== 'client-reply' && message.type !== 'not-leader') return;
  if (state.current === null || message.session !== state.session || message.sequence !== state.sequence) return;
  if (message.type === 'client-reply') {
    state.last = { request: state.current, result: message.result };
    state.leader = { node: from, turn: from, isHint: false };
    host.history.ok(state.recordId, message.result);
    end(setup, state, host);
  } else if (from === state.leader.node && message.leader !== NOBODY && !state.leader.isHint) {
    followOther(state.leader, setup.servers, message.leader);
    ask(setup, state, host);
  }
}

function end(setup: ClientSetup, state: MachineClientState, host: ClientHost): void {
  host.cancelTimer(state.retry);
  state.current = null;
  think(setup, host);
}
