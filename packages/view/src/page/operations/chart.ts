/** Picks the client operations to chart: those involved in the violation, plus those near the selected event. */
import type { RunOperation, RunOverview } from '@barksim/debugger';
import { inRows, layOutAxis, type Span, type TimeAxis } from '../../bar-layout.ts';

/** An operation's bar. `from` and `to` are event indexes, plus a fraction that orders them within an event. */
export interface OperationBar extends RunOperation, Span {
  readonly label: string;
}

export interface OperationChart extends TimeAxis {
  /** All bars in a row belong to the same client. */
  readonly rows: readonly (readonly OperationBar[])[];
}

const MAX_ROWS = 4;
const MAX_BARS = 40;

export function listBars({ operations, phases, nodeNames }: RunOverview): OperationBar[] {
  return operations.map((operation) => {
    const { client, name, start, outcome, result } = operation;
    const call = name === undefined ? operation.call : `${name}: ${operation.call}`;
    const end =
      operation.end ??
      phases[nodeNames.indexOf(client)]!.find(({ kind, since }) => kind === 'down' && since >= start)?.since ??
      Infinity;
    const label = outcome === 'open' ? call : `${call} → ${outcome === 'ok' ? (result ?? outcome) : outcome}`;
    // An operation can start in the same event that ends the previous one, and it can also end immediately.
    return { ...operation, call, label, from: start + 0.25, to: Math.max(start + 0.5, end) };
  });
}

/**
 * Charts the operations nearest to event `index` that fit in `room` pixels. The operations involved in the violation
 * are included even if they don't fit.
 */
export function chartAt(
  bars: readonly OperationBar[],
  index: number,
  room: number,
  widthOf: (bar: OperationBar) => number,
): OperationChart {
  const distanceOf = ({ isConflicting, start, to }: OperationBar): number =>
    isConflicting ? -1 : Math.max(0, start - index, index - to);
  const nearest = bars.toSorted((one, other) => distanceOf(one) - distanceOf(other)).slice(0, MAX_BARS);
  let chart = layOut([], widthOf);
  for (const bar of nearest) {
    const larger = layOut([...chart.rows.flat(), bar], widthOf);
    const isRequired = bar.isConflicting || bar === nearest[0];
    if (!isRequired && larger.width > room) break;
    if (isRequired || larger.rows.length <= MAX_ROWS) chart = larger;
  }
  return chart;
}

function layOut(bars: readonly OperationBar[], widthOf: (bar: OperationBar) => number): OperationChart {
  const sorted = bars.toSorted((one, other) => one.client.localeCompare(other.client) || one.from - other.from);
  const lanes = Map.groupBy(sorted, ({ client }) => client);
  return { ...layOutAxis(bars, widthOf), rows: [...lanes.values()].flatMap(inRows) };
}
