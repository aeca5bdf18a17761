/**
 * The current process's time zone, from its `TZ` environment variable. The real time zone is shared by all threads, so
 * it stays at UTC and we compute local times from `Intl` data.
 */
import { notSimulated } from '../errors/not-simulated.ts';
import { findCurrentGlobals, findCurrentGuest } from '../guest/current-guest.ts';
import { memoize } from '../memoize.ts';

const { DateTimeFormat } = Intl;
const DAY_MILLIS = 86_400_000;
/** The largest timestamp that a `Date` can hold. */
const MAX_MILLIS = 8.64e15;

export class TimeZone {
  readonly id: string;
  readonly #offsets: Intl.DateTimeFormat;
  readonly #names: Intl.DateTimeFormat;

  /** Throws RangeError if there is no such zone. */
  constructor(timeZone: string) {
    this.#offsets = new DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
    this.#names = new DateTimeFormat('en-US', { timeZone, timeZoneName: 'long' });
    this.id = this.#offsets.resolvedOptions().timeZone;
  }

  /** Returns how far local time is ahead of UTC. */
  offsetMillisAt(millis: number): number {
    if (!(Math.abs(millis) <= MAX_MILLIS)) return 0;
    const [, sign = '+', hours = 0, minutes = 0, seconds = 0] =
      /GMT(.)(\d+):(\d+)(?::(\d+))?$/.exec(this.#offsets.format(millis)) ?? [];
    return (sign === '+' ? 1_000 : -1_000) * (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds));
  }

  /** Converts a local time to UTC. If daylight saving skips or repeats that time, the earlier offset applies. */
  fromLocal(localMillis: number): number {
    const [before, after] = [-DAY_MILLIS, DAY_MILLIS].map((shift) => this.offsetMillisAt(localMillis + shift));
    const fits = (offset: number): boolean => this.offsetMillisAt(localMillis - offset) === offset;
    return localMillis - (fits(before!) || !fits(after!) ? before! : after!);
  }

  /** Returns a name such as `Central European Summer Time`. */
  nameAt(millis: number): string {
    return this.#names.formatToParts(millis).at(-1)!.value;
  }
}

const readZone = memoize((variable: string): TimeZone | undefined => {
  try {
    const zone = new TimeZone(variable.replace(/^:/, ''));
    return zone.id === 'UTC' ? undefined : zone;
  } catch {
    if (/[1-9]/.test(variable)) notSimulated(`the time zone rule TZ=${variable}`, 'use a name such as Europe/Paris')();
    // As in Node.js, an unknown name means UTC.
    return undefined;
  }
});

/** Returns the current process's time zone, or undefined for UTC. */
export function findTimeZone(): TimeZone | undefined {
  // A worker thread has its own copy of the environment, but shares its process's time zone.
  const process = findCurrentGuest()?.mainThread.process ?? findCurrentGlobals()?.['process'];
  const variable = process?.env['TZ'];
  return variable === undefined ? undefined : readZone(String(variable));
}
