/** Describes the fields of a fault, with the names of nodes and formatted times. */
import {
  fieldsOf,
  findFaultDefinition,
  formatMicros,
  MILLISECOND,
  SECOND,
  TARGET_FIELDS,
  type DelayShape,
  type Fault,
  type FaultDefinition,
  type FaultField,
} from '@barksim/sim-core';

/**
 * Such as `to n2, until 2.000000s (extra delay of each message: 126ms)`. Omits defaults, and the kind and the start,
 * which the event of the fault has. `show` formats the values of fields that have no definition.
 */
export function describeFault(fault: Fault, nodeNames: readonly string[], show: (value: unknown) => string): string {
  const fields = new Map(fieldsOf(fault).map((field) => [field.name, field]));
  const [parts, details]: [string[], string[]] = [[], []];
  for (const [name, value] of Object.entries(fault)) {
    const field = fields.get(name);
    if (['kind', 'at', 'until'].includes(name) || value === field?.default) continue;
    if (field === undefined) parts.push(describeOtherField(name, value, show));
    else if (TARGET_FIELDS.includes(field.type)) parts.push(`${name} ${describeTargets(value, nodeNames)}`);
    else details.push(explainField(field, value));
  }
  if ('until' in fault && fault.until !== undefined) parts.push(`until ${formatMicros(fault.until)}`);
  else if (isEndless(fault)) parts.push('permanently');
  if (parts.length === 0 || details.length === 0) return parts.join(', ') + details.join('; ');
  return `${parts.join(', ')} (${details.join('; ')})`;
}

/** Without `until`, a crash or a partition never ends. Other kinds may end by their own fields. */
function isEndless({ kind }: Fault): boolean {
  return kind === 'crash' || findFaultDefinition(kind)?.family === 'partitions';
}

/** The kinds that an extension adds have no definition here, but the names of their fields have units. */
function describeOtherField(name: string, value: unknown, show: (value: unknown) => string): string {
  if (name.endsWith('Micros')) return `${name.slice(0, -'Micros'.length)} ${describeLength(Number(value))}`;
  return name === 'ppm' ? `probability ${describeShare(Number(value))}` : `${name} ${show(value)}`;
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
    .filter(({ type }) => TARGET_FIELDS.includes(type))
    .map(({ name }) => ` ${PREPOSITIONS[name] ?? name} ${describeTargets(values[name], nodeNames, ', ')}`);
  const until = values['until'] === undefined ? '' : ` until ${formatMicros(values['until'] as number)}`;
  const details = given
    .filter(({ type }) => !TARGET_FIELDS.includes(type))
    .map((field) => explainField(field, values[field.name]));
  return { text: `Fault ${fault.kind}${places.join('')}${until}: ${summary}`, remarks: details };
}

function explainField({ name, type, description: meaning }: FaultField, value: unknown): string {
  if (name === 'othersJoin') return `any other node is in group ${Number(value) + 1}`;
  if (type === 'flag') return value === true ? meaning : `whether ${meaning}: no`;
  if (type.endsWith('ppm')) return `${meaning}: ${describeShare(Number(value))}`;
  if (type.endsWith('micros')) return `${meaning}: ${describeLength(Number(value))}`;
  if (type === 'delay') return `${meaning}: ${describeDelay(value as DelayShape)}`;
  if (type === 'texts') return `${meaning}: ${(value as string[]).join(', ')}`;
  if (name.startsWith('bytes') || name.endsWith('Bytes'))
    return `${meaning}: ${Number(value)} bytes${name.endsWith('PerSecond') ? ' per second' : ''}`;
  return `${meaning}: ${typeof value === 'string' ? value : JSON.stringify(value)}`;
}

function describeDelay(delay: DelayShape): string {
  if (delay.kind === 'constant') return describeLength(delay.micros);
  const [least, most] =
    delay.kind === 'bimodal' ? [delay.fastMinMicros, delay.slowMaxMicros] : [delay.minMicros, delay.maxMicros];
  return `${describeLength(least)} to ${describeLength(most)}, ${delay.kind}`;
}

function describeShare(ppm: number): string {
  return `${ppm / 10_000} %`;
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
