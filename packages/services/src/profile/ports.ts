/** Finds the ports that a test should wait for: those that the servers are listening on ten seconds after boot. */
import type { Cluster, ProfilingSetup } from '@barksim/authoring/internal';
import { FIRST_EPHEMERAL_PORT } from '@barksim/processes';
import { MINUTE, NO_FAULTS, SECOND, type Micros, type RunReport, type Scenario } from '@barksim/sim-core';
import { OpenRun } from '@barksim/sim-core/internal';
import { TEST_NODE, type Workload } from '../workload/planned-steps.ts';
import { progressOf } from '../workload/test-contract.ts';
import { readyOf } from '../workload/test-options.ts';

type Ports = Workload['ports'];

/** A program that knows which ports it will open. */
export interface ListeningProgram {
  readonly expectedPorts: readonly number[];
}

export interface PortSetup extends ProfilingSetup {
  readonly localhost: Readonly<Record<number, string>>;
}

/** How long servers get to open a port. If none is open by then, barksim waits until `LONG_START_MICROS`. */
const START_MICROS: Micros = 10 * SECOND;
const LONG_START_MICROS: Micros = 2 * MINUTE;

/** Returns the ports that the programs say they will open, or undefined if one of them doesn't say. */
export function expectPorts(cluster: Cluster): Ports | undefined {
  const expected = listUndeclared(cluster).map((group) => {
    const { expectedPorts } = cluster.programs[group] as Partial<ListeningProgram>;
    return [group, expectedPorts] as const;
  });
  return expected.some(([, ports]) => ports === undefined) ? undefined : (Object.fromEntries(expected) as Ports);
}

/**
 * Finishes a run whose test waits for the expected ports. Returns undefined if they turn out to be wrong: the test
 * doesn't start in time, or other ports open after it has started.
 */
export function finishIfPortsHold(run: OpenRun, setup: PortSetup): RunReport | undefined {
  if (listUndeclared(setup.cluster).length === 0) return run.finish();
  const hasStarted = (): boolean => progressOf(run.view) !== undefined;
  run.runUntil(START_MICROS, hasStarted);
  if (!hasStarted()) return undefined;
  const before = listPorts(run, setup);
  const report = run.finish();
  const isKnown = ([name, ports]: [string, readonly number[]]): boolean =>
    ports.every((port) => before[name]?.includes(port));
  return Object.entries(listPorts(run, setup)).every(isKnown) ? report : undefined;
}

/** Starts the servers without the test process, because a port that only opens for a request doesn't count. */
export function findPorts(setup: PortSetup): Ports {
  const { scenario, plan, cluster } = setup;
  const buildWithoutChecks: Scenario['build'] = () => {
    const { nodes, network, disk } = scenario.build(plan);
    return { nodes, network, disk };
  };
  const run = new OpenRun({ ...scenario, build: buildWithoutChecks }, NO_FAULTS, { plan });
  try {
    run.boot(cluster.roster.groups[TEST_NODE]![0]);
    run.runUntil(START_MICROS);
    if (Object.keys(listPorts(run, setup)).length === 0) run.runUntil(LONG_START_MICROS);
    return listPorts(run, setup);
  } finally {
    run.dispose();
  }
}

/** Returns the groups that don't name their port with the `ready` option. */
function listUndeclared(cluster: Cluster): string[] {
  return Object.keys(cluster.roster.groups).filter((group) => group !== TEST_NODE && !readyOf(cluster, group));
}

/**
 * Returns the open ports. A group's name maps to the ports that all its nodes listen on. A node's name maps to the open
 * ports that the scenario's `localhost` option forwards to that node.
 */
function listPorts({ processes }: OpenRun, { cluster: { roster }, localhost }: PortSetup): Ports {
  const found = new Map<string, readonly number[]>();
  for (const [group, ids] of Object.entries(roster.groups)) {
    const [first = [], ...others] = ids.map((id) => processes[roster.names[id]!]?.ports ?? []);
    const shared = first.filter((port) => others.every((ports) => ports.includes(port)));
    const ports = shared.map(Number).filter((port) => port < FIRST_EPHEMERAL_PORT);
    if (ports.length > 0) found.set(group, ports);
  }
  for (const [port, name] of Object.entries(localhost))
    if (processes[name]?.ports.includes(port)) found.set(name, [...(found.get(name) ?? []), Number(port)]);
  return Object.fromEntries(found);
}
