/** Finds credentials in HTTP/2 frames. */
import { isHeader, isSecretName, isTrivial, spanOf, type Span } from '../secret-names.ts';

/** Matches the type byte and name length that start a literal header field (RFC 7541, section 6.2.2). */
// oxlint-disable-next-line no-control-regex -- The format is binary.
const BINARY_HEADER = /[\0\x10]([\x03-\x40])(?=[a-z])/g;

/** Finds credentials in HTTP/2 headers, whose values are length-prefixed. */
export function findBinaryHeaders(text: string): Span[] {
  return [...text.matchAll(BINARY_HEADER)].flatMap(({ 1: nameLength, index }): Span[] => {
    let start = index + 2 + nameLength!.charCodeAt(0);
    const name = text.slice(index + 2, start);
    if (!/^[a-z\d-]+$/.test(name) || !isHeader(name) || !isSecretName(name)) return [];
    let length = text.charCodeAt(start++);
    for (let factor = 1, hasMore = length === 127; hasMore; factor *= 128) {
      hasMore = text.charCodeAt(start) >= 128;
      length += (text.charCodeAt(start++) & 127) * factor;
    }
    const value = text.slice(start, start + length);
    return isTrivial(value) ? [] : [spanOf(value, start)];
  });
}
