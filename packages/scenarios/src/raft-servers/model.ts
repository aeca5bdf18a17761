/** A machine as the model for checks of the history: the cluster must behave like one copy of the machine. */
import { copyData, IMPOSSIBLE, isPending, type Specification } from '@barksim/authoring/protocols';
import { describeData, findDifference, toOrderedText } from './difference.ts';
import { execute, isRead, typesOf, type Machine } from './machine.ts';

interface ModelState {
  readonly data: object;
  /** The checker takes states for equal that differ only in the order of keys. A machine can observe that order. */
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
        // The search also tries orders that did not happen. An exception on a server is a violation of its own.
        return IMPOSSIBLE;
      }
    },
  };
}
