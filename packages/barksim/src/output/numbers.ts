/** Formats numbers for display. */
import { grouped, MINUTE, SECOND, type Micros } from '@barksim/sim-core';

/** Formats a rate with up to three significant digits: `950`, `12.3 k`, `2.41 M`. */
export function rate(perSecond: number): string {
  if (perSecond < 10) return String(Number(perSecond.toPrecision(2)));
  if (perSecond < 1_000) return String(Math.round(perSecond));
  const [scaled, unit] = perSecond < 1_000_000 ? [perSecond / 1_000, 'k'] : [perSecond / 1_000_000, 'M'];
  return `${scaled.toPrecision(3)} ${unit}`;
}

/** Formats a duration: `350ms`, `8.2s`, `2m 05s`, `33h 20m`. */
export function span(micros: Micros): string {
  if (micros < SECOND) return `${Math.round(micros / 1_000)}ms`;
  if (micros < 2 * MINUTE) return `${(micros / SECOND).toFixed(1)}s`;
  const minutes = Math.floor(micros / MINUTE);
  if (minutes < 120) return `${minutes}m ${twoDigits(Math.floor((micros % MINUTE) / SECOND))}s`;
  return `${grouped(Math.floor(minutes / 60))}h ${twoDigits(minutes % 60)}m`;
}

function twoDigits(value: number): string {
  return String(value).padStart(2, '0');
}
