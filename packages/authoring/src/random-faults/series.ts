/** Draws the times for a series of faults. The scenario supplies the ranges and the faults themselves. */
import { ContractError, type Fault, type Micros, type RandomStream } from '@barksim/sim-core';

/** A fixed time, or a range to pick from. The bounds are multiples of `unit`, which defaults to one microsecond. */
export type TimeRange = Micros | readonly [least: number, most: number, unit?: Micros];

/** Options for `drawSeries`. */
export interface SeriesOptions {
  /** When the first fault starts. */
  readonly first: TimeRange;
  /** How long each fault lasts. Default: 0, for instantaneous faults. */
  readonly length?: TimeRange;
  /** The time from the end of one fault to the start of the next. */
  readonly gap: TimeRange;
  /** Whether `gap` is measured from the start of a fault instead, so that faults may overlap. Default: false. */
  readonly overlaps?: boolean;
  /** All faults end by this time. */
  readonly endMicros: Micros;
  /** All faults start before this time. Default: `endMicros`. */
  readonly startsBeforeMicros?: Micros;
}

/**
 * Fills a run with a series of faults. It picks the time windows, and calls `faultsIn` to get the faults for each.
 *
 * @example
 * import { SECOND, type RandomStream } from 'barksim';
 * import { drawSeries } from 'barksim/protocols';
 *
 * const times = { first: SECOND, length: [1, 3, SECOND], gap: [1, 2, SECOND], endMicros: 20 * SECOND } as const;
 * const drawCrashes = (random: RandomStream) =>
 *   drawSeries(random, times, (window) => [{ kind: 'crash', nodes: ['leader'], ...window }]);
 */
export function drawSeries(
  random: RandomStream,
  options: SeriesOptions,
  faultsIn: (window: { readonly at: Micros; readonly until: Micros }) => readonly Fault[],
): Fault[] {
  const { first, length = 0, gap, overlaps = false, endMicros, startsBeforeMicros = endMicros } = options;
  const limitMicros = Math.min(startsBeforeMicros, endMicros);
  if (!Number.isFinite(limitMicros))
    throw new ContractError('drawSeries() would never end: expected a finite `endMicros` or `startsBeforeMicros`');
  const advances = canBePositive(gap) || (!overlaps && canBePositive(length));
  if (!advances) throw new ContractError('drawSeries() would never end: expected a positive `gap`');
  const faults: Fault[] = [];
  let at = drawTime(random, first);
  while (at < limitMicros) {
    const until = Math.min(at + drawTime(random, length), endMicros);
    faults.push(...faultsIn({ at, until }));
    at = (overlaps ? at : until) + drawTime(random, gap);
  }
  return faults;
}

function canBePositive(range: TimeRange): boolean {
  return (typeof range === 'object' ? range[1] : range) > 0;
}

function drawTime(random: RandomStream, range: TimeRange): Micros {
  if (typeof range === 'number') return range;
  const [least, most, unit = 1] = range;
  return random.int(least, most) * unit;
}
