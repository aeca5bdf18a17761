import type { OperationId } from '../history/operation.ts';

/**
 * - `ordered`: in the legal order
 * - `blocked`: no legal order reaches its return
 * - `open`: not in the order, or there is no order
 * - `later`: called after the blocked operation returned
 */
export type BarRole = 'ordered' | 'blocked' | 'open' | 'later';

/** An operation in the chart. */
export interface ChartBar {
  readonly id: OperationId;
  readonly label: string;
  /** The full description, shown when the mouse is over the bar. */
  readonly text: string;
  readonly from: number;
  /** Infinity while pending. */
  readonly to: number;
  readonly role: BarRole;
  readonly isWitness: boolean;
  /** Place in the legal order, from 1. */
  readonly place?: number;
  readonly stateBefore?: string;
  readonly stateAfter?: string;
}

/** The operations of one client, process or session. */
export interface ChartLane {
  readonly name: string;
  readonly bars: readonly ChartBar[];
}

/** A checked history as a chart. Plain data. */
export interface HistoryChart {
  readonly lanes: readonly ChartLane[];
  /** Possible states while the blocked operation ran. */
  readonly statesMet: readonly string[];
  /** Remarks about the chart, such as how many operations it leaves out. */
  readonly notes: readonly string[];
}
