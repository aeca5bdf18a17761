/** Describes the fields of a fault, with the names of nodes and formatted times. Omits the kind. */
import { findFaultDefinition, formatMicros, type Fault, type FieldType } from '@barksim/sim-core';

export interface FaultTextOptions {
  readonly nameOf: (node: number) => string;
  /** Formats all other values. */
  readonly show: (value: unknown) => string;
  /** Whether to include the start time, which a trace line already has. */
  readonly withBeginning: boolean;
}

export function describeFault(fault: Fault, options: FaultTextOptions): string {
  const types = new Map(findFaultDefinition(fault.kind)?.fields.map(({ name, type }) => [name, type]));
  const words: string[] = [];
  for (const [field, value] of Object.entries(fault)) {
    if (field === 'kind' || (field === 'at' && !options.withBeginning)) continue;
    const isInstant = field === 'at' || field === 'until';
    words.push(
      `${field} ${isInstant ? formatMicros(value as number) : describeField(types.get(field), value, options)}`,
    );
  }
  return words.join(', ');
}

function describeField(type: FieldType | undefined, value: unknown, { nameOf, show }: FaultTextOptions): string {
  switch (type) {
    case 'target':
    case 'targets':
    case 'groups':
    case 'pairs':
      return describeTargets(value, nameOf);
    default:
      return show(value);
  }
}

function describeTargets(value: unknown, nameOf: (node: number) => string): string {
  if (typeof value === 'number') return nameOf(value);
  if (!Array.isArray(value)) return String(value);
  if (value.length === 0) return 'all others';
  return value
    .map((item) => (Array.isArray(item) ? `{${describeTargets(item, nameOf)}}` : describeTargets(item, nameOf)))
    .join(' ');
}
