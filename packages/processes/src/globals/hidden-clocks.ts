/** Replaces the parts of JavaScript and Node.js, besides `Date` and `performance`, that read the real clock. */
import buffer from 'node:buffer';
import { imitate } from '../confinement/imitate.ts';
import { currentGuest } from '../guest/current-guest.ts';
import { localDateMethods, withLocalDefaults } from './local-dates.ts';
import { withArguments } from './locale.ts';
import { findTimeZone } from './time-zone.ts';
import { createVirtualDate, wallMillis } from './virtual-date.ts';

export type Property = readonly [owner: object, key: string, property: PropertyDescriptor];

/** Builds property descriptors for patching `values` onto `owner`. Functions get the original's name and length. */
export function valueProperties(owner: object, values: object): Property[] {
  return Object.entries(values).map(([key, given]) => {
    const value = typeof given === 'function' ? imitate(given, Reflect.get(owner, key)) : given;
    return [owner, key, { value, writable: true }];
  });
}

/** Replaces `format` and `formatToParts`, which default to the current time. */
function dateFormatProperties({ prototype }: typeof Intl.DateTimeFormat): Property[] {
  const { get: boundFormat } = Object.getOwnPropertyDescriptor(prototype, 'format')!;
  const format = {
    get(this: Intl.DateTimeFormat) {
      const original = boundFormat!.call(this) as (date: unknown) => string;
      return (date: unknown = wallMillis()) => original(date);
    },
  };
  const formatToParts = withArguments(prototype.formatToParts, ([date = wallMillis()]) => [date]);
  return [[prototype, 'format', format], ...valueProperties(prototype, { formatToParts })];
}

function temporalProperties({ Now, Instant }: any): Property[] {
  const instant = (): any => {
    const { clock, machine } = currentGuest();
    machine.dates.areRead = true;
    return Instant.fromEpochNanoseconds(BigInt(Math.floor(clock.dateMicros())) * 1_000n);
  };
  const timeZoneId = (): string => findTimeZone()?.id ?? 'UTC';
  const zonedDateTimeISO = (zone = timeZoneId()): any => instant().toZonedDateTimeISO(zone);
  return valueProperties(Now, {
    instant,
    zonedDateTimeISO,
    timeZoneId,
    plainDateISO: (zone?: string) => zonedDateTimeISO(zone).toPlainDate(),
    plainDateTimeISO: (zone?: string) => zonedDateTimeISO(zone).toPlainDateTime(),
    plainTimeISO: (zone?: string) => zonedDateTimeISO(zone).toPlainTime(),
  });
}

/** Disables finalization callbacks, as the standard allows. They could otherwise run program code after the run. */
function withoutCallbacks(Registry: FinalizationRegistryConstructor): FinalizationRegistryConstructor {
  return withArguments(Registry, ([callback]) => [typeof callback === 'function' ? Function.prototype : callback]);
}

/** Returns deterministic versions of built-ins such as `Date` and `Intl`. Skips globals for which `owns` is false. */
export function languageClocks(global: typeof globalThis, owns: (name: string) => boolean = () => true): Property[] {
  const replacements: Readonly<Record<string, (original: any) => Property[]>> = {
    Date(original: DateConstructor) {
      const Date = createVirtualDate(original);
      const methods = { ...localDateMethods(original.prototype), constructor: Date };
      return [...valueProperties(global, { Date }), ...valueProperties(original.prototype, methods)];
    },
    Intl(original: typeof Intl) {
      const { prototype } = original.DateTimeFormat;
      const DateTimeFormat = withArguments(original.DateTimeFormat, withLocalDefaults);
      return [
        ...dateFormatProperties(original.DateTimeFormat),
        ...valueProperties(original, { DateTimeFormat }),
        ...valueProperties(prototype, { constructor: DateTimeFormat }),
      ];
    },
    Temporal: temporalProperties,
    FinalizationRegistry: (original) => valueProperties(global, { FinalizationRegistry: withoutCallbacks(original) }),
  };
  return Object.entries(replacements).flatMap(([name, replace]) =>
    name in global && owns(name) ? replace(Reflect.get(global, name)) : [],
  );
}

/** Returns replacements for the Node.js classes that record their creation time. */
export function platformClocks(): Property[] {
  const File = withArguments(buffer.File, (args) => {
    const [parts, name, options] = args;
    return args.length < 2 ? args : [parts, name, { ...options, lastModified: options?.lastModified ?? wallMillis() }];
  });
  // We can't intercept the events that Node.js creates internally, so use the time of the first read.
  const stamps = new WeakMap<Event, number>();
  const timeStamp = {
    get(this: Event) {
      return stamps.getOrInsertComputed(this, () => currentGuest().clock.uptimeMicros / 1_000);
    },
  };
  return [
    ...valueProperties(globalThis, { File }),
    ...valueProperties(buffer, { File }),
    [Event.prototype, 'timeStamp', timeStamp],
  ];
}
