/** Converts plain data to text and back. Equal data gives equal text. The order of keys counts, because programs see it. */
import { checkPlainData, containerOf } from '@barksim/sim-core';

/** Marks values that JSON does not have. */
const TAG = '\u0001';
const TAG_IN_JSON = JSON.stringify(TAG);

/** Throws ContractError if the value is not plain data. */
export function encode(value: unknown): string {
  if (isJson(value)) return JSON.stringify(value);
  checkPlainData(value, 'value');
  return JSON.stringify(toJson(value));
}

/** Returns a new copy of the data. */
export function decode(text: string): any {
  return text.includes(TAG_IN_JSON) ? fromJson(JSON.parse(text)) : JSON.parse(text);
}

/** Whether the value needs no tags. Most do not, and this is faster than a copy. */
function isJson(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  if (typeof value !== 'object' || value === null)
    return value === null || typeof value === 'string' || typeof value === 'boolean';
  if (Array.isArray(value)) return value.every(isJson);
  return containerOf(value) === 'object' && Object.values(value).every(isJson);
}

function toJson(value: unknown): unknown {
  if (value === undefined) return { [TAG]: 'undefined' };
  if (typeof value === 'number' && !isJson(value))
    return { [TAG]: 'number', text: Object.is(value, -0) ? '-0' : String(value) };
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(toJson);
  if (value instanceof Map) return { [TAG]: 'map', entries: [...value].map((entry) => entry.map(toJson)) };
  if (value instanceof Set) return { [TAG]: 'set', items: [...value].map(toJson) };
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, toJson(item)]));
}

function fromJson(json: any): unknown {
  if (typeof json !== 'object' || json === null) return json;
  if (Array.isArray(json)) return json.map(fromJson);
  switch (json[TAG]) {
    case 'undefined':
      return undefined;
    case 'number':
      return Number(json.text);
    case 'map':
      return new Map(json.entries.map(([key, item]: [unknown, unknown]) => [fromJson(key), fromJson(item)]));
    case 'set':
      return new Set(json.items.map(fromJson));
    default:
      return Object.fromEntries(Object.entries(json).map(([key, item]) => [key, fromJson(item)]));
  }
}
