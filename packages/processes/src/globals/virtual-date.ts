/** A `Date` that uses the current process's clock and time zone. */
import { currentGuest } from '../guest/current-guest.ts';
import { fromLocal, parseLocal } from './local-dates.ts';

export function wallMillis(): number {
  const { clock, machine } = currentGuest();
  machine.dates.areRead = true;
  return Math.floor(clock.dateMicros() / 1_000);
}

/** Creates the simulated `Date`. It shares its prototype with `RealDate`, so `instanceof` works across both. */
export function createVirtualDate(RealDate: DateConstructor): object {
  /** Not a class, because calling `Date()` without `new` has to return a string. */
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
  // Define these directly, because libraries that wrap `Date` don't copy inherited members.
  for (const [name, value] of Object.entries({ now, parse, UTC: RealDate.UTC }))
    Object.defineProperty(construct, name, { value, writable: true, configurable: true });
  return Object.assign(construct, { prototype: RealDate.prototype });
}
