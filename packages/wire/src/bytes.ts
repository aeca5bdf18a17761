/** Functions for binary strings (one character per byte), which is how simulated connections represent data. */

// oxlint-disable-next-line no-control-regex -- Matching control characters is the point.
const NOT_TEXT = /[\0-\x08\x0e-\x1a\x1c-\x1f\ufffd]/g;
/** The fraction of unprintable bytes, such as length prefixes, that data can contain and still count as text. */
const MAX_BINARY_SHARE = 0.25;

const NOT_ASCII = /[\x80-\uffff]/;

export function toArray(bytes: string): Uint8Array {
  const array = new Uint8Array(bytes.length);
  for (let at = 0; at < bytes.length; at += 1) array[at] = bytes.charCodeAt(at);
  return array;
}

function fromArray(array: Uint8Array): string {
  let bytes = '';
  for (const byte of array) bytes += String.fromCharCode(byte);
  return bytes;
}

export function decodeUtf8(bytes: string): string {
  return NOT_ASCII.test(bytes) ? new TextDecoder('utf-8', { ignoreBOM: true }).decode(toArray(bytes)) : bytes;
}

export function encodeUtf8(text: string): string {
  return NOT_ASCII.test(text) ? fromArray(new TextEncoder().encode(text)) : text;
}

/** Reads a big-endian unsigned integer of up to six bytes. Bytes past the end of the input are read as 0. */
export function readUnsigned(bytes: string, start: number, length: number): number {
  let value = 0;
  for (let at = start; at < start + length; at += 1) value = value * 256 + (bytes.charCodeAt(at) || 0);
  return value;
}

/** Reads a 32-bit little-endian integer. */
export function readInt32(bytes: string, at: number): number {
  const byte = (offset: number): number => bytes.charCodeAt(at + offset) << (8 * offset);
  return byte(0) | byte(1) | byte(2) | byte(3);
}

/** Encodes a 32-bit big-endian integer. */
export function encodeWord(value: number): string {
  return String.fromCharCode(value >>> 24, (value >>> 16) & 255, (value >>> 8) & 255, value & 255);
}

export function toHex(bytes: string): string {
  let hex = '';
  for (let at = 0; at < bytes.length; at += 1) hex += bytes.charCodeAt(at).toString(16).padStart(2, '0');
  return hex;
}

/** Decodes a hex string, stopping at the first invalid pair of digits. */
export function fromHex(hex: string): string {
  const [pairs] = /^(?:[\da-f]{2})*/i.exec(hex)!;
  return pairs.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)));
}

/**
 * Formats bytes for display, replacing unprintable bytes with `·`. For mostly binary data, shows only the size.
 * If `bytes` has been truncated, pass the original size as `wholeBytes`.
 */
export function shownBytes(bytes: string | Uint8Array, wholeBytes = bytes.length): string {
  const text = new TextDecoder().decode(typeof bytes === 'string' ? toArray(bytes) : bytes);
  const others = text.length - text.replace(NOT_TEXT, '').length;
  if (others > text.length * MAX_BINARY_SHARE) return `(${wholeBytes} bytes of binary data)`;
  // Keep any U+FFFD that was really in the input, because it reveals a decoding bug in the program.
  const isValid = new TextEncoder().encode(text).length === bytes.length;
  return text.replace(NOT_TEXT, (other) => (isValid && other === '\ufffd' ? other : '·'));
}

export function isText(bytes: string): boolean {
  return shownBytes(bytes) === decodeUtf8(bytes);
}
