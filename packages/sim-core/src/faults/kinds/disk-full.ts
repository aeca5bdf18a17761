import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServers, endBeforeRestarts, hasFeature } from '../fault-drawing.ts';

/** Truncating, removing and writing smaller values still work. Sizes are those of `estimateBytes`. */
export interface DiskFullFault extends FaultWindow {
  readonly kind: 'disk-full';
  readonly nodes: readonly Target[];
  readonly capacityBytes?: number;
}

const BLOCK_BYTES = 4096;

export const diskFull: FaultDefinition<DiskFullFault> = {
  kind: 'disk-full',
  family: 'disks',
  summary: 'writes that need more space fail with ENOSPC',
  source:
    'SeaweedFS #3924 (disk full during compaction); Ganesan et al., Redundancy Does Not Imply Fault Tolerance, FAST 2017',
  fields: [
    NODES_FIELD,
    {
      name: 'capacityBytes',
      type: 'count',
      default: 0,
      description: 'capacity of the disk',
      details: '0: no free space',
    },
  ],
  draw(drawing) {
    const { cluster, random } = drawing;
    const fault: DiskFullFault = { kind: 'disk-full', nodes: drawServers(drawing), ...endBeforeRestarts(drawing) };
    if (!hasFeature(cluster, 'partial-writes') || random.chance(500_000)) return [fault];
    // If a little space is left, a write stores only a part of its bytes.
    return [{ ...fault, capacityBytes: BLOCK_BYTES * random.int(1, random.pick([8, 64])) }];
  },
  impairs: ({ nodes }) => nodes,
  applyToDisk({ capacityBytes = 0 }, disk) {
    const conditions = disk.addConditions();
    conditions.capacityBytes = Math.min(conditions.capacityBytes, capacityBytes);
  },
};
