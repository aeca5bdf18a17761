import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawPowerLosses, drawServers } from '../fault-drawing.ts';

/** Newer writes may survive without older ones. */
export interface ReorderedWritesFault extends FaultWindow {
  readonly kind: 'reordered-writes';
  readonly nodes: readonly Target[];
  /** Default: 500,000. */
  readonly ppm?: number;
  /** Default: any. */
  readonly survivors?: 'any' | 'metadata';
}

export const reorderedWrites: FaultDefinition<ReorderedWritesFault> = {
  kind: 'reordered-writes',
  family: 'disks',
  summary: 'a random subset of the unsynced writes survives a power loss',
  source: 'Pillai et al., All File Systems Are Not Created Equal, OSDI 2014',
  fields: [
    NODES_FIELD,
    { name: 'ppm', type: 'ppm', default: 500_000, description: 'probability that an unsynced write survives' },
    {
      name: 'survivors',
      type: 'choice',
      choices: ['any', 'metadata'],
      default: 'any',
      description: 'which writes are reordered',
      details: 'metadata: only cells, truncations and removals, as in the journal of a file system',
    },
  ],
  draw(drawing) {
    const { at, until } = drawing;
    const nodes = drawServers(drawing);
    return [{ kind: 'reordered-writes', nodes, at, until }, ...drawPowerLosses(drawing, nodes)];
  },
  applyToDisk({ ppm = 500_000, survivors = 'any' }, disk) {
    const conditions = disk.addConditions();
    if (survivors === 'metadata') conditions.scattersData = false;
    conditions.scatterPpm = Math.max(conditions.scatterPpm, ppm);
  },
};
