/**
 * The faults of a scenario that names no kinds, and the groups that they spare.
 *
 * A crash erases the memory of a process. That tests a service, but it only misleads the checks if the process is a part
 * of the test: a client that knows what it has sent, or a stub that stands for a database.
 */
import { TEST_NODE, type FaultKind, type NodeActivity, type RunReport } from '@barksim/sim-core';

/** Common faults in production. A swarm leaves out those that the nodes cannot have. */
export const DEFAULT_FAULTS: readonly FaultKind[] = [
  'crash',
  'pause',
  'partition',
  'connection-reset',
  'refused-connections',
  'slow-link',
  'deploy',
  'idle-drop',
  'clock-correction',
  'start-date',
  'slow-commits',
  'terminated-sessions',
  'too-many-connections',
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
  /** Whether each process only keeps its one connection, and checks nothing. It has nothing to lose in a crash. */
  readonly onlyStaysConnected: boolean;
}

/** Returns the groups of processes that are clients or stubs. `report` is from a run without faults. */
export function findSparedGroups(
  report: RunReport,
  readyMade: readonly string[],
  databases: readonly string[],
): string[] {
  const hasTest = report.plan.workload !== undefined;
  const groups = Object.entries(report.tested.nodes).map(([name, nodes]) => describeGroup(name, nodes, report));
  const inMemory = groups.filter(({ name, writesFiles }) => !writesFiles && !databases.includes(name));
  const callersOf = ({ name }: GroupActivity): GroupActivity[] =>
    groups.filter(({ targets }) => targets.includes(name));
  const looksLikeClient = (group: GroupActivity): boolean =>
    group.targets.length > 0 && !group.listens && callersOf(group).length === 0 && !WORKER_NAME.test(group.name);
  // The functions of a test are its only clients.
  const clients = inMemory.filter((group) => (hasTest ? group.name === TEST_NODE : looksLikeClient(group)));
  // A load balancer calls services, and not their stubs.
  const isService = (group: GroupActivity): boolean => !clients.includes(group) && !readyMade.includes(group.name);
  const stubs = inMemory.filter(
    (group) => group.size === 1 && group.targets.length === 0 && callersOf(group).some(isService),
  );
  return [...clients.filter(({ onlyStaysConnected }) => hasTest || !onlyStaysConnected), ...stubs].map(
    ({ name }) => name,
  );
}

function describeGroup(name: string, nodes: Readonly<Record<string, NodeActivity>>, report: RunReport): GroupActivity {
  const activities = Object.values(nodes);
  return {
    name,
    size: activities.length,
    targets: activities.flatMap(({ requests }) => Object.keys(requests)),
    listens: Object.keys(nodes).some((node) => (report.processes[node]?.ports.length ?? 0) > 0),
    writesFiles: activities.some(({ diskWrites = 0 }) => diskWrites > 0),
    onlyStaysConnected: Object.entries(nodes).every(([node, { requests }]) => {
      const count = Object.values(requests)
        .flatMap((outcomes) => Object.values(outcomes))
        .reduce((sum, each) => sum + each, 0);
      const status = report.processes[node];
      return count === 1 && status?.isChecking === false && Object.keys(status.idleMicros).length > 0;
    }),
  };
}
