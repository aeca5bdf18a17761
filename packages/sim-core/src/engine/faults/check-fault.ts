/** Checks the faults of a plan against the scenario, before the run starts. */
import { targetsIn, type AnyFault } from '../../values/fault-data.ts';
import { shapeProblem } from './fault-shape.ts';
import type { NodeId } from '../../values/ids.ts';
import { ContractError } from '../../validation/contract-error.ts';
import type { FaultEffects } from './fault-effect.ts';

/** The targets that a scenario has. */
interface Cast {
  readonly nodeCount: number;
  readonly roles: readonly string[];
}

/** `position` is the position of the fault in the plan. Throws ContractError. */
export function checkFault(fault: AnyFault, position: number, kinds: FaultEffects, { nodeCount, roles }: Cast): void {
  if (shapeProblem(fault, '', kinds) !== undefined)
    throw new ContractError(shapeProblem(fault, `plan.faults[${position}]`, kinds));
  for (const target of targetsIn(fault, kinds.get(fault.kind)!.fields)) {
    if (typeof target === 'number') checkNode(target, nodeCount);
    else checkRole(target, roles, kinds);
  }
}

export function checkNode(node: NodeId, nodeCount: number): void {
  if (!(Number.isInteger(node) && node >= 0 && node < nodeCount)) {
    throw new ContractError(`a fault names node ${node}: expected 0 to ${nodeCount - 1}, or a role`);
  }
}

function checkRole(role: string, roles: readonly string[], kinds: FaultEffects): void {
  if (!roles.includes(role) && ![...kinds.values()].some((kind) => Object.hasOwn(kind.roles ?? {}, role))) {
    throw new ContractError(
      `a fault names the role '${role}': expected a role of this scenario (${roles.join(', ') || 'none'})`,
    );
  }
}
