/** The ids of nodes, timers and operations, and the type of a message. */

/** Index of a node in the scenario's list of nodes. Traces and reports show names such as `n1` instead. */
export type NodeId = number;

/** Identifies a timer. Plain data, so a state may contain it. Never 0, so 0 can mean "no timer". */
export type TimerId = number;

/** Identifies an operation in the history. Never 0. */
export type OperationId = number;

/** A message or a timer. */
export interface Typed {
  readonly type: string;
}
