import { loseSector } from '../../disk/damage-at-rest.ts';
import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { PLACE_FIELDS, placesOf } from '../families/disks.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServer, endBeforeRestarts } from '../fault-drawing.ts';

/** The data can be read again after the fault. */
export interface LatentSectorFault extends FaultWindow {
  readonly kind: 'latent-sector';
  readonly nodes: readonly Target[];
  readonly cellPrefix?: string;
  readonly logPrefix?: string;
  readonly filePrefix?: string;
}

export const latentSector: FaultDefinition<LatentSectorFault> = {
  kind: 'latent-sector',
  family: 'disks',
  summary: 'reads of one log record, cell or file sector fail with EIO, until the data is rewritten',
  source: 'Bairavasundaram et al., An Analysis of Latent Sector Errors in Disk Drives, SIGMETRICS 2007',
  fields: [NODES_FIELD, ...PLACE_FIELDS],
  draw: (drawing) => [{ kind: 'latent-sector', nodes: [drawServer(drawing)], ...endBeforeRestarts(drawing) }],
  damagesDurable: () => true,
  impairs: ({ nodes }) => nodes,
  begin(fault, nodes, world) {
    for (const { disk, name } of nodes) {
      const stream = world.streams.stream(`fault/latent-sector/${name}/${fault.at}`);
      const isHit = loseSector(disk, placesOf(fault), world.faults.labelOf(fault), stream);
      world.sometimes(isHit ? 'effect/latent-sector' : 'fault/latent-sector-found-nothing');
    }
  },
  end(fault, nodes, world) {
    for (const { disk } of nodes) disk.repair(world.faults.labelOf(fault));
  },
};
