/** Learns from runs without faults where the servers of a test listen, and how long its functions take. */
import { FIRST_EPHEMERAL_PORT } from '@barksim/processes';
import {
  MINUTE,
  NO_FAULTS,
  runSeed,
  SECOND,
  type Micros,
  type Plan,
  type Scenario,
  type WorldView,
} from '@barksim/sim-core';
import type { Workload } from '../planned-steps.ts';
import type { TestProgress } from './test-contract.ts';

/** Servers get the first of these times to start. They get the second one if none has. */
const START_TIMES: readonly Micros[] = [10 * SECOND, 2 * MINUTE];

/**
 * Returns the ports on which all nodes of a group listen, by group, and the open ports of `localhost`, by node. The test
 * process does not run.
 */
export function learnPorts(
  scenario: Scenario,
  plan: Plan,
  localhost: Readonly<Record<number, string>>,
): Workload['ports'] {
  const { nodes, network, disk } = scenario.build(plan);
  const alone: Scenario = { ...scenario, build: () => ({ nodes: nodes.slice(0, -1), network, disk }) };
  for (const untilMicros of START_TIMES) {
    const { tested, processes, verdict } = runSeed(alone, NO_FAULTS, { plan, untilMicros });
    const groups = Object.entries(tested.nodes).flatMap(([group, members]) => {
      const [first = [], ...others] = Object.keys(members).map((name) => processes[name]?.ports ?? []);
      const shared = first.filter((port) => others.every((ports) => ports.includes(port)));
      const ports = shared.map(Number).filter((port) => port < FIRST_EPHEMERAL_PORT);
      return ports.length === 0 ? [] : [[group, ports] as const];
    });
    const found = new Map<string, readonly number[]>(groups);
    for (const [port, name] of Object.entries(localhost))
      if (processes[name]?.ports.includes(port)) found.set(name, [...(found.get(name) ?? []), Number(port)]);
    if (found.size > 0 || verdict === 'violation') return Object.fromEntries(found);
  }
  return {};
}

/** Runs a plan, and returns how far the test process has come. */
export function learnProgress(scenario: Scenario, plan: Plan): TestProgress | undefined {
  const spec = scenario.build(plan);
  let progress: TestProgress | undefined;
  const observer = (view: WorldView) => ({
    afterEvent: () => void (progress = progressOf(view)),
    save() {},
    load() {},
  });
  runSeed({ ...scenario, build: () => ({ ...spec, observer }) }, NO_FAULTS, { plan });
  return progress;
}

/** Returns undefined until the test process has started. It is the last node. */
export function progressOf(view: WorldView): TestProgress | undefined {
  return view.stateOf(view.nodeCount - 1)?.exposed.progress;
}
