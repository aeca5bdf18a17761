/** Encodes HTTP/2 frames (RFC 9113, sections 4 and 6). */
import { HEADER_BYTES, type Frame as WireFrame } from '@barksim/wire/http2';

export const NO_BYTES: Buffer = Buffer.alloc(0);

export type Frame = WireFrame<Buffer>;

export function encodeFrame({ type, flags, streamId, payload }: Frame): Buffer {
  const bytes = Buffer.alloc(HEADER_BYTES + payload.length);
  bytes.writeUIntBE(payload.length, 0, 3);
  bytes[3] = type;
  bytes[4] = flags;
  bytes.writeUInt32BE(streamId, 5);
  bytes.set(payload, HEADER_BYTES);
  return bytes;
}

/** Returns a copy that doesn't share its underlying memory. */
export function copyOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Buffer {
  return Buffer.from(buffer.slice(byteOffset, byteOffset + byteLength));
}

/** Encodes each number as a 32-bit big-endian integer. */
export function encodeWords(...words: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * words.length);
  for (const [index, word] of words.entries()) bytes.writeUInt32BE(word >>> 0, 4 * index);
  return bytes;
}

/** Encodes a string with a two-byte length prefix. */
export function encodeText(text: string): Buffer {
  return Buffer.from(String.fromCharCode(text.length >> 8, text.length & 255) + text, 'latin1');
}
