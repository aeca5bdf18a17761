import type { Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import { definePartition, drawPartitionWindow, type PartitionWindow } from '../families/partitions.ts';
import { drawNodes } from '../fault-drawing.ts';

/** An empty list stands for all nodes that are not in the other list. */
export interface OneWayPartitionFault extends PartitionWindow {
  readonly kind: 'one-way-partition';
  readonly from: readonly Target[];
  readonly to: readonly Target[];
}

export const oneWayPartition = definePartition<OneWayPartitionFault>({
  kind: 'one-way-partition',
  summary: 'messages in one direction are lost, and the other direction works',
  source: 'Cloudflare, A Byzantine failure in the real world, 2020',
  fields: [
    {
      name: 'from',
      type: 'targets',
      description: 'senders of the lost messages',
      details: 'empty: all nodes not in `to`',
    },
    {
      name: 'to',
      type: 'targets',
      description: 'receivers of the lost messages',
      details: 'empty: all nodes not in `from`',
    },
  ],
  frequency: 'often',
  draw(drawing) {
    const { random } = drawing;
    const from = random.chance(300_000) ? [] : drawNodes(drawing);
    const to = from.length > 0 && random.chance(400_000) ? [] : drawNodes(drawing);
    return [{ kind: 'one-way-partition', from, to, ...drawPartitionWindow(drawing) }];
  },
  separates: (fault, from, to) => isOnSide(fault.from, fault.to, from) && isOnSide(fault.to, fault.from, to),
});

function isOnSide(side: readonly Target[], otherSide: readonly Target[], node: NodeId): boolean {
  return side.length === 0 ? !otherSide.includes(node) : side.includes(node);
}
