import type { FaultWindow, Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawEveryNode, drawNodes } from '../fault-drawing.ts';

/**
 * A node changes when it restarts, or when the `epoch` of its group returns another value. The end of the fault delivers
 * all messages that still wait. FIFO links are not affected.
 */
export interface LateDeliveryFault extends FaultWindow {
  readonly kind: 'late-delivery';
  readonly nodes: readonly Target[];
  readonly ppm: number;
  /** Default: 1. */
  readonly changes?: number;
}

export const lateDelivery: FaultDefinition<LateDeliveryFault> = {
  kind: 'late-delivery',
  family: 'links',
  summary: 'messages wait until their receiver has restarted or has another epoch, or until the fault ends',
  source: 'old duplicates from an earlier incarnation (RFC 1337); replies from an earlier term (Raft, §5.1)',
  fields: [
    { name: 'nodes', type: 'targets', description: 'affected receivers' },
    { name: 'ppm', type: 'ppm', description: 'probability that a message waits' },
    { name: 'changes', type: 'count', min: 1, default: 1, description: 'number of changes that it waits for' },
  ],
  frequency: 'often',
  draw(drawing) {
    const { random, cluster, at } = drawing;
    const nodes = random.chance(500_000) ? drawEveryNode(drawing) : drawNodes(drawing);
    const ppm = random.pick([10_000, 50_000, 200_000]);
    // The fault must last long enough for other faults to change the receivers.
    const until = random.int(drawing.until, cluster.endMicros);
    return [{ kind: 'late-delivery', nodes, ppm, changes: random.pick([1, 1, 2, 3]), at, until }];
  },
  applyToNode(fault, node) {
    node.late.faults.push(fault);
  },
};
