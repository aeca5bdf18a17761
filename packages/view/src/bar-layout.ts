/**
 * Arranges operations as bars, for the page of a history and the page of a run. Only the order of the moments is kept:
 * they are as close together as the labels allow. Sizes are in pixels.
 */
import { groupBy } from '@barksim/checkers/internal';

export interface Span {
  readonly from: number;
  /** Infinity if it never ends. */
  readonly to: number;
}

export interface TimeAxis {
  /** The position of each moment, in order. The last moment is Infinity. */
  readonly positions: ReadonlyMap<number, number>;
  readonly width: number;
  /** The starts of bars that have room for a label. */
  readonly ticks: readonly number[];
}

const MIN_STEP = 12;
const TICK_SPACE = 72;

export function layOutAxis<Bar extends Span>(bars: readonly Bar[], widthOf: (bar: Bar) => number): TimeAxis {
  const starts = new Set(bars.map(({ from }) => from));
  const moments = [...new Set([...starts, ...bars.map(({ to }) => to), Infinity])];
  const endingAt = groupBy(bars, ({ to }) => to);
  const positions = new Map<number, number>();
  const ticks: number[] = [];
  let x = 0;
  let nextTick = 0;
  for (const moment of moments.sort((one, other) => one - other)) {
    const ends = (endingAt.get(moment) ?? []).map((bar) => (positions.get(bar.from) ?? 0) + widthOf(bar));
    x = Math.ceil(Math.max(x + MIN_STEP, ...ends));
    positions.set(moment, x);
    if (x < nextTick || !starts.has(moment)) continue;
    ticks.push(moment);
    nextTick = x + TICK_SPACE;
  }
  return { positions, width: x, ticks: ticks.filter((moment) => positions.get(moment)! + TICK_SPACE <= x) };
}

/** Divides a client's bars into rows in which they don't overlap. The bars are in the order of their start. */
export function inRows<Bar extends Span>(bars: readonly Bar[]): Bar[][] {
  const rows: Bar[][] = [];
  for (const bar of bars) {
    const row = rows.find((earlier) => earlier.at(-1)!.to < bar.from);
    if (row === undefined) rows.push([bar]);
    else row.push(bar);
  }
  return rows;
}
