/**
 * Binary data in messages, records and state. The representation depends on the host. The simulator uses strings with
 * one character per byte, because strings are plain data. Real hosts use Buffers and never copy them.
 *
 * Payloads are immutable. Stick to `length`, `slice` and the payload functions, which work on both representations.
 */
export type Payload = string | Uint8Array;

/**
 * Returns a payload as bytes, for use in files and checksums. Don't modify the result.
 *
 * @example
 * import { payloadBytes } from 'barksim/protocols';
 *
 * payloadBytes('woof')[0]; // 119
 */
export function payloadBytes(payload: Payload): Uint8Array {
  if (typeof payload !== 'string') return payload;
  const bytes = new Uint8Array(payload.length);
  for (let i = 0; i < bytes.length; i += 1) bytes[i] = payload.charCodeAt(i);
  return bytes;
}

/**
 * Returns a payload as a string with one character per byte.
 *
 * @example
 * import { payloadText } from 'barksim/protocols';
 *
 * payloadText(Uint8Array.of(104, 105)); // 'hi'
 */
export function payloadText(payload: Payload): string {
  if (typeof payload === 'string') return payload;
  // Browsers don't have Buffer, and their `latin1` decoder is really windows-1252.
  if (typeof Buffer === 'undefined') return Array.from(payload, (byte) => String.fromCharCode(byte)).join('');
  return Buffer.from(payload.buffer, payload.byteOffset, payload.length).toString('latin1');
}

/**
 * Concatenates payloads.
 *
 * @example
 * import { joinPayloads } from 'barksim/protocols';
 *
 * const payload = joinPayloads(['wo', 'of']);
 */
export function joinPayloads(parts: readonly Payload[]): Payload {
  if (parts.every((part) => typeof part === 'string')) return parts.join('');
  const filled = parts.filter((part) => part.length > 0);
  if (filled.length === 1) return filled[0]!;
  return typeof Buffer === 'undefined' ? filled.map(payloadText).join('') : Buffer.concat(filled.map(payloadBytes));
}

const CRC_POLYNOMIAL = 0xedb88320;

const CRC_TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let remainder = byte;
  for (let bit = 0; bit < 8; bit += 1) remainder = (remainder >>> 1) ^ ((remainder & 1) * CRC_POLYNOMIAL);
  return remainder;
});

/**
 * Extends a running CRC-32 with the bytes in `payload[from..to)`. Pass 0 to start a new checksum.
 *
 * @example
 * import { extendChecksum } from 'barksim/protocols';
 *
 * const checksum = extendChecksum(extendChecksum(0, 'wo'), 'of'); // the same as for 'woof'
 */
export function extendChecksum(checksum: number, payload: Payload, from = 0, to = payload.length): number {
  if (from >= to) return checksum;
  if (typeof payload !== 'string') {
    // oxlint-disable-next-line no-restricted-globals -- An import would fail in browsers, where payloads are text.
    return process.getBuiltinModule('node:zlib').crc32(payload.subarray(from, to), checksum);
  }
  let remainder = ~checksum;
  for (let i = from; i < to; i += 1)
    remainder = CRC_TABLE[(remainder ^ payload.charCodeAt(i)) & 0xff]! ^ (remainder >>> 8);
  return ~remainder >>> 0;
}
