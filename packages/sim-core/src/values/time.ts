/**
 * Virtual time is an integer number of microseconds since the start of the run. Doubles represent it exactly for 285
 * years, but bitwise operators such as `>>` overflow after 36 minutes, so never use them on times.
 */

/** A point in virtual time, or a duration, in whole microseconds. */
export type Micros = number;

export const MICROSECOND: Micros = 1;
export const MILLISECOND: Micros = 1_000;
export const SECOND: Micros = 1_000_000;
export const MINUTE: Micros = 60_000_000;
export const HOUR: Micros = 3_600_000_000;
export const DAY: Micros = 86_400_000_000;

const UNITS = { us: MICROSECOND, ms: MILLISECOND, s: SECOND, m: MINUTE, h: HOUR, d: DAY } as const;

export type TimeUnit = keyof typeof UNITS;

/** Parses a duration such as `500ms`, `1.5h` or `30d`. Returns NaN if the string is invalid. */
export function parseMicros(text: string): Micros {
  const match = /^(\d+(?:\.\d+)?)(us|ms|s|m|h|d)$/.exec(text);
  return match === null ? NaN : Math.round(Number(match[1]) * UNITS[match[2] as TimeUnit]);
}

/** Formats a duration in the largest exact unit, such as `1500ms` or `30d`. This is the inverse of `parseMicros`. */
export function formatDuration(micros: Micros): string {
  const [unit, size] = Object.entries(UNITS).findLast(([, each]) => micros % each === 0)!;
  return `${micros / size}${unit}`;
}

/**
 * Formats a time in seconds, with six decimals: `12.000345s`.
 *
 * @example
 * import { formatMicros } from 'barksim';
 *
 * formatMicros(1_500_000); // '1.500000s'
 */
export function formatMicros(micros: Micros): string {
  const sign = micros < 0 ? '-' : '';
  const absolute = micros < 0 ? -micros : micros;
  const seconds = Math.floor(absolute / SECOND);
  const fraction = String(absolute % SECOND).padStart(6, '0');
  return `${sign}${seconds}.${fraction}s`;
}

/** The longest random delay that can be added to a message, sync or crash (about 67 minutes). */
export const WIDEST_SPREAD: Micros = 4_000_000_000;
