import type { OperationId } from '../history/operation.ts';

/**
 * How an operation relates to the legal order that the chart shows.
 *
 * - `ordered`: it is part of the order
 * - `blocked`: no legal order can explain its result
 * - `open`: it isn't part of the order, or the chart shows no order
 * - `later`: it was called after the blocked operation returned
 */
export type BarRole = 'ordered' | 'blocked' | 'open' | 'later';

/** An operation in the chart. */
export interface ChartBar {
  readonly id: OperationId;
  readonly label: string;
  /** The full description, shown on hover. */
  readonly text: string;
  readonly from: number;
  /** Where the bar ends, or Infinity if the operation is pending. */
  readonly to: number;
  readonly role: BarRole;
  readonly isWitness: boolean;
  /** The operation's position in the linearization that the chart shows, starting at 1. */
  readonly place?: number;
  readonly stateBefore?: string;
  readonly stateAfter?: string;
}

/** The operations of one client, process or session. */
export interface ChartLane {
  readonly name: string;
  readonly bars: readonly ChartBar[];
}

/** Plain data for drawing a checked history as a chart. */
export interface HistoryChart {
  readonly lanes: readonly ChartLane[];
  /** The states that the object could have been in during the operation whose result can't be explained. */
  readonly statesMet: readonly string[];
  /** Remarks about the chart, such as how many operations it leaves out. */
  readonly notes: readonly string[];
}
