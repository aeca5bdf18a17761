/** The functions behind decorators, as with `experimentalDecorators` of TypeScript. Compiled code calls them. */
type Decorator = (...args: unknown[]) => unknown;

export const DECORATOR_HELPERS = {
  /** Applies the decorators of a class, or of a member if there is a `key`. The last one comes first. */
  decorate(
    decorators: readonly (Decorator | undefined)[],
    target: object,
    key?: string,
    given?: object | null,
  ): unknown {
    const isMember = key !== undefined;
    let result = isMember && given === null ? Object.getOwnPropertyDescriptor(target, key) : isMember ? given : target;
    // Like the code of tsc, prefers the function of `reflect-metadata`. Decorators find their file by its stack frame.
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

  /** The package `reflect-metadata` adds this function. */
  decorateMetadata: (key: string, value: unknown): Decorator | undefined =>
    (Reflect as { metadata?: (key: string, value: unknown) => Decorator }).metadata?.(
      key,
      key === 'design:paramtypes' ? (value as unknown[]).map(designTypeOf) : designTypeOf(value),
    ),
};

/**
 * Returns the constructor that tsc emits for a type. The compiler sees one file at a time, so for an imported type it passes
 * the value of that name: a class, an enum, or a member of an enum.
 */
function designTypeOf(value: unknown): unknown {
  if (value === undefined || typeof value === 'function') return value;
  const members = typeof value === 'object' ? membersOf({ ...value }) : [value];
  const types = [...new Set(members.map((member) => typeof member))].join();
  return types === 'string' ? String : types === 'number' ? Number : Object;
}

/** Leaves out the entries that map the numbers of an enum back to their names. */
function membersOf(entries: Record<string, unknown>): unknown[] {
  return Object.entries(entries)
    .filter(([key, member]) => typeof member !== 'string' || entries[member] !== Number(key))
    .map(([, member]) => member);
}
