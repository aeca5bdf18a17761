/** Parses and validates the durations in scenario options. */
import { ContractError, MILLISECOND, parseMicros, type Micros, type TimeUnit } from '@barksim/sim-core';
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

/** A smaller number was probably meant as milliseconds or seconds. */
const MIN_NUMERIC_LIMIT: Micros = 100 * MILLISECOND;

/** Like `toMicros`, for a time limit. A limit below 100 ms must be a string with a unit. */
export function limitToMicros(limit: Duration, name: string): Micros {
  const micros = toMicros(limit, name);
  if (typeof limit === 'number' && limit < MIN_NUMERIC_LIMIT)
    throw new ContractError(
      `${name} is ${limit} microseconds, and a limit this short needs a unit. ` +
        `Write '${limit / MILLISECOND}ms', or '${limit}ms' if you meant milliseconds`,
    );
  return micros;
}

function parseDuration(duration: Duration): Micros {
  return typeof duration === 'number' ? duration : parseMicros(String(duration));
}
