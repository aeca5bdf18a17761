import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { operationFields, type OperationFilter } from '../families/disks.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServers, endBeforeRestarts } from '../fault-drawing.ts';

/** A retry of the same read may succeed. */
export interface ReadErrorsFault extends FaultWindow, OperationFilter {
  readonly kind: 'read-errors';
  readonly nodes: readonly Target[];
}

export const readErrors: FaultDefinition<ReadErrorsFault> = {
  kind: 'read-errors',
  family: 'disks',
  summary: 'some reads fail with EIO',
  source: 'Bairavasundaram et al., An Analysis of Latent Sector Errors in Disk Drives, SIGMETRICS 2007',
  fields: [NODES_FIELD, ...operationFields('read')],
  draw(drawing) {
    const nodes = drawServers(drawing);
    const ppm = drawing.random.pick([5_000, 100_000]);
    return [{ kind: 'read-errors', nodes, ppm, ...endBeforeRestarts(drawing) }];
  },
  impairs: ({ nodes }) => nodes,
  applyToDisk({ ppm, prefix = '' }, disk) {
    disk.addConditions().readErrors.push({ ppm, prefix });
  },
};
