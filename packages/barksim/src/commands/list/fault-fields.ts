/** Describes the units, ranges and defaults of a fault's fields. */
import { grouped, type FaultField, type FieldType } from '@barksim/sim-core';

const MILLION = 1_000_000;

export const FAULT_UNITS: Readonly<Partial<Record<FieldType, string>>> = {
  ppm: 'parts per million',
  'signed-ppm': 'parts per million',
  micros: 'microseconds',
  'signed-micros': 'microseconds',
  delay: 'microseconds',
};

/** Describes the valid values of a field, with their unit. */
export function faultRangeText(field: FaultField): string {
  const { type, min, max, choices = [] } = field;
  const texts: Record<FieldType, string> = {
    ppm: `${grouped(min ?? 0)} to ${grouped(max ?? MILLION)} parts per million`,
    'signed-ppm': `${grouped(min ?? -MILLION)} to ${grouped(max ?? MILLION)} parts per million`,
    micros: `${numbersFrom(field)} microseconds`,
    'signed-micros': min === undefined ? 'microseconds, positive or negative' : `${numbersFrom(field)} microseconds`,
    count: `integer, ${numbersFrom(field)}`,
    target: 'node or role',
    targets: 'nodes or roles',
    groups: 'lists of nodes or roles',
    pairs: 'pairs of nodes or roles',
    text: 'string',
    texts: 'list of strings',
    choice: choices.join(', '),
    flag: 'true or false',
    delay: 'delay: constant, uniform, exponential, heavy-tailed or bimodal',
  };
  return texts[type];
}

function numbersFrom({ min = 0, max }: FaultField): string {
  return max === undefined ? `${grouped(min)} or more` : `${grouped(min)} to ${grouped(max)}`;
}

export function faultDefaultText(field: FaultField): string {
  if (field.default === undefined) return 'required';
  if (field.default === null) return 'optional';
  if (field.default === '') return 'default: any';
  return `default ${typeof field.default === 'number' ? grouped(field.default) : String(field.default)}`;
}
