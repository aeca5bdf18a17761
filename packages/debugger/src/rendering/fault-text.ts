/** Describes a fault's fields, with node names and formatted times. */
import {
  fieldsOf,
  findFaultDefinition,
  formatMicros,
  MILLISECOND,
  SECOND,
  TARGET_FIELDS,
  type DelayShape,
  type Fault,
  type FaultField,
  type Target,
} from '@barksim/sim-core';
import { listNames } from './values.ts';
import { describeValue } from './short-values.ts';

/** The word that introduces each field's nodes. Fields that aren't listed use their own name. */
const PREPOSITIONS: Readonly<Record<string, string>> = { nodes: 'on', node: 'on' };

type Groups = readonly (readonly Target[])[];

interface FaultText {
  /** The fault's targets and end time, such as `to n2 until 2.000000s`. */
  readonly scope: string;
  /** The fault's remaining parameters, such as `extra delay of each message: 126ms`. */
  readonly remarks: string[];
}

/** Describes a fault, omitting its kind, start time and defaults. */
export function describeFault(fault: Fault, nodeNames: readonly string[], fields = fieldsOf(fault)): FaultText {
  const { kind: _kind, at: _at, until, ...values }: Readonly<Record<string, unknown>> = { ...fault };
  const scope: string[] = [];
  const remarks: string[] = [];
  for (const name of new Set([...fields.map((field) => field.name), ...Object.keys(values)])) {
    const field = fields.find((each) => each.name === name);
    const value = values[name];
    if (value === undefined || value === field?.default) continue;
    if (fault.kind === 'partition' && name === 'othersJoin') {
      const side = describeTargets(fault.groups[Number(value)] ?? [], nodeNames);
      remarks.push(`any other nodes are on the same side as ${side}`);
    } else if (field === undefined) remarks.push(describeOtherField(name, value));
    else if (!TARGET_FIELDS.includes(field.type)) remarks.push(explainField(field, value));
    else scope.push(describeScope(name, value, nodeNames));
  }
  if (until !== undefined) scope.push(`until ${formatMicros(until as number)}`);
  else if (isEndless(fault)) scope.push('permanently');
  return { scope: scope.join(' '), remarks };
}

/** Joins the parts into one string, such as `to n2 until 2.000000s (probability 5%)`. */
export function joinFaultText({ scope, remarks }: FaultText): string {
  const details = remarks.join('; ');
  return scope === '' || details === '' ? scope + details : `${scope} (${details})`;
}

/** Whether a fault without `until` is permanent. Crashes and partitions are, but other kinds can end on their own. */
function isEndless({ kind }: Fault): boolean {
  return kind === 'crash' || findFaultDefinition(kind)?.family === 'partitions';
}

/** Describes a field that has no definition, as in an extension's faults. The unit is inferred from its name. */
function describeOtherField(name: string, value: unknown): string {
  if (name.endsWith('Micros')) return `${name.slice(0, -'Micros'.length)} ${describeLength(Number(value))}`;
  return name === 'ppm' ? `probability ${describeShare(Number(value))}` : `${name} ${describeValue(value)}`;
}

function explainField({ name, type, description: meaning }: FaultField, value: unknown): string {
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
  return `${ppm / 10_000}%`;
}

/** Formats a duration with three significant digits. */
function describeLength(micros: number): string {
  const [size, unit] = Math.abs(micros) < SECOND ? [MILLISECOND, 'ms'] : [SECOND, 's'];
  return `${Number((micros / size).toPrecision(3))}${unit}`;
}

/** Lists groups of nodes, such as `{n1, n2} and {n3}`. */
export function describeGroups(groups: Groups, nodeNames: readonly string[]): string {
  return listNames(groups.map((group) => `{${describeTargets(group, nodeNames)}}`));
}

function describeScope(name: string, value: unknown, nodeNames: readonly string[]): string {
  if (name === 'groups') return `between ${describeGroups(value as Groups, nodeNames)}`;
  if (name === 'pairs')
    return `between ${(value as Groups).map((pair) => describeTargets(pair, nodeNames, ' and ')).join(', ')}`;
  return `${PREPOSITIONS[name] ?? name} ${describeTargets(value, nodeNames)}`;
}

function describeTargets(value: unknown, nodeNames: readonly string[], separator = ', '): string {
  if (!Array.isArray(value)) return (typeof value === 'number' ? nodeNames[value] : undefined) ?? String(value);
  if (value.length === 0) return 'all others';
  return value
    .map((item) => (Array.isArray(item) ? `{${describeTargets(item, nodeNames)}}` : describeTargets(item, nodeNames)))
    .join(separator);
}
