/** The cluster of a lab test: a Raft cluster with a tester as an additional client. */
import { group, MILLISECOND, type NodeId, type NodeView, type ScenarioOptions } from '@barksim/authoring';
import type { Role } from '@barksim/authoring/faults';
import type { Groups } from '@barksim/authoring/nodes';
import { observeExtensions, raftNodes, serverKit } from '../../../../src/raft/cluster.ts';
import { raftDeadlines } from '../../../../src/raft/deadlines.ts';
import { deadlineOf } from './demands.ts';
import { LabObserver } from './lab-observer.ts';
import type { LabSettings } from './lab-settings.ts';
import { tester, type TesterState } from './tester.ts';

const MAX_REMEMBERED = 10;

/** Returns options of `defineScenario`. */
export function labCluster(serverCount: number): Omit<ScenarioOptions<Groups, LabSettings>, 'name'> {
  return {
    nodes: (settings) => ({ ...raftNodes(settings), tester: testerGroup(settings) }),
    network: withOrderedCommands,
    disk: (settings) => settings.disk,
    faultsEnd: (settings) => settings.quietFromMicros,
    kit: serverKit,
    roles: labRoles(serverCount),
    observers: [observeExtensions(1), (view, report, { settings }) => new LabObserver(view, report, settings)],
    deadlines: (settings) => [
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

/** Lab tests have no operators, so the tester follows the clients. */
function testerIdOf({ raft, clientCount }: LabSettings): NodeId {
  return raft.clusterSize + clientCount;
}

/** The links of the tester deliver its commands in order, because the lab calls servers directly. */
function withOrderedCommands(settings: LabSettings): LabSettings['network'] {
  const { defaults, links = [] } = settings.network;
  const from = testerIdOf(settings);
  const ordered = Array.from({ length: settings.raft.clusterSize }, (_, to) => ({ from, to, options: { fifo: true } }));
  return { defaults, links: [...links, ...ordered] };
}

/**
 * Roles that faults of a lab test can target:
 *
 * - `leader+1`: the server after the leader. The first server follows the last one.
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
  add('leader', (nodes, run) => (serverKit.roles.leader!(nodes, run) as NodeView | undefined)?.id);
  for (let number = 1; number <= MAX_REMEMBERED; number += 1)
    add(`remembered-${number}`, (nodes) => (nodes.tester[0].state as TesterState).leaders[number - 1]);
  return roles;
}
