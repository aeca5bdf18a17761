/** WebSocket framing (RFC 6455, section 5.2). */
import { readUnsigned } from '../bytes.ts';
import type { FindEnd } from '../framer.ts';

export interface Frame {
  /** The first byte: the flags and the opcode. */
  readonly first: number;
  /** The four-byte masking key, or an empty string if the frame is unmasked. */
  readonly mask: string;
  readonly payload: string;
}

const MASK_BYTES = 4;

export const findFrameEnd: FindEnd = (bytes) => {
  const { lengthEnd, payloadStart } = readLayout(bytes);
  if (bytes.length < lengthEnd) return undefined;
  if (lengthEnd === 2) return payloadStart + (bytes.charCodeAt(1) & 127);
  return payloadStart + (lengthEnd === 4 ? readUnsigned(bytes, 2, 2) : readUnsigned(bytes, 4, 6));
};

export function readFrame(bytes: string): Frame {
  const { lengthEnd, payloadStart } = readLayout(bytes);
  return { first: bytes.charCodeAt(0), mask: bytes.slice(lengthEnd, payloadStart), payload: bytes.slice(payloadStart) };
}

/** Decodes the second byte, which holds the mask bit and indicates whether a 2- or 8-byte length follows. */
function readLayout(bytes: string): { readonly lengthEnd: number; readonly payloadStart: number } {
  const second = readUnsigned(bytes, 1, 1);
  const short = second & 127;
  const extendedBytes = short === 127 ? 8 : 2;
  const lengthEnd = short < 126 ? 2 : 2 + extendedBytes;
  return { lengthEnd, payloadStart: lengthEnd + (second >= 128 ? MASK_BYTES : 0) };
}

export function unmask({ mask, payload }: Frame): string {
  if (mask === '') return payload;
  return payload.replace(/[^]/g, (byte, at) => String.fromCharCode(byte.charCodeAt(0) ^ mask.charCodeAt(at % 4)));
}

/** Returns the unmasked payload if the bytes are exactly one masked data frame. Otherwise returns them unchanged. */
export function withoutFrameMask(bytes: string): string {
  return /^[\x81\x82][\x80-\xff]/.test(bytes) && findFrameEnd(bytes, 0) === bytes.length
    ? unmask(readFrame(bytes))
    : bytes;
}
