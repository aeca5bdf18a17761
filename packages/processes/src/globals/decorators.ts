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
    for (const decorator of decorators.toReversed())
      result = ((isMember ? decorator?.(target, key, result) : decorator?.(result)) ?? result) as object;
    if (isMember && result) Object.defineProperty(target, key, result);
    return result;
  },

  decorateParam:
    (index: number, decorator: Decorator): Decorator =>
    (target, key) =>
      decorator(target, key, index),

  /** The package `reflect-metadata` adds this function. */
  decorateMetadata: (key: string, value: unknown): Decorator | undefined =>
    (Reflect as { metadata?: (key: string, value: unknown) => Decorator }).metadata?.(key, value),
};
