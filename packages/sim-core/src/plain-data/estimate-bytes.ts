/** Estimates the size of plain data on the wire or on disk, assuming a compact binary encoding with field names. */

const NUMBER_BYTES = 8;
const FRAMING_BYTES = 2;

export function estimateBytes(value: unknown): number {
  switch (typeof value) {
    case 'number':
      return NUMBER_BYTES;
    case 'string':
      return FRAMING_BYTES + value.length;
    case 'object':
      return value === null ? 1 : FRAMING_BYTES + estimateParts(value);
    default:
      return 1;
  }
}

function estimateParts(value: object): number {
  let bytes = 0;
  if (Array.isArray(value) || value instanceof Set) {
    for (const item of value) bytes += estimateBytes(item);
  } else if (value instanceof Map) {
    for (const [key, item] of value) bytes += estimateBytes(key) + estimateBytes(item);
  } else {
    for (const key in value) bytes += key.length + estimateBytes((value as Record<string, unknown>)[key]);
  }
  return bytes;
}
