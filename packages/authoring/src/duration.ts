/** Durations in the options of a scenario: `'500ms'`, `'2s'`, or an integer number of microseconds. */
import { ContractError, parseMicros, type Micros, type TimeUnit } from '@barksim/sim-core';

/** A duration such as `'500ms'`, `'2s'`, `'5m'`, `'1h'` or `'30d'`, or an integer number of microseconds. */
export type Duration = Micros | `${number}${TimeUnit}`;

/** `name` is the option, for the error message. Throws ContractError if the duration is invalid. */
export function toMicros(duration: Duration, name: string): Micros {
  const micros = typeof duration === 'number' ? duration : parseMicros(String(duration));
  if (Number.isSafeInteger(micros) && micros > 0) return micros;
  throw new ContractError(
    `invalid ${name} ${JSON.stringify(duration)}: expected a duration such as '500ms' or '2s', or an integer number of microseconds`,
  );
}
