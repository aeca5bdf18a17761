/**
 * The faults of a scenario that names no kinds, and the groups that they spare.
 *
 * A crash erases the memory of a process. That tests a service, but it only misleads the checks if the process is a part
 * of the test: a client that knows what it has sent, or a stub that stands for a database.
 */
import type { FaultKind, NodeActivity, RunReport } from '@barksim/sim-core';

/** Common faults in production. A swarm leaves out those that the nodes cannot have. */
export const DEFAULT_FAULTS: readonly FaultKind[] = [
  'crash',
  'pause',
  'partition',
  'connection-reset',
  'slow-link',
  'deploy',
  'idle-drop',
  'clock-correction',
  'start-date',
  'call-fault',
];

/** A worker does the same as a client: it makes requests, and listens on no port. Only its name tells them apart. */
const WORKER_NAME = /worker|consumer|subscriber|processor|scheduler|cron|relay|agent|daemon/i;

/** The activity of the processes of a group in a run without faults. */
interface GroupActivity {
  readonly name: string;
  readonly size: number;
  /** The groups and hosts to which it made requests. */
  readonly targets: readonly string[];
  readonly listens: boolean;
  readonly writesFiles: boolean;
}

/** Returns the groups of processes that are clients or stubs. `report` is from a run without faults. */
export function findSparedGroups(report: RunReport, readyMade: readonly string[]): string[] {
  const groups = Object.entries(report.tested.nodes).map(([name, nodes]) => describeGroup(name, nodes, report));
  const inMemory = groups.filter(({ writesFiles }) => !writesFiles);
  const callersOf = ({ name }: GroupActivity): GroupActivity[] =>
    groups.filter(({ targets }) => targets.includes(name));
  const clients = inMemory.filter(
    (group) =>
      group.targets.length > 0 && !group.listens && callersOf(group).length === 0 && !WORKER_NAME.test(group.name),
  );
  // A load balancer calls services, and not their stubs.
  const isService = (group: GroupActivity): boolean => !clients.includes(group) && !readyMade.includes(group.name);
  const stubs = inMemory.filter(
    (group) => group.size === 1 && group.targets.length === 0 && callersOf(group).some(isService),
  );
  return [...clients, ...stubs].map(({ name }) => name);
}

function describeGroup(name: string, nodes: Readonly<Record<string, NodeActivity>>, report: RunReport): GroupActivity {
  const activities = Object.values(nodes);
  return {
    name,
    size: activities.length,
    targets: activities.flatMap(({ requests }) => Object.keys(requests)),
    listens: Object.keys(nodes).some((node) => (report.processes[node]?.ports.length ?? 0) > 0),
    writesFiles: activities.some(({ diskWrites = 0 }) => diskWrites > 0),
  };
}
