/** The runtime helpers that compiled code calls for TypeScript's `experimentalDecorators`. */
type Decorator = (...args: unknown[]) => unknown;

export const DECORATOR_HELPERS = {
  /** Applies decorators in reverse order to a class, or to one of its members if `key` is given. */
  decorate(
    decorators: readonly (Decorator | undefined)[],
    target: object,
    key?: string,
    given?: object | null,
  ): unknown {
    const isMember = key !== undefined;
    let result = isMember ? given : target;
    if (isMember && given === null) result = Object.getOwnPropertyDescriptor(target, key);
    // Like tsc, prefer `Reflect.decorate`. Some decorators look for its stack frame to find their source file.
    const reflect = Reflect as { decorate?: (...args: unknown[]) => object };
    if (reflect.decorate !== undefined)
      result = reflect.decorate(decorators, target, key, isMember ? result : undefined);
    else
      for (const decorator of decorators.toReversed())
        result = ((isMember ? decorator?.(target, key, result) : decorator?.(result)) ?? result) as object;
    if (isMember && result) Object.defineProperty(target, key, result);
    return result;
  },

  decorateParam:
    (index: number, decorator: Decorator): Decorator =>
    (target, key) =>
      void decorator(target, key, index),

  /** Calls `Reflect.metadata` if the `reflect-metadata` package has defined it. */
  decorateMetadata: (key: string, value: unknown): Decorator | undefined =>
    (Reflect as { metadata?: (key: string, value: unknown) => Decorator }).metadata?.(
      key,
      key === 'design:paramtypes' ? (value as unknown[]).map(designTypeOf) : designTypeOf(value),
    ),
};

/**
 * Returns the constructor that tsc would emit for a type. Our compiler only sees one file at a time, so for an imported
 * type it passes whatever value has that name: a class, an enum or an enum member.
 */
function designTypeOf(value: unknown): unknown {
  if (value === undefined || typeof value === 'function') return value;
  const members = typeof value === 'object' ? membersOf({ ...value }) : [value];
  const types = [...new Set(members.map((member) => typeof member))].join();
  if (types === 'string') return String;
  return types === 'number' ? Number : Object;
}

/** Returns an enum's values, without the reverse mappings from numbers to names. */
function membersOf(entries: Record<string, unknown>): unknown[] {
  return Object.entries(entries)
    .filter(([key, member]) => typeof member !== 'string' || entries[member] !== Number(key))
    .map(([, member]) => member);
}
