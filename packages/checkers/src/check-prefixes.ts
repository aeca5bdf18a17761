/** Finds the first return in a history that cannot be right. */
import { isPending, type Operation } from './history/operation.ts';
import type { Specification } from './models/specification.ts';
import { checkHistory } from './registers/check-registers.ts';
import type { LinearizabilityOptions, LinearizabilityVerdict } from './linearizability/check-linearizability.ts';

/**
 * Checks whether a history is linearizable. If not, returns the verdict on its shortest prefix that is not linearizable
 * either: the operation `blocked` has the first return that cannot be right.
 *
 * @example
 * import { checkPrefixes, keyValue, type Operation } from 'barksim/protocols';
 *
 * const check = (operations: Operation[]) => checkPrefixes(operations, keyValue());
 */
export function checkPrefixes(
  operations: readonly Operation[],
  specification: Specification,
  options: LinearizabilityOptions = {},
): LinearizabilityVerdict {
  const verdict = checkHistory(operations, specification, options);
  if (verdict.verdict !== 'violation' || isPending(verdict.blocked)) return verdict;
  const earlier = checkPrefixes(historyBefore(verdict.part, verdict.blocked.returnedOrder), specification, options);
  return earlier.verdict === 'violation' ? earlier : verdict;
}

/** Operations that had not returned are pending. */
function historyBefore(operations: readonly Operation[], order: number): Operation[] {
  return operations
    .filter(({ invokedOrder }) => invokedOrder < order)
    .map((operation) => (operation.returnedOrder < order ? operation : { ...operation, returnedOrder: Infinity }));
}
