/** The frames of a WebSocket (RFC 6455, section 5.2). */
import { readUnsigned } from '../bytes.ts';
import type { FindEnd } from '../framer.ts';

export interface Frame {
  /** The first byte: the flags and the opcode. */
  readonly first: number;
  /** Four bytes, or none. */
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

/** The second byte says whether there is a mask, and whether a length of two or eight bytes follows. */
function readLayout(bytes: string): { readonly lengthEnd: number; readonly payloadStart: number } {
  const second = readUnsigned(bytes, 1, 1);
  const short = second & 127;
  const lengthEnd = short === 127 ? 10 : short === 126 ? 4 : 2;
  return { lengthEnd, payloadStart: lengthEnd + (second >= 128 ? MASK_BYTES : 0) };
}

export function unmask({ mask, payload }: Frame): string {
  if (mask === '') return payload;
  return payload.replace(/[^]/g, (byte, at) => String.fromCharCode(byte.charCodeAt(0) ^ mask.charCodeAt(at % 4)));
}

/** Returns the payload if the bytes are exactly one masked frame of text or binary data, or else the bytes. */
export function withoutFrameMask(bytes: string): string {
  return /^[\x81\x82][\x80-\xff]/.test(bytes) && findFrameEnd(bytes, 0) === bytes.length
    ? unmask(readFrame(bytes))
    : bytes;
}
