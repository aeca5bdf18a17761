/**
 * Jepsen's `counter` (jepsen.checker/counter): every read must return a value within bounds. The lower bound is the sum
 * of adds that completed before the read was called. The upper bound is the sum of adds that were called before the
 * read returned. A decrement lowers the lower bound if it was called before the read returned, and the upper bound if
 * it completed before the read was called.
 */
import { describeValue } from '../history/describe-operation.ts';
import { addExactly, isAtMost, isNumber, type ExactNumber } from '../history/exact-number.ts';
import { malformedOperation } from '../history/malformed-history.ts';
import { amountOf } from '../models/counter-and-mutex.ts';
import type { ParsedOperation } from '../readers/history-event.ts';
import { isCompletedRead, type JepsenProblem, type JepsenVerdict } from './jepsen-verdict.ts';

/** The sums of the positive and the negative amounts. */
interface Sums {
  increments: ExactNumber;
  decrements: ExactNumber;
}

export function checkCounterBounds(operations: readonly ParsedOperation[]): JepsenVerdict {
  const events = operations
    .filter(({ outcome }) => outcome !== 'fail')
    .flatMap((operation) => {
      const call = { order: operation.invokedOrder, isReturn: false, operation };
      if (operation.outcome !== 'ok') return [call];
      return [call, { order: operation.returnedOrder, isReturn: true, operation }];
    })
    .sort((left, right) => left.order - right.order);
  const called: Sums = { increments: 0, decrements: 0 };
  const completed: Sums = { increments: 0, decrements: 0 };
  const completedAtCall = new Map<ParsedOperation, Sums>();
  const problems: JepsenProblem[] = [];
  let reads = 0;
  for (const { isReturn, operation } of events) {
    if (operation.f !== 'read') {
      const amount = amountOf({ ...operation, value: operation.argument ?? operation.result });
      const sums = isReturn ? completed : called;
      if (amount > 0) sums.increments = addExactly(sums.increments, amount);
      else sums.decrements = addExactly(sums.decrements, amount);
    } else if (!isReturn) {
      completedAtCall.set(operation, { ...completed });
    } else if (isCompletedRead(operation)) {
      reads += 1;
      const { id, process, result } = operation;
      const { lower, upper } = boundsOf(completedAtCall.get(operation)!, called);
      if (!isNumber(result)) throw malformedOperation(operation, `returned ${describeValue(result)}`, 'a number');
      if (isAtMost(lower, result) && isAtMost(result, upper)) continue;
      const bounds = `between ${lower} and ${upper}`;
      const explanation = `Operation ${id} of process ${process} read ${result}, but the counter was ${bounds}.`;
      problems.push({ explanation, operations: [id] });
    }
  }
  return { problems, details: { reads, errors: problems.length, ...boundsOf(completed, called) } };
}

function boundsOf(completed: Sums, called: Sums): { lower: ExactNumber; upper: ExactNumber } {
  return {
    lower: addExactly(completed.increments, called.decrements),
    upper: addExactly(called.increments, completed.decrements),
  };
}
