/** Builds the world of a lab test: a Raft cluster with a tester as an additional client. */
import { MILLISECOND, type NodeId } from '@barksim/authoring';
import type { Plan, WorldSpec } from '@barksim/authoring/faults';
import type { WorldView } from '@barksim/authoring/observers';
import { buildRaftWorld } from '../cluster.ts';
import { deadlineOf } from './demands.ts';
import { labObserver } from './lab-observer.ts';
import type { LabSettings } from './lab-settings.ts';
import type { TesterOptions, TesterState } from './tester.ts';
import { tester } from './tester.ts';

const MAX_REMEMBERED = 10;

type Role = (view: WorldView) => NodeId | undefined;

/** Throws if the zoo has no bug `bugId`. */
export function buildLabWorld(plan: Plan, bugId?: string): WorldSpec {
  const settings = plan.settings as LabSettings;
  const { clusterSize } = settings.raft;
  const testerId = clusterSize + settings.clientCount;
  const options: TesterOptions = {
    serverCount: clusterSize,
    slot: settings.clientCount,
    keyCount: settings.client.keyCount,
    retryMicros: 150 * MILLISECOND,
    steps: settings.steps,
  };
  const world = buildRaftWorld(plan, bugId, [{ name: 'tester', program: tester, options }]);
  return {
    ...world,
    network: { ...world.network, links: [...(world.network.links ?? []), ...orderedLinks(testerId, clusterSize)] },
    roles: { ...world.roles, ...labRoles(world.roles!['leader']!, clusterSize, testerId) },
    observer: labObserver(world.observer!, settings),
    deadlines: [...world.deadlines!, ...settings.demands.map((demand) => deadlineOf(demand, clusterSize, testerId))],
  };
}

/** Links that deliver the commands of the tester in order, because the lab calls servers directly. */
function orderedLinks(
  testerId: NodeId,
  clusterSize: number,
): { from: NodeId; to: NodeId; options: { fifo: boolean } }[] {
  return Array.from({ length: clusterSize }, (_, to) => ({ from: testerId, to, options: { fifo: true } }));
}

/**
 * Roles that faults of a lab test can target:
 *
 * - `leader+1`: the server after the leader. The first server follows the last one.
 * - `remembered-1`: the first leader that the tester remembered. `remembered-1+1` is the server after it.
 * - `tester`
 */
function labRoles(leader: Role, clusterSize: number, testerId: NodeId): Record<string, Role> {
  const roles: Record<string, Role> = { tester: () => testerId };
  const serverAfter =
    (role: Role, steps: number): Role =>
    (view) => {
      const node = role(view);
      return node === undefined ? undefined : (node + steps) % clusterSize;
    };
  for (let steps = 1; steps < clusterSize; steps += 1) roles[`leader+${steps}`] = serverAfter(leader, steps);
  for (let number = 1; number <= MAX_REMEMBERED; number += 1) {
    const remembered: Role = (view) => (view.stateOf(testerId) as TesterState).leaders[number - 1];
    roles[`remembered-${number}`] = remembered;
    for (let steps = 1; steps < clusterSize; steps += 1)
      roles[`remembered-${number}+${steps}`] = serverAfter(remembered, steps);
  }
  return roles;
}
