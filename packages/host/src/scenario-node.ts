import { learnAndDraw, type Scenario } from '@barksim/sim-core';
import type { NodeOptions } from './node-options.ts';
import { SetupError } from './setup-error.ts';

/**
 * Returns the program and options for one of a scenario's nodes, using the settings for seed 0.
 *
 * @example
 * import { nodeOfScenario } from 'barksim/host';
 * import scenario from './counter.sim.ts';
 *
 * const { program, options } = nodeOfScenario(scenario, 'server');
 */
export function nodeOfScenario(scenario: Scenario, name: string): Pick<NodeOptions, 'name' | 'program' | 'options'> {
  const { nodes } = scenario.build(learnAndDraw(scenario, '0'));
  const node = nodes.find((each) => each.name === name);
  if (node !== undefined) return { name, program: node.program, options: node.options };
  throw new SetupError(`unknown node "${name}": expected one of ${nodes.map((each) => each.name).join(', ')}`);
}
