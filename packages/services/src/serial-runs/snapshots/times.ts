/**
 * Compares timestamps in snapshots, allowing for two runs of the same requests to read the clock at different times.
 */
import { listFields, listRows, unorderedText, type TableRow } from './fields.ts';
import type { Cell, Snapshot } from './snapshot.ts';

const SECOND_MILLIS = 1000;
const MINUTE_MILLIS = 60 * SECOND_MILLIS;
const HOUR_MILLIS = 60 * MINUTE_MILLIS;
const DAY_MILLIS = 24 * HOUR_MILLIS;
/** Nearly all time zone offsets are a multiple of this. */
const ZONE_STEP_MILLIS = HOUR_MILLIS / 2;

/**
 * To find the fields that hold timestamps, a run is repeated with its start date shifted by this much. The shift
 * changes the day, hour, minute, second and millisecond.
 */
export const OTHER_DATE_MILLIS: number = DAY_MILLIS + HOUR_MILLIS + MINUTE_MILLIS + SECOND_MILLIS + 1;
/** The tolerance when testing whether a value moved by `OTHER_DATE_MILLIS`. It allows for latency and rounding. */
const VARIANT_SLACK_MILLIS = 2 * SECOND_MILLIS;

const DATE = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(?:Z|([+-]\d\d):?(\d\d)?)?)?$/;
/** Matches the output of `toUTCString` and `toString`. */
const WRITTEN_DATE = /^\w{3},? [\w ]{6} \d{4} [\d:]{8} GMT/;
/** Seconds, milliseconds, microseconds or nanoseconds since 1970. */
const EPOCH = /^(\d{9,20})(?:\.\d+)?$/;

/** The dates when a run started and when it took its snapshot. */
export interface Span {
  readonly fromMillis: number;
  readonly untilMillis: number;
}

/** Parses a timestamp, or returns undefined if the value isn't one. Dates without a time zone are treated as UTC. */
export function millisOf(cell: Cell): number | undefined {
  const text = typeof cell === 'object' ? '' : String(cell);
  const [, digits] = EPOCH.exec(text) ?? [];
  if (digits !== undefined) return Math.round((Number(text) * 1000) / 1000 ** Math.floor((digits.length - 9) / 3));
  const [, day, time = '00:00', hours = '+00', minutes = '00'] = DATE.exec(text) ?? [];
  if (day === undefined && !WRITTEN_DATE.test(text)) return undefined;
  const millis = Date.parse(day === undefined ? text : `${day}T${time}${hours}:${minutes}`);
  return Number.isNaN(millis) ? undefined : millis;
}

/** Returns the fields whose values shift with the run's start date. This excludes times with random jitter. */
export function learnTimes(one: Snapshot, other: Snapshot): string[] {
  const left = cellsByField(listRows(one));
  const right = cellsByField(listRows(other));
  return [...left].flatMap(([field, cells]) => {
    const early = timesOnlyIn(cells, right.get(field));
    const late = timesOnlyIn(right.get(field) ?? [], cells);
    const followsClock = early.length === late.length && early.every((millis, at) => isShift(late[at]! - millis));
    return early.length > 0 && followsClock ? field : [];
  });
}

/** Parses the values that aren't in `others` as timestamps, and sorts them. Anything else becomes NaN. */
function timesOnlyIn(cells: readonly Cell[], others: readonly Cell[] = []): number[] {
  const unmatched = Map.groupBy(others, unorderedText);
  return cells
    .filter((cell) => unmatched.get(unorderedText(cell))?.pop() === undefined)
    .map((cell) => millisOf(cell) ?? NaN)
    .sort((left, right) => left - right);
}

function isShift(millis: number): boolean {
  const error = Math.abs(millis - OTHER_DATE_MILLIS);
  const isRounded = [MINUTE_MILLIS, HOUR_MILLIS, DAY_MILLIS].some((unit) => millis % unit === 0 && error < unit);
  return error <= VARIANT_SLACK_MILLIS || isRounded;
}

/**
 * Groups each field's timestamps that are close enough to count as equal. Returns a function that replaces a timestamp
 * with the earliest one in its group, and leaves other values alone.
 */
export function mergeCloseTimes(
  rows: readonly TableRow[],
  fields: readonly string[],
  span: Span,
): (cell: Cell, field: string) => Cell {
  const earliest = new Map<string, Map<number, number>>();
  for (const [field, cells] of fields.length === 0 ? [] : cellsByField(rows)) {
    if (!fields.includes(field)) continue;
    const times = cells.flatMap((cell) => millisOf(cell) ?? []).sort((left, right) => left - right);
    const merged = new Map<number, number>();
    for (const [at, millis] of times.entries())
      merged.set(millis, at > 0 && areClose(times[at - 1]!, millis, span) ? merged.get(times[at - 1]!)! : millis);
    earliest.set(field, merged);
  }
  return (cell, field) => earliest.get(field)?.get(millisOf(cell) ?? NaN) ?? cell;
}

/**
 * Whether two timestamps count as equal: they differ by at most the run's duration plus one second. Rounded timestamps
 * may differ by more. For example, two dates can be a whole day apart if the run crosses midnight.
 */
function areClose(earlier: number, later: number, { fromMillis, untilMillis }: Span): boolean {
  const gap = later - earlier;
  if (gap <= untilMillis - fromMillis + SECOND_MILLIS) return true;
  const unit = Math.min(gap, ZONE_STEP_MILLIS);
  const isCrossed = Math.floor(fromMillis / unit) < Math.floor(untilMillis / unit);
  return isCrossed && DAY_MILLIS % gap === 0 && earlier % unit === 0;
}

function cellsByField(rows: readonly TableRow[]): Map<string, Cell[]> {
  const groups = Map.groupBy(rows.flatMap(listFields), ({ field }) => field);
  return new Map([...groups].map(([field, uses]) => [field, uses.map(({ cell }) => cell)]));
}
