/** Describes the fields of a fault, with the names of nodes and formatted times. */
import { findFaultDefinition, formatMicros, type Fault, type FieldType } from '@barksim/sim-core';

const TYPES_WITH_NODES: readonly (FieldType | undefined)[] = ['target', 'targets', 'groups', 'pairs'];

/** Omits the kind and the start, which the event of the fault has. `show` formats values that are not nodes or times. */
export function describeFault(fault: Fault, nodeNames: readonly string[], show: (value: unknown) => string): string {
  const types = new Map(findFaultDefinition(fault.kind)?.fields.map(({ name, type }) => [name, type]));
  return Object.entries(fault)
    .filter(([field]) => field !== 'kind' && field !== 'at')
    .map(([field, value]) => {
      if (field === 'until') return `until ${formatMicros(value as number)}`;
      return `${field} ${TYPES_WITH_NODES.includes(types.get(field)) ? describeTargets(value, nodeNames) : show(value)}`;
    })
    .join(', ');
}

function describeTargets(value: unknown, nodeNames: readonly string[]): string {
  if (!Array.isArray(value)) return (typeof value === 'number' ? nodeNames[value] : undefined) ?? String(value);
  if (value.length === 0) return 'all others';
  return value
    .map((item) => (Array.isArray(item) ? `{${describeTargets(item, nodeNames)}}` : describeTargets(item, nodeNames)))
    .join(' ');
}
