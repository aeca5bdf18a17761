/**
 * Jepsen's `counter` (jepsen.checker/counter): every read must return a value within bounds. The lower bound is the sum
 * of adds that completed before the read was called. The upper bound is the sum of adds that were called before the
 * read returned. Decrements move the bounds the other way.
 */
import { describeValue } from '../history/describe-operation.ts';
import { addExactly, isAtMost, isNumber, type ExactNumber } from '../history/exact-number.ts';
import { malformedOperation } from '../history/malformed-history.ts';
import type { ParsedOperation } from '../readers/history-event.ts';
import { isCompletedRead, verdictOf, type JepsenProblem, type JepsenVerdict } from './jepsen-verdict.ts';

export function checkCounterBounds(operations: readonly ParsedOperation[]): JepsenVerdict {
  const events = operations
    .filter(({ outcome }) => outcome !== 'fail')
    .flatMap((operation) => {
      const call = { order: operation.invokedOrder, isReturn: false, operation };
      if (operation.outcome !== 'ok') return [call];
      return [call, { order: operation.returnedOrder, isReturn: true, operation }];
    })
    .sort((left, right) => left.order - right.order);
  let lower: ExactNumber = 0;
  let upper: ExactNumber = 0;
  const lowerAtCall = new Map<ParsedOperation, ExactNumber>();
  const problems: JepsenProblem[] = [];
  let reads = 0;
  for (const { isReturn, operation } of events) {
    if (operation.f !== 'read') {
      const amount = amountOf(operation);
      if (isReturn === amount > 0) lower = addExactly(lower, amount);
      else upper = addExactly(upper, amount);
    } else if (!isReturn) {
      lowerAtCall.set(operation, lower);
    } else if (isCompletedRead(operation)) {
      reads += 1;
      const { id, process, result } = operation;
      const least = lowerAtCall.get(operation)!;
      if (!isNumber(result)) throw malformedOperation(operation, `returned ${describeValue(result)}`, 'a number');
      if (isAtMost(least, result) && isAtMost(result, upper)) continue;
      const bounds = `between ${least} and ${upper}`;
      const explanation = `Operation ${id} of process ${process} read ${result}, but the counter was ${bounds}.`;
      problems.push({ explanation, operations: [id] });
    }
  }
  return verdictOf(problems, { reads, errors: problems.length, lower, upper });
}

function amountOf(operation: ParsedOperation): number | bigint {
  const amount = operation.argument ?? operation.result ?? 1;
  if (!isNumber(amount)) throw malformedOperation(operation, `has the argument ${describeValue(amount)}`, 'a number');
  return operation.f === 'decrement' ? -amount : amount;
}
