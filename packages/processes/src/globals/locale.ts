/** Makes `en-US` the default locale for processes on any machine. `local-dates.ts` does the same for dates. */
export const LANGUAGE = 'en-US';

/** Wraps a function or class so that `complete` fills in its arguments. */
export function withArguments<Original extends Function>(
  original: Original,
  complete: (args: any[]) => unknown[],
): Original {
  return new Proxy(original, {
    apply: (target, self, args) => Reflect.apply(target, self, complete(args)),
    construct: (target, args, newTarget) => Reflect.construct(target, complete(args), newTarget),
  });
}

/** The built-ins that take a locale, and that argument's index. */
const LOCALIZED: readonly (readonly [owner: object, names: readonly string[], at: number])[] = [
  [Intl, ['Collator', 'ListFormat', 'NumberFormat', 'PluralRules', 'RelativeTimeFormat'], 0],
  [Number.prototype, ['toLocaleString'], 0],
  [BigInt.prototype, ['toLocaleString'], 0],
  [String.prototype, ['localeCompare'], 1],
];

/** Returns versions of the locale-aware built-ins that default to `en-US`, each paired with the object to patch. */
export function languageReplacements(): (readonly [owner: object, values: object])[] {
  if (new Intl.NumberFormat().resolvedOptions().locale === LANGUAGE) return [];
  return LOCALIZED.flatMap(([owner, names, at]) => {
    const complete = (args: unknown[]): unknown[] => {
      if (args[at] === undefined) args[at] = LANGUAGE;
      return args;
    };
    return names.map((name) => [owner, { [name]: withArguments(Reflect.get(owner, name), complete) }] as const);
  });
}
