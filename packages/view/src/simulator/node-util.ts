/** A browser shim for `node:util`. */
import objectInspect from 'object-inspect';

interface InspectOptions {
  readonly depth?: number;
  readonly maxStringLength?: number;
}

/** Matches string literals (to skip them) and integer keys, which Node.js quotes but `object-inspect` doesn't. */
const STRING_OR_INTEGER_KEY = /'(?:\\.|[^'\\])*'|(?<=[{,] )(\d+)(?=: )/g;

export function inspect(value: unknown, { depth = 2, maxStringLength = Infinity }: InspectOptions = {}): string {
  const text = objectInspect(value, { depth, maxStringLength });
  return text.replace(STRING_OR_INTEGER_KEY, (found, key?: string) => (key === undefined ? found : `'${key}'`));
}

/** A no-op, because the page never uses terminal colors. */
export function stripVTControlCharacters(text: string): string {
  return text;
}
