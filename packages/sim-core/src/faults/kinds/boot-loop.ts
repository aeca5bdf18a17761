import { beginOutageFor, endOutageFor } from '../../engine/node/node-life.ts';
import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { MILLISECOND, type Micros } from '../../values/time.ts';
import { drawLoss, LOSS_FIELD, type WithLoss } from '../families/processes.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawNodes } from '../fault-drawing.ts';

/** The nodes stay up after the last crash. At `until` the loop ends, and nodes that are down boot. */
export interface BootLoopFault extends FaultWindow, WithLoss {
  readonly kind: 'boot-loop';
  readonly nodes: readonly Target[];
  readonly crashes: number;
  readonly upMicros: Micros;
  readonly downMicros: Micros;
}

export const bootLoop: FaultDefinition<BootLoopFault> = {
  kind: 'boot-loop',
  family: 'processes',
  summary: 'the nodes crash repeatedly, each time shortly after they boot',
  source: 'crash loops under a supervisor (Kubernetes: CrashLoopBackOff)',
  fields: [
    NODES_FIELD,
    { name: 'crashes', type: 'count', min: 1, max: 1_000, description: 'number of crashes' },
    { name: 'upMicros', type: 'micros', min: 1, description: 'time from a boot to the next crash' },
    { name: 'downMicros', type: 'micros', min: 1, description: 'time from a crash to the next boot' },
    LOSS_FIELD,
  ],
  takesEffectImmediately: true,
  draw(drawing) {
    const { random, at, until } = drawing;
    const crashes = random.int(2, 8);
    const upMicros = random.pick([1, 30, 200]) * MILLISECOND;
    const downMicros = random.pick([1, 30, 200]) * MILLISECOND;
    const nodes = drawNodes(drawing);
    return [{ kind: 'boot-loop', nodes, crashes, upMicros, downMicros, loss: drawLoss(drawing), at, until }];
  },
  impairs: ({ nodes }) => nodes,
  begin(fault, nodes, world) {
    for (const node of nodes) beginOutageFor(world.faults.labelOf(fault), node, fault.loss ?? 'power', world);
    world.faults.scheduleStep(fault, world.nowMicros + fault.downMicros, 1);
  },
  /** Odd steps are boots, even steps are crashes. */
  step(fault, step, nodes, world) {
    const isBoot = step % 2 === 1;
    const label = world.faults.labelOf(fault);
    for (const node of nodes) {
      if (isBoot) endOutageFor(label, node, world);
      else beginOutageFor(label, node, fault.loss ?? 'power', world);
    }
    if (step < 2 * fault.crashes - 1) {
      world.faults.scheduleStep(fault, world.nowMicros + (isBoot ? fault.upMicros : fault.downMicros), step + 1);
    }
  },
  end(fault, nodes, world) {
    for (const node of nodes) endOutageFor(world.faults.labelOf(fault), node, world);
  },
};
