/** The built-in kinds of faults. `kinds/` defines each one. */
import { shapeProblem } from '../engine/faults/fault-shape.ts';
import { targetsIn, type AnyFault, type Target } from '../fault-data.ts';
import type { FaultDefinition, FaultFamily } from './fault-definition.ts';
import * as kinds from './kinds/index.ts';

type FaultOf<Definition> = Definition extends FaultDefinition<infer F> ? F : never;

/** A fault: its kind, start, end and parameters. */
export type Fault = FaultOf<(typeof kinds)[keyof typeof kinds]>;

/** Name of a kind of fault, such as `crash`. */
export type FaultKind = Fault['kind'];

const FAMILIES: readonly FaultFamily[] = ['partitions', 'processes', 'links', 'disks', 'clocks', 'load'];

/** All definitions, by family, then by name. */
export const FAULT_DEFINITIONS: readonly FaultDefinition[] = FAMILIES.flatMap((family) =>
  Object.values<FaultDefinition>(kinds).filter((definition) => definition.family === family),
);

/** Names of all kinds of faults. */
export const FAULT_KINDS = FAULT_DEFINITIONS.map(({ kind }) => kind) as readonly FaultKind[];

/** The same definitions, by kind. */
export const BUILT_IN_FAULTS: ReadonlyMap<unknown, FaultDefinition> = new Map(
  FAULT_DEFINITIONS.map((definition) => [definition.kind, definition]),
);

/**
 * Returns the definition of a kind of fault, or undefined for an unknown kind.
 *
 * @example
 * import { findFaultDefinition } from 'barksim/faults';
 *
 * findFaultDefinition('partition')?.family; // 'partitions'
 */
export function findFaultDefinition(kind: unknown): FaultDefinition | undefined {
  return BUILT_IN_FAULTS.get(kind);
}

/**
 * All targets of a fault, in the order of its fields.
 *
 * @example
 * import { targetsOf } from 'barksim/faults';
 *
 * targetsOf({ kind: 'crash', at: 0, until: 1_000, nodes: [0, 2] }); // [0, 2]
 */
export function targetsOf(fault: AnyFault): readonly Target[] {
  return targetsIn(fault, BUILT_IN_FAULTS.get(fault.kind)!.fields);
}

/** Returns a description of the first problem of a fault, or undefined. `where` is its path in the plan. */
export function faultProblem(value: unknown, where: string): string | undefined {
  return shapeProblem(value, where, BUILT_IN_FAULTS);
}
