/** Writes the frames of HTTP/2 (RFC 9113, sections 4 and 6). */
import { HEADER_BYTES, type Frame as WireFrame } from '@barksim/wire/http2';

export const NO_BYTES: Buffer = Buffer.alloc(0);

/** The model keeps payloads as buffers. */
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

/** Returns a copy that has its memory to itself. */
export function copyOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Buffer {
  return Buffer.from(buffer.slice(byteOffset, byteOffset + byteLength));
}

/** Returns these integers with four bytes each. */
export function encodeWords(...words: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * words.length);
  for (const [index, word] of words.entries()) bytes.writeUInt32BE(word >>> 0, 4 * index);
  return bytes;
}

/** Returns a text after its length, which has two bytes. */
export function encodeText(text: string): Buffer {
  return Buffer.from(String.fromCharCode(text.length >> 8, text.length & 255) + text, 'latin1');
}
