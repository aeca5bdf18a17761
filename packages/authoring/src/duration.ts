/** Parses and validates the durations in scenario options. */
import { parseMicros, type Micros, type TimeUnit } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';

/** A duration such as `'500ms'`, `'2s'`, `'5m'`, `'1h'` or `'30d'`, or an integer number of microseconds. */
export type Duration = Micros | `${number}${TimeUnit}`;

export const DURATION = s.satisfying((duration) => {
  const micros = parseDuration(duration);
  return Number.isSafeInteger(micros) && micros > 0;
}, "a duration such as '500ms' or '2s', or an integer number of microseconds");

/** Converts a duration to microseconds. If it is invalid, throws a ContractError that refers to it as `name`. */
export function toMicros(duration: Duration, name: string): Micros {
  s.checkValue(duration, DURATION, name);
  return parseDuration(duration);
}

function parseDuration(duration: Duration): Micros {
  return typeof duration === 'number' ? duration : parseMicros(String(duration));
}
