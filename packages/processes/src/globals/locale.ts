/** Makes `en-US` the default locale for processes on any machine. `local-dates.ts` does the same for dates. */
const LANGUAGE = 'en-US';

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

/** Ends a `locales` argument with `en-US`. If none of the locales is supported, JavaScript would use the machine's. */
export function withDefaultLocale(locales: unknown): unknown {
  if (locales === undefined) return LANGUAGE;
  // The built-ins reject `null`.
  if (locales === null) return null;
  const isSingle = typeof locales === 'string' || Object.prototype.toString.call(locales) === '[object Intl.Locale]';
  return isSingle ? [locales, LANGUAGE] : Array.prototype.slice.call(locales).concat(LANGUAGE);
}

/** Wraps a built-in whose argument at index `at` is a list of locales. */
function localized(original: Function, at = 0): Function {
  return withArguments(original, (args) => Object.assign(args, { [at]: withDefaultLocale(args[at]) }));
}

type Replacement = readonly [owner: object, values: object];

function localizeMethod({ prototype }: any, name = 'toLocaleString', at = 0): Replacement {
  return [prototype, { [name]: localized(prototype[name], at) }];
}

function localizeClass(namespace: any, name: string): Replacement[] {
  const constructor = localized(namespace[name]);
  return [
    [namespace, { [name]: constructor }],
    [namespace[name].prototype, { constructor }],
  ];
}

/** The replacements for each global that has locale-aware members. */
const LOCALIZED: Readonly<Record<string, (original: any) => Replacement[]>> = {
  Intl: (intl) =>
    Object.getOwnPropertyNames(intl)
      .filter((name) => intl[name].supportedLocalesOf !== undefined && name !== 'DateTimeFormat')
      .flatMap((name) => localizeClass(intl, name)),
  Temporal: (temporal) =>
    Object.getOwnPropertyNames(temporal)
      .filter((name) => temporal[name].prototype !== undefined)
      .map((name) => localizeMethod(temporal[name])),
  Number: (number) => [localizeMethod(number)],
  BigInt: (bigInt) => [localizeMethod(bigInt)],
  String: (string) => [
    localizeMethod(string, 'localeCompare', 1),
    localizeMethod(string, 'toLocaleLowerCase'),
    localizeMethod(string, 'toLocaleUpperCase'),
  ],
};

let machineLocale: string | undefined;

/**
 * Returns versions of the locale-aware built-ins that default to `en-US`, each paired with the object to patch. Skips
 * globals for which `owns` is false.
 */
export function languageReplacements(global: object, owns: (name: string) => boolean = () => true): Replacement[] {
  machineLocale ??= new Intl.NumberFormat().resolvedOptions().locale;
  // This class reports `en` if you ask for `en-US`, but `en-US` if that's the machine's locale.
  if (machineLocale === LANGUAGE) return owns('Intl') ? localizeClass(Reflect.get(global, 'Intl'), 'PluralRules') : [];
  return Object.entries(LOCALIZED).flatMap(([name, replace]) =>
    name in global && owns(name) ? replace(Reflect.get(global, name)) : [],
  );
}
