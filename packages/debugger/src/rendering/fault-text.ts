/** Describes the fields of a fault, with the names of nodes and formatted times. */
import {
  fieldsOf,
  formatMicros,
  MILLISECOND,
  SECOND,
  type Fault,
  type FaultDefinition,
  type FaultField,
  type FieldType,
} from '@barksim/sim-core';

const TYPES_WITH_NODES: readonly (FieldType | undefined)[] = ['target', 'targets', 'groups', 'pairs'];

/** Omits the kind and the start, which the event of the fault has. `show` formats values that are not nodes or times. */
export function describeFault(fault: Fault, nodeNames: readonly string[], show: (value: unknown) => string): string {
  const types = new Map(fieldsOf(fault).map(({ name, type }) => [name, type]));
  return Object.entries(fault)
    .filter(([field]) => field !== 'kind' && field !== 'at')
    .map(([field, value]) => {
      if (field === 'until') return `until ${formatMicros(value as number)}`;
      return `${field} ${TYPES_WITH_NODES.includes(types.get(field)) ? describeTargets(value, nodeNames) : show(value)}`;
    })
    .join(', ');
}

/** The word before the nodes of a field. Other fields with nodes keep their names. */
const PREPOSITIONS: Readonly<Record<string, string>> = { nodes: 'on', node: 'on', groups: 'between', pairs: 'between' };

/**
 * Tells a fault in the words of its definition, for readers who do not know its fields. Omits defaults. Such as
 * `Fault slow-link to shop until 2.000000s: every message takes longer [extra delay of each message: 126ms]`.
 */
export function explainFault(
  fault: Fault,
  { summary, fields }: Pick<FaultDefinition, 'summary' | 'fields'>,
  nodeNames: readonly string[],
): { text: string; remarks: string[] } {
  const values: Readonly<Record<string, unknown>> = { ...fault };
  const given = fields.filter((field) => values[field.name] !== undefined && values[field.name] !== field.default);
  const places = given
    .filter(({ type }) => TYPES_WITH_NODES.includes(type))
    .map(({ name }) => ` ${PREPOSITIONS[name] ?? name} ${describeTargets(values[name], nodeNames, ', ')}`);
  const until = values['until'] === undefined ? '' : ` until ${formatMicros(values['until'] as number)}`;
  const details = given
    .filter(({ type }) => !TYPES_WITH_NODES.includes(type))
    .map((field) => explainField(field, values[field.name]));
  return { text: `Fault ${fault.kind}${places.join('')}${until}: ${summary}`, remarks: details };
}

function explainField({ name, type, description: meaning }: FaultField, value: unknown): string {
  if (name === 'othersJoin') return `any other node is in group ${Number(value) + 1}`;
  if (type === 'flag') return value === true ? meaning : `whether ${meaning}: no`;
  if (type.endsWith('ppm')) return `${meaning}: ${Number(value) / 10_000} %`;
  if (type.endsWith('micros')) return `${meaning}: ${describeLength(Number(value))}`;
  if (name.startsWith('bytes') || name.endsWith('Bytes'))
    return `${meaning}: ${Number(value)} bytes${name.endsWith('PerSecond') ? ' per second' : ''}`;
  return `${meaning}: ${typeof value === 'string' ? value : JSON.stringify(value)}`;
}

/** Keeps three digits. */
function describeLength(micros: number): string {
  const [size, unit] = Math.abs(micros) < SECOND ? [MILLISECOND, 'ms'] : [SECOND, 's'];
  return `${Number((micros / size).toPrecision(3))}${unit}`;
}

function describeTargets(value: unknown, nodeNames: readonly string[], separator = ' '): string {
  if (!Array.isArray(value)) return (typeof value === 'number' ? nodeNames[value] : undefined) ?? String(value);
  if (value.length === 0) return 'all others';
  return value
    .map((item) => (Array.isArray(item) ? `{${describeTargets(item, nodeNames)}}` : describeTargets(item, nodeNames)))
    .join(separator);
}
