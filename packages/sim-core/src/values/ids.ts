/** Id types for nodes, timers and operations, and the base type for messages and timers. */

/** Index of a node in the scenario's list of nodes. Traces and reports show names such as `n1` instead. */
export type NodeId = number;

/** Identifies a timer, and is safe to store in state. Ids are never 0, so you can use 0 to mean "no timer". */
export type TimerId = number;

/** Identifies an operation in the history. Never 0. */
export type OperationId = number;

/** A message or a timer. */
export interface Typed {
  readonly type: string;
}
