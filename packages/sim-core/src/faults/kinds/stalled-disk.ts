import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServers } from '../fault-drawing.ts';

/** A sync in progress stops, and continues after the fault with its remaining time. New reads of the disk wait. */
export interface StalledDiskFault extends FaultWindow {
  readonly kind: 'stalled-disk';
  readonly nodes: readonly Target[];
}

export const stalledDisk: FaultDefinition<StalledDiskFault> = {
  kind: 'stalled-disk',
  family: 'disks',
  summary: 'syncs and reads of the disk wait, but the page cache still works',
  source: 'FoundationDB disk stalls; Gunawi et al., Fail-Slow at Scale, FAST 2018',
  fields: [NODES_FIELD],
  draw: (drawing) => [{ kind: 'stalled-disk', nodes: drawServers(drawing), at: drawing.at, until: drawing.until }],
  impairs: ({ nodes }) => nodes,
  applyToDisk(_fault, disk) {
    disk.addConditions().stalls += 1;
  },
  begin(_fault, nodes, world) {
    for (const { disk } of nodes) disk.syncTimer.stall(world.nowMicros);
  },
  end(_fault, nodes, world) {
    for (const { disk } of nodes) disk.resume(world.nowMicros);
  },
};
