import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawNodes } from '../fault-drawing.ts';

/** Events wait in an unbounded queue while a handler runs. On nodes with a capacity, each worker is slower instead. */
export interface SlowNodeFault extends FaultWindow {
  readonly kind: 'slow-node';
  readonly nodes: readonly Target[];
  readonly handlerMicros: Micros;
}

export const slowNode: FaultDefinition<SlowNodeFault> = {
  kind: 'slow-node',
  family: 'processes',
  summary: 'every handler takes longer, so messages and timers are handled late',
  source: 'fail-slow hardware: a processor that throttles (Gunawi et al., Fail-Slow at Scale, FAST 2018)',
  fields: [NODES_FIELD, { name: 'handlerMicros', type: 'micros', min: 1, description: 'extra time of each handler' }],
  draw(drawing) {
    const { random, at, until } = drawing;
    return [
      { kind: 'slow-node', nodes: drawNodes(drawing), handlerMicros: random.pick([200, 2_000, 15_000]), at, until },
    ];
  },
  applyToNode(fault, node) {
    node.work.slowMicros += fault.handlerMicros;
  },
};
