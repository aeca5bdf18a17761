/** Bytes as simulated connections carry them: a string with one character for each byte. */

// oxlint-disable-next-line no-control-regex -- It finds them.
const NOT_TEXT = /[\0-\x08\x0e-\x1a\x1c-\x1f\ufffd]/g;
/** A text may have a few other bytes, such as the lengths of its records. */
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

/** Reads an unsigned integer of up to six bytes, the most significant first. Bytes beyond the end count as 0. */
export function readUnsigned(bytes: string, start: number, length: number): number {
  let value = 0;
  for (let at = start; at < start + length; at += 1) value = value * 256 + (bytes.charCodeAt(at) || 0);
  return value;
}

/** Returns the four bytes of an integer, the most significant first. */
export function encodeWord(value: number): string {
  return String.fromCharCode(value >>> 24, (value >>> 16) & 255, (value >>> 8) & 255, value & 255);
}

export function toHex(bytes: string): string {
  let hex = '';
  for (let at = 0; at < bytes.length; at += 1) hex += bytes.charCodeAt(at).toString(16).padStart(2, '0');
  return hex;
}

/** Ends at the first pair that is not hexadecimal. */
export function fromHex(hex: string): string {
  const [pairs] = /^(?:[\da-f]{2})*/i.exec(hex)!;
  return pairs.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)));
}

/**
 * Returns bytes as text, with `·` for each byte that is not text. Of binary data, returns only the length. That is
 * `wholeBytes` if the bytes are only the start of the data.
 */
export function shownBytes(bytes: string | Uint8Array, wholeBytes = bytes.length): string {
  const text = new TextDecoder().decode(typeof bytes === 'string' ? toArray(bytes) : bytes);
  const others = text.length - text.replace(NOT_TEXT, '').length;
  if (others > text.length * MAX_BINARY_SHARE) return `(${wholeBytes} bytes, not text)`;
  // A replacement character that is in the bytes themselves shows that a program has decoded something wrongly.
  const isValid = new TextEncoder().encode(text).length === bytes.length;
  return text.replace(NOT_TEXT, (other) => (isValid && other === '\ufffd' ? other : '·'));
}

/** Whether `shownBytes` replaces none of the bytes. */
export function isText(bytes: string): boolean {
  return shownBytes(bytes) === decodeUtf8(bytes);
}
