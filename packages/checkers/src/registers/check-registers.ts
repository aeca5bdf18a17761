/**
 * A faster `checkLinearizability` for registers and key-value stores. If all values written to a key are unique, no
 * search is needed (see `zones.ts`). Otherwise, the search uses a specialized numeric model.
 */
import { byInvocation, type Operation } from '../history/operation.ts';
import {
  checkLinearizability,
  checkParts,
  validateOperations,
  violationOf,
  type LinearizabilityOptions,
  type LinearizabilityVerdict,
} from '../linearizability/check-linearizability.ts';
import { findUnexplainedResult } from '../linearizability/value-flow.ts';
import { applyToRegister } from '../models/registers.ts';
import type { Specification } from '../models/specification.ts';
import { findAppendContradiction } from './append-contradiction.ts';
import { RegisterModel } from './register-model.ts';
import { isPrimitive, judgeZones } from './zones.ts';

/** Whether the specification comes from `register`, `casRegister` or `keyValue`, with `apply` unchanged. */
export function isRegister({ apply, flow }: Specification): boolean {
  return apply === applyToRegister && flow !== undefined;
}

/** Checks whether a history is linearizable, with the fastest method for its specification. */
export function checkHistory(
  operations: readonly Operation[],
  specification: Specification,
  options: LinearizabilityOptions = {},
): LinearizabilityVerdict {
  if (!isRegister(specification)) return checkLinearizability(operations, specification, options);
  const { initial } = specification;
  const parts: Operation[][] = [];
  let violation: LinearizabilityVerdict | undefined;
  for (const part of Map.groupBy(operations, ({ key }) => key).values()) {
    const outcome = judgeZones(part.sort(byInvocation), specification);
    if (outcome === 'not-applicable') parts.push(part);
    else if (outcome !== 'linearizable') violation ??= violationOf(part, { ...outcome, statesBefore: [initial] }, 0);
  }
  for (const part of parts) validateOperations(part, specification);
  if (violation !== undefined) return violation;
  if (!parts.every(hasPrimitiveValues)) return checkLinearizability(parts.flat(), specification, options);
  const model = new RegisterModel();
  return checkParts(
    parts,
    specification,
    model,
    options,
    (part) => findUnexplainedResult(part, specification.flow!) ?? findAppendContradiction(part, initial, model),
  );
}

function hasPrimitiveValues(operations: readonly Operation[]): boolean {
  return operations.every(
    ({ value, expected, result }) => isPrimitive(value) && isPrimitive(expected) && isPrimitive(result),
  );
}
