/** Finds services that do not work even without faults, or that nothing uses. Runs with faults would then test nothing. */
import {
  activityOfGroups,
  addCounts,
  describeOutcomes,
  formatMicros,
  isEmptyRun,
  MINUTE,
  refusedPortOf,
  RULES,
  totalActivity,
  type Counts,
  type Gap,
  type NodeActivity,
  type NodeGap,
  type RunGapRule,
  type RunOptions,
  type RunReport,
  type Tested,
} from '@barksim/sim-core';
import { servedRouteOf } from '@barksim/wire';
import type { ServiceStatus } from '../watch/service-status.ts';
import { TEST_NODE, type StepActivity } from '../workload/planned-steps.ts';
import { findMissingWrites, recordedNamesIn } from './missing-writes.ts';
import { SERVICE_RULES } from './rule-names.ts';

/** Outcomes of a request that show that the server works. */
const SUCCESSES = ['2xx', '3xx', 'connections'];
/** A route counts as broken after this many server errors in a row. */
const BROKEN_AFTER = 3;
/** A second run is this many times as long, and may have this many times as many events. */
const LONGER = 6;
/** Further events for the second run, because the first one may have had none. */
const SPARE_EVENTS = 10_000;

/** A later rule would only repeat the consequences of an earlier one. */
export const RUN_GAP_RULES: readonly RunGapRule[] = [
  findExitCodes,
  findMissingPorts,
  findUnfinished,
  findUnstarted,
  afterMissingWrites(findFailedRequests),
  findStoppedServers,
  afterMissingWrites(findFailedSteps),
  findMissingWrites,
  findBrokenRoutes,
  findUnusedServer,
];

/** Missing writes come first in the summary, but must not hide their cause. */
function afterMissingWrites(find: RunGapRule): RunGapRule {
  return (report, ...rest) => {
    const gaps = find(report, ...rest);
    return gaps.length === 0 ? [] : [...findMissingWrites(report), ...gaps];
  };
}

/** Finds the groups that have done nothing in any seed of a campaign. */
export function findIdleGroups(tested: Tested): Gap[] {
  return activityOfGroups(tested).flatMap(([group, activity]): Gap[] => {
    const text = `In no seed has ${group} exchanged data, changed a file or run a check. Does any node call it, and does its main function run?`;
    return isIdleProcess(activity) ? [{ rule: 'process/takes-part', subject: group, text }] : [];
  });
}

/** Whether this is a process that has done nothing that another node or a check could see. */
function isIdleProcess({ actions, requests }: NodeActivity): boolean {
  return actions === 0 && Object.keys(requests).length === 0;
}

interface NamedActivity extends NodeActivity {
  readonly name: string;
  readonly group: string;
}

function nodesOf({ tested }: RunReport): NamedActivity[] {
  return Object.entries(tested.nodes).flatMap(([group, members]) =>
    Object.entries(members).map(([name, activity]) => ({ ...activity, name, group })),
  );
}

function namesIn(report: RunReport, group: string): string[] {
  return nodesOf(report).flatMap((node) => (node.group === group ? [node.name] : []));
}

function isBuiltIn(check: string): boolean {
  return [...SERVICE_RULES, ...RULES].some((rule) => rule === check);
}

function hasOwnChecks({ tested }: RunReport): boolean {
  return !Object.keys(tested.checks).every(isBuiltIn);
}

function findExitCodes(report: RunReport): NodeGap[] {
  return nodesOf(report).flatMap(({ name, group }): NodeGap[] => {
    const { exitCode = 0 } = report.processes[name] ?? {};
    const text = `${name} still runs, but has set its exit code to ${exitCode}.`;
    return exitCode === 0 ? [] : [{ rule: 'process/stays-up', subject: group, text, nodes: [name] }];
  });
}

/** Such a server may work at another port. But its boot never ends, so its syncs take no time. */
function findMissingPorts(report: RunReport): NodeGap[] {
  return nodesOf(report).flatMap(({ name, group }): NodeGap[] => {
    const port = (report.processes[name] as ServiceStatus | undefined)?.missingPort;
    if (port === undefined) return [];
    const remedy = 'Set `port` to the port for clients, and let the program listen on 0.0.0.0.';
    const text = `${name} has not listened on port ${port} when the run ends. ${describePorts(report, name)} ${remedy}`;
    return [{ rule: 'process/starts', subject: group, text, nodes: [name] }];
  });
}

/** Finds clients whose last lines, often their checks, come after the end of the run. An endless loop is no gap. */
function findUnfinished(report: RunReport, runAgain: (options: RunOptions) => RunReport): NodeGap[] {
  // A run with a workload has waited for its test process. Without one, any node may have that name.
  const tester = report.plan.workload && TEST_NODE;
  const clients = nodesOf(report).filter(({ name }) => name !== tester && report.processes[name]?.ports.length === 0);
  if (clients.length === 0 || Object.keys(report.tested.skipped).length > 0) return [];
  const longer = runAgain({
    untilMicros: Math.max(LONGER * report.untilMicros, report.untilMicros + MINUTE),
    maxEvents: LONGER * report.events + SPARE_EVENTS,
  });
  const [violation] = longer.violations;
  return clients.flatMap(({ name, group, actions }): NodeGap[] => {
    const { isLoading } = report.processes[name]!;
    // An assertion that holds leaves no trace. If the scenario has no other check, it may be in the last lines.
    const hasWorked = longer.tested.nodes[group]![name]!.actions !== actions || (isLoading && !hasOwnChecks(report));
    // A check in a timer is a watchdog, which may well fire once the workload is over.
    const isViolated = violation?.nodes.includes(name) === true && (isLoading || isBuiltIn(violation.property));
    const hasFinished = violation === undefined && longer.processes[name] === undefined;
    if (!isViolated && !(hasWorked && hasFinished)) return [];
    const later = isViolated
      ? `At ${formatMicros(violation.atMicros)}, it would violate ${violation.property}: ${violation.seen}`
      : 'Its last lines never run';
    const text = `${name} has not finished when the run ends at ${formatMicros(report.untilMicros)}. ${later}. Give the scenario a longer \`duration\`.`;
    return [{ rule: 'process/finishes', subject: group, text, nodes: [name] }];
  });
}

function findUnstarted(report: RunReport): NodeGap[] {
  return nodesOf(report).flatMap((node): NodeGap[] => {
    const { name, group } = node;
    const { waitsFor, isLoading = false, ports = [] } = report.processes[name] ?? {};
    const gap = { rule: 'process/starts', subject: group } as const;
    if (waitsFor !== undefined) {
      const server = waitsFor.split(':')[0]!;
      const text = `${name} never starts, because it waits for ${waitsFor}. ${describePorts(report, server)}`;
      return [{ ...gap, text, nodes: [server] }];
    }
    if (!isLoading || ports.length > 0 || !isIdleProcess(node)) return [];
    return [{ ...gap, text: `${name} never finishes starting: its top-level await does not end.`, nodes: [name] }];
  });
}

function findFailedRequests(report: RunReport): NodeGap[] {
  const groups = activityOfGroups(report.tested);
  // A server may well not answer, as a collector of logs. Then only a check shows that it works.
  const successes = hasOwnChecks(report) ? [...SUCCESSES, 'one-way'] : SUCCESSES;
  const succeeds = (outcomes: Counts = {}): boolean => successes.some((outcome) => Object.hasOwn(outcomes, outcome));
  const countSenders = (from: string, to: string): number =>
    nodesOf(report).filter(({ group, requests }) => group === from && requests[to]?.['one-way'] !== undefined).length;
  return groups.flatMap(([group, { requests }]) =>
    Object.entries(requests).flatMap(([target, outcomes]): NodeGap[] => {
      // Such as the loser of a race, which gets status 409.
      const isTurnedDown =
        outcomes['4xx'] !== undefined && groups.some(([, other]) => succeeds(other.requests[target]));
      // Some protocols have one connection for each direction.
      const isTwoWay = Math.min(countSenders(group, target), countSenders(target, group)) > Number(group === target);
      if (succeeds(outcomes) || isTurnedDown || isTwoWay) return [];
      const [server] = namesIn(report, target);
      const hosts = nodesOf(report).map(({ name }) => name);
      const others = `The hosts are ${hosts.join(', ')}.`;
      const hint =
        group === target && (group === TEST_NODE || namesIn(report, group).length === 1)
          ? describeSelf(report, group, others)
          : server === undefined
            ? others
            : describePorts(report, server);
      const nodes = [...namesIn(report, target).slice(0, 1), ...namesIn(report, group).slice(0, 1)];
      return [...splitByAddress(target, outcomes)].map(([address, counts]) => {
        const text = `No request of ${group} to ${target} succeeds (${describeOutcomes(counts)}). ${hint}`;
        return { rule: 'requests/succeed', subject: `${group} to ${address}`, text, nodes };
      });
    }),
  );
}

/** A node that calls itself in vain has mostly kept the `localhost` of a developer's machine. */
function describeSelf(report: RunReport, group: string, hosts: string): string {
  const ports = group === TEST_NODE ? '' : `${describePorts(report, namesIn(report, group)[0]!)} `;
  return `${ports}\`localhost\` is ${group === TEST_NODE ? 'the test' : group} itself: use the name of a node, or the option \`localhost\`. ${hosts}`;
}

/** A recorded request that fails has a warning instead. */
function findFailedSteps(report: RunReport): NodeGap[] {
  const { steps = {} } = report.tested;
  const recorded = recordedNamesIn(report);
  const all = Object.values(steps).reduce<StepActivity>(addCounts, {}).responses ?? {};
  return Object.entries(steps).flatMap(([step, { outcomes = {}, errors = {}, responses = {} }]): NodeGap[] => {
    if (recorded.has(step)) return [];
    const gap = { rule: 'steps/succeed', subject: step, nodes: [TEST_NODE] } as const;
    // The test process has then seen that no fault or crash explains the error.
    if (outcomes['unknown'] !== undefined && report.inconclusive.length > 0) {
      const text = `The step '${step}' fails without any fault (${describeOutcomes(errors)}). If it may, catch the error in the step.`;
      return [{ ...gap, text }];
    }
    if (outcomes['ok'] === undefined)
      return [{ ...gap, text: `The step '${step}' never succeeds (${describeOutcomes(outcomes)}).` }];
    const route = findFailingRoute(Object.keys(responses), all);
    if (route === undefined) return [];
    return [
      {
        ...gap,
        text: `The step '${step}' requests ${route}, which never succeeds (${describeStatuses(all[route]!)}).`,
      },
    ];
  });
}

/** A step may check that a request is refused. It tests nothing if no step ever gets through to any of its routes. */
function findFailingRoute(routes: readonly string[], responses: Readonly<Record<string, Counts>>): string | undefined {
  const staysAbove = (least: number) => (route: string) =>
    Object.keys(responses[route]!).every((status) => Number(status) >= least);
  return routes.every(staysAbove(400)) ? routes[0] : routes.find(staysAbove(500));
}

function describeStatuses(statuses: Counts): string {
  return `status ${Object.keys(statuses).join(', ')}`;
}

/** Gives each port that refuses connections its own address, so that disabling the rule for it hides nothing else. */
function splitByAddress(target: string, outcomes: Counts): Map<string, Counts> {
  const byAddress = new Map<string, Counts>();
  for (const [outcome, count] of Object.entries(outcomes)) {
    const port = refusedPortOf(outcome);
    const address = port === undefined ? target : `${target}:${port}`;
    byAddress.set(address, { ...byAddress.get(address), [outcome]: count });
  }
  return byAddress;
}

/**
 * Finds servers that have stopped listening, and refuse most requests. Some refusals are normal while a server starts, but
 * not for a workload, which waits for the start.
 */
function findStoppedServers(report: RunReport): NodeGap[] {
  const groups = new Map(activityOfGroups(report.tested));
  const { requests } = totalActivity([...groups.values()]);
  return Object.entries(requests).flatMap(([group, outcomes]): NodeGap[] => {
    const nodes = namesIn(report, group);
    const balance = Object.entries(outcomes).reduce(
      (sum, [outcome, count]) => sum + (isRefusal(outcome) ? -count : count),
      0,
    );
    const refusesWorkload = Object.keys(groups.get(TEST_NODE)?.requests[group] ?? {}).some(isRefusal);
    const listens = nodes.some((name) => report.processes[name]?.ports[0] !== undefined);
    if (nodes.length === 0 || listens || (balance >= 0 && !refusesWorkload)) return [];
    const text = `${group} stops serving during the run (${describeOutcomes(outcomes)}). ${describePorts(report, nodes[0]!)}`;
    return [{ rule: 'process/stays-up', subject: group, text, nodes }];
  });
}

function isRefusal(outcome: string): boolean {
  return refusedPortOf(outcome) !== undefined;
}

/** Runs with faults cannot report such a route: `process/recovers` judges only those that work without faults. */
function findBrokenRoutes(report: RunReport): NodeGap[] {
  // A recorded request may lack its data, or repeat a write that works only once. It has a warning instead.
  const replayed = [...recordedNamesIn(report)].flatMap((step) =>
    Object.keys(report.tested.steps?.[step]?.responses ?? {}).map(servedRouteOf),
  );
  return nodesOf(report).flatMap(({ name, group }) =>
    Object.entries((report.processes[name] as ServiceStatus | undefined)?.brokenRoutes ?? {}).flatMap(
      ([route, { count, status }]): NodeGap[] => {
        const text = `${route} stops working without any fault: ${name} answers its last ${count} requests with a server error (status ${status ?? 'none'}).`;
        return count < BROKEN_AFTER || replayed.includes(route)
          ? []
          : [{ rule: 'process/recovers', subject: group, text, nodes: [name] }];
      },
    ),
  );
}

function describePorts({ processes }: RunReport, server: string): string {
  const ports = processes[server]?.ports;
  if (ports === undefined) return `${server} has exited.`;
  if (ports.length === 0) return `${server} listens on no port.`;
  const isLocal = ports.some((port) => port.startsWith('localhost:'));
  return `${server} listens on ${ports.join(', ')}.${isLocal ? ' Other hosts cannot connect to localhost.' : ''}`;
}

/** The engine itself reports a run in which nothing happens at all. */
function findUnusedServer(report: RunReport): NodeGap[] {
  const nodes = nodesOf(report);
  const server = nodes.find(({ name }) => report.processes[name]?.ports[0] !== undefined);
  const hasRequests = nodes.some(({ requests }) => Object.keys(requests).length > 0);
  if (server === undefined || hasRequests || hasOwnChecks(report) || isEmptyRun(report.tested)) return [];
  const text = `${describePorts(report, server.name)} But no node makes a request. Add a client that uses the system.`;
  return [{ rule: 'run/has-events', nodes: nodes.map(({ name }) => name), text }];
}
