import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServers } from '../fault-drawing.ts';

/** Unlike `stalled-disk`, a sync that is already in progress completes. */
export interface SyncHangsFault extends FaultWindow {
  readonly kind: 'sync-hangs';
  readonly nodes: readonly Target[];
}

export const syncHangs: FaultDefinition<SyncHangsFault> = {
  kind: 'sync-hangs',
  family: 'disks',
  summary: 'new syncs hang until the fault ends',
  source: 'hung network block devices and firmware; Huang et al., Gray Failure, HotOS 2017',
  fields: [NODES_FIELD],
  draw: (drawing) => [{ kind: 'sync-hangs', nodes: drawServers(drawing), at: drawing.at, until: drawing.until }],
  impairs: ({ nodes }) => nodes,
  applyToDisk(_fault, disk) {
    disk.addConditions().hangs += 1;
  },
  end(_fault, nodes, world) {
    for (const { disk } of nodes) disk.resume(world.nowMicros);
  },
};
