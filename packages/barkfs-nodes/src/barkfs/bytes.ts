import { joinPayloads, type Payload } from '@barksim/authoring/protocols';

/** Binary data as a string, with one character per byte. It is a valid `Payload` on simulated and real hosts. */
export type Bytes = string;

const ZERO = '\0';

export function zeroBytes(count: number): Bytes {
  return count > 0 ? ZERO.repeat(count) : '';
}

/** Writes `bytes` over `base` at `offset`. If `offset` is past the end of `base`, the gap is filled with zeros. */
export function overlayBytes(base: Bytes, offset: number, bytes: Bytes): Bytes;
export function overlayBytes(base: Payload, offset: number, bytes: Payload): Payload;
export function overlayBytes(base: Payload, offset: number, bytes: Payload): Payload {
  if (offset >= base.length) return joinPayloads([base, zeroBytes(offset - base.length), bytes]);
  return joinPayloads([base.slice(0, offset), bytes, base.slice(offset + bytes.length)]);
}
