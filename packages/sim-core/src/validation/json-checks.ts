/** Combinators that validate parsed JSON. They describe the first error, and where it is. */

/** Returns a description of the error, or undefined if the value is valid. `where` is the path of the value. */
export type JsonCheck = (value: unknown, where: string) => string | undefined;

function leaf(expected: string, isValid: (value: unknown) => boolean): JsonCheck {
  return (value, where) => (isValid(value) ? undefined : `${where} is ${show(value)}; expected ${expected}`);
}

export const anything: JsonCheck = () => undefined;
export const text = leaf('a string', (value) => typeof value === 'string');
/** Its other fields depend on the type. */
export const fact = leaf('an object with a type', (value) => typeof Object(value).type === 'string');
export const textOrNull = leaf('a string or null', (value) => typeof value === 'string' || value === null);
export const trueOrFalse = leaf('true or false', (value) => typeof value === 'boolean');
export const count = leaf('an integer >= 0', (value) => Number.isSafeInteger(value) && (value as number) >= 0);
export const fingerprint = leaf(
  '16 hexadecimal digits',
  (value) => typeof value === 'string' && /^[0-9a-f]{16}$/.test(value),
);

export function oneOf(values: readonly string[]): JsonCheck {
  return leaf(`one of ${values.join(', ')}`, (value) => values.includes(value as string));
}

export function listOf(check: JsonCheck): JsonCheck {
  return (value, where) => {
    if (!Array.isArray(value)) return `${where} is ${show(value)}; expected a list`;
    for (const [index, element] of value.entries()) {
      const problem = check(element, `${where}[${index}]`);
      if (problem !== undefined) return problem;
    }
    return undefined;
  };
}

/** Accepts an object with any fields that pass the check. */
export function recordOf(check: JsonCheck): JsonCheck {
  return (value, where) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      return `${where} is ${show(value)}; expected an object`;
    const problems = Object.entries(value).map(([name, entry]) => check(entry, `${where}.${name}`));
    return problems.find((problem) => problem !== undefined);
  };
}

/** Accepts an object with all required fields. It may have unknown ones only if there is a check for `others`. */
export function fields(
  required: Readonly<Record<string, JsonCheck>>,
  optional: Readonly<Record<string, JsonCheck>> = {},
  others?: JsonCheck,
): JsonCheck {
  // A map, because a file may contain fields such as `__proto__` or `valueOf`, which every object inherits.
  const known = new Map([...Object.entries(required), ...Object.entries(optional)]);
  return (value, where) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      return `${where || 'it'} is ${show(value)}; expected an object`;
    const object = value as Record<string, unknown>;
    const at = (name: string): string => (where === '' ? name : `${where}.${name}`);
    for (const name of Object.keys(required)) {
      if (!Object.hasOwn(object, name)) return `${at(name)} is missing`;
    }
    for (const [name, entry] of Object.entries(object)) {
      const check = known.get(name) ?? others;
      if (check === undefined) return `${at(name)} is not a known field; expected ${[...known.keys()].join(', ')}`;
      const problem = check(entry, at(name));
      if (problem !== undefined) return problem;
    }
    return undefined;
  };
}

function show(value: unknown): string {
  const json = JSON.stringify(value) ?? String(value);
  return json.length <= 40 ? json : `${json.slice(0, 37)}...`;
}
