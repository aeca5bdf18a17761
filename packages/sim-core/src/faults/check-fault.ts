/** Checks the faults of a plan against the scenario, before the run starts. */
import type { NodeId } from '../node-contract.ts';
import { ContractError } from '../engine/contract-error.ts';
import { faultDefinition, type Fault } from './fault.ts';
import { TARGET_FIELDS, type Target } from './fault-definition.ts';
import { faultProblem } from './fault-shape.ts';
import { BRIDGE_ROLE } from './kinds/bridge-partition.ts';

/** `position` is the position of the fault in the plan. Throws ContractError. */
export function checkFault(fault: Fault, position: number, nodeCount: number, roles: readonly string[]): void {
  if (faultProblem(fault, '') !== undefined) throw new ContractError(faultProblem(fault, `plan.faults[${position}]`));
  for (const target of targetsOf(fault)) {
    if (typeof target === 'number') checkNode(target, nodeCount);
    else checkRole(target, roles);
  }
}

/**
 * All targets of a fault, in the order of its fields.
 *
 * @example
 * import { targetsOf } from 'barksim/faults';
 *
 * targetsOf({ kind: 'crash', at: 0, until: 1_000, nodes: [0, 2] }); // [0, 2]
 */
export function targetsOf(fault: Fault): readonly Target[] {
  const values = fault as unknown as Readonly<Record<string, Targets | undefined>>;
  const targets: Target[] = [];
  for (const field of faultDefinition(fault.kind).fields) {
    const value = values[field.name];
    if (value === undefined || !TARGET_FIELDS.includes(field.type)) continue;
    addTargets(value, targets);
  }
  return targets;
}

type Targets = Target | readonly Targets[];

/** Avoids `Array.flat`, which would take a tenth of the time to build a world. */
function addTargets(value: Targets, targets: Target[]): void {
  if (typeof value === 'object') for (const inner of value) addTargets(inner, targets);
  else targets.push(value);
}

export function checkNode(node: NodeId, nodeCount: number): void {
  if (!(Number.isInteger(node) && node >= 0 && node < nodeCount)) {
    throw new ContractError(`a fault names node ${node}: expected 0 to ${nodeCount - 1}, or a role`);
  }
}

function checkRole(role: string, roles: readonly string[]): void {
  if (!roles.includes(role) && role !== BRIDGE_ROLE) {
    throw new ContractError(
      `a fault names the role '${role}': expected a role of this scenario (${roles.join(', ') || 'none'})`,
    );
  }
}
