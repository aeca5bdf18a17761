import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { operationFields, type OperationFilter } from '../families/disks.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServerId } from '../fault-drawing.ts';

/**
 * A read of a cell returns the value of another cell. A read of a file returns bytes of another sector. Logs detect the
 * misdirection, and the read fails with ECORRUPT.
 */
export interface MisdirectedReadFault extends FaultWindow, OperationFilter {
  readonly kind: 'misdirected-read';
  readonly nodes: readonly Target[];
}

export const misdirectedRead: FaultDefinition<MisdirectedReadFault> = {
  kind: 'misdirected-read',
  family: 'disks',
  summary: 'reads return data from another location on the disk',
  source: 'TigerBeetle VOPR (misdirected reads); Bairavasundaram et al., FAST 2008',
  fields: [NODES_FIELD, ...operationFields('read')],
  draw(drawing) {
    const { random, at, until } = drawing;
    return [{ kind: 'misdirected-read', nodes: [drawServerId(drawing)], ppm: random.pick([5_000, 50_000]), at, until }];
  },
  impairs: ({ nodes }) => nodes,
  applyToDisk({ ppm, prefix = '' }, disk) {
    disk.addConditions().misdirectedReads.push({ ppm, prefix });
  },
};
