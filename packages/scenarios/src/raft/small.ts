/**
 * A small cluster for `barksim explore`: three nodes that elect leaders, and whose leaders commit their first entry. The
 * properties look at states only, because an exhaustive search has no past.
 */
import { defineScenario, group, type NodeView } from '@barksim/authoring';
import {
  DEFAULT_RAFT_OPTIONS,
  ENTRIES_LOG,
  makeRaftProgram,
  type LogEntry,
  type RaftOptions,
  type RaftState,
} from '@barksim/barkfs-nodes/raft';
import { raftNarrator } from './narrator/raft-narrator.ts';
import { raftZoo } from './zoo/index.ts';

type Server = NodeView<RaftState>;

const OPTIONS: RaftOptions = { ...DEFAULT_RAFT_OPTIONS, clusterSize: 3 };

/** Returns what is wrong with the first pair of servers, in both orders, or undefined. */
function findPair(
  servers: readonly Server[],
  problem: (one: Server, other: Server) => string | undefined,
): string | undefined {
  for (const one of servers)
    for (const other of servers) {
      const found = one === other ? undefined : problem(one, other);
      if (found !== undefined) return found;
    }
  return undefined;
}

function isLeader({ state }: Server): boolean {
  return state.role === 'leader';
}

function termAt({ state: { log, baseIndex } }: Server, index: number): number | undefined {
  return log[index - baseIndex - 1]?.term;
}

function findUnsafeCommit(servers: readonly Server[]): string | undefined {
  for (const server of servers) {
    const last = server.state.commitIndex;
    if (last === 0) continue;
    const holders = servers.filter(
      ({ disk }) => (disk.getRecord(ENTRIES_LOG, last) as LogEntry | undefined)?.term === termAt(server, last),
    );
    if (holders.length * 2 <= servers.length)
      return `${server.name} has committed entry ${last}, which is durable on ${holders.length} of ${servers.length} nodes`;
  }
  return undefined;
}

export const raftSmall = defineScenario({
  name: 'raft/small',
  summary: 'three nodes elect leaders, for `barksim explore`',
  nodes: { server: group(makeRaftProgram(), { count: 3, options: OPTIONS, narrator: raftNarrator }) },
  duration: '5s',
  faults: ['crash', 'partition', 'loss', 'slow-link'],
  always: {
    'a term has one leader': ({ server }) =>
      findPair(server, (one, other) =>
        isLeader(one) && isLeader(other) && one.state.currentTerm === other.state.currentTerm
          ? `${one.name} and ${other.name} lead term ${one.state.currentTerm}`
          : undefined,
      ),
    'committed entries are equal': ({ server }) =>
      findPair(server, (one, other) => {
        const last = Math.min(one.state.commitIndex, other.state.commitIndex);
        const terms = [termAt(one, last), termAt(other, last)];
        return last > 0 && terms[0] !== terms[1]
          ? `entry ${last} of ${one.name} has term ${terms[0]}, and that of ${other.name} term ${terms[1]}`
          : undefined;
      }),
    'a leader has all committed entries': ({ server }) =>
      findPair(server, (leader, other) => {
        const last = other.state.commitIndex;
        const isLater = isLeader(leader) && leader.state.currentTerm >= other.state.currentTerm;
        return isLater && last > 0 && termAt(leader, last) !== termAt(other, last)
          ? `${leader.name} leads term ${leader.state.currentTerm} without entry ${last}, which ${other.name} has committed`
          : undefined;
      }),
    'a committed entry is durable on a majority': ({ server }) => findUnsafeCommit(server),
  },
  bugs: raftZoo.map(({ id, summary, programs }) => ({ id, summary, programs: () => ({ server: programs().n }) })),
  explore: {
    timers: 2,
    messages: 8,
    crashes: 1,
    symmetric: ['server'],
    // A leader notes this time, but reads it only with CheckQuorum.
    relevant: { server: (state: RaftState) => ({ ...state, quorumCheckAtMicros: 0 }) },
  },
});
