import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { capacityProblem, drawLoadedServers } from '../families/load.ts';
import type { FaultDefinition } from '../fault-definition.ts';

/** The factors of overlapping faults multiply. */
export interface SlowServiceFault extends FaultWindow {
  readonly kind: 'slow-service';
  readonly nodes: readonly Target[];
  readonly percent: number;
}

export const slowService: FaultDefinition<SlowServiceFault> = {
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
