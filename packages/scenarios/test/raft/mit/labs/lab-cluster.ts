/** The Raft cluster for lab tests, with the tester as an extra client. */
import { group, MILLISECOND, observer, type NodeId, type NodeView } from '@barksim/authoring';
import type { Groups, FaultOptions } from '@barksim/authoring/protocols';
import type { RaftState } from '@barksim/barkfs-nodes/raft';
import type { ClusterOptions } from '../../../../src/cluster-options.ts';
import { observeExtensions, raftNodes, serverKit } from '../../../../src/raft/cluster.ts';
import { raftDeadlines } from '../../../../src/raft/deadlines.ts';
import { deadlineOf } from './demands.ts';
import { LabObserver } from './lab-observer.ts';
import type { LabSettings } from './lab-settings.ts';
import { tester, type TesterState } from './tester.ts';

type Role = NonNullable<FaultOptions['roles']>[string];

const MAX_REMEMBERED = 10;

/** Returns the base options for `defineScenario`. */
export function labCluster(serverCount: number): ClusterOptions<LabSettings> {
  return {
    nodes: (settings) => ({ ...raftNodes(settings), tester: testerGroup(settings) }),
    network: withOrderedCommands,
    disk: (settings) => settings.disk,
    faults: { until: (settings) => settings.quietFromMicros, roles: labRoles(serverCount) },
    checks: (settings) => [
      serverKit,
      observer(observeExtensions(1)),
      observer((view, report) => new LabObserver(view, report, settings)),
      ...raftDeadlines(settings),
      ...settings.demands.map((demand) => deadlineOf(demand, serverCount, testerIdOf(settings))),
    ],
  };
}

function testerGroup({ raft, clientCount, client, steps }: LabSettings): Groups[string] {
  const retryMicros = 150 * MILLISECOND;
  const options = { serverCount: raft.clusterSize, slot: clientCount, keyCount: client.keyCount, retryMicros, steps };
  return group(tester, { names: ['tester'], options });
}

/** Returns the tester's node id. Lab tests have no operators, so it comes right after the clients. */
function testerIdOf({ raft, clientCount }: LabSettings): NodeId {
  return raft.clusterSize + clientCount;
}

/** Makes the tester's links deliver in order, because the original lab calls servers directly. */
function withOrderedCommands(settings: LabSettings): LabSettings['network'] {
  const { defaults, links = [] } = settings.network;
  const from = testerIdOf(settings);
  const ordered = Array.from({ length: settings.raft.clusterSize }, (_, to) => ({ from, to, options: { fifo: true } }));
  return { defaults, links: [...links, ...ordered] };
}

/**
 * Returns the roles that a lab test's faults can target:
 *
 * - `leader+1`: the server after the leader, wrapping around at the end.
 * - `remembered-1`: the first leader that the tester remembered. `remembered-1+1` is the server after it.
 */
function labRoles(serverCount: number): Record<string, Role> {
  const roles: Record<string, Role> = {};
  function add(name: string, find: (...moment: Parameters<Role>) => NodeId | undefined): void {
    for (let steps = 0; steps < serverCount; steps += 1) {
      roles[steps === 0 ? name : `${name}+${steps}`] = (nodes, run) => {
        const node = find(nodes, run);
        return node === undefined ? undefined : (node + steps) % serverCount;
      };
    }
  }
  add('leader', ({ n }) => findLeader(n));
  for (let number = 1; number <= MAX_REMEMBERED; number += 1)
    add(`remembered-${number}`, (nodes) => (nodes.tester[0].state as TesterState).leaders[number - 1]);
  return roles;
}

/** Returns the running leader of the latest term. */
function findLeader(servers: readonly NodeView<RaftState>[]): NodeId | undefined {
  const leaders = servers.filter(({ isUp, state }) => isUp && state?.role === 'leader');
  return leaders.toSorted((one, other) => other.state.currentTerm - one.state.currentTerm)[0]?.id;
}
