/**
 * Checks histories of registers and key-value stores, faster than `checkLinearizability`. If every value of a key is
 * written once, the zones of the values decide. Otherwise the search runs on numbers.
 */
import type { Operation } from '../history/operation.ts';
import {
  checkLinearizability,
  checkParts,
  validateOperations,
  violationOf,
  type LinearizabilityOptions,
  type LinearizabilityVerdict,
} from '../linearizability/check-linearizability.ts';
import { findUnexplainedResult } from '../linearizability/value-flow.ts';
import { keyValue } from '../models/registers.ts';
import type { Specification } from '../models/specification.ts';
import { findAppendContradiction } from './append-contradiction.ts';
import { KeyColumns } from './key-columns.ts';
import { RegisterModel } from './register-model.ts';
import { findZoneConflict } from './zone-conflict.ts';
import { Zones } from './zones.ts';

export interface KeyValueOperation extends Operation {
  readonly f: 'put' | 'get' | 'cas' | 'append';
  readonly key: string | number;
}

export interface KeyValueOptions extends LinearizabilityOptions {
  /** Initial value of every key. Default absent. */
  readonly initial?: unknown;
}

/**
 * Checks whether the history of a key-value store is linearizable.
 */
export function checkKeyValueHistory(
  operations: readonly KeyValueOperation[],
  options: KeyValueOptions = {},
): LinearizabilityVerdict {
  return checkRegisters(operations, keyValue(options.initial), options);
}

/**
 * Checks whether a history of registers is linearizable. For `register`, `casRegister` and `keyValue`.
 */
export function checkRegisters(
  operations: readonly Operation[],
  specification: Specification,
  options: LinearizabilityOptions = {},
): LinearizabilityVerdict {
  const { initial } = specification;
  const columns = new KeyColumns(operations, specification);
  const zones = new Zones();
  const parts: (readonly Operation[])[] = [];
  const conflicting: (readonly Operation[])[] = [];
  for (let key = 0; key < columns.keyCount; key += 1) {
    const answer = zones.judge(columns, key);
    if (answer !== 'linearizable') (answer === 'conflict' ? conflicting : parts).push(columns.operationsOf(key));
  }
  for (const part of parts) validateOperations(part, specification);
  const [first] = conflicting;
  if (first !== undefined)
    return violationOf(first, { ...findZoneConflict(first, specification)!, statesBefore: [initial] }, 0);
  if (!parts.every(hasPlainValues)) return checkLinearizability(parts.flat(), specification, options);
  const model = new RegisterModel();
  return checkParts(
    parts,
    specification,
    model,
    options,
    (part) => findUnexplainedResult(part, specification.flow!) ?? findAppendContradiction(part, initial, model),
  );
}

/** Whether all values are strings, numbers or booleans, which are compared with `===`. */
function hasPlainValues(operations: readonly Operation[]): boolean {
  const isPlain = (value: unknown): boolean => typeof value !== 'object' || value === null;
  return operations.every(({ value, expected, result }) => isPlain(value) && isPlain(expected) && isPlain(result));
}
