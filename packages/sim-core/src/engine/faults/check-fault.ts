/** Validates a plan's faults against the scenario before the run starts. */
import * as s from '../../validation/schema.ts';
import { targetsIn, type AnyFault } from '../../values/fault-data.ts';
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
  for (const [position, fault] of faults.entries()) checkTargets(fault, `${path}[${position}]`, kinds, known);
}

/** Throws ContractError unless each target is a node or one of the scenario's roles. */
export function checkTargets(fault: AnyFault, where: string, kinds: FaultEffects, known: KnownTargets): void {
  const { nodeCount, roles } = known;
  for (const target of targetsIn(fault, kinds.get(fault.kind)!.fields)) {
    if (typeof target === 'string') checkName(target, roles, `node or role '${target}' in ${where}`);
    if (typeof target === 'number' && target >= nodeCount)
      throw new ContractError(`unknown node ${target} in ${where}: expected 0 to ${nodeCount - 1}, or a name`);
  }
}

export function checkNode(node: NodeId, nodeCount: number): void {
  if (!(Number.isInteger(node) && node >= 0 && node < nodeCount)) {
    throw new ContractError(`a fault targets unknown node ${node}: expected 0 to ${nodeCount - 1}, or a role`);
  }
}
