/** Random values for the current process, drawn from its node's random stream. */
import { currentGuest } from '../guest/current-guest.ts';
import { wallMillis } from './virtual-date.ts';

/** Like `Math.random`, with 53 random bits. */
export function drawFloat(): number {
  const guest = currentGuest();
  return (guest.randomUint32() * 2 ** 21 + (guest.randomUint32() >>> 11)) / 2 ** 53;
}

/** Returns an integer from `min` (inclusive) to `max` (exclusive). */
export function drawInt(min: number, max: number): number {
  return min + Math.floor(drawFloat() * (max - min));
}

export function fillWithRandomBytes<T extends ArrayBufferView | ArrayBuffer>(target: T): T {
  const guest = currentGuest();
  const bytes = ArrayBuffer.isView(target)
    ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
    : new Uint8Array(target);
  let word = 0;
  for (let at = 0; at < bytes.length; at += 1) {
    word = at % 4 === 0 ? guest.randomUint32() : word >>> 8;
    bytes[at] = word;
  }
  return target;
}

export function drawBytes(length: number): Buffer {
  return fillWithRandomBytes(Buffer.alloc(length));
}

/** Returns a version 4 UUID, like `crypto.randomUUID`. */
export function drawUuid(): string {
  return formatUuid(drawBytes(16), 4);
}

/** Returns a UUID that starts with a timestamp, like `crypto.randomUUIDv7`. */
export function drawTimedUuid(): string {
  const bytes = drawBytes(16);
  bytes.writeUIntBE(wallMillis(), 0, 6);
  return formatUuid(bytes, 7);
}

function formatUuid(bytes: Buffer, version: number): string {
  bytes[6] = (bytes[6]! & 0x0f) | (version << 4);
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
