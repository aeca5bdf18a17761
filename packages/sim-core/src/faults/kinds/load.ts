/** Faults that cut the capacity of nodes. They affect only nodes with a limited capacity. */
import type { World } from '../../engine/world.ts';
import { NODES_FIELD, type Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import type { FaultDrawing } from '../fault-drawing.ts';
import type { NodesFault } from '../fault-fields.ts';

/** Checks that the nodes have a capacity. Roles are not resolved yet, and are not checked. */
function capacityProblem(nodes: readonly Target[], world: World): string | undefined {
  for (const target of nodes) {
    const node = world.nodes.find(({ id, name }) => id === target || name === target);
    if (node !== undefined && !node.work.hasCapacity)
      return `nodes includes ${node.name}, which has no capacity; expected nodes with a capacity`;
  }
  return undefined;
}

function drawLoadedServers({ random, cluster }: FaultDrawing): NodeId[] {
  const nodes = cluster.servers.filter(() => random.chance(400_000));
  return nodes.length > 0 ? nodes : [random.pick(cluster.servers)];
}

/** Overlapping faults add up, and may leave a node without workers. */
export interface LostWorkersFault extends NodesFault {
  readonly kind: 'lost-workers';
  readonly workers: number;
}

const lostWorkers: FaultDefinition<LostWorkersFault> = {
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

/** The factors of overlapping faults multiply. */
export interface SlowServiceFault extends NodesFault {
  readonly kind: 'slow-service';
  readonly percent: number;
}

const slowService: FaultDefinition<SlowServiceFault> = {
  kind: 'slow-service',
  family: 'load',
  summary: 'workers take longer for each message',
  source: 'Bronson et al., Metastable Failures in Distributed Systems, HotOS 2021: a trigger that cuts the capacity',
  fields: [
    NODES_FIELD,
    {
      name: 'percent',
      type: 'count',
      min: 1,
      max: 100_000,
      description: 'service time in percent of the usual time',
      details: '200: twice as long',
    },
  ],
  frequency: 'often',
  // Messages that are started during the fault finish at its pace. The limit lets them finish within the quiet time.
  draw(drawing) {
    const { random, at, until } = drawing;
    const nodes = drawLoadedServers(drawing);
    return [{ kind: 'slow-service', nodes, percent: random.pick([200, 500, 2_000]), at, until }];
  },
  problem: (fault, world) => capacityProblem(fault.nodes, world),
  applyToNode(fault, node) {
    node.work.servicePercent = Math.max(1, Math.floor((node.work.servicePercent * fault.percent) / 100));
  },
};

export const LOAD_KINDS = [lostWorkers, slowService];
