import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawPowerLosses, drawServers } from '../fault-drawing.ts';

/**
 * Reads of a torn log record fail with ETORN. Each sector of a torn file write is written, missing or garbled. A cell
 * write is atomic unless `tearsCells` is set.
 */
export interface TornWriteFault extends FaultWindow {
  readonly kind: 'torn-write';
  readonly nodes: readonly Target[];
  readonly tearsCells?: boolean;
}

export const tornWrite: FaultDefinition<TornWriteFault> = {
  kind: 'torn-write',
  family: 'disks',
  summary: 'a random number of the oldest unsynced writes survive a power loss, and the next one is torn',
  source: "FoundationDB's non-durable files (AsyncFileNonDurable.actor.h); Pillai et al., OSDI 2014",
  fields: [
    NODES_FIELD,
    {
      name: 'tearsCells',
      type: 'flag',
      default: false,
      description: 'cells are torn too, although programs assume that they are atomic',
    },
  ],
  draw(drawing) {
    const { at, until } = drawing;
    const nodes = drawServers(drawing);
    return [{ kind: 'torn-write', nodes, at, until }, ...drawPowerLosses(drawing, nodes)];
  },
  // A torn append or file write loses only unsynced data. A torn cell also loses its old value.
  damagesDurable: ({ tearsCells }) => tearsCells === true,
  applyToDisk({ tearsCells = false }, disk) {
    const conditions = disk.addConditions();
    conditions.tears = true;
    conditions.tearsCells ||= tearsCells;
  },
};
