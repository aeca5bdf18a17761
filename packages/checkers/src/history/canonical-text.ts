/**
 * Serializes plain data so that two values produce the same string if and only if they are equal. Ignores the order of
 * set elements, map entries and object fields, and treats `undefined` as `null`.
 */
export function canonicalText(value: unknown): string {
  if (value === undefined || value === null) return 'null';
  switch (typeof value) {
    case 'string':
      return JSON.stringify(value);
    case 'number':
    case 'bigint':
    case 'boolean':
      return String(value);
    case 'object':
      return objectText(value);
    default:
      throw new TypeError(`cannot compare a value of type ${typeof value}; expected plain data`);
  }
}

function objectText(value: object): string {
  if (Array.isArray(value)) return `[${value.map(canonicalText).join(',')}]`;
  if (value instanceof Set) return `#{${[...value].map(canonicalText).sort().join(',')}}`;
  const entries =
    value instanceof Map
      ? [...value].map(([key, held]) => `${canonicalText(key)} ${canonicalText(held)}`)
      : Object.entries(value).map(([name, held]) => `${JSON.stringify(name)} ${canonicalText(held)}`);
  return `{${entries.sort().join(',')}}`;
}
