import { candidates, randomRecord } from '../../disk/damage-at-rest.ts';
import type { SimDisk } from '../../disk/sim-disk.ts';
import type { SimFile } from '../../disk/sim-file.ts';
import type { FaultWindow, Target } from '../../values/fault-data.ts';
import type { RandomStream } from '../../random/stream.ts';
import { PLACE_FIELDS, placesOf } from '../families/disks.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServer } from '../fault-drawing.ts';

/**
 * Flips a bit of a file, whose reads then return wrong data. Logs and cells have checksums, as on the real host: reads of
 * a corrupt record or cell fail. The damage lasts until the data is rewritten or the fault ends.
 */
export interface BitRotFault extends FaultWindow {
  readonly kind: 'bit-rot';
  readonly node: Target;
  readonly cellPrefix?: string;
  readonly logPrefix?: string;
  readonly filePrefix?: string;
  /** Corrupts the last record of a log, which programs may mistake for a torn write. Default: false. */
  readonly hitsEnd?: boolean;
}

export const bitRot: FaultDefinition<BitRotFault> = {
  kind: 'bit-rot',
  family: 'disks',
  summary: 'a bit flips in a cell, a file or a log record, until the data is rewritten',
  source: 'Bairavasundaram et al., An Analysis of Data Corruption in the Storage Stack, FAST 2008',
  fields: [
    { name: 'node', type: 'target', description: 'affected node' },
    ...PLACE_FIELDS,
    {
      name: 'hitsEnd',
      type: 'flag',
      default: false,
      description: 'the last record of a log is corrupted instead of a random one',
    },
  ],
  draw: (drawing) => [{ kind: 'bit-rot', node: drawServer(drawing), at: drawing.at, until: drawing.until }],
  damagesDurable: () => true,
  impairs: ({ node }) => [node],
  begin(fault, nodes, world) {
    for (const { disk, name } of nodes) {
      const stream = world.streams.stream(`fault/bit-rot/${name}/${fault.at}`);
      const isHit = corruptData(disk, fault, world.faults.labelOf(fault), stream);
      world.sometimes(isHit ? 'effect/bit-rot' : 'fault/bit-rot-found-nothing');
    }
  },
  end(fault, nodes, world) {
    for (const { disk } of nodes) disk.repair(world.faults.labelOf(fault));
  },
};

/** Returns false if the disk has nothing to corrupt: no cell, no record and no byte. */
function corruptData(disk: SimDisk, fault: BitRotFault, label: string, stream: RandomStream): boolean {
  const { cells, logs, files } = candidates(disk, placesOf(fault));
  const all = [...cells, ...logs, ...files];
  if (all.length === 0) return false;
  const at = stream.int(0, all.length - 1);
  const cell = cells[at];
  const log = logs[at - cells.length];
  if (cell !== undefined) {
    cell.damage({ label, value: undefined, code: 'ECORRUPT' });
  } else if (log !== undefined) {
    const index = fault.hitsEnd === true ? log.durableLastIndex : randomRecord(log, stream);
    log.damage({ label, index, code: 'ECORRUPT' });
  } else {
    corruptFile(all[at] as SimFile, label, stream);
  }
  return true;
}

function corruptFile(file: SimFile, label: string, stream: RandomStream): void {
  const offset = stream.int(0, file.durableLength - 1);
  const bytes = file.pristineDurable(offset, 1);
  bytes[0] = (bytes[0] as number) ^ (1 << stream.int(0, 7));
  file.damage({ label, offset, length: 1, bytes });
}
