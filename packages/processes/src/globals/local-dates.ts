/** Makes `Date` and `Intl` use the current process's time zone and locale. */
import { findCurrentGuest } from '../guest/current-guest.ts';
import { LANGUAGE } from './locale.ts';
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
function withDefaults([language = LANGUAGE, options]: readonly any[]): unknown[] {
  if (typeof options?.timeZone === 'string') findCurrentGuest()?.machine.dates.namedZones.add(options.timeZone);
  const zone = options?.timeZone === undefined && options !== null ? findTimeZone() : undefined;
  return [language, zone === undefined ? options : Object.create(Object(options), { timeZone: { value: zone.id } })];
}

const FIELDS = ['Date', 'FullYear', 'Hours', 'Milliseconds', 'Minutes', 'Month', 'Seconds', 'Year'];

/** Wrappers that apply the process's time zone to `Date` methods. The real time zone is always UTC during a run. */
const WRAPPERS: readonly (readonly [names: readonly string[], wrap: (original: Method) => Method])[] = [
  [
    [...FIELDS.map((field) => `get${field}`), 'getDay', 'toDateString'],
    (original) =>
      function read() {
        const zone = findTimeZone();
        return original.call(zone === undefined ? this : toLocal(this, zone));
      },
  ],
  [
    FIELDS.map((field) => `set${field}`),
    (original) =>
      function write(...args) {
        const zone = findTimeZone();
        if (zone === undefined) return original.apply(this, args);
        return setTime.call(this, zone.fromLocal(original.apply(toLocal(this, zone), args) as number));
      },
  ],
  [
    ['getTimezoneOffset'],
    (original) =>
      function readOffset() {
        return (original.call(this) as number) - offsetMinutesOf(this, findTimeZone());
      },
  ],
  [
    ['toString', 'toTimeString'],
    (original) =>
      function describe() {
        const zone = findTimeZone();
        const text = original.call(zone === undefined ? this : toLocal(this, zone)) as string;
        return text.replace(/GMT.*/, () => describeZone(this, zone));
      },
  ],
  [
    ['toLocaleDateString', 'toLocaleString', 'toLocaleTimeString'],
    (original) =>
      function format(...args) {
        return original.apply(this, withDefaults(args));
      },
  ],
];

/** Returns replacements for the local-time methods of a `Date.prototype`. */
export function localDateMethods(prototype: Date): Record<string, Method> {
  const methods = WRAPPERS.flatMap(([names, wrap]) =>
    names.map((name) => [name, Object.defineProperty(wrap(Reflect.get(prototype, name)), 'name', { value: name })]),
  );
  return Object.fromEntries(methods);
}

export function localDateTimeFormat(original: typeof Intl.DateTimeFormat): typeof Intl.DateTimeFormat {
  return new Proxy(original, {
    apply: (target, self, args) => Reflect.apply(target, self, withDefaults(args)) as unknown,
    construct: (target, args, newTarget) => Reflect.construct(target, withDefaults(args), newTarget) as object,
  });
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
