/**
 * Encodes plain data for sockets and disks: the length of a JSON text, the text, and the bytes of all payloads. Payloads
 * are not copied in either direction.
 */
import { parseTaggedJson, toTaggedJson, type Tagged } from '@barksim/sim-core';

const LENGTH_BYTES = 4;
/** Longer text is stored like a payload if possible. JSON needs six bytes for a control character. */
const MAX_INLINE_TEXT = 4_096;
const WIDE_CHARACTER = /[\u0100-\uffff]/;

/** Returns the parts of the encoding, in order. */
export function encode(value: unknown): Uint8Array[] {
  const payloads: Uint8Array[] = [];
  const text = JSON.stringify(toTaggedJson(value, (part) => tagPayload(part, payloads)));
  const head = Buffer.allocUnsafe(LENGTH_BYTES + Buffer.byteLength(text));
  head.writeUInt32LE(head.write(text, LENGTH_BYTES));
  return [head, ...payloads];
}

/** The payloads of the result share their memory with `bytes`. */
export function decode(bytes: Buffer): unknown {
  let position = LENGTH_BYTES + bytes.readUInt32LE();
  const text = bytes.toString('utf8', LENGTH_BYTES, position);
  return parseTaggedJson(text, ({ $: tag, value: length }) => {
    const payload = bytes.subarray(position, (position += length));
    return tag === 'text' ? payload.toString('latin1') : payload;
  });
}

export function totalBytes(parts: readonly Uint8Array[]): number {
  return parts.reduce((sum, part) => sum + part.length, 0);
}

/** Adds bytes and long text to the payloads, and returns a tag with their length. Returns undefined for other values. */
function tagPayload(value: string | object, payloads: Uint8Array[]): Tagged | undefined {
  if (value instanceof Uint8Array) {
    payloads.push(value);
    return { $: 'bytes', value: value.length };
  }
  if (typeof value !== 'string' || value.length <= MAX_INLINE_TEXT || WIDE_CHARACTER.test(value)) return undefined;
  payloads.push(Buffer.from(value, 'latin1'));
  return { $: 'text', value: value.length };
}
