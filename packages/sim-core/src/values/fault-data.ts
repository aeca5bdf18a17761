/** Faults are plain data with a kind, a time window and targets. Each kind defines its own additional fields. */
import type { NodeId } from './ids.ts';
import type { Micros } from './time.ts';

/**
 * A node id, or a role such as `leader`. Roles are resolved when the fault starts, and the result is recorded so that a
 * replay hits the same node.
 */
export type Target = NodeId | string;

/** Start and end in virtual time. Without `until`, the fault lasts until the end of the run. */
export interface FaultWindow {
  readonly at: Micros;
  readonly until?: Micros;
}

/** The fields common to all faults. Use `Fault` to get each kind's own fields as well. */
export interface AnyFault extends FaultWindow {
  readonly kind: string;
}

/** The type of a fault's field. `fault-shape.ts` checks the values. */
export type FieldType =
  /** A probability or rate, in parts per million. */
  | 'ppm'
  | 'signed-ppm'
  | 'micros'
  | 'signed-micros'
  | 'count'
  | 'target'
  | 'targets'
  /** A list of target lists. A node belongs to the first group that includes it. */
  | 'groups'
  /** A list of target pairs. */
  | 'pairs'
  | 'text'
  | 'texts'
  | 'choice'
  | 'flag'
  /** A random delay distribution (see `DelayShape`). */
  | 'delay';

export interface FaultField {
  readonly name: string;
  readonly type: FieldType;
  /** The label that reports show before the value. For a flag, it describes what happens when the flag is set. */
  readonly description: string;
  /** Extra help shown only by `barksim list`, such as what omitting the field means. */
  readonly details?: string;
  /** Bounds for a numeric field, if they are narrower than its type allows. */
  readonly min?: number;
  readonly max?: number;
  /** The allowed values for a `choice` field. */
  readonly choices?: readonly string[];
  /** The default value, or null for an optional field without one. If this is undefined, the field is required. */
  readonly default?: number | string | boolean | null;
}

export const TARGET_FIELDS: readonly FieldType[] = ['target', 'targets', 'groups', 'pairs'];

export const NODES_FIELD: FaultField = { name: 'nodes', type: 'targets', description: 'affected nodes' };

/** Collects a fault's targets from the given fields, in order. */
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

/** Flattens nested targets by hand, because `Array.flat` would account for a tenth of the time to build a world. */
function addTargets(value: Targets, targets: Target[]): void {
  if (typeof value === 'object') for (let at = 0; at < value.length; at += 1) addTargets(value[at]!, targets);
  else targets.push(value);
}
