/** Converts plain data to and from JSON. Values that JSON can't represent become `{ $: tag, value }`. */

/** The JSON encoding of a value that JSON can't represent directly, such as a Map. */
export interface Tagged {
  readonly $: string;
  readonly value?: any;
}

/**
 * Returns a JSON-safe equivalent of `value`. `tagOwn` is called first for each string and non-array object, and can
 * return a custom tag for values that the caller stores elsewhere.
 *
 * @example
 * import { toTaggedJson } from 'barksim/protocols';
 *
 * const text = JSON.stringify(toTaggedJson(new Set([1, 2])));
 */
export function toTaggedJson(value: unknown, tagOwn?: (value: string | object) => Tagged | undefined): unknown {
  if (typeof value === 'number') {
    if (Object.is(value, -0)) return { $: 'number', value: '-0' };
    return Number.isFinite(value) ? value : { $: 'number', value: String(value) };
  }
  if (typeof value === 'string') return tagOwn?.(value) ?? value;
  if (value === undefined) return { $: 'undefined' };
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => toTaggedJson(item, tagOwn));
  const own = tagOwn?.(value);
  if (own !== undefined) return own;
  if (value instanceof Map) return { $: 'map', value: toTaggedJson([...value], tagOwn) };
  if (value instanceof Set) return { $: 'set', value: toTaggedJson([...value], tagOwn) };
  if ('$' in value) return { $: 'object', value: toTaggedJson(Object.entries(value), tagOwn) };
  const fields = value as Record<string, unknown>;
  let copy: Record<string, unknown> | undefined;
  for (const key in fields) {
    const json = toTaggedJson(fields[key], tagOwn);
    if (json !== fields[key]) (copy ??= { ...fields })[key] = json;
  }
  return copy ?? fields;
}

/**
 * Parses serialized `toTaggedJson` output. `readOwn` is called for each custom tag, in order, to get its value.
 *
 * @example
 * import { parseTaggedJson } from 'barksim/protocols';
 *
 * const set = parseTaggedJson('{"$":"set","value":[1,2]}');
 */
export function parseTaggedJson(text: string, readOwn?: (tagged: Tagged) => unknown): any {
  const json: unknown = JSON.parse(text);
  return text.includes('{"$":') ? untag(json, readOwn) : json;
}

function untag(json: any, readOwn: ((tagged: Tagged) => unknown) | undefined): any {
  if (typeof json !== 'object' || json === null) return json;
  if (Array.isArray(json)) return json.map((item) => untag(item, readOwn));
  switch (json.$) {
    case undefined:
      for (const key in json) json[key] = untag(json[key], readOwn);
      return json;
    case 'undefined':
      return undefined;
    case 'number':
      return Number(json.value);
    case 'map':
      return new Map(untag(json.value, readOwn));
    case 'set':
      return new Set(untag(json.value, readOwn));
    case 'object':
      return Object.fromEntries(untag(json.value, readOwn));
    default:
      return readOwn?.(json);
  }
}
