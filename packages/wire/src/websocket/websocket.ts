/** WebSockets (RFC 6455). Each frame of the client is a call, and each frame of the server is a push. */
import { readUnsigned, shownBytes } from '../bytes.ts';
import { GIVEN_UP } from '../calls/call.ts';
import type { Protocol, ProtocolReader, ReadConnection } from '../protocol.ts';
import { MAX_KEPT_BYTES, type ShownRequest } from '../calls/shown.ts';

const CONTROL_FRAMES: Readonly<Record<number, string>> = { 8: 'close', 9: 'ping', 10: 'pong' };

export const WEBSOCKET: Protocol = {
  name: 'other',
  replies: 'unknown',
  upgrade: 'websocket',
  createReader: (connection) => new WebSocketReader(connection),
};

interface Frame {
  /** The first byte: the flags and the opcode. */
  readonly first: number;
  /** Four bytes, or none. */
  readonly mask: string;
  readonly payload: string;
}

/** Cuts one direction into frames (section 5.2). */
export class FrameSplitter {
  #unread = '';
  /** The size of the incomplete frame, once its header has arrived. */
  #neededBytes = 0;

  /** Returns the frames that end in these bytes. */
  add(bytes: string): Frame[] {
    this.#unread += bytes;
    const frames: Frame[] = [];
    for (let frame = this.#next(); frame !== undefined; frame = this.#next()) frames.push(frame);
    return frames;
  }

  #next(): Frame | undefined {
    const unread = this.#unread;
    if (unread.length < this.#neededBytes) return undefined;
    const second = readUnsigned(unread, 1, 1);
    const [short, isMasked] = [second & 127, second >= 128];
    const lengthEnd = short === 127 ? 10 : short === 126 ? 4 : 2;
    if (unread.length < lengthEnd) return undefined;
    const length = short === 127 ? readUnsigned(unread, 4, 6) : short === 126 ? readUnsigned(unread, 2, 2) : short;
    const start = lengthEnd + (isMasked ? 4 : 0);
    const end = start + length;
    this.#neededBytes = unread.length < end ? end : 0;
    if (unread.length < end) return undefined;
    this.#unread = unread.slice(end);
    return { first: unread.charCodeAt(0), mask: unread.slice(lengthEnd, start), payload: unread.slice(start, end) };
  }
}

class WebSocketReader implements ProtocolReader {
  readonly #connection: ReadConnection;
  readonly #sent = new FrameSplitter();
  readonly #received = new FrameSplitter();

  constructor(connection: ReadConnection) {
    this.#connection = connection;
  }

  fromClient(bytes: string): void {
    const kind = `data to ${this.#connection.options.server}`;
    for (const frame of this.#sent.add(bytes))
      this.#connection.emit({ type: 'call', call: { kind, describe: () => describeRequest(frame) } });
  }

  fromServer(bytes: string): void {
    for (const frame of this.#received.add(bytes))
      this.#connection.emit({ type: 'push', describe: () => describeFrame(frame) });
  }

  end(cause: string): void {
    if (cause !== GIVEN_UP)
      this.#connection.emit({ type: 'push', describe: () => `the end of the WebSocket: ${cause}` });
  }
}

export function unmask({ mask, payload }: Frame): string {
  if (mask === '') return payload;
  return payload.replace(/[^]/g, (byte, at) => String.fromCharCode(byte.charCodeAt(0) ^ mask.charCodeAt(at % 4)));
}

function describeRequest(frame: Frame): ShownRequest {
  const body = describeFrame(frame);
  return { title: `sends ${body}`, request: { body } };
}

function describeFrame({ first, mask, payload }: Frame): string {
  if ((first & 64) !== 0) return `(${payload.length} bytes, compressed)`;
  const plain = unmask({ first, mask, payload: payload.slice(0, MAX_KEPT_BYTES) });
  return CONTROL_FRAMES[first & 15] ?? shownBytes(plain);
}
