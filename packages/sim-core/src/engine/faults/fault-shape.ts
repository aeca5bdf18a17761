/** Derives a fault's schema from its definition. People edit faults in failure files, so every field is checked. */
import { DELAY } from '../../random/delay.ts';
import * as s from '../../validation/schema.ts';
import type { FaultField } from '../../values/fault-data.ts';
import type { FaultEffect, FaultEffects } from './fault-effect.ts';

const MILLION = 1_000_000;

const TARGET = s.satisfying(
  (value) => (typeof value === 'string' ? value !== '' : Number.isSafeInteger(value) && value >= 0),
  'a node id or a role',
);
const TARGETS = s.listOf(TARGET);
const TWO_ITEMS = s.satisfying((value) => Array.isArray(value) && value.length === 2, 'a list of two items');
const NO_TRIGGER = s.satisfying(
  (value) => value?.when === undefined,
  'a fault. An object with `when` is a trigger, and belongs in the `triggers` list that `faults.draw` returns',
);

const FIELD_SCHEMAS: Readonly<Record<FaultField['type'], (field: FaultField) => s.Schema>> = {
  ppm: ({ min = 0, max = MILLION }) => s.integer(min, max),
  micros: ({ min = 0, max }) => s.integer(min, max),
  count: ({ min = 0, max }) => s.integer(min, max),
  'signed-ppm': ({ min = -MILLION, max = MILLION }) => s.integer(min, max),
  'signed-micros': ({ min, max }) => s.integer(min, max),
  target: () => TARGET,
  targets: () => TARGETS,
  groups: () => s.listOf(TARGETS),
  pairs: () => s.listOf(s.both(TWO_ITEMS, TARGETS)),
  text: () => s.text,
  texts: () => s.listOf(s.text),
  choice: ({ choices = [] }) => s.oneOf(choices),
  flag: () => s.trueOrFalse,
  delay: () => DELAY,
};

/** Caches each fault kind's schema, because every run validates its plan. */
const schemas = new WeakMap<FaultEffect, s.Schema>();

/** Returns a schema that accepts a fault of any of these kinds. */
export function faultSchema(kinds: FaultEffects): s.Schema {
  return s.byValue((fault) => {
    const definition = kinds.get(fault?.kind);
    if (definition === undefined)
      return s.both(NO_TRIGGER, s.fields({ kind: s.oneOf([...kinds.keys()] as string[]) }, {}, s.anything));
    return schemas.getOrInsertComputed(definition, schemaOf);
  });
}

function schemaOf({ fields, isMomentary }: FaultEffect): s.Schema {
  const entries: Record<string, s.Schema> = { kind: s.text, at: s.micros, ...(!isMomentary && { until: s.micros }) };
  for (const field of fields) entries[field.name] = FIELD_SCHEMAS[field.type](field);
  const required = ['at', ...fields.filter((field) => field.default === undefined).map(({ name }) => name)];
  return s.ordered(s.object(entries, { required }), 'at', 'until');
}
