import { beginOutageFor, endOutageFor } from '../../engine/node/node-life.ts';
import type { SimNode } from '../../engine/node/sim-node.ts';
import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { MILLISECOND, WIDEST_SPREAD, type Micros } from '../../values/time.ts';
import { drawLoss, LOSS_FIELD, type WithLoss } from '../families/processes.ts';
import type { FaultDefinition } from '../fault-definition.ts';

/** Models a rack that loses power, or a request that crashes every replica that handles it. */
export interface CorrelatedCrashFault extends FaultWindow, WithLoss {
  readonly kind: 'correlated-crash';
  readonly nodes: readonly Target[];
  readonly spreadMicros: Micros;
}

export const correlatedCrash: FaultDefinition<CorrelatedCrashFault> = {
  kind: 'correlated-crash',
  family: 'processes',
  summary: 'the nodes crash shortly after each other, and boot together at the end',
  source: 'Ford et al., Availability in Globally Distributed Storage Systems, OSDI 2010: bursts of correlated failures',
  fields: [
    NODES_FIELD,
    {
      name: 'spreadMicros',
      type: 'micros',
      max: WIDEST_SPREAD,
      description: 'maximum time from the start of the fault to the crash of a node',
    },
    LOSS_FIELD,
  ],
  takesEffectImmediately: true,
  draw(drawing) {
    const { random, at, until, cluster } = drawing;
    const nodes = cluster.servers.filter(() => random.chance(700_000));
    if (nodes.length === 0) nodes.push(...cluster.servers);
    const spreadMicros = Math.min(random.pick([1, 20, 300]) * MILLISECOND, Math.floor((until - at) / 2));
    return [{ kind: 'correlated-crash', nodes, spreadMicros, loss: drawLoss(drawing), at, until }];
  },
  impairs: ({ nodes }) => nodes,
  begin(fault, nodes, world) {
    for (const [place, { name }] of nodes.entries()) {
      const stream = world.streams.stream(`fault/correlated-crash/${name}/${fault.at}`);
      world.faults.scheduleStep(fault, fault.at + stream.int(0, fault.spreadMicros), place);
    }
  },
  step(fault, place, nodes, world) {
    beginOutageFor(world.faults.labelOf(fault), nodes[place] as SimNode, fault.loss ?? 'power', world);
  },
  end(fault, nodes, world) {
    for (const node of nodes) endOutageFor(world.faults.labelOf(fault), node, world);
  },
};
