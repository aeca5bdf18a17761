/**
 * Points in time that often break date arithmetic. They are all within six months of the default start date, so that
 * dates in fixtures are likely to stay valid.
 */
import type { DateChange } from '@barksim/sim-core';
import { ignoringErrors } from '../cache-directory.ts';
import { DEFAULT_START_MILLIS } from '../guest/guest-clock.ts';
import { TimeZone } from './time-zone.ts';

const DAY_MILLIS = 86_400_000;
const DAYS_AROUND_START = 182;

/** Calendar boundaries, such as the end of a year. Each is a local midnight, encoded as if the time zone were UTC. */
const MIDNIGHTS: readonly DateChange[] = [
  { millis: Date.UTC(2023, 10, 16), name: 'midnight' },
  { millis: Date.UTC(2023, 11, 1), name: 'the end of a month' },
  { millis: Date.UTC(2024, 0, 1), name: 'the end of a year' },
  { millis: Date.UTC(2024, 1, 29), name: 'February 29' },
];

/** Returns the calendar edge cases for a time zone, or an empty list if the zone is unknown. */
export function findDateChanges(zoneName: string): DateChange[] {
  const zone = ignoringErrors(() => new TimeZone(zoneName));
  if (zone === undefined) return [];
  const midnights = MIDNIGHTS.map(({ millis, name }) => ({ millis: zone.fromLocal(millis), name }));
  return [...midnights, ...findOffsetChanges(zone)].map((each) => ({ ...each, name: `${each.name} in ${zoneName}` }));
}

/** Returns each daylight saving transition, along with the end of that unusually short or long day. */
function findOffsetChanges(zone: TimeZone): DateChange[] {
  const changes: DateChange[] = [];
  for (let day = -DAYS_AROUND_START; day < DAYS_AROUND_START; day += 1) {
    const fromMillis = DEFAULT_START_MILLIS + day * DAY_MILLIS;
    const before = zone.offsetMillisAt(fromMillis);
    const after = zone.offsetMillisAt(fromMillis + DAY_MILLIS);
    if (before === after) continue;
    const millis = findFirst(fromMillis, fromMillis + DAY_MILLIS, (each) => zone.offsetMillisAt(each) === after);
    const name = `summer time ${after > before ? 'begins' : 'ends'}`;
    const midnight = zone.fromLocal((Math.floor((millis + after) / DAY_MILLIS) + 1) * DAY_MILLIS);
    changes.push(
      { millis, name, changesOffset: true },
      { millis: midnight, name: `the end of the day on which ${name}` },
    );
  }
  return changes;
}

/** Binary-searches for the first time after `low` at which `holds` is true. It must stay true until `high`. */
function findFirst(low: number, high: number, holds: (millis: number) => boolean): number {
  if (high - low <= 1) return high;
  const middle = Math.floor((low + high) / 2);
  return holds(middle) ? findFirst(low, middle, holds) : findFirst(middle, high, holds);
}
