/** Replicates a state machine with the built-in Raft. Provides servers and clients for scenarios and real hosts. */
import type { Check, NodeId } from '@barksim/authoring';
import {
  checkOverrides,
  ContractError,
  schema as s,
  STATE_MACHINE,
  type AnyProgram,
  type NodeProgram,
  type PlacedProgram,
  type Specification,
  type Typed,
} from '@barksim/authoring/protocols';
import {
  DEFAULT_RAFT_OPTIONS,
  makeRaftProgram,
  RAFT_MESSAGE_TYPES,
  type RaftOptions,
  type RaftState,
} from '@barksim/barkfs-nodes/raft';
import { executeChecked } from './checked-execution.ts';
import { makeMachineClient, type DrawOperation, type MachineClient } from './client.ts';
import { checkMachine, execute, replicated, type Execute, type Machine } from './machine.ts';
import { machineKit, machineNarrator } from './machine-kit.ts';
import { modelOf } from './model.ts';
import { replicasAgree } from './replicas-agree.ts';

/** The Raft options that `raftServers` lets users set. */
const RAFT_OPTION_NAMES = [
  'electionTimeoutMinMicros',
  'electionTimeoutMaxMicros',
  'heartbeatMicros',
  'maxEntriesPerMessage',
  'maxInflightMessages',
  'snapshotAfterEntries',
  'trailingEntries',
  'snapshotChunkBytes',
] as const;

/** Options for `raftServers`. The Raft options apply both in the simulator and on real hosts. */
export interface RaftServersOptions extends Partial<Pick<RaftOptions, (typeof RAFT_OPTION_NAMES)[number]>> {
  /** The servers' key in the scenario's `nodes`. Default: `server`. */
  readonly group?: string;
}

/** The program for a group of servers. Each server keeps your machine's state in `state.machine`. */
export interface RaftServers<State, Operation extends Typed> extends PlacedProgram {
  createProgram(...args: Parameters<PlacedProgram['createProgram']>): NodeProgram<RaftState<State>, any, any, unknown>;
  /** Add this to `checks` to verify Raft's invariants, target leaders with faults, and get reports in Raft's terms. */
  readonly kit: Check;
  /** Returns a client program that sends operations from `draw`. Use `linearizable()` to check their results. */
  clients(draw: DrawOperation<Operation>): RaftClients;
  /** Returns options for `formatNode` and `startNode`. The servers are the first `count` nodes in the cluster file. */
  realServer(count: number): {
    readonly program: NodeProgram<RaftState<State>, any, any, unknown>;
    readonly options: null;
  };
  /** Returns options for `startClient`. */
  realClient(count: number): { readonly program: MachineClient; readonly options: null };
}

/** The program for a group of clients. */
export interface RaftClients extends PlacedProgram {
  createProgram(...args: Parameters<PlacedProgram['createProgram']>): MachineClient;
  /** The model that `linearizable()` checks these clients against, derived from your state machine. */
  readonly records: Specification;
}

/** Defaults that let Raft tolerate partial partitions and disks that reorder writes. */
const SAFE_DEFAULTS = { ...DEFAULT_RAFT_OPTIONS, preVote: true, checkQuorum: true, awaitsDurableSnapshots: true };

/**
 * Returns servers that replicate your state machine with the built-in Raft. Retries are deduplicated and snapshots are
 * taken for you. In the simulator, the run fails if the machine is nondeterministic, throws, or changes its state
 * during a read.
 *
 * @example
 * import { defineScenario, linearizable, progress } from 'barksim';
 * import { raftServers } from 'barksim/raft';
 *
 * const servers = raftServers({
 *   initial: { count: 0 },
 *   apply: { add: (state, { amount }) => (state.count += amount) },
 *   read: { get: (state) => state.count },
 * });
 * const clients = servers.clients((random) => random.pick([{ type: 'add', amount: 2 }, { type: 'get' }]));
 *
 * export default defineScenario({
 *   name: 'counter',
 *   nodes: { server: [3, servers], client: [2, clients] },
 *   checks: [servers.kit, linearizable(), progress()],
 * });
 */
export function raftServers<State extends object, Operation extends Typed = any>(
  machine: Machine<State, Operation>,
  { group = 'server', ...given }: RaftServersOptions = {},
): RaftServers<State, Operation> {
  checkMachine(machine);
  checkOverrides({ group, ...given }, { group: 'server', ...pickOptions({}) }, 'raftServers()');
  const options = { ...SAFE_DEFAULTS, ...pickOptions(given) };
  const serverProgram = (ids: readonly NodeId[], run: Execute): AnyProgram => {
    const program = makeRaftProgram(undefined, { machine: replicated(machine, run) });
    const placed = { ...options, firstNode: ids[0] ?? 0, clusterSize: (ids.at(-1) ?? -1) + 1 };
    return { ...program, start: (host) => program.start(host, placed) };
  };
  const misplaced = (problem: string): ContractError =>
    new ContractError(
      `${problem}. Name the server group '${group}', or pass its name with raftServers(machine, { group })`,
    );
  const placement = { nodeKind: STATE_MACHINE, messageTypes: RAFT_MESSAGE_TYPES };
  return {
    ...placement,
    checks: [replicasAgree(group)],
    narrator: machineNarrator,
    kit: machineKit(group, options.electionTimeoutMinMicros),
    createProgram(name, { groups }) {
      if (name !== group) throw misplaced(`found Raft servers in the group '${name}'`);
      return serverProgram(groups[group]!, executeChecked);
    },
    clients(draw) {
      s.checkValue(draw, s.callable("a function such as (random) => ({ type: 'add' })"), 'the argument to clients()');
      return {
        ...placement,
        records: modelOf(machine),
        createProgram(name, { groups, names }) {
          if (groups[group] === undefined) throw misplaced(`the clients in '${name}' can't find their servers`);
          return makeMachineClient({
            machine,
            servers: groups[group],
            draw: ({ sequence, last }, { random, id }) => draw(random, sequence + 1, names[id]!, last as never),
          });
        },
      };
    },
    realServer: (count) => ({ program: serverProgram(firstIds(count), execute), options: null }),
    realClient: (count) => ({ program: makeMachineClient({ machine, servers: firstIds(count) }), options: null }),
  };
}

/** Returns the Raft options that users can set, with defaults filled in. */
function pickOptions(given: RaftServersOptions): Partial<RaftOptions> {
  return Object.fromEntries(RAFT_OPTION_NAMES.map((name) => [name, given[name] ?? SAFE_DEFAULTS[name]]));
}

function firstIds(count: number): NodeId[] {
  s.checkValue(count, s.integer(1), 'the number of servers');
  return Array.from({ length: count }, (_, id) => id);
}
