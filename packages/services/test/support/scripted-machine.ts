/** Lets code that starts from the state of a node find a `ScriptedProcess`. */
import { findMachine, type ProcessState } from '@barksim/processes';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { vi } from 'vitest';
import { scenarioOf } from './run-programs.ts';

/** Returns the state of a node after its run, because only a run creates a state with a machine. */
export async function createState(): Promise<ProcessState> {
  const scenario = scenarioOf({ shop: 'setInterval(() => {}, 60_000);' });
  const spec = scenario.build({ settings: null, faults: [] });
  const start = vi.spyOn(spec.nodes[0]!.program, 'start');
  await callFromEventLoop(() => runSeed({ ...scenario, build: () => spec }, '1'));
  return start.mock.results[0]!.value;
}

/** Makes `life` the only process of the machine. */
export function placeProcess(state: ProcessState, life: { guest: object; tcp?: object }): void {
  Object.defineProperties(findMachine(state), {
    main: { value: life, configurable: true },
    lives: { value: [life], configurable: true },
  });
}
