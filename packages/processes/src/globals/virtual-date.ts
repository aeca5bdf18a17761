/** `Date` with the wall clock and the time zone of the running process. */
import { currentGuest } from '../guest/current-guest.ts';
import { fromLocal, parseLocal } from './local-dates.ts';

export function wallMillis(): number {
  const { clock, machine } = currentGuest();
  machine.dates.areRead = true;
  return Math.floor(clock.dateMicros() / 1_000);
}

/** The result shares its prototype with `RealDate`, so that `instanceof` accepts the dates of both. */
export function createVirtualDate(RealDate: DateConstructor): object {
  /** A function, because `Date()` without `new` returns text. */
  function construct(...args: unknown[]): string | object {
    if (!new.target) return new RealDate(wallMillis()).toString();
    const target = new.target === construct ? RealDate : new.target;
    return Reflect.construct(RealDate, [toTime(args)], target) as object;
  }

  function toTime(args: readonly unknown[]): unknown {
    if (args.length === 0) return wallMillis();
    if (args.length > 1) return fromLocal(Reflect.apply(RealDate.UTC, undefined, args));
    return typeof args[0] === 'string' ? parseLocal(args[0]) : args[0];
  }

  Object.setPrototypeOf(construct, RealDate);
  const now = (): number => wallMillis();
  const parse = (text: string): number => parseLocal(text);
  // Wrappers of `Date` copy only its own members.
  for (const [name, value] of Object.entries({ now, parse, UTC: RealDate.UTC }))
    Object.defineProperty(construct, name, { value, writable: true, configurable: true });
  return Object.assign(construct, { prototype: RealDate.prototype });
}
