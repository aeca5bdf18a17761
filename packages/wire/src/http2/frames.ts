/** HTTP/2 framing (RFC 9113, sections 4 and 6). */
import { readUnsigned } from '../bytes.ts';
import { Framer } from '../framer.ts';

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
  /** The ALTSVC extension frame (RFC 7838). */
  altsvc: 10,
  /** The ORIGIN extension frame (RFC 8336). */
  origin: 12,
} as const;

export const FLAG = { endStream: 1, ack: 1, endHeaders: 4, padded: 8, priority: 32 } as const;

/** The error codes used in RST_STREAM and GOAWAY frames. */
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

/** The maximum stream id and flow-control window size. */
export const MAX_INT31 = 2 ** 31 - 1;
export const HEADER_BYTES = 9;
export const PRIORITY_BYTES = 5;

export interface Frame<Bytes = string> {
  readonly type: number;
  readonly flags: number;
  /** The frame's stream, or 0 if the frame applies to the whole connection. */
  readonly streamId: number;
  readonly payload: Bytes;
}

/** A protocol error by the peer, which terminates the connection. */
export class ProtocolViolation extends Error {
  readonly code: number;

  constructor(message: string, code: number = ERROR.protocol) {
    super(message);
    this.code = code;
  }
}

export function unpad<Bytes extends string | Uint8Array>({ flags, payload }: Frame<Bytes>): Bytes {
  if ((flags & FLAG.padded) === 0) return payload;
  const end = payload.length - (typeof payload === 'string' ? readUnsigned(payload, 0, 1) : (payload[0] ?? 0));
  if (end < 1) throw new ProtocolViolation('the padding is longer than its frame');
  return payload.slice(1, end) as Bytes;
}

/** Returns the offset of the fields in a HEADERS or PUSH_PROMISE payload, past any priority or promised stream id. */
export function fieldsStartOf({ type, flags }: Frame<unknown>): number {
  if (type === FRAME.pushPromise) return 4;
  return (flags & FLAG.priority) === 0 ? 0 : PRIORITY_BYTES;
}

export class FrameReader {
  readonly #framer = new Framer((bytes) => this.#findEnd(bytes));
  readonly #maxPayloadBytes: () => number;
  /** The part of the preface that is still expected. */
  #preface: string;
  #hasSettings = false;

  constructor(isFromClient: boolean, maxPayloadBytes: () => number) {
    this.#maxPayloadBytes = maxPayloadBytes;
    this.#preface = isFromClient ? PREFACE : '';
  }

  /** Buffers the bytes. Returns false if they don't match the expected client preface. */
  add(bytes: string): boolean {
    const start = bytes.slice(0, this.#preface.length);
    if (!this.#preface.startsWith(start)) return false;
    this.#preface = this.#preface.slice(start.length);
    this.#framer.add(bytes.slice(start.length));
    return true;
  }

  /** Returns the next complete frame. Throws ProtocolViolation if the frame is invalid. */
  next(): Frame | undefined {
    const bytes = this.#framer.next();
    if (bytes === undefined) return undefined;
    const type = bytes.charCodeAt(3);
    const flags = bytes.charCodeAt(4);
    return { type, flags, streamId: readUnsigned(bytes, 5, 4) & MAX_INT31, payload: bytes.slice(HEADER_BYTES) };
  }

  #findEnd(bytes: string): number | undefined {
    if (bytes.length < HEADER_BYTES) return undefined;
    const length = readUnsigned(bytes, 0, 3);
    const type = bytes.charCodeAt(3);
    const flags = bytes.charCodeAt(4);
    this.#hasSettings ||= type === FRAME.settings && flags !== FLAG.ack;
    if (!this.#hasSettings) throw new ProtocolViolation('the first frame is not SETTINGS');
    if (length > this.#maxPayloadBytes()) throw new ProtocolViolation('the frame is too long', ERROR.frameSize);
    return HEADER_BYTES + length;
  }
}
