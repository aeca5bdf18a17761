/** Finds the first impossible result in a history. */
import { isPending, type Operation } from './history/operation.ts';
import type { Specification } from './models/specification.ts';
import { checkHistory } from './registers/check-registers.ts';
import type { LinearizabilityOptions, LinearizabilityVerdict } from './linearizability/check-linearizability.ts';

/**
 * Checks whether a history is linearizable. If it isn't, returns the verdict for the shortest non-linearizable prefix,
 * so that `blocked` is the first operation that returned an impossible result.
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

/** Returns the history up to position `order`. Operations that hadn't returned by then become pending. */
function historyBefore(operations: readonly Operation[], order: number): Operation[] {
  return operations
    .filter(({ invokedOrder }) => invokedOrder < order)
    .map((operation) => (operation.returnedOrder < order ? operation : { ...operation, returnedOrder: Infinity }));
}
