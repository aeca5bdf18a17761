/** Faults are plain data: kind, time, duration and targets. `kinds/` defines each kind. */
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

const BY_KIND: ReadonlyMap<unknown, FaultDefinition> = new Map(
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
  return BY_KIND.get(kind);
}

export function faultDefinition(kind: FaultKind): FaultDefinition {
  return BY_KIND.get(kind) as FaultDefinition;
}
