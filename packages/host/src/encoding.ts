/**
 * Encodes plain data for sockets and disks: the length of a JSON text, the text, and the bytes of all payloads. Payloads
 * are not copied in either direction. Values that JSON lacks become `{ $: tag, value }`.
 */

const LENGTH_BYTES = 4;
/** Longer text is stored like a payload if possible. JSON needs six bytes for a control character. */
const MAX_INLINE_TEXT = 4_096;
const WIDE_CHARACTER = /[\u0100-\uffff]/;

/** Returns the parts of the encoding, in order. */
export function encode(value: unknown): Uint8Array[] {
  const payloads: Uint8Array[] = [];
  const text = JSON.stringify(toJson(value, payloads));
  const head = Buffer.allocUnsafe(LENGTH_BYTES + Buffer.byteLength(text));
  head.writeUInt32LE(head.write(text, LENGTH_BYTES));
  return [head, ...payloads];
}

/** The payloads of the result share their memory with `bytes`. */
export function decode(bytes: Buffer): unknown {
  let position = LENGTH_BYTES + bytes.readUInt32LE();
  const text = bytes.toString('utf8', LENGTH_BYTES, position);
  const json: unknown = JSON.parse(text);
  return text.includes('{"$":') ? fromJson(json, (length) => bytes.subarray(position, (position += length))) : json;
}

export function totalBytes(parts: readonly Uint8Array[]): number {
  return parts.reduce((sum, part) => sum + part.length, 0);
}

/** Returns `value` itself if JSON can express it. */
function toJson(value: unknown, payloads: Uint8Array[]): unknown {
  if (typeof value === 'number') {
    if (Object.is(value, -0)) return { $: 'number', value: '-0' };
    return Number.isFinite(value) ? value : { $: 'number', value: String(value) };
  }
  if (typeof value === 'string' && value.length > MAX_INLINE_TEXT && !WIDE_CHARACTER.test(value)) {
    payloads.push(Buffer.from(value, 'latin1'));
    return { $: 'text', value: value.length };
  }
  if (value === undefined) return { $: 'undefined' };
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => toJson(item, payloads));
  if (value instanceof Uint8Array) {
    payloads.push(value);
    return { $: 'bytes', value: value.length };
  }
  if (value instanceof Map) return { $: 'map', value: toJson([...value], payloads) };
  if (value instanceof Set) return { $: 'set', value: toJson([...value], payloads) };
  if ('$' in value) return { $: 'object', value: toJson(Object.entries(value), payloads) };
  const fields = value as Record<string, unknown>;
  let copy: Record<string, unknown> | undefined;
  for (const key in fields) {
    const json = toJson(fields[key], payloads);
    if (json !== fields[key]) (copy ??= { ...fields })[key] = json;
  }
  return copy ?? fields;
}

function fromJson(json: any, nextPayload: (length: number) => Buffer): any {
  if (typeof json !== 'object' || json === null) return json;
  if (Array.isArray(json)) return json.map((item) => fromJson(item, nextPayload));
  switch (json.$) {
    case 'undefined':
      return undefined;
    case 'number':
      return Number(json.value);
    case 'text':
      return nextPayload(json.value).toString('latin1');
    case 'bytes':
      return nextPayload(json.value);
    case 'map':
      return new Map(fromJson(json.value, nextPayload));
    case 'set':
      return new Set(fromJson(json.value, nextPayload));
    case 'object':
      return Object.fromEntries(fromJson(json.value, nextPayload));
    default:
      for (const key in json) json[key] = fromJson(json[key], nextPayload);
      return json;
  }
}
