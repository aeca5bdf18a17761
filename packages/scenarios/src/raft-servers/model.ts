/** A machine as the model for checks of the history: the cluster must behave like one copy of the machine. */
import { copyData } from '@barksim/authoring/nodes';
import { IMPOSSIBLE, isPending, type Specification } from '@barksim/checkers';
import { findDifference } from './difference.ts';
import { execute, isRead, typesOf, type Machine } from './machine.ts';

export function modelOf(machine: Machine): Specification<object> {
  return {
    name: 'machine',
    functions: typesOf(machine),
    hasNamedArguments: true,
    initial: machine.initial,
    isObserver: ({ f }) => isRead(machine, f),
    apply(before, operation) {
      const state = isRead(machine, operation.f) ? before : copyData(before);
      try {
        const result = execute(machine, state, { type: operation.f, ...(operation.value as object) });
        const isRight = isPending(operation) || findDifference(result, operation.result, 'result') === undefined;
        return isRight ? state : IMPOSSIBLE;
      } catch {
        // The search also tries orders that did not happen. An exception on a server is a violation of its own.
        return IMPOSSIBLE;
      }
    },
  };
}
