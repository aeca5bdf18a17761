/** Faults that reduce a node's processing capacity. They only affect nodes that have a `capacity` set. */
import type { World } from '../../engine/world.ts';
import { NODES_FIELD, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import type { NodesFault } from '../fault-fields.ts';

/** Checks that every target node has a `capacity`. Skips roles, because they aren't resolved yet. */
function capacityProblem(nodes: readonly Target[], world: World): string | undefined {
  for (const target of nodes) {
    const node = world.nodes.find(({ id, name }) => id === target || name === target);
    if (node !== undefined && !node.work.hasCapacity)
      return `nodes includes ${node.name}, which has no capacity limit; set its capacity or choose another node`;
  }
  return undefined;
}

/** Takes workers away from nodes. Overlapping faults add up, and can leave a node with no workers at all. */
export interface LostWorkersFault extends NodesFault {
  readonly kind: 'lost-workers';
  readonly workers: number;
}

const lostWorkers: FaultDefinition<LostWorkersFault> = {
  kind: 'lost-workers',
  family: 'load',
  summary: 'some workers finish their current message and then stop accepting work',
  source: 'thread pools that hang on one dependency (Nygard, Release It!: blocked threads)',
  fields: [NODES_FIELD, { name: 'workers', type: 'count', min: 1, description: 'number of workers lost on each node' }],
  impairs: ({ nodes }) => nodes,
  problem: (fault, world) => capacityProblem(fault.nodes, world),
  applyToNode(fault, node) {
    node.work.lostWorkers += fault.workers;
  },
};

/** Scales the time that workers spend on each message. If faults overlap, their factors are multiplied. */
export interface SlowServiceFault extends NodesFault {
  readonly kind: 'slow-service';
  readonly percent: number;
}

const slowService: FaultDefinition<SlowServiceFault> = {
  kind: 'slow-service',
  family: 'load',
  summary: 'workers take longer to handle each message',
  source: 'Bronson et al., Metastable Failures in Distributed Systems, HotOS 2021: a trigger that reduces capacity',
  fields: [
    NODES_FIELD,
    {
      name: 'percent',
      type: 'count',
      min: 1,
      max: 100_000,
      description: 'service time as a percentage of normal',
      details: '200: twice as long',
    },
  ],
  problem: (fault, world) => capacityProblem(fault.nodes, world),
  applyToNode(fault, node) {
    node.work.servicePercent = Math.max(1, Math.floor((node.work.servicePercent * fault.percent) / 100));
  },
};

export const LOAD_KINDS = [lostWorkers, slowService];
