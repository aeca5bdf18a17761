import { NODES_FIELD, type Target } from '../../values/fault-data.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServerId } from '../fault-drawing.ts';

/** The nodes should be down at `at`, because a running program keeps its memory. */
export interface WipeDiskFault {
  readonly kind: 'wipe-disk';
  readonly at: Micros;
  readonly nodes: readonly Target[];
}

export const wipeDisk: FaultDefinition<WipeDiskFault> = {
  kind: 'wipe-disk',
  family: 'disks',
  summary: 'the disks are erased, but the nodes keep their names',
  source: 'a replaced disk under an old name (TigerBeetle VOPR: reformat)',
  fields: [NODES_FIELD],
  draw(drawing) {
    const { at, until } = drawing;
    const nodes = [drawServerId(drawing)];
    return [
      { kind: 'crash', nodes, at, until },
      { kind: 'wipe-disk', nodes, at: at + 1 },
    ];
  },
  damagesDurable: () => true,
  isMomentary: true,
  begin(_fault, nodes, world) {
    for (const { disk } of nodes) {
      if (disk.usedBytes > 0) world.sometimes('effect/wipe-disk');
      disk.wipe();
    }
  },
};
