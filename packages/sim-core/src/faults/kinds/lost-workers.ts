import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { capacityProblem, drawLoadedServers } from '../families/load.ts';
import type { FaultDefinition } from '../fault-definition.ts';

/** Overlapping faults add up, and may leave a node without workers. */
export interface LostWorkersFault extends FaultWindow {
  readonly kind: 'lost-workers';
  readonly nodes: readonly Target[];
  readonly workers: number;
}

export const lostWorkers: FaultDefinition<LostWorkersFault> = {
  kind: 'lost-workers',
  family: 'load',
  summary: 'some workers finish their current message, and then take no more',
  source: 'thread pools that hang on one dependency (Nygard, Release It!: blocked threads)',
  fields: [NODES_FIELD, { name: 'workers', type: 'count', min: 1, description: 'number of workers lost on each node' }],
  frequency: 'often',
  draw(drawing) {
    const { random, at, until } = drawing;
    return [{ kind: 'lost-workers', nodes: drawLoadedServers(drawing), workers: random.int(1, 4), at, until }];
  },
  impairs: ({ nodes }) => nodes,
  problem: (fault, world) => capacityProblem(fault.nodes, world),
  applyToNode(fault, node) {
    node.work.lostWorkers += fault.workers;
  },
};
