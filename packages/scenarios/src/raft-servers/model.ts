/** Turns the user's state machine into the sequential model that the linearizability checker compares results with. */
import { copyData, IMPOSSIBLE, isPending, type Specification } from '@barksim/authoring/protocols';
import { describeData, findDifference, toOrderedText } from './difference.ts';
import { execute, isRead, typesOf, type Machine } from './machine.ts';

interface ModelState {
  readonly data: object;
  /**
   * The data as a string that preserves key order. The checker would otherwise ignore that order, but the user's state
   * machine can observe it by iterating.
   */
  readonly order: string;
}

const stateOf = (data: object): ModelState => ({ data, order: toOrderedText(data) });

export function modelOf(machine: Machine): Specification<ModelState> {
  return {
    name: 'machine',
    functions: typesOf(machine),
    hasNamedArguments: true,
    initial: stateOf(machine.initial),
    describeState: ({ data }) => describeData(data),
    isObserver: ({ f }) => isRead(machine, f),
    apply(before, operation) {
      const isReading = isRead(machine, operation.f);
      const data = isReading ? before.data : copyData(before.data);
      try {
        const result = execute(machine, data, { type: operation.f, ...(operation.value as object) });
        const isRight = isPending(operation) || findDifference(result, operation.result, 'result') === undefined;
        if (!isRight) return IMPOSSIBLE;
        return isReading ? before : stateOf(data);
      } catch {
        // The search also tries orders that never happened. Exceptions on the servers are reported separately.
        return IMPOSSIBLE;
      }
    },
  };
}
