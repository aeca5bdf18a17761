import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { groupBy } from '../history/group-by.ts';
import { malformedOperation } from '../history/malformed-history.ts';
import { isPending, type Operation } from '../history/operation.ts';
import { IMPOSSIBLE, type Specification } from './specification.ts';

/** Canonical texts, sorted. */
type Elements = readonly string[];

/**
 * `add`, `remove`, `contains` and `read`, which returns all elements. `add` and `remove` may return whether they
 * changed the set.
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
      const seen = [...new Set([...(result as Iterable<unknown>)].map(canonicalText))];
      return seen.length === state.length && seen.every((one) => state.includes(one)) ? state : IMPOSSIBLE;
    }
  }
}

/** Elements are independent unless an operation reads all of them. */
function splitByElement(operations: readonly Operation[]): readonly (readonly Operation[])[] {
  if (operations.some((operation) => operation.f === 'read' && !isPending(operation))) return [operations];
  const onElements = operations.filter(({ f }) => f !== 'read');
  return [...groupBy(onElements, ({ value }) => canonicalText(value)).values()];
}

/**
 * `enqueue` and `dequeue`, first in, first out. `dequeue` returns nil if the queue is empty.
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
 * `push` and `pop`, last in, first out. `pop` returns nil if the stack is empty.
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
    /** A pending `remove` may concern any element. An element that was added twice cannot be removed alone. */
    removableGroups: (operations) => {
      if (operations.some((operation) => operation.f === remove && isPending(operation))) return [];
      const groups = groupBy(
        operations.filter((operation) => !isEmptyResult(operation)),
        elementOf,
      );
      return [...groups.values()].filter((group) => group.filter(({ f }) => f === add).length <= 1);
    },
    flow: {
      produces: (operation) => (operation.f === add ? [elementOf(operation)] : []),
      requires: (operation) => (operation.f === add || isEmptyResult(operation) ? [] : [elementOf(operation)]),
      removes: true,
    },
  };

  /**
   * Of two elements that are in the list together, one must be removed first. The narrowed specification rejects an
   * `add` if this contradicts real time. Applies to elements that are added once.
   */
  const narrow = (operations: readonly Operation[]): Specification<readonly unknown[]> => {
    const adds = groupBy(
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
      const [first, second] = (isQueue ? [earlier, added] : [added, earlier]).map((element) => removals.get(element));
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
