/** Checks the faults of a plan against the scenario, before the run starts. */
import * as s from '../../validation/schema.ts';
import { targetsIn, type AnyFault, type Target } from '../../values/fault-data.ts';
import { faultSchema } from './fault-shape.ts';
import type { NodeId } from '../../values/ids.ts';
import { ContractError } from '../../validation/contract-error.ts';
import { checkName } from '../../validation/option-names.ts';
import type { FaultEffects } from './fault-effect.ts';

/** The targets that a scenario has. */
export interface Cast {
  readonly nodeCount: number;
  /** The names of its nodes are roles too. */
  readonly roles: readonly string[];
}

/** `path` is the name of the list in an error, such as `plan.faults`. Throws ContractError. */
export function checkFaults(faults: readonly AnyFault[], path: string, kinds: FaultEffects, cast: Cast): void {
  s.checkValue(faults, s.listOf(faultSchema(kinds)), path);
  for (const [position, fault] of faults.entries()) {
    const unknown = findUnknownTarget(fault, kinds, cast);
    if (unknown !== undefined) refuseTarget(unknown, `${path}[${position}]`, cast);
  }
}

/** Returns the first target of a fault that is neither in the cast, nor a role that another fault can give. */
export function findUnknownTarget(
  fault: AnyFault,
  kinds: FaultEffects,
  { nodeCount, roles }: Cast,
): Target | undefined {
  const isRole = (name: string): boolean =>
    roles.includes(name) || [...kinds.values()].some((kind) => Object.hasOwn(kind.roles ?? {}, name));
  return targetsIn(fault, kinds.get(fault.kind)!.fields).find((target) =>
    typeof target === 'number' ? target >= nodeCount : !isRole(target),
  );
}

/** Throws ContractError for a target that is not in the cast. */
export function refuseTarget(target: Target, where: string, { nodeCount, roles }: Cast): void {
  if (typeof target === 'string') checkName(target, roles, `node or role '${target}' in ${where}`);
  throw new ContractError(`unknown node ${target} in ${where}: expected 0 to ${nodeCount - 1}, or a name`);
}

export function checkNode(node: NodeId, nodeCount: number): void {
  if (!(Number.isInteger(node) && node >= 0 && node < nodeCount)) {
    throw new ContractError(`a fault names node ${node}: expected 0 to ${nodeCount - 1}, or a role`);
  }
}
