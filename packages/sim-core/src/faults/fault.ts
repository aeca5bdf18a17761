/** Lists and looks up fault kinds. The built-in kinds are defined in `kinds/`. */
import { faultSchema } from '../engine/faults/fault-shape.ts';
import type { TriggerOf } from '../engine/faults/trigger.ts';
import * as s from '../validation/schema.ts';
import type { AddedFault } from '../values/extension-types.ts';
import { NODES_FIELD, targetsIn, type AnyFault, type FaultField, type Target } from '../values/fault-data.ts';
import type { FaultDefinition, FaultFamily } from './fault-definition.ts';
import { withEffect, type ProgramFaultKind } from './program-faults.ts';
import { BUILT_IN_KINDS } from './kinds/index.ts';

/** The special seed for a run without random faults. Campaigns run it first. */
export const NO_FAULTS = 'no-faults';

type FaultOf<Definition> = Definition extends FaultDefinition<infer F> ? F : never;

/** A fault: its kind, start, end and parameters. */
// oxlint-disable-next-line typescript/no-redundant-type-constituents -- empty until another package adds to it
export type Fault = FaultOf<(typeof BUILT_IN_KINDS)[number]> | AddedFault;

/** The name of a fault kind, such as `crash`. */
export type FaultKind = Fault['kind'];

/** A fault of any kind, without its start and end times. */
export type TriggeredFault<F = Fault> = F extends unknown ? Omit<F, 'at' | 'until'> : never;

/** Starts a fault whenever something specific happens on a node, until the run's fault period ends. Plain JSON. */
export interface Trigger extends TriggerOf<TriggeredFault> {}

const FAMILIES: readonly FaultFamily[] = ['partitions', 'processes', 'links', 'disks', 'clocks', 'load'];

/** The built-in fault definitions, sorted by family and then by name. */
export const FAULT_DEFINITIONS: readonly FaultDefinition[] = sortFaultKinds<FaultDefinition>(BUILT_IN_KINDS);

/** Sorts fault definitions by family and then by name. Random plans depend on this order. */
export function sortFaultKinds<Kind extends FaultDefinition>(definitions: readonly Kind[]): Kind[] {
  const rankOf = ({ family }: FaultDefinition): number => FAMILIES.indexOf(family);
  return definitions.toSorted((left, right) => rankOf(left) - rankOf(right) || (left.kind < right.kind ? -1 : 1));
}

/** The names of the built-in fault kinds. */
export const FAULT_KINDS = FAULT_DEFINITIONS.map(({ kind }) => kind) as readonly FaultKind[];

/** The part of a scenario that determines which fault kinds are available. */
export interface WithFaultKinds {
  readonly extension?: { readonly faultKinds: readonly ProgramFaultKind[] } | undefined;
}

type DefinitionsByKind = ReadonlyMap<unknown, FaultDefinition>;

function byKind(definitions: readonly FaultDefinition[]): DefinitionsByKind {
  return new Map(definitions.map((definition) => [definition.kind, definition]));
}

const BUILT_IN = byKind(FAULT_DEFINITIONS);

/** Returns every fault kind available to a scenario, in `sortFaultKinds` order. */
export function faultKindsOf({ extension }: WithFaultKinds): DefinitionsByKind {
  if (extension === undefined) return BUILT_IN;
  return byKind(sortFaultKinds([...FAULT_DEFINITIONS, ...extension.faultKinds.map(withEffect)]));
}

/**
 * Returns the definition of a fault kind, or undefined if the kind is unknown. Pass a scenario to include the kinds
 * that its nodes add.
 *
 * @example
 * import { findFaultDefinition } from 'barksim/protocols';
 *
 * findFaultDefinition('partition')?.family; // 'partitions'
 */
export function findFaultDefinition(kind: unknown, scenario?: WithFaultKinds): FaultDefinition | undefined {
  return BUILT_IN.get(kind) ?? scenario?.extension?.faultKinds.find((definition) => definition.kind === kind);
}

/**
 * Returns all the nodes and roles that a fault targets, in field order.
 *
 * @example
 * import { targetsOf } from 'barksim/protocols';
 *
 * targetsOf({ kind: 'crash', at: 0, until: 1_000, nodes: [0, 2] }); // [0, 2]
 */
export function targetsOf(fault: Fault | AnyFault): readonly Target[] {
  return targetsIn(fault, fieldsOf(fault));
}

/** Validates a fault and describes the first problem, if any. `where` is the fault's path in the plan. */
export function faultProblem(value: unknown, where: string, scenario: WithFaultKinds = {}): string | undefined {
  return s.findProblem(value, faultSchema(faultKindsOf(scenario)), { root: where });
}

/** Returns a fault's field definitions. For kinds added by an extension, returns only the `nodes` field. */
export function fieldsOf({ kind }: AnyFault): readonly FaultField[] {
  return BUILT_IN.get(kind)?.fields ?? [NODES_FIELD];
}
