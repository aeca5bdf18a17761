import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawPowerLosses, drawServers } from '../fault-drawing.ts';

/** The surviving writes are a prefix: they keep their order. */
export interface PartialSyncFault extends FaultWindow {
  readonly kind: 'partial-sync';
  readonly nodes: readonly Target[];
}

export const partialSync: FaultDefinition<PartialSyncFault> = {
  kind: 'partial-sync',
  family: 'disks',
  summary: 'a random number of the oldest unsynced writes survive a power loss',
  source: 'what writing back in the background leaves; TigerBeetle VOPR crash faults',
  fields: [NODES_FIELD],
  draw(drawing) {
    const { at, until } = drawing;
    const nodes = drawServers(drawing);
    return [{ kind: 'partial-sync', nodes, at, until }, ...drawPowerLosses(drawing, nodes)];
  },
  applyToDisk(_fault, disk) {
    disk.addConditions().keepsPrefix = true;
  },
};
