import type { Operation } from '../history/operation.ts';

/** Return this from `apply` if the operation couldn't have produced its result in the given state. */
export const IMPOSSIBLE: unique symbol = Symbol('impossible');

/**
 * Describes how an object behaves when used sequentially. Implement it to check your own data type's linearizability.
 */
export interface Specification<State = any> {
  readonly name: string;
  /** Accepted values of `Operation.f`. */
  readonly functions: readonly string[];
  /**
   * Whether operations use their own argument names instead of `key`, `value` and `expected`. If so, `value` is an
   * object that holds the arguments, such as `{ from, to }` for `{ f: 'move', from, to }`.
   */
  readonly hasNamedArguments?: boolean;
  /** The initial state. States are immutable plain data. */
  readonly initial: State;
  /**
   * Returns the state after the operation, or IMPOSSIBLE. A pending operation has no result to check, so return the
   * state that it would produce, or the same state if it would have no effect.
   */
  apply(state: State, operation: Operation): State | typeof IMPOSSIBLE;
  /** Whether the operation is read-only in every state. A write never is, even if it writes the current value. */
  isObserver(operation: Operation): boolean;
  /** Whether the operation is legal in every state and always leads to the same state, such as a write. */
  isBlind?(operation: Operation): boolean;
  /** Splits the operations on one key into independent parts, preserving their order (Horn and Kroening 2015). */
  split?(operations: readonly Operation[]): readonly (readonly Operation[])[];
  /**
   * Returns groups of operations that can be removed from a legal order without making it illegal, such as all the
   * operations on one queue element. The checker uses them to shrink counterexamples.
   */
  removableGroups?(operations: readonly Operation[]): Iterable<readonly Operation[]>;
  /**
   * Returns a specification that gives the same verdict for these particular operations, but speeds up the search by
   * rejecting steps that can only lead to dead ends.
   */
  narrow?(operations: readonly Operation[]): Specification<State> | undefined;
  /**
   * Describes which values each operation adds and reads. It lets the checker spot impossible results, such as reading
   * a value that nobody wrote, even if the full search takes too long.
   */
  readonly flow?: ValueFlow;
  /** Throws MalformedHistory if the operation is malformed. */
  validate?(operation: Operation): void;
  describeState?(state: State): string;
}

/** Describes the values that operations produce and require. Values are compared the same way as Map keys. */
export interface ValueFlow {
  /** Returns the values that the operation might add to the object, or undefined if it could create any value. */
  produces(operation: Operation): readonly unknown[] | undefined;
  /** Returns the values that must have been present to explain the operation's result, excluding initial values. */
  requires(operation: Operation): readonly unknown[];
  /** Whether an operation consumes the values that `requires` returns, as a dequeue does. */
  readonly removes: boolean;
  /** Returns the object's full contents, if the operation's result reveals them. */
  shows?(operation: Operation): ReadonlySet<unknown> | undefined;
  /** Returns the values that the operation might remove. Only used together with `shows`. */
  mayRemove?(operation: Operation): readonly unknown[];
}
