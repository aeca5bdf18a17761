// oxlint-disable-next-line no-control-regex -- It finds them.
const NOT_TEXT = /[\0-\x08\x0e-\x1a\x1c-\x1f\ufffd]/g;
/** A text may have a few other bytes, such as the lengths of its records. */
const MAX_BINARY_SHARE = 0.25;

/** Returns bytes as text, with `·` for each byte that is not text. Of binary data, returns only the length. */
export function shownBytes(bytes: Uint8Array): string {
  const text = new TextDecoder().decode(bytes);
  const others = text.length - text.replace(NOT_TEXT, '').length;
  if (others > text.length * MAX_BINARY_SHARE) return `(${bytes.length} bytes, not text)`;
  // A replacement character that is in the bytes themselves shows that a program has decoded something wrongly.
  const isValid = new TextEncoder().encode(text).length === bytes.length;
  return text.replace(NOT_TEXT, (other) => (isValid && other === '\ufffd' ? other : '·'));
}
