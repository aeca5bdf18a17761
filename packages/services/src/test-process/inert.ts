/** Stand-ins for barksim and the test runner, for a test file that runs again as a simulated process. */

interface InertOptions {
  /** Members that are not inert. */
  readonly members?: Readonly<Record<string, unknown>>;
  /** Runs for each call of the object, or of an inert member. */
  readonly onCall?: (args: any[]) => void;
}

/** Returns an object that accepts any use, such as `vi.mock()`. Its members, and the results of calls, are the object again. */
export function createInert({ members = {}, onCall }: InertOptions = {}): object {
  const call = (args: unknown[]): object => {
    onCall?.(args);
    return inert;
  };
  const inert: object = new Proxy(function () {}, {
    get(_target, name) {
      if (name === Symbol.toPrimitive) return () => '';
      if (name === Symbol.iterator) return () => [].values();
      if (typeof name === 'symbol' || name === 'then') return undefined;
      return Object.hasOwn(members, name) ? members[name] : inert;
    },
    apply: (_target, _this, args) => call(args),
    construct: (_target, args) => call(args),
  });
  return inert;
}
