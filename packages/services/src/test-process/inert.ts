/** A no-op replacement for barksim, used when a scenario file is reloaded as a simulated process. */

/**
 * Returns an object that accepts any use. Apart from `members`, which keep working, every property and call yields the
 * object itself. `onCall` runs on each such call.
 */
export function createInert(members: Readonly<Record<string, unknown>>, onCall: () => void): object {
  const call = (): object => {
    onCall();
    return inert;
  };
  const inert: object = new Proxy(function () {}, {
    get(_target, name) {
      if (name === Symbol.toPrimitive) return () => '';
      if (name === Symbol.iterator) return () => [].values();
      if (typeof name === 'symbol' || name === 'then') return undefined;
      return Object.hasOwn(members, name) ? members[name] : inert;
    },
    apply: call,
    construct: call,
  });
  return inert;
}
