/** The frames of HTTP/2 (RFC 9113, sections 4 and 6). */

/** The first bytes from a client. */
export const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';

export const FRAME = {
  data: 0,
  headers: 1,
  priority: 2,
  reset: 3,
  settings: 4,
  pushPromise: 5,
  ping: 6,
  goaway: 7,
  windowUpdate: 8,
  continuation: 9,
  /** RFC 7838. */
  altsvc: 10,
  /** RFC 8336. */
  origin: 12,
} as const;

export const FLAG = { endStream: 1, ack: 1, endHeaders: 4, padded: 8, priority: 32 } as const;

/** The codes in RST_STREAM and GOAWAY. */
export const ERROR = {
  none: 0,
  protocol: 1,
  internal: 2,
  flowControl: 3,
  streamClosed: 5,
  frameSize: 6,
  refusedStream: 7,
  cancel: 8,
  compression: 9,
  enhanceYourCalm: 11,
} as const;

/** The largest stream id, and the largest window. */
export const MAX_INT31 = 2 ** 31 - 1;
const HEADER_BYTES = 9;
export const NO_BYTES: Buffer = Buffer.alloc(0);

export interface Frame {
  readonly type: number;
  readonly flags: number;
  /** 0 for the connection itself. */
  readonly streamId: number;
  readonly payload: Buffer;
}

/** The peer has broken a rule, which ends the connection. */
export class ProtocolViolation extends Error {
  readonly code: number;

  constructor(message: string, code: number = ERROR.protocol) {
    super(message);
    this.code = code;
  }
}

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

/** Returns the payload without its padding. */
export function unpad({ flags, payload }: Frame): Buffer {
  if ((flags & FLAG.padded) === 0) return payload;
  const end = payload.length - (payload[0] ?? 0);
  if (end < 1) throw new ProtocolViolation('the padding is longer than its frame');
  return payload.subarray(1, end);
}

/** Cuts the bytes of a connection into frames. */
export class FrameReader {
  #unread = NO_BYTES;
  /** The part of the preface that has not arrived. */
  #preface: string;
  #hasSettings = false;

  constructor(isServer: boolean) {
    this.#preface = isServer ? PREFACE : '';
  }

  /** Returns false if the bytes are not those of an HTTP/2 client. */
  add(bytes: Buffer): boolean {
    const start = bytes.toString('latin1', 0, this.#preface.length);
    if (!this.#preface.startsWith(start)) return false;
    this.#preface = this.#preface.slice(start.length);
    this.#unread = Buffer.concat([this.#unread, bytes.subarray(start.length)]);
    return true;
  }

  /** Returns the next complete frame. Throws ProtocolViolation. */
  next(maxPayloadBytes: number): Frame | undefined {
    const bytes = this.#unread;
    if (bytes.length < HEADER_BYTES) return undefined;
    const [length, type, flags] = [bytes.readUIntBE(0, 3), bytes[3]!, bytes[4]!];
    this.#hasSettings ||= type === FRAME.settings && flags !== FLAG.ack;
    if (!this.#hasSettings) throw new ProtocolViolation('the first frame is not SETTINGS');
    if (length > maxPayloadBytes) throw new ProtocolViolation('the frame is too long', ERROR.frameSize);
    const end = HEADER_BYTES + length;
    if (bytes.length < end) return undefined;
    this.#unread = bytes.subarray(end);
    return { type, flags, streamId: bytes.readUInt32BE(5) & MAX_INT31, payload: bytes.subarray(HEADER_BYTES, end) };
  }
}
