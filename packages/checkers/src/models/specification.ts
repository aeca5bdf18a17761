import type { Operation } from '../history/operation.ts';

/** Returned by `apply` if the operation cannot have its result in the given state. */
export const IMPOSSIBLE: unique symbol = Symbol('impossible');

/** Sequential behavior of one object. Implement it to check linearizability of your own data type. */
export interface Specification<State = any> {
  readonly name: string;
  /** Accepted values of `Operation.f`. */
  readonly functions: readonly string[];
  /**
   * Whether operations have arguments of any names, in place of `key`, `value` and `expected`. A scenario then passes all
   * recorded fields except `f` as the `value`.
   */
  readonly hasNamedArguments?: boolean;
  /** The initial state. States are immutable plain data. */
  readonly initial: State;
  /**
   * The state after the operation, or IMPOSSIBLE. A pending operation has no result: return the state that it leads to,
   * or the same state if it would have no effect.
   */
  apply(state: State, operation: Operation): State | typeof IMPOSSIBLE;
  /**
   * Whether the operation never changes any state, such as a read. A write is not an observer, whatever its value is.
   */
  isObserver(operation: Operation): boolean;
  /** Whether the operation is legal in every state and always leads to the same state, such as a write. */
  isBlind?(operation: Operation): boolean;
  /** Splits the operations on one key into independent parts (Horn and Kroening 2015). Keeps their order. */
  split?(operations: readonly Operation[]): readonly (readonly Operation[])[];
  /**
   * Groups of operations, such as all that concern one element of a queue. Removing a whole group from a legal order
   * leaves a legal order. Used to find small witnesses.
   */
  removableGroups?(operations: readonly Operation[]): Iterable<readonly Operation[]>;
  /**
   * An equivalent specification for these operations only. It also rejects steps after which no legal order of these
   * operations can be completed. This speeds up the search.
   */
  narrow?(operations: readonly Operation[]): Specification<State> | undefined;
  /** Finds results that no operation explains, if the search takes too long. */
  readonly flow?: ValueFlow;
  /** Throws MalformedHistory if the operation is malformed. */
  validate?(operation: Operation): void;
  describeState?(state: State): string;
}

/** The values that operations produce and require. Values are compared as keys of a Map. */
export interface ValueFlow {
  /** Values that the operation may add to the object. Undefined if it may create any value. */
  produces(operation: Operation): readonly unknown[] | undefined;
  /** Values that the object must have contained for the operation's result, except for initial ones. */
  requires(operation: Operation): readonly unknown[];
  /** Whether an operation removes the values that it requires. */
  readonly removes: boolean;
  /** The values in the object, if the result has all of them. */
  shows?(operation: Operation): ReadonlySet<unknown> | undefined;
  /** Values that the operation may remove, if `shows` is defined. */
  mayRemove?(operation: Operation): readonly unknown[];
}
