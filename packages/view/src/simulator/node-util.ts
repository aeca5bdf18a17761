/** Replaces `node:util` in the page. */
import objectInspect from 'object-inspect';

interface InspectOptions {
  readonly depth?: number;
  readonly maxStringLength?: number;
}

/** A string, or else a key that is an integer. Node.js quotes such a key, and the library does not. */
const STRING_OR_INTEGER_KEY = /'(?:\\.|[^'\\])*'|(?<=[{,] )(\d+)(?=: )/g;

export function inspect(value: unknown, { depth = 2, maxStringLength = Infinity }: InspectOptions = {}): string {
  const text = objectInspect(value, { depth, maxStringLength });
  return text.replace(STRING_OR_INTEGER_KEY, (found, key?: string) => (key === undefined ? found : `'${key}'`));
}

/** The page uses no colors of terminals. */
export function stripVTControlCharacters(text: string): string {
  return text;
}
