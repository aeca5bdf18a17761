export type OperationId = number | string;

/**
 * An operation of a client, with its argument and result. A history leaves out operations that certainly did not take
 * effect.
 */
export interface Operation {
  /** Unique in the history. */
  readonly id: OperationId;
  readonly client: number | string;
  /** Name of the operation in the model: `read`, `write`, `enqueue`, … */
  readonly f: string;
  /** The object that the operation accesses, if the history has several. Objects are independent. */
  readonly key?: string | number | undefined;
  /** The argument: the value written, the element added, or the steps of a transaction. */
  readonly value?: unknown;
  /** The value that a compare-and-set requires. */
  readonly expected?: unknown;
  /** The return value. `undefined` equals `null`. */
  readonly result?: unknown;
  /** Position of the call in the total order of calls and returns. */
  readonly invokedOrder: number;
  /**
   * Position of the return in the same order. Infinity while pending: the operation may take effect at any later time,
   * or never. Operations with equal positions are concurrent.
   */
  readonly returnedOrder: number;
  /** When the operation was called and returned, for explanations. Default: the positions. */
  readonly times?: readonly [called: string, returned: string];
  /** Line in the history file, for error messages. */
  readonly line?: number;
}

/**
 * Whether the operation has no known result.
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

/** Sorts completed operations by their return. */
export function byReturn(left: Pick<Operation, 'returnedOrder'>, right: Pick<Operation, 'returnedOrder'>): number {
  return left.returnedOrder - right.returnedOrder;
}
