/** Fields shared by many fault kinds, and shorthands for declaring common field types. */
import { SURVIVORS } from '../values/survivors.ts';
import type { FaultField, FaultWindow, FieldType, Target } from '../values/fault-data.ts';

/** A fault that affects a list of nodes for a period of time. */
export interface NodesFault extends FaultWindow {
  readonly nodes: readonly Target[];
}

/** Declares a flag that is off by default. `description` says what happens when it is on. */
export function flag(name: string, description: string): FaultField {
  return { name, type: 'flag', default: false, description };
}

export function choice(name: string, choices: readonly string[], byDefault: string, description: string): FaultField {
  return { name, type: 'choice', choices, default: byDefault, description };
}

/** Declares an optional field with no default value. `ifAbsent` says what happens when it is omitted. */
export function optional(name: string, type: FieldType, description: string, ifAbsent: string): FaultField {
  return { name, type, default: null, description, details: `if omitted: ${ifAbsent}` };
}

export const SURVIVES_FIELD = choice('survives', SURVIVORS, 'nothing', 'which unsynced writes survive a power loss');
