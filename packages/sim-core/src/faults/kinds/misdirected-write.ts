import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { operationFields, type OperationFilter } from '../families/disks.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServerId } from '../fault-drawing.ts';

/**
 * A synced write overwrites another cell, sector or record, and the old data remains at its own location. Logs detect
 * both: reads of the two records fail with ECORRUPT. The end of the fault repairs what has not been rewritten.
 */
export interface MisdirectedWriteFault extends FaultWindow, OperationFilter {
  readonly kind: 'misdirected-write';
  readonly nodes: readonly Target[];
}

export const misdirectedWrite: FaultDefinition<MisdirectedWriteFault> = {
  kind: 'misdirected-write',
  family: 'disks',
  summary: 'synced writes overwrite data at another location on the disk',
  source: 'TigerBeetle VOPR (misdirected writes); Bairavasundaram et al., FAST 2008',
  fields: [NODES_FIELD, ...operationFields('write')],
  draw(drawing) {
    const { random, at, until } = drawing;
    return [
      { kind: 'misdirected-write', nodes: [drawServerId(drawing)], ppm: random.pick([5_000, 50_000]), at, until },
    ];
  },
  damagesDurable: () => true,
  impairs: ({ nodes }) => nodes,
  applyToDisk(fault, disk, _node, world) {
    const { ppm, prefix = '' } = fault;
    disk.addConditions().misdirectedWrites.push({ ppm, prefix, label: world.faults.labelOf(fault) });
  },
  end(fault, nodes, world) {
    for (const { disk } of nodes) disk.repair(world.faults.labelOf(fault));
  },
};
