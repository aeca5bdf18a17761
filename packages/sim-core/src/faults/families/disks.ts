/** Common parts of disk faults: they affect all stored data, or data whose name starts with a prefix. */
import type { Places } from '../../disk/damage-at-rest.ts';
import type { FaultField } from '../../values/fault-data.ts';

const DEFAULT_NOTE = 'absent: none, unless all three prefixes are absent';

/** Prefixes for the cells, logs and files that a fault may damage. */
export const PLACE_FIELDS: readonly FaultField[] = [
  {
    name: 'cellPrefix',
    type: 'text',
    default: null,
    description: 'cells whose name starts with this',
    details: DEFAULT_NOTE,
  },
  {
    name: 'logPrefix',
    type: 'text',
    default: null,
    description: 'logs whose name starts with this',
    details: DEFAULT_NOTE,
  },
  {
    name: 'filePrefix',
    type: 'text',
    default: null,
    description: 'files whose name starts with this',
    details: DEFAULT_NOTE,
  },
];

/** Without any prefix, the whole disk. */
export function placesOf({ cellPrefix, logPrefix, filePrefix }: Places): Places {
  if (cellPrefix === undefined && logPrefix === undefined && filePrefix === undefined) {
    return { cellPrefix: '', logPrefix: '', filePrefix: '' };
  }
  return { cellPrefix: cellPrefix ?? null, logPrefix: logPrefix ?? null, filePrefix: filePrefix ?? null };
}

/** Limits faults of single reads and writes. */
export interface OperationFilter {
  readonly ppm: number;
  readonly prefix?: string;
}

/** The fields of `OperationFilter`. */
export function operationFields(operation: 'read' | 'write'): readonly FaultField[] {
  return [
    { name: 'ppm', type: 'ppm', description: `probability for each ${operation}` },
    {
      name: 'prefix',
      type: 'text',
      default: '',
      description: 'only logs, cells and files whose name starts with this',
    },
  ];
}
