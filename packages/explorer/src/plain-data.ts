/**
 * Serializes plain data into a string that `parseTaggedJson` can read. Equal data produces equal strings. Key order is
 * significant, because programs can observe it.
 */
import { checkPlainData, containerOf, toTaggedJson } from '@barksim/sim-core';

/** Throws ContractError if the value is not plain data. */
export function encode(value: unknown): string {
  if (isJson(value)) return JSON.stringify(value);
  checkPlainData(value, 'value');
  return JSON.stringify(toTaggedJson(value));
}

/** Whether plain JSON can represent the value exactly. It usually can, and checking is faster than converting. */
function isJson(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  if (typeof value !== 'object' || value === null)
    return value === null || typeof value === 'string' || typeof value === 'boolean';
  if (Array.isArray(value)) return value.every(isJson);
  return containerOf(value) === 'object' && !('$' in value) && Object.values(value).every(isJson);
}
