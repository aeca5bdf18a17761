/** Fields that many kinds of faults have, and short forms for the usual types of fields. */
import type { FaultField, FaultWindow, FieldType, Target } from '../values/fault-data.ts';

/** A lasting fault with the field `NODES_FIELD`. */
export interface NodesFault extends FaultWindow {
  readonly nodes: readonly Target[];
}

/** Returns a flag that is off by default. `description` says what holds if it is set. */
export function flag(name: string, description: string): FaultField {
  return { name, type: 'flag', default: false, description };
}

export function choice(name: string, choices: readonly string[], byDefault: string, description: string): FaultField {
  return { name, type: 'choice', choices, default: byDefault, description };
}

/** Returns a field without a default value. `ifAbsent` says what holds without it. */
export function optional(name: string, type: FieldType, description: string, ifAbsent: string): FaultField {
  return { name, type, default: null, description, details: `absent: ${ifAbsent}` };
}
