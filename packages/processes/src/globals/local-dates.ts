/** The parts of `Date` and `Intl` that use local time, in the time zone and the language of the running process. */
import { findCurrentGuest } from '../guest/current-guest.ts';
import { LANGUAGE } from './locale.ts';
import { findTimeZone, type TimeZone } from './time-zone.ts';

type Method = (this: Date, ...args: any[]) => unknown;

const RealDate = Date;
const { getTime, setTime } = Date.prototype as unknown as Record<'getTime' | 'setTime', Method>;

const millisOf = (date: Date): number => getTime.call(date) as number;

/** Returns a date whose fields in UTC are the local ones of `date`. */
function toLocal(date: Date, zone: TimeZone): Date {
  return new RealDate(millisOf(date) + zone.offsetMillisAt(millisOf(date)));
}

function offsetMinutesOf(date: Date, zone: TimeZone | undefined): number {
  return Math.trunc((zone?.offsetMillisAt(millisOf(date)) ?? 0) / 60_000);
}

/** Returns the end of a text such as `12:00:00 GMT+0100 (Central European Standard Time)`. */
function describeZone(date: Date, zone: TimeZone | undefined): string {
  const minutes = offsetMinutesOf(date, zone);
  const digits = String(Math.trunc(Math.abs(minutes) / 60) * 100 + (Math.abs(minutes) % 60)).padStart(4, '0');
  return `GMT${minutes < 0 ? '-' : '+'}${digits} (${zone?.nameAt(millisOf(date)) ?? 'Coordinated Universal Time'})`;
}

/** Returns the arguments of a formatting function, with the defaults of the process. */
function withDefaults([language = LANGUAGE, options]: readonly any[]): unknown[] {
  if (typeof options?.timeZone === 'string') findCurrentGuest()?.machine.dates.namedZones.add(options.timeZone);
  const zone = options?.timeZone === undefined && options !== null ? findTimeZone() : undefined;
  return [language, zone === undefined ? options : Object.create(Object(options), { timeZone: { value: zone.id } })];
}

const FIELDS = ['Date', 'FullYear', 'Hours', 'Milliseconds', 'Minutes', 'Month', 'Seconds', 'Year'];

/** Each gets the original method, which takes UTC for the local time, and returns its replacement. */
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

/** Returns the methods that take the place of those of this `Date.prototype`. */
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

/** Takes a time in UTC that was meant as a local time. Returns the right one. */
export function fromLocal(millis: number): number {
  return findTimeZone()?.fromLocal(millis) ?? millis;
}

const ISO_DATE = /^(?:[+-]\d\d)?\d{4}(?:-\d\d){0,2}$/;
/** A name that V8 knows, or an offset after the time. */
const ZONE = /(?<![a-z])(?:z|utc?|gmt|[ecmp][sd]t)(?![a-z])|:[\d.]+\s*(?:[ap]m\s*)?[+-]\d/i;

/** Like `Date.parse`. A text without a zone is a local time, except for a date in the format of ISO 8601. */
export function parseLocal(given: unknown): number {
  const text = String(given);
  const millis = RealDate.parse(text);
  return ISO_DATE.test(text) || ZONE.test(text.replace(/\(.*\)/, '')) ? millis : fromLocal(millis);
}
