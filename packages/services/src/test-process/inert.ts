/** No-op replacements for barksim and the test runner, used when a test file is reloaded as a simulated process. */

interface InertOptions {
  /** Members that keep a real implementation. */
  readonly members?: Readonly<Record<string, unknown>>;
  /** Runs whenever the no-op object or one of its methods is called, except for the methods in `members`. */
  readonly onCall?: (args: any[]) => void;
}

/** Returns an object that accepts any use, such as `vi.mock()`. Every property and call yields the object itself. */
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
