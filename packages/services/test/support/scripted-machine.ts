/** Makes a `ScriptedProcess` reachable from a node's state. */
import { findMachine, type ProcessState } from '@barksim/processes';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { vi } from 'vitest';
import { scenarioOf } from './run-programs.ts';

/** Runs a node and returns its state, which is the only way to get a state with a machine attached. */
export async function createState(): Promise<ProcessState> {
  const scenario = scenarioOf({ shop: 'setInterval(() => {}, 60_000);' });
  const spec = scenario.build({ settings: null, faults: [] });
  const start = vi.spyOn(spec.nodes[0]!.program, 'start');
  await callFromEventLoop(() => runSeed({ ...scenario, build: () => spec }, '1'));
  return start.mock.results[0]!.value;
}

/** Makes `guest` the machine's only process. */
export function placeProcess(state: ProcessState, guest: object): void {
  Object.defineProperties(findMachine(state), {
    main: { value: guest, configurable: true },
    guests: { value: [guest], configurable: true },
  });
}
