/** `Date` with the wall clock of the running process. */
import { currentGuest } from '../guest/current-guest.ts';

export const wallMillis = (): number => Math.floor(currentGuest().clock.wallMicros() / 1_000);

/** The result shares its prototype with `RealDate`, so that `instanceof` accepts the dates of both. */
export function createVirtualDate(RealDate: DateConstructor): object {
  /** A function, because `Date()` without `new` returns text. */
  function construct(...args: unknown[]): string | object {
    if (!new.target) return new RealDate(wallMillis()).toString();
    const target = new.target === construct ? RealDate : new.target;
    return Reflect.construct(RealDate, args.length === 0 ? [wallMillis()] : args, target) as object;
  }

  Object.setPrototypeOf(construct, RealDate);
  Object.defineProperty(construct, 'name', { value: 'Date' });
  return Object.assign(construct, { prototype: RealDate.prototype, now: wallMillis });
}
