/** The built-in kinds of faults. `kinds/` has a table for each family. */
import { faultSchema } from '../engine/faults/fault-shape.ts';
import type { TriggerOf } from '../engine/faults/trigger.ts';
import * as s from '../validation/schema.ts';
import type { AddedFault } from '../values/extension-types.ts';
import { NODES_FIELD, targetsIn, type AnyFault, type FaultField, type Target } from '../values/fault-data.ts';
import type { FaultDefinition, FaultFamily } from './fault-definition.ts';
import { withEffect, type ProgramFaultKind } from './program-faults.ts';
import { BUILT_IN_KINDS } from './kinds/index.ts';

type FaultOf<Definition> = Definition extends FaultDefinition<infer F> ? F : never;

/** A fault: its kind, start, end and parameters. */
// oxlint-disable-next-line typescript/no-redundant-type-constituents -- empty until another package adds to it
export type Fault = FaultOf<(typeof BUILT_IN_KINDS)[number]> | AddedFault;

/** Name of a kind of fault, such as `crash`. */
export type FaultKind = Fault['kind'];

/** A fault of any kind, without its times. */
export type TriggeredFault<F = Fault> = F extends unknown ? Omit<F, 'at' | 'until'> : never;

/** Starts a fault whenever a moment occurs, until the time at which all faults end. Plain JSON. */
export interface Trigger extends TriggerOf<TriggeredFault> {}

const FAMILIES: readonly FaultFamily[] = ['partitions', 'processes', 'links', 'disks', 'clocks', 'load'];

/** The built-in definitions, by family, then by name. */
export const FAULT_DEFINITIONS: readonly FaultDefinition[] = sortFaultKinds<FaultDefinition>(BUILT_IN_KINDS);

/** Returns the definitions by family, then by name. Swarms draw them in this order. */
export function sortFaultKinds<Kind extends FaultDefinition>(definitions: readonly Kind[]): Kind[] {
  const rankOf = ({ family }: FaultDefinition): number => FAMILIES.indexOf(family);
  return definitions.toSorted((left, right) => rankOf(left) - rankOf(right) || (left.kind < right.kind ? -1 : 1));
}

/** Names of the built-in kinds of faults. */
export const FAULT_KINDS = FAULT_DEFINITIONS.map(({ kind }) => kind) as readonly FaultKind[];

/** A scenario, as far as its kinds of faults depend on it. */
export interface WithFaultKinds {
  readonly extension?: { readonly faultKinds: readonly ProgramFaultKind[] } | undefined;
}

type DefinitionsByKind = ReadonlyMap<unknown, FaultDefinition>;

function byKind(definitions: readonly FaultDefinition[]): DefinitionsByKind {
  return new Map(definitions.map((definition) => [definition.kind, definition]));
}

const BUILT_IN = byKind(FAULT_DEFINITIONS);

/** Returns all kinds that the runs of a scenario can have, in the order of `sortFaultKinds`. */
export function faultKindsOf({ extension }: WithFaultKinds): DefinitionsByKind {
  if (extension === undefined) return BUILT_IN;
  return byKind(sortFaultKinds([...FAULT_DEFINITIONS, ...extension.faultKinds.map(withEffect)]));
}

/**
 * Returns the definition of a kind of fault, or undefined for an unknown kind. With a scenario, it also finds the kinds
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
 * All targets of a fault, in the order of its fields.
 *
 * @example
 * import { targetsOf } from 'barksim/protocols';
 *
 * targetsOf({ kind: 'crash', at: 0, until: 1_000, nodes: [0, 2] }); // [0, 2]
 */
export function targetsOf(fault: Fault | AnyFault): readonly Target[] {
  return targetsIn(fault, fieldsOf(fault));
}

/** Returns a description of the first problem of a fault, or undefined. `where` is its path in the plan. */
export function faultProblem(value: unknown, where: string, scenario: WithFaultKinds = {}): string | undefined {
  return s.findProblem(value, faultSchema(faultKindsOf(scenario)), { root: where });
}

/** Returns the fields of a fault. Of a kind that an extension adds, it returns only the one with the targets. */
export function fieldsOf({ kind }: AnyFault): readonly FaultField[] {
  return BUILT_IN.get(kind)?.fields ?? [NODES_FIELD];
}
