import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { MILLISECOND, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServers } from '../fault-drawing.ts';

export interface SlowDiskFault extends FaultWindow {
  readonly kind: 'slow-disk';
  readonly nodes: readonly Target[];
  readonly extraMicros: Micros;
}

export const slowDisk: FaultDefinition<SlowDiskFault> = {
  kind: 'slow-disk',
  family: 'disks',
  summary: 'syncs and reads of the disk take longer by a fixed time',
  source: 'fail-slow hardware (Gunawi et al., Fail-Slow at Scale, FAST 2018)',
  fields: [NODES_FIELD, { name: 'extraMicros', type: 'micros', description: 'extra time of each sync or read' }],
  frequency: 'often',
  draw(drawing) {
    const { random, at, until } = drawing;
    const nodes = drawServers(drawing);
    return [{ kind: 'slow-disk', nodes, extraMicros: random.int(5 * MILLISECOND, 300 * MILLISECOND), at, until }];
  },
  applyToDisk(fault, disk) {
    disk.extraSyncMicros += fault.extraMicros;
  },
};
