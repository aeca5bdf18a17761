/**
 * Lays out operations as bars, for both the history page and the run page. The time axis is not to scale: it preserves
 * the order of starts and ends, but packs them as tightly as the labels allow. Sizes are in pixels.
 */

export interface Span {
  readonly from: number;
  /** The end time, or Infinity if the operation never ends. */
  readonly to: number;
}

export interface TimeAxis {
  /** Maps each start or end time to its x position, in ascending order. The last key is Infinity. */
  readonly positions: ReadonlyMap<number, number>;
  readonly width: number;
  /** The start times that have enough room for a tick label. */
  readonly ticks: readonly number[];
}

const MIN_STEP = 12;
const TICK_SPACE = 72;

export function layOutAxis<Bar extends Span>(bars: readonly Bar[], widthOf: (bar: Bar) => number): TimeAxis {
  const starts = new Set(bars.map(({ from }) => from));
  const moments = [...new Set([...starts, ...bars.map(({ to }) => to), Infinity])];
  const endingAt = Map.groupBy(bars, ({ to }) => to);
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

/** Splits a client's bars into rows so that no two bars overlap. `bars` must be sorted by start time. */
export function inRows<Bar extends Span>(bars: readonly Bar[]): Bar[][] {
  const rows: Bar[][] = [];
  for (const bar of bars) {
    const row = rows.find((earlier) => earlier.at(-1)!.to < bar.from);
    if (row === undefined) rows.push([bar]);
    else row.push(bar);
  }
  return rows;
}
