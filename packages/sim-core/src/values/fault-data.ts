/** Faults are plain data: kind, time, duration and targets. A kind describes its other fields. */
import type { NodeId } from './ids.ts';
import type { Micros } from './time.ts';

/**
 * A node id, or a role of the scenario such as `leader`. A role is resolved when the fault starts. The choice is
 * recorded, so that a replay hits the same node.
 */
export type Target = NodeId | string;

/** Start and end in virtual time. Without `until`, the fault lasts until the end of the run. */
export interface FaultWindow {
  readonly at: Micros;
  readonly until?: Micros;
}

/** A fault of any kind. The type `Fault` also has the fields of each built-in kind. */
export interface AnyFault extends FaultWindow {
  readonly kind: string;
}

/** The type of a fault's field. `fault-shape.ts` checks the values. */
export type FieldType =
  /** Parts per million. */
  | 'ppm'
  | 'signed-ppm'
  | 'micros'
  | 'signed-micros'
  | 'count'
  | 'target'
  | 'targets'
  /** A list of target lists. A node belongs to the first group that names it. */
  | 'groups'
  /** A list of target pairs. */
  | 'pairs'
  | 'text'
  | 'texts'
  | 'choice'
  | 'flag'
  /** A `DelayShape`. */
  | 'delay';

export interface FaultField {
  readonly name: string;
  readonly type: FieldType;
  /** A phrase that a story puts before the value. For a flag, it says what holds if the flag is set. */
  readonly description: string;
  /** Only for `barksim list`, such as the meaning of an absent field. */
  readonly details?: string;
  /** Limits of a number, if they are narrower than those of the type. */
  readonly min?: number;
  readonly max?: number;
  /** The values of a `choice`. */
  readonly choices?: readonly string[];
  /** The value of an absent field, or null if `details` explains it. A field without a default is required. */
  readonly default?: number | string | boolean | null;
}

export const TARGET_FIELDS: readonly FieldType[] = ['target', 'targets', 'groups', 'pairs'];

export const NODES_FIELD: FaultField = { name: 'nodes', type: 'targets', description: 'affected nodes' };

/** Returns the targets that a fault has in these fields, in their order. */
export function targetsIn(fault: AnyFault, fields: readonly FaultField[]): readonly Target[] {
  const values = fault as unknown as Readonly<Record<string, Targets | undefined>>;
  const targets: Target[] = [];
  for (const field of fields) {
    const value = values[field.name];
    if (value === undefined || !TARGET_FIELDS.includes(field.type)) continue;
    addTargets(value, targets);
  }
  return targets;
}

type Targets = Target | readonly Targets[];

/** Avoids `Array.flat`, which would take a tenth of the time to build a world. */
function addTargets(value: Targets, targets: Target[]): void {
  if (typeof value === 'object') for (let at = 0; at < value.length; at += 1) addTargets(value[at]!, targets);
  else targets.push(value);
}
