/** Makes `Date` and `Intl` use the current process's time zone and locale. */
import { findCurrentGuest } from '../guest/current-guest.ts';
import { withDefaultLocale } from './locale.ts';
import { findTimeZone, type TimeZone } from './time-zone.ts';

type Method = (this: Date, ...args: any[]) => unknown;

const RealDate = Date;
const { getTime, setTime } = Date.prototype as unknown as Record<'getTime' | 'setTime', Method>;

const millisOf = (date: Date): number => getTime.call(date) as number;

/** Returns a date whose UTC fields match the local fields of `date`. */
function toLocal(date: Date, zone: TimeZone): Date {
  return new RealDate(millisOf(date) + zone.offsetMillisAt(millisOf(date)));
}

function offsetMinutesOf(date: Date, zone: TimeZone | undefined): number {
  return Math.trunc((zone?.offsetMillisAt(millisOf(date)) ?? 0) / 60_000);
}

/** Returns the time zone part of a date string, such as `GMT+0100 (Central European Standard Time)`. */
function describeZone(date: Date, zone: TimeZone | undefined): string {
  const minutes = offsetMinutesOf(date, zone);
  const digits = String(Math.trunc(Math.abs(minutes) / 60) * 100 + (Math.abs(minutes) % 60)).padStart(4, '0');
  return `GMT${minutes < 0 ? '-' : '+'}${digits} (${zone?.nameAt(millisOf(date)) ?? 'Coordinated Universal Time'})`;
}

/** Fills in the process's locale and time zone in a formatting function's arguments. */
export function withLocalDefaults([locales, options]: readonly any[]): unknown[] {
  if (typeof options?.timeZone === 'string') findCurrentGuest()?.machine.dates.namedZones.add(options.timeZone);
  const zone = options?.timeZone === undefined && options !== null ? findTimeZone() : undefined;
  const withZone = zone === undefined ? options : Object.create(Object(options), { timeZone: { value: zone.id } });
  return [withDefaultLocale(locales), withZone];
}

const FIELDS = ['Date', 'FullYear', 'Hours', 'Milliseconds', 'Minutes', 'Month', 'Seconds', 'Year'];
const GETTERS = [...FIELDS.map((field) => `get${field}`), 'getDay', 'toDateString'];
const SETTERS = FIELDS.map((field) => `set${field}`);
const FORMATTERS = ['toLocaleDateString', 'toLocaleString', 'toLocaleTimeString'];

/** Returns a `Date.prototype`'s local-time methods in the process's time zone. The real one is UTC during a run. */
export function localDateMethods(prototype: Date): Record<string, Method> {
  const originals = prototype as unknown as Record<string, Method>;
  const methods: Record<string, Method> = {};
  const wrap = (names: readonly string[], call: (original: Method, date: Date, args: unknown[]) => unknown): void => {
    for (const name of names) {
      const original = originals[name]!;
      methods[name] = function (...args) {
        return call(original, this, args);
      };
    }
  };
  const read = (original: Method, date: Date): any => {
    const zone = findTimeZone();
    return original.call(zone === undefined ? date : toLocal(date, zone));
  };
  wrap(GETTERS, read);
  wrap(SETTERS, (original, date, args) => {
    const zone = findTimeZone();
    if (zone === undefined) return original.apply(date, args);
    return setTime.call(date, zone.fromLocal(original.apply(toLocal(date, zone), args) as number));
  });
  wrap(['getTimezoneOffset'], (original, date) => Number(original.call(date)) - offsetMinutesOf(date, findTimeZone()));
  wrap(['toString', 'toTimeString'], (original, date) =>
    read(original, date).replace(/GMT.*/, () => describeZone(date, findTimeZone())),
  );
  wrap(FORMATTERS, (original, date, args) => original.apply(date, withLocalDefaults(args)));
  return methods;
}

/** Converts a local time that was parsed as UTC to the correct timestamp. */
export function fromLocal(millis: number): number {
  return findTimeZone()?.fromLocal(millis) ?? millis;
}

const ISO_DATE = /^(?:[+-]\d\d)?\d{4}(?:-\d\d){0,2}$/;
/** Matches a time zone abbreviation that V8 recognizes, or an offset after the time. */
const ZONE = /(?<![a-z])(?:z|utc?|gmt|[ecmp][sd]t)(?![a-z])|:[\d.]+\s*(?:[ap]m\s*)?[+-]\d/i;

/** Like `Date.parse`. A string without a time zone is local time, unless it is a date-only ISO 8601 string. */
export function parseLocal(given: unknown): number {
  const text = String(given);
  const millis = RealDate.parse(text);
  return ISO_DATE.test(text) || ZONE.test(text.replace(/\(.*\)/, '')) ? millis : fromLocal(millis);
}
