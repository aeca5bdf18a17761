/**
 * Finds obviously impossible results: a value that was read before any write of it was called, was removed more often
 * than it was added, or went missing after it was added. This takes one pass over the values, whereas a search might
 * have to try every order. A history that passes can still be incorrect.
 */
import { addToGroup } from '../history/add-to-group.ts';
import { byInvocation, completedInOrder, isPending, type Operation } from '../history/operation.ts';
import { count, describeWithoutKey, listAlternatives } from '../history/describe-operation.ts';
import type { ValueFlow } from '../models/specification.ts';

/** A violation that a few operations prove on their own. */
export interface Contradiction {
  /** The last of the conflicting operations to return, which is when the violation became certain. */
  readonly blocked: Operation;
  /** The operations that prove the violation, sorted by invocation. */
  readonly witness: readonly Operation[];
  readonly explanation: string;
}

export function contradiction(operations: readonly Operation[], explanation: string): Contradiction {
  const blocked = completedInOrder(operations).at(-1)!;
  return { blocked, witness: operations.toSorted(byInvocation), explanation };
}

/** Finds a result that no operation can explain. `operations` must be sorted by invocation. */
export function findUnexplainedResult(operations: readonly Operation[], flow: ValueFlow): Contradiction | undefined {
  const producers = new Map<unknown, Operation[]>();
  for (const operation of operations) {
    const values = flow.produces(operation);
    if (values === undefined) return undefined;
    for (const value of values) addToGroup(producers, value, operation);
  }
  const lost = findLostValue(operations, flow, producers);
  if (lost !== undefined) return lost;
  const consumers = new Map<unknown, Operation[]>();
  const completed = completedInOrder(operations);
  for (const operation of completed) {
    for (const value of flow.requires(operation)) {
      const consuming = flow.removes ? addToGroup(consumers, value, operation) : [operation];
      const producing = (producers.get(value) ?? []).slice(0, consuming.length);
      const last = producing[consuming.length - 1];
      if (last !== undefined && last.invokedOrder <= operation.returnedOrder) continue;
      const text = describeWithoutKey(operation);
      const added = producing.filter(({ invokedOrder }) => invokedOrder <= operation.returnedOrder).length;
      return {
        blocked: operation,
        witness: [...new Set([...producing, ...consuming])].sort(byInvocation),
        explanation:
          consuming.length === 1
            ? `${text} depends on a value that no earlier or concurrent operation wrote.`
            : `When ${text} returned, its value had been removed ${count(consuming.length, 'time')} ` +
              `but added only ${count(added, 'time')}.`,
      };
    }
  }
  return undefined;
}

/** Finds a result that is missing a value that was added earlier and can't have been removed. */
function findLostValue(
  operations: readonly Operation[],
  { produces, removes, shows, mayRemove }: ValueFlow,
  producers: ReadonlyMap<unknown, readonly Operation[]>,
): Contradiction | undefined {
  if (shows === undefined) return undefined;
  const removed = new Set(operations.flatMap((operation) => mayRemove?.(operation) ?? []));
  // Each of these may have consumed any one value.
  const pendingRemovals = operations.filter((each) => removes && isPending(each) && produces(each)!.length === 0);
  for (const operation of completedInOrder(operations)) {
    const shown = shows(operation);
    if (shown === undefined) continue;
    const missing: Operation[] = [];
    for (const [value, producing] of producers) {
      const added = producing.find(({ returnedOrder }) => returnedOrder < operation.invokedOrder);
      if (added === undefined || shown.has(value) || removed.has(value)) continue;
      missing.push(added);
      if (missing.length <= pendingRemovals.length) continue;
      const adder = listAlternatives(missing.map(describeWithoutKey));
      const explanation = `${describeWithoutKey(operation)} is missing a value that ${adder} had already added.`;
      return contradiction([...missing, ...pendingRemovals, operation], explanation);
    }
  }
  return undefined;
}
