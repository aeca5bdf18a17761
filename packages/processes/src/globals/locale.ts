/** Makes `en-US` the default locale for processes on any machine. `local-dates.ts` does the same for dates. */
export const LANGUAGE = 'en-US';

type AnyFunction = (...args: any[]) => unknown;
type AnyClass = new (...args: any[]) => object;

/** Wraps a method so that its locale argument, at index `at`, defaults to `LANGUAGE`. */
function withLanguage(owner: object, name: string, at = 0): AnyFunction {
  const original = (owner as Record<string, AnyFunction>)[name]!;
  return function method(this: unknown, ...args: unknown[]): unknown {
    while (args.length < at) args.push(undefined);
    args[at] ??= LANGUAGE;
    return Reflect.apply(original, this, args);
  };
}

function classWithLanguage(original: AnyClass): AnyClass {
  return new Proxy(original, {
    apply: (target, self, [language = LANGUAGE, ...args]) =>
      Reflect.apply(target as unknown as AnyFunction, self, [language, ...args]) as unknown,
    construct: (target, [language = LANGUAGE, ...args], newTarget) =>
      Reflect.construct(target, [language, ...args], newTarget) as object,
  });
}

const CLASSES = ['Collator', 'ListFormat', 'NumberFormat', 'PluralRules', 'RelativeTimeFormat'];

function methods(owner: object, names: readonly string[], at?: number): [object, Record<string, AnyFunction>] {
  return [owner, Object.fromEntries(names.map((name) => [name, withLanguage(owner, name, at)]))];
}

type Replacements = readonly (readonly [owner: object, values: Readonly<Record<string, unknown>>])[];

/** Returns versions of the locale-aware built-ins that default to `en-US`, each paired with the object to patch. */
export function languageReplacements(): Replacements {
  if (new Intl.NumberFormat().resolvedOptions().locale === LANGUAGE) return [];
  const classes = CLASSES.map((name) => [
    name,
    classWithLanguage((Intl as unknown as Record<string, AnyClass>)[name]!),
  ]);
  return [
    [Intl, Object.fromEntries(classes)],
    methods(Number.prototype, ['toLocaleString']),
    methods(BigInt.prototype, ['toLocaleString']),
    methods(String.prototype, ['localeCompare'], 1),
  ];
}
