import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { operationFields, type OperationFilter } from '../families/disks.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServers, endBeforeRestarts } from '../fault-drawing.ts';

/** Affects all changes: writes, truncations and removals. */
export interface WriteErrorsFault extends FaultWindow, OperationFilter {
  readonly kind: 'write-errors';
  readonly nodes: readonly Target[];
}

export const writeErrors: FaultDefinition<WriteErrorsFault> = {
  kind: 'write-errors',
  family: 'disks',
  summary: 'some writes fail with EIO and change nothing',
  source: 'Prabhakaran et al., IRON File Systems, SOSP 2005',
  fields: [NODES_FIELD, ...operationFields('write')],
  draw(drawing) {
    const nodes = drawServers(drawing);
    const ppm = drawing.random.pick([5_000, 100_000, 1_000_000]);
    return [{ kind: 'write-errors', nodes, ppm, ...endBeforeRestarts(drawing) }];
  },
  impairs: ({ nodes }) => nodes,
  applyToDisk({ ppm, prefix = '' }, disk) {
    disk.addConditions().writeErrors.push({ ppm, prefix });
  },
};
