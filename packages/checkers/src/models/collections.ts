import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { malformedOperation } from '../history/malformed-history.ts';
import { isPending, type Operation } from '../history/operation.ts';
import { IMPOSSIBLE, type Specification } from './specification.ts';

/** A set's elements, serialized with `canonicalText` and sorted. */
type Elements = readonly string[];

/**
 * Models a set with the operations `add`, `remove`, `contains` and `read`, which returns each element once. `add` and
 * `remove` can optionally return whether they changed the set.
 *
 * @example
 * import { checkLinearizability, setModel, type Operation } from 'barksim/protocols';
 *
 * const check = (operations: Operation[]) => checkLinearizability(operations, setModel());
 */
export function setModel(): Specification<Elements> {
  return {
    name: 'set',
    functions: ['add', 'remove', 'contains', 'read'],
    initial: [],
    apply: applyToSet,
    isObserver: ({ f }) => f === 'contains' || f === 'read',
    split: splitByElement,
    flow: {
      produces: ({ f, value }) => (f === 'add' ? [canonicalText(value)] : []),
      requires: ({ f, value, result }) => {
        if (f === 'read') return [...(result as Iterable<unknown>)].map(canonicalText);
        // An `add` that returned false found the element in the set.
        return result === (f !== 'add') ? [canonicalText(value)] : [];
      },
      removes: false,
      shows: ({ f, result }) =>
        f === 'read' ? new Set([...(result as Iterable<unknown>)].map(canonicalText)) : undefined,
      mayRemove: ({ f, value }) => (f === 'remove' ? [canonicalText(value)] : []),
    },
    validate: (operation) => {
      const { f, result } = operation;
      if (f !== 'read' || isPending(operation) || Array.isArray(result) || result instanceof Set) return;
      throw malformedOperation(operation, `returned ${describeValue(result)}`, 'the list of all elements');
    },
    describeState: (state) => `{${state.join(' ')}}`,
  };
}

function applyToSet(state: Elements, operation: Operation): Elements | typeof IMPOSSIBLE {
  const element = canonicalText(operation.value);
  const isIn = state.includes(element);
  const result = isPending(operation) ? undefined : operation.result;
  switch (operation.f) {
    case 'add':
      if (typeof result === 'boolean' && result === isIn) return IMPOSSIBLE;
      return isIn ? state : [...state, element].sort();
    case 'remove':
      if (typeof result === 'boolean' && result !== isIn) return IMPOSSIBLE;
      return isIn ? state.filter((other) => other !== element) : state;
    case 'contains':
      return isPending(operation) || result === isIn ? state : IMPOSSIBLE;
    default: {
      if (isPending(operation)) return state;
      const seen = [...(result as Iterable<unknown>)].map(canonicalText).sort();
      return seen.length === state.length && seen.every((one, place) => one === state[place]) ? state : IMPOSSIBLE;
    }
  }
}

/** Splits the history into one part per element, unless an operation reads the whole set. */
function splitByElement(operations: readonly Operation[]): readonly (readonly Operation[])[] {
  if (operations.some((operation) => operation.f === 'read' && !isPending(operation))) return [operations];
  const onElements = operations.filter(({ f }) => f !== 'read');
  return [...Map.groupBy(onElements, ({ value }) => canonicalText(value)).values()];
}

/**
 * Models a FIFO queue with the operations `enqueue` and `dequeue`. `dequeue` returns null if the queue is empty.
 *
 * @example
 * import { checkLinearizability, queue, type Operation } from 'barksim/protocols';
 *
 * const check = (operations: Operation[]) => checkLinearizability(operations, queue());
 */
export function queue(): Specification<readonly unknown[]> {
  return elementList('queue', 'enqueue', 'dequeue');
}

/**
 * Models a stack with the operations `push` and `pop`. `pop` returns null if the stack is empty.
 *
 * @example
 * import { checkLinearizability, stack, type Operation } from 'barksim/protocols';
 *
 * const check = (operations: Operation[]) => checkLinearizability(operations, stack());
 */
export function stack(): Specification<readonly unknown[]> {
  return elementList('stack', 'push', 'pop');
}

function elementList(name: 'queue' | 'stack', add: string, remove: string): Specification<readonly unknown[]> {
  const isQueue = name === 'queue';
  const isEmptyResult = (operation: Operation): boolean =>
    operation.f === remove && !isPending(operation) && (operation.result ?? null) === null;
  const elementOf = ({ f, value, result }: Operation): string => canonicalText(f === add ? value : result);

  const specification: Specification<readonly unknown[]> = {
    name,
    functions: [add, remove],
    initial: [],
    apply: (state, operation) => {
      if (operation.f === add) return [...state, operation.value ?? null];
      if (state.length === 0) return isPending(operation) || isEmptyResult(operation) ? state : IMPOSSIBLE;
      const removed = isQueue ? state[0] : state.at(-1);
      if (!isPending(operation) && (isEmptyResult(operation) || canonicalText(removed) !== elementOf(operation)))
        return IMPOSSIBLE;
      return isQueue ? state.slice(1) : state.slice(0, -1);
    },
    isObserver: isEmptyResult,
    // Groups by element. That isn't safe for elements added twice, or if a pending removal could have taken any
    // element.
    removableGroups: (operations) => {
      if (operations.some((operation) => operation.f === remove && isPending(operation))) return [];
      const groups = Map.groupBy(
        operations.filter((operation) => !isEmptyResult(operation)),
        elementOf,
      );
      return [...groups.values()].filter((group) => group.filter(({ f }) => f === add).length <= 1);
    },
    flow: {
      produces: (operation) => (operation.f === add ? [elementOf(operation)] : []),
      requires: (operation) => (operation.f === add || isEmptyResult(operation) ? [] : [elementOf(operation)]),
      removes: true,
      shows: (operation) => (isEmptyResult(operation) ? new Set() : undefined),
      mayRemove: (operation) => (operation.f === remove && !isPending(operation) ? [elementOf(operation)] : []),
    },
  };

  /**
   * Prunes the search early. The order in which two elements are added determines which must be removed first, so an
   * `add` is rejected if the removals happened the other way around. Applies only to elements that are added once.
   */
  const narrow = (operations: readonly Operation[]): Specification<readonly unknown[]> => {
    const adds = Map.groupBy(
      operations.filter(({ f }) => f === add),
      elementOf,
    );
    const removals = new Map<string, Operation>();
    let hasPendingRemovals = false;
    for (const operation of operations) {
      if (operation.f === add) continue;
      if (isPending(operation)) hasPendingRemovals = true;
      else removals.set(elementOf(operation), operation);
    }
    const isAddedOnce = (element: string): boolean => adds.get(element)?.length === 1;
    const mayFollow = (earlier: string, added: string): boolean => {
      const first = removals.get(isQueue ? earlier : added);
      const second = removals.get(isQueue ? added : earlier);
      if (second === undefined) return true;
      return first === undefined ? hasPendingRemovals : first.invokedOrder <= second.returnedOrder;
    };
    return {
      ...specification,
      apply: (state, operation) => {
        const added = operation.f === add ? elementOf(operation) : undefined;
        const isPossible =
          added === undefined ||
          !isAddedOnce(added) ||
          state.map(canonicalText).every((element) => !isAddedOnce(element) || mayFollow(element, added));
        return isPossible ? specification.apply(state, operation) : IMPOSSIBLE;
      },
    };
  };
  return { ...specification, narrow };
}
