/**
 * Encodes plain data for the network and disk as length-prefixed JSON, followed by any binary payloads. Binary payloads
 * aren't copied during encoding or decoding.
 */
import { parseTaggedJson, toTaggedJson, type Tagged } from '@barksim/sim-core';

const LENGTH_BYTES = 4;
/** Latin-1 strings longer than this are stored as raw bytes, because JSON takes six bytes per control character. */
const MAX_INLINE_TEXT = 4_096;
const WIDE_CHARACTER = /[\u0100-\uffff]/;

/** Encodes a value as a list of buffers to be written in order. */
export function encode(value: unknown): Uint8Array[] {
  const payloads: Uint8Array[] = [];
  const text = JSON.stringify(toTaggedJson(value, (part) => tagPayload(part, payloads)));
  const head = Buffer.allocUnsafe(LENGTH_BYTES + Buffer.byteLength(text));
  head.writeUInt32LE(head.write(text, LENGTH_BYTES));
  return [head, ...payloads];
}

/** Decodes a value. Binary payloads in the result share memory with `bytes`. */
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

/** Moves a byte array or long string to `payloads` and returns a placeholder. Returns undefined for other values. */
function tagPayload(value: string | object, payloads: Uint8Array[]): Tagged | undefined {
  if (value instanceof Uint8Array) {
    payloads.push(value);
    return { $: 'bytes', value: value.length };
  }
  if (typeof value !== 'string' || value.length <= MAX_INLINE_TEXT || WIDE_CHARACTER.test(value)) return undefined;
  payloads.push(Buffer.from(value, 'latin1'));
  return { $: 'text', value: value.length };
}
