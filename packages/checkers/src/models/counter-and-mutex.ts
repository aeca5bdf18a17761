import { describeValue } from '../history/describe-operation.ts';
import { addExactly, isNumber, type ExactNumber } from '../history/exact-number.ts';
import { malformedOperation } from '../history/malformed-history.ts';
import { isPending, type Operation } from '../history/operation.ts';
import { IMPOSSIBLE, type Specification } from './specification.ts';

/**
 * Models a counter with the operations `add`, `increment`, `decrement` and `read`. The amount defaults to 1. Only the
 * results of `read` are checked.
 *
 * @example
 * import { checkLinearizability, counter, type Operation } from 'barksim/protocols';
 *
 * const check = (operations: Operation[]) => checkLinearizability(operations, counter());
 */
export function counter(initial: ExactNumber = 0): Specification<ExactNumber> {
  return {
    name: 'counter',
    functions: ['add', 'increment', 'decrement', 'read'],
    initial,
    apply: (state, operation) => {
      if (operation.f !== 'read') return addExactly(state, amountOf(operation));
      return isPending(operation) || operation.result === state ? state : IMPOSSIBLE;
    },
    isObserver: (operation) => operation.f === 'read' || amountOf(operation) === 0,
    validate: (operation) => {
      if (operation.f !== 'read') void amountOf(operation);
    },
  };
}

export function amountOf(operation: Pick<Operation, 'id' | 'f' | 'line' | 'value'>): number | bigint {
  const amount = operation.value ?? 1;
  if (isNumber(amount)) return operation.f === 'decrement' ? -amount : amount;
  throw malformedOperation(operation, `has the argument ${describeValue(amount)}`, 'a number');
}

/**
 * Models a mutex with the operations `acquire` and `release`. As in Knossos, any client can release it.
 *
 * @example
 * import { checkLinearizability, mutex, type Operation } from 'barksim/protocols';
 *
 * const check = (operations: Operation[]) => checkLinearizability(operations, mutex());
 */
export function mutex(): Specification<boolean> {
  return {
    name: 'mutex',
    functions: ['acquire', 'release'],
    initial: false,
    apply: (isHeld, { f }) => {
      if (f === 'acquire') return isHeld ? IMPOSSIBLE : true;
      return isHeld ? false : IMPOSSIBLE;
    },
    isObserver: () => false,
    describeState: (isHeld) => (isHeld ? 'held' : 'free'),
  };
}
