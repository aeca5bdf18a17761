/**
 * Draws fault start times. Most faults start in bursts, called storms, with quiet periods in between. That way, faults
 * hit the protocol when it's stable, when it's already struggling, and while it's recovering.
 */
import type { Micros, RandomStream } from '@barksim/sim-core';
import { MILLISECOND, SECOND } from '@barksim/sim-core';

export interface StormCalendar {
  /** The fault bursts, sorted and non-overlapping. If there are none, faults may start at any time. */
  readonly storms: readonly Storm[];
  readonly endMicros: Micros;
}

export interface Storm {
  readonly fromMicros: Micros;
  readonly toMicros: Micros;
}

/** Probability that a run has no fault bursts, in parts per million. */
const WITHOUT_STORMS_PPM = 300_000;
/** Probability that a fault starts during a burst, in parts per million. */
const IN_STORM_PPM = 800_000;
/** For each fault that isn't assigned to a burst, the probability that it starts while the nodes boot. */
const AT_BOOT_PPM = 200_000;
const BOOT_MICROS = 50 * MILLISECOND;
/**
 * Maximum number of fault bursts in a run, enough for about 40 minutes. Without a limit, a days-long run would have so
 * many bursts that two faults would rarely land in the same one.
 */
const MAX_STORMS = 1_000;

export function drawCalendar(random: RandomStream, endMicros: Micros): StormCalendar {
  const hasStorms = !random.chance(WITHOUT_STORMS_PPM);
  const storms: Storm[] = [];
  let fromMicros = random.int(0, Math.floor(endMicros / 2));
  while (hasStorms && fromMicros < endMicros && storms.length < MAX_STORMS) {
    const toMicros = Math.min(fromMicros + random.int(100 * MILLISECOND, 1_500 * MILLISECOND), endMicros);
    storms.push({ fromMicros, toMicros });
    fromMicros = toMicros + random.int(300 * MILLISECOND, 3 * SECOND);
  }
  return { storms, endMicros };
}

/** Draws a fault's start time, at least `minLengthMicros` before `endMicros`. */
export function drawInstant(
  random: RandomStream,
  { storms, endMicros }: StormCalendar,
  minLengthMicros: Micros,
): Micros {
  const latest = endMicros - minLengthMicros;
  if (storms.length > 0 && random.chance(IN_STORM_PPM)) {
    const { fromMicros, toMicros } = random.pick(storms);
    return Math.min(random.int(fromMicros, toMicros), latest);
  }
  return random.chance(AT_BOOT_PPM) ? random.int(0, Math.min(BOOT_MICROS, latest)) : random.int(0, latest);
}
