/** Finds the first impossible result in a history. */
import { completedInOrder, isPending, type Operation } from './history/operation.ts';
import type { Specification } from './models/specification.ts';
import { checkHistory } from './registers/check-registers.ts';
import type { LinearizabilityOptions, LinearizabilityVerdict } from './linearizability/check-linearizability.ts';

/** The verdict that all history checkers share. */
export type HistoryVerdict =
  | { readonly verdict: 'ok' }
  | { readonly verdict: 'unknown'; readonly reason: string }
  | {
      readonly verdict: 'violation';
      /** An operation by whose response the history had become impossible. */
      readonly blocked: Operation;
      /** The operations that prove it. */
      readonly witness: readonly Operation[];
      readonly explanation: string;
    };

/** An operation or a transaction. */
type Timed = Pick<Operation, 'invokedOrder' | 'returnedOrder'>;
type PrefixVerdict =
  | { readonly verdict: 'ok' | 'unknown' }
  | { readonly verdict: 'violation'; readonly blocked: Timed };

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
  return findFirstViolation(operations, (prefix) => checkHistory(prefix, specification, options));
}

/** Checks the whole history. If that's a violation, returns the verdict for the shortest prefix that is one too. */
export function findFirstViolation<Item extends Timed, Verdict extends PrefixVerdict>(
  operations: readonly Item[],
  check: (prefix: readonly Item[]) => Verdict,
): Verdict {
  let first = check(operations);
  if (first.verdict !== 'violation' || isPending(first.blocked)) return first;
  const responses = completedInOrder(operations);
  const countUpTo = ({ returnedOrder }: Timed): number =>
    responses.findLastIndex((response) => response.returnedOrder <= returnedOrder) + 1;
  // A binary search over the number of responses.
  let possible = 0;
  let impossible = countUpTo(first.blocked);
  let count = responses.length;
  while (impossible - possible > 1) {
    // If the checker has singled out a response, that one is usually the first.
    count = impossible < count ? impossible - 1 : (possible + impossible) >> 1;
    const verdict = check(historyBefore(operations, responses[count]!.returnedOrder));
    if (verdict.verdict === 'violation') {
      first = verdict;
      impossible = Math.min(count, countUpTo(verdict.blocked));
    } else {
      possible = count;
    }
  }
  return first;
}

/** Returns the history up to position `order`. Operations that hadn't returned by then become pending. */
export function historyBefore<Item extends Timed>(operations: readonly Item[], order: number): Item[] {
  return operations
    .filter(({ invokedOrder }) => invokedOrder < order)
    .map((operation) => (operation.returnedOrder < order ? operation : { ...operation, returnedOrder: Infinity }));
}
