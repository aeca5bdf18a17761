export type OperationId = number | string;

/**
 * A client operation, with its argument and result. Histories omit operations that definitely didn't take effect.
 */
export interface Operation {
  /** An ID that is unique within the history. */
  readonly id: OperationId;
  readonly client: number | string;
  /** Name of the operation in the model: `read`, `write`, `enqueue`, … */
  readonly f: string;
  /** The object that the operation accesses, if there is more than one. Each object is checked independently. */
  readonly key?: string | number | undefined;
  /** The argument: the value written, the element added, or the steps of a transaction. */
  readonly value?: unknown;
  /** The value that a compare-and-set expects to find. */
  readonly expected?: unknown;
  /** The return value. `undefined` is treated as `null`. */
  readonly result?: unknown;
  /** Position of the call in the total order of calls and returns. */
  readonly invokedOrder: number;
  /**
   * Position of the return in the total order of calls and returns. Infinity means that the operation is pending: it
   * could take effect at any later time, or never. Operations with equal positions are concurrent.
   */
  readonly returnedOrder: number;
  /** The call and return times to show in explanations. Defaults to `invokedOrder` and `returnedOrder`. */
  readonly times?: readonly [called: string, returned: string];
  /** Line in the history file, for error messages. */
  readonly line?: number;
}

/**
 * Whether the operation is pending, meaning that its outcome is unknown.
 *
 * @example
 * import { isPending } from 'barksim/protocols';
 *
 * isPending({ returnedOrder: Infinity }); // true
 */
export function isPending({ returnedOrder }: Pick<Operation, 'returnedOrder'>): boolean {
  return returnedOrder === Infinity;
}

export function byInvocation(left: Pick<Operation, 'invokedOrder'>, right: Pick<Operation, 'invokedOrder'>): number {
  return left.invokedOrder - right.invokedOrder;
}

/** Orders completed operations by when they returned. */
export function byReturn(left: Pick<Operation, 'returnedOrder'>, right: Pick<Operation, 'returnedOrder'>): number {
  return left.returnedOrder - right.returnedOrder;
}

/** Returns the completed operations, ordered by when they returned. */
export function completedInOrder<Item extends Pick<Operation, 'returnedOrder'>>(operations: readonly Item[]): Item[] {
  return operations.filter((operation) => !isPending(operation)).sort(byReturn);
}
