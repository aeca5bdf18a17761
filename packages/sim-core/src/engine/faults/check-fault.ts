/** Validates a plan's faults against the scenario before the run starts. */
import * as s from '../../validation/schema.ts';
import { targetsIn, type AnyFault, type Target } from '../../values/fault-data.ts';
import { faultSchema } from './fault-shape.ts';
import type { NodeId } from '../../values/ids.ts';
import { ContractError } from '../../validation/contract-error.ts';
import { checkName } from '../../validation/option-names.ts';
import type { FaultEffects } from './fault-effect.ts';

/** The nodes and roles that a scenario's faults can target. */
export interface KnownTargets {
  readonly nodeCount: number;
  /** The role names, including node names. */
  readonly roles: readonly string[];
}

/** Throws ContractError if a fault is invalid. `path` identifies the list in the error, such as `plan.faults`. */
export function checkFaults(faults: readonly AnyFault[], path: string, kinds: FaultEffects, known: KnownTargets): void {
  s.checkValue(faults, s.listOf(faultSchema(kinds)), path);
  for (const [position, fault] of faults.entries()) {
    const unknown = findUnknownTarget(fault, kinds, known);
    if (unknown !== undefined) refuseTarget(unknown, `${path}[${position}]`, known);
  }
}

/** Returns the fault's first target that is not a node, a scenario role or a role assigned by another fault. */
export function findUnknownTarget(
  fault: AnyFault,
  kinds: FaultEffects,
  { nodeCount, roles }: KnownTargets,
): Target | undefined {
  const isRole = (name: string): boolean =>
    roles.includes(name) || [...kinds.values()].some((kind) => Object.hasOwn(kind.roles ?? {}, name));
  return targetsIn(fault, kinds.get(fault.kind)!.fields).find((target) =>
    typeof target === 'number' ? target >= nodeCount : !isRole(target),
  );
}

/** Throws ContractError for an unknown target. */
export function refuseTarget(target: Target, where: string, { nodeCount, roles }: KnownTargets): void {
  if (typeof target === 'string') checkName(target, roles, `node or role '${target}' in ${where}`);
  throw new ContractError(`unknown node ${target} in ${where}: expected 0 to ${nodeCount - 1}, or a name`);
}

export function checkNode(node: NodeId, nodeCount: number): void {
  if (!(Number.isInteger(node) && node >= 0 && node < nodeCount)) {
    throw new ContractError(`a fault targets unknown node ${node}: expected 0 to ${nodeCount - 1}, or a role`);
  }
}
