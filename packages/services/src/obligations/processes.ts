/** Finds services that are unused, or broken even without faults. Injecting faults into them would test nothing. */
import {
  activityOfGroups,
  describeOutcomes,
  formatMicros,
  isEmptyRun,
  isRuleOn,
  MINUTE,
  refusedPortOf,
  RULES,
  totalActivity,
  type Counts,
  type NodeActivity,
  type Obligation,
  type ReportedViolation,
  type RunOptions,
  type RunReport,
  type Scenario,
  type Tested,
} from '@barksim/sim-core';
import { servedRouteOf } from '@barksim/wire';
import { findCached } from '../profile/profile-cache.ts';
import { describePorts, type ServiceStatus } from '../watch/service-status.ts';
import { TEST_NODE } from '../workload/planned-steps.ts';
import { SERVICE_RULES } from '../rules/rule-names.ts';

/**
 * Request outcomes that show that the server is working. `connections` means that it replied in a protocol without
 * status codes, or accepted an HTTP upgrade.
 */
const SUCCESSES = ['2xx', '3xx', 'connections'];
/** When a run is repeated to see what would happen later, its duration and event count are multiplied by this. */
const LONGER = 6;
/** Added to the event limit of an extended run, so that the limit isn't zero if the original run had no events. */
const SPARE_EVENTS = 10_000;

/** Finds groups that did nothing during the entire campaign. */
export function findIdleGroups(tested: Tested): Obligation[] {
  return activityOfGroups(tested).flatMap(([group, activity]): Obligation[] => {
    const missing =
      `${group} never exchanged data, changed a file or ran a check. ` +
      'Does any node call it, and does its main function run?';
    return isIdleProcess(activity) ? [{ rule: 'process/takes-part', subject: group, missing }] : [];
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

export function findExitCodes(report: RunReport): Obligation[] {
  return nodesOf(report).flatMap(({ name, group }): Obligation[] => {
    const { exitCode = 0 } = report.processes[name] ?? {};
    const missing = `${name} is still running, but has set its exit code to ${exitCode}.`;
    return exitCode === 0 ? [] : [{ rule: 'process/stays-up', subject: group, missing, nodes: [name] }];
  });
}

/**
 * Finds servers that never open their declared port. Such a server might work on another port, but barksim would treat
 * it as still booting for the whole run. That could hide durability bugs, because fsyncs are instant during boot.
 */
export function findMissingPorts(report: RunReport): Obligation[] {
  const portOf = (name: string) => (report.processes[name] as ServiceStatus | undefined)?.missingPort;
  const closed = nodesOf(report).filter(({ name }) => portOf(name) !== undefined);
  return [...Map.groupBy(closed, ({ name, group }) => `${group} ${portOf(name)}`).values()].map((nodes) => {
    // Describe a node that has ports open, since others may be rebooting.
    const { name, group } = nodes.find((node) => report.processes[node.name]!.ports.length > 0) ?? nodes[0]!;
    const names = nodes.map((node) => node.name).join(' and ');
    const remedy = 'Set `port` to the port that clients connect to, and make the program listen on 0.0.0.0.';
    const missing = `${names} never listened on port ${portOf(name)}. ${describePorts(report, name)} ${remedy}`;
    return { rule: 'process/starts', subject: group, missing, nodes: [name] };
  });
}

/** Finds client programs that are still working when the run ends, but would finish or fail if given more time. */
export function findUnfinished(
  report: RunReport,
  runAgain: (options: RunOptions) => RunReport,
  scenario: Scenario,
): Obligation[] {
  // A run with a workload always waits for its test process. Without a workload, the name isn't reserved.
  const tester = report.plan.workload && TEST_NODE;
  const clients = nodesOf(report).filter(({ name, group }) => {
    // Skip the extended run if possible, because it costs as much as ten seeds.
    if (!isRuleOn(scenario.disabledRules, 'process/finishes', group)) return false;
    const status = report.processes[name] as ServiceStatus | undefined;
    return name !== tester && status?.ports.length === 0 && status.isSupervised !== true;
  });
  if (clients.length === 0 || Object.keys(report.tested.skipped).length > 0) return [];
  // Only run the scenario's checks if some client is still executing its top-level code.
  const skipsChecks = !clients.some(({ name }) => report.processes[name]!.isLoading);
  const longer = findLongerRun(scenario, { ...report, plan: { ...report.plan, skipsChecks } }, runAgain);
  const { violation } = longer;
  return clients.flatMap(({ name, group, actions }): Obligation[] => {
    const { isLoading } = report.processes[name]!;
    // Passing assertions are invisible, so if the scenario has no checks, assume that the remaining code contains one.
    const hasWorked = longer.actions[name] !== actions || (isLoading && !hasOwnChecks(report));
    // A check in a timer is a watchdog, which may well fire once the workload is over.
    const isViolated = violation?.nodes.includes(name) === true && (isLoading || isBuiltIn(violation.property));
    const hasFinished = violation === undefined && !longer.running.includes(name);
    if (!isViolated && !(hasWorked && hasFinished)) return [];
    const later = isViolated
      ? `At ${formatMicros(violation.atMicros)}, it would violate ${violation.property}: ${violation.seen}`
      : 'The rest of its code never runs';
    const missing =
      `${name} is still running when the run ends at ${formatMicros(report.simulatedMicros)}. ${later}. ` +
      'Give the scenario a longer `duration`.';
    return [{ rule: 'process/finishes', subject: group, missing, nodes: [name] }];
  });
}

/** The result of repeating a run with a longer duration. It is plain JSON so that it can be cached. */
interface LongerRun {
  readonly violation: ReportedViolation | undefined;
  /** How many times each node exchanged data, changed a file or ran a check, keyed by node name. */
  readonly actions: Readonly<Record<string, NodeActivity['actions']>>;
  /** The nodes whose processes still haven't exited. */
  readonly running: readonly string[];
}

function findLongerRun(scenario: Scenario, report: RunReport, runAgain: (options: RunOptions) => RunReport): LongerRun {
  const options = { ...longerThan(report), plan: report.plan };
  const run = (): LongerRun => {
    const longer = runAgain(options);
    return {
      violation: longer.violations[0],
      actions: Object.fromEntries(nodesOf(longer).map(({ name, actions }) => [name, actions])),
      running: Object.keys(longer.processes),
    };
  };
  // The cache wouldn't notice a change in a planted bug.
  if (report.bug !== undefined) return run();
  const setup = { scenario, ...options, seed: report.seed, fingerprint: report.fingerprint };
  return findCached('longer-run', setup, run, ({ violation }) => violation === undefined);
}

function longerThan({ simulatedMicros, events }: RunReport): RunOptions {
  return {
    untilMicros: Math.max(LONGER * simulatedMicros, simulatedMicros + MINUTE),
    maxEvents: LONGER * events + SPARE_EVENTS,
  };
}

/**
 * Finds routes that work at first in a fault-free run, but then return only server errors, even if the run is extended.
 * Routes that the workload calls are skipped, because the `steps/succeed` rule covers them.
 */
export function findBrokenRoutes(report: RunReport, runAgain: (options: RunOptions) => RunReport): Obligation[] {
  const ofSteps = Object.values(report.tested.steps ?? {}).flatMap(({ responses = {} }) =>
    Object.keys(responses).map(servedRouteOf),
  );
  const brokenIn = ({ processes }: RunReport, name: string): ServiceStatus['brokenRoutes'] =>
    (processes[name] as ServiceStatus | undefined)?.brokenRoutes ?? {};
  let longer: RunReport | undefined;
  return nodesOf(report).flatMap(({ name, group }) =>
    Object.entries(brokenIn(report, name)).flatMap(([route, { sinceMicros, count }]): Obligation[] => {
      if (ofSteps.includes(route)) return [];
      const later = brokenIn((longer ??= runAgain(longerThan(report))), name)[route];
      if (later?.sinceMicros !== sinceMicros || later.count === count) return [];
      const missing =
        `${route} stops working without any fault: ${name} returned a server error ` +
        `(status ${later.status ?? 'none'}) for its last ${count} requests, and didn't recover in a longer run.`;
      return [{ rule: 'process/recovers', subject: group, missing, nodes: [name] }];
    }),
  );
}

export function findUnstarted(report: RunReport): Obligation[] {
  return nodesOf(report).flatMap((node): Obligation[] => {
    const { name, group } = node;
    const { waitsFor, isLoading = false, ports = [] } = report.processes[name] ?? {};
    const gap = { rule: 'process/starts', subject: group } as const;
    if (waitsFor !== undefined) {
      const server = waitsFor.split(':')[0]!;
      const missing = `${name} never starts, because it waits for ${waitsFor}. ${describePorts(report, server)}`;
      return [{ ...gap, missing, nodes: [server] }];
    }
    if (!isLoading || ports.length > 0 || !isIdleProcess(node)) return [];
    return [{ ...gap, missing: `${name} never finishes starting: its top-level await never settles.`, nodes: [name] }];
  });
}

export function findFailedRequests(report: RunReport): Obligation[] {
  const groups = activityOfGroups(report.tested);
  // Some servers, such as log collectors, never respond. Only a user's check can show that they work.
  const successes = hasOwnChecks(report) ? [...SUCCESSES, 'one-way'] : SUCCESSES;
  const succeeds = (outcomes: Counts = {}): boolean => successes.some((outcome) => Object.hasOwn(outcomes, outcome));
  const countSenders = (from: string, to: string): number =>
    nodesOf(report).filter(({ group, requests }) => group === from && requests[to]?.['one-way'] !== undefined).length;
  return groups.flatMap(([group, { requests }]) =>
    Object.entries(requests).flatMap(([target, outcomes]): Obligation[] => {
      // A 4xx is fine if another client succeeds. For example, the loser of a race may get a 409.
      const isTurnedDown =
        outcomes['4xx'] !== undefined && groups.some(([, other]) => succeeds(other.requests[target]));
      // Some protocols have one connection for each direction.
      const isTwoWay = Math.min(countSenders(group, target), countSenders(target, group)) > Number(group === target);
      if (succeeds(outcomes) || isTurnedDown || isTwoWay) return [];
      const hint = explainFailedRequests(report, group, target);
      const nodes = [...namesIn(report, target).slice(0, 1), ...namesIn(report, group).slice(0, 1)];
      return [...splitByAddress(target, outcomes)].map(([address, counts]) => {
        const port = refusedPortOf(Object.keys(counts)[0]!);
        const place = callsItself(report, group, target) ? `its own port ${port}` : `port ${port} on ${target}`;
        const missing =
          port === undefined
            ? `No request from ${group} to ${target} succeeds (${describeOutcomes(counts)}). ${hint}`
            : `Connections from ${group} to ${place} are refused. ${hint}`;
        // The test's output would only repeat the refusal for each step.
        const shown = nodes.filter((node) => port === undefined || node !== TEST_NODE);
        return { rule: 'requests/succeed', subject: `${group} to ${address}`, missing, nodes: shown };
      });
    }),
  );
}

function callsItself(report: RunReport, group: string, target: string): boolean {
  return group === target && (group === TEST_NODE || namesIn(report, group).length === 1);
}

/** Returns a hint about why no request from `group` to `target` succeeds. */
function explainFailedRequests(report: RunReport, group: string, target: string): string {
  const names = nodesOf(report).map(({ name }) => name);
  const hosts = `The hosts are ${names.join(', ')}.`;
  if (callsItself(report, group, target)) return describeSelf(report, group, hosts);
  const [server] = namesIn(report, target);
  if (server === undefined) return hosts;
  const statuses = group === TEST_NODE ? describeStatuses(report, target) : undefined;
  return statuses ?? describePorts(report, server);
}

/** Describes the first route that the workload requested on this host, and the status codes it returned. */
function describeStatuses({ tested }: RunReport, host: string): string | undefined {
  const routes = Object.values(tested.steps ?? {}).flatMap(({ responses = {} }) => Object.entries(responses));
  const [route, statuses] = routes.find(([name]) => name.split(/[ /]/)[1] === host) ?? [];
  return statuses && `${route} returns status ${Object.keys(statuses).join(', ')}.`;
}

/** Explains a node's failed calls to itself. Usually a `localhost` address is left over from local development. */
function describeSelf(report: RunReport, group: string, hosts: string): string {
  const ports = group === TEST_NODE ? '' : `${describePorts(report, namesIn(report, group)[0]!)} `;
  const self = group === TEST_NODE ? 'the test' : group;
  return `${ports}\`localhost\` is ${self} itself: use a node name, or set the \`localhost\` option. ${hosts}`;
}

/**
 * Groups request outcomes by address: `target:port` for refused connections, and `target` for the rest. This lets
 * `rules.disable` ignore one closed port without hiding other failures.
 */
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
 * Finds servers that stopped listening and refused most requests. A few refusals are normal during startup, but the
 * workload should never see one, because it waits until the servers are ready.
 */
export function findStoppedServers(report: RunReport): Obligation[] {
  const groups = new Map(activityOfGroups(report.tested));
  const { requests } = totalActivity([...groups.values()]);
  return Object.entries(requests).flatMap(([group, outcomes]): Obligation[] => {
    const nodes = namesIn(report, group);
    const balance = Object.entries(outcomes).reduce(
      (sum, [outcome, count]) => sum + (isRefusal(outcome) ? -count : count),
      0,
    );
    const refusesWorkload = Object.keys(groups.get(TEST_NODE)?.requests[group] ?? {}).some(isRefusal);
    const listens = nodes.some((name) => report.processes[name]?.ports[0] !== undefined);
    if (nodes.length === 0 || listens || (balance >= 0 && !refusesWorkload)) return [];
    const ports = describePorts(report, nodes[0]!);
    const missing = `${group} stops serving during the run (${describeOutcomes(outcomes)}). ${ports}`;
    return [{ rule: 'process/stays-up', subject: group, missing, nodes }];
  });
}

function isRefusal(outcome: string): boolean {
  return refusedPortOf(outcome) !== undefined;
}

/** Finds a server that no node calls. Runs in which nothing happens at all are reported by the engine instead. */
export function findUnusedServer(report: RunReport): Obligation[] {
  const nodes = nodesOf(report);
  const server = nodes.find(({ name }) => report.processes[name]?.ports[0] !== undefined);
  const hasRequests = nodes.some(({ requests }) => Object.keys(requests).length > 0);
  if (server === undefined || hasRequests || hasOwnChecks(report) || isEmptyRun(report.tested)) return [];
  const ports = describePorts(report, server.name);
  const missing = `No node makes a request. ${ports} Add a client that uses the system.`;
  return [{ rule: 'run/has-events', nodes: nodes.map(({ name }) => name), missing }];
}
