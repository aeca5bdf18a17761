import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServerId } from '../fault-drawing.ts';

/**
 * Models a virtual machine that is restored from a snapshot. Without `until`, the fault has no effect. The nodes should
 * be down at `until`, because a running program keeps its memory.
 */
export interface RollbackDiskFault extends FaultWindow {
  readonly kind: 'rollback-disk';
  readonly nodes: readonly Target[];
}

export const rollbackDisk: FaultDefinition<RollbackDiskFault> = {
  kind: 'rollback-disk',
  family: 'disks',
  summary: 'at the end, the disk returns to its durable state from the start',
  source: 'restored snapshots of virtual machines; MooseFS #151 (months-old metadata promoted)',
  fields: [NODES_FIELD],
  draw(drawing) {
    const { at, until } = drawing;
    const nodes = [drawServerId(drawing)];
    return [
      { kind: 'rollback-disk', nodes, at, until: Math.max(until - 1, at + 1) },
      { kind: 'crash', nodes, at: at + Math.floor((until - at) / 2), until },
    ];
  },
  damagesDurable: () => true,
  begin(fault, nodes, world) {
    for (const { disk } of nodes) disk.takeImage(world.faults.labelOf(fault));
  },
  end(fault, nodes, world) {
    const label = world.faults.labelOf(fault);
    for (const { disk } of nodes) if (disk.rollBack(label)) world.sometimes('effect/rollback-disk');
  },
  heal() {
    // The disk is intact until the rollback, which is skipped.
  },
};
