/** HTTP/2 (RFC 9113), which also carries gRPC. */
import { GIVEN_UP } from '../calls/call.ts';
import { Exchange } from '../http/exchange.ts';
import { readHeader } from '../http/head.ts';
import type { Protocol, ProtocolReader, ReadConnection } from '../protocol.ts';
import { findBinaryHeaders } from './credentials.ts';
import { fieldsStartOf, FLAG, FRAME, FrameReader, PREFACE, ProtocolViolation, unpad, type Frame } from './frames.ts';
import { FieldDecoder } from './hpack.ts';
import { findStarts } from './packets.ts';

/** The first frame of a server, after its length. */
const SETTINGS_HEADER = '\x04\0\0\0\0\0';
const MAX_FRAME_BYTES = 2 ** 24;

export const HTTP2: Protocol = {
  name: 'http',
  replies: 'status',
  isMultiplexed: true,
  isStart: (bytes) => bytes.startsWith(PREFACE),
  isGreeting: (bytes) => bytes.startsWith(SETTINGS_HEADER, 3),
  createReader: (connection) => new Http2Reader(connection),
  nameStart: (bytes) => findStarts(bytes)[0],
  summarize: (bytes) => findStarts(bytes).join(', '),
  findCredentials: findBinaryHeaders,
};

/** Gets a frame. A header block is one frame, with its fields as lines of HTTP/1 after an empty start line. */
type FrameVisitor = (frame: Frame, head: string) => void;

/** One direction of a connection. */
export class FrameStream {
  readonly #frames: FrameReader;
  readonly #visit: FrameVisitor;
  readonly #decoder = new FieldDecoder();
  /** The first frame of the header block that is being read. */
  #first: Frame | undefined = undefined;
  #block = '';
  #isBroken = false;

  constructor(isFromClient: boolean, visit: FrameVisitor) {
    this.#frames = new FrameReader(isFromClient);
    this.#visit = visit;
  }

  read(bytes: string): void {
    if (this.#isBroken) return;
    try {
      this.#frames.add(bytes);
      for (let frame; (frame = this.#frames.next(MAX_FRAME_BYTES)) !== undefined;) this.#onFrame(frame);
    } catch (error) {
      if (!(error instanceof ProtocolViolation)) throw error;
      this.#isBroken = true;
    }
  }

  #onFrame(frame: Frame): void {
    const { type, flags } = frame;
    if (type !== FRAME.headers && type !== FRAME.pushPromise && type !== FRAME.continuation)
      return this.#visit(frame, '');
    const first = (this.#first ??= frame);
    this.#block += unpad(frame);
    if ((flags & FLAG.endHeaders) === 0) return;
    let head = '';
    for (const { name, value } of this.#decoder.decode(this.#block.slice(fieldsStartOf(first))))
      head += `\r\n${name}: ${value}`;
    [this.#first, this.#block] = [undefined, ''];
    this.#visit(first, head);
  }
}

class Http2Reader implements ProtocolReader {
  readonly #connection: ReadConnection;
  /** By stream. */
  readonly #open = new Map<number, Exchange>();
  readonly #sent = new FrameStream(true, (frame, head) => this.#onSent(frame, head));
  readonly #received = new FrameStream(false, (frame, head) => this.#onReceived(frame, head));
  #readCount = 0;

  constructor(connection: ReadConnection) {
    this.#connection = connection;
  }

  fromClient(bytes: string): void {
    this.#sent.read(bytes);
  }

  fromServer(bytes: string): void {
    this.#readCount += 1;
    this.#received.read(bytes);
  }

  end(cause: string): void {
    for (const exchange of this.#open.values()) exchange.fail('break', cause);
    this.#open.clear();
  }

  #onSent(frame: Frame, head: string): void {
    if (frame.type === FRAME.data) return this.#open.get(frame.streamId)?.addToRequest(unpad(frame));
    if (frame.type === FRAME.reset) return this.#take(frame)?.fail('cancel', GIVEN_UP);
    const method = frame.type === FRAME.headers ? readHeader(head, ':method') : undefined;
    if (method === undefined) return;
    const target = readHeader(head, ':path') ?? readHeader(head, ':authority') ?? '';
    this.#open.set(frame.streamId, new Exchange(this.#connection, `${method} ${target}`, head));
  }

  #onReceived(frame: Frame, head: string): void {
    const { type, flags, streamId, payload } = frame;
    const exchange = this.#open.get(streamId);
    if (type === FRAME.reset) return this.#take(frame)?.fail('cancel', 'stream reset');
    if (exchange === undefined || (type !== FRAME.headers && type !== FRAME.data)) return;
    if (exchange.status === undefined) {
      const status = readHeader(head, ':status');
      if (status === undefined || status.startsWith('1')) return;
      exchange.beginResponse(status, head);
    } else if (type === FRAME.headers) exchange.addTrailers(head);
    else if (payload !== '') exchange.addToResponse(unpad(frame), this.#readCount);
    if ((flags & FLAG.endStream) !== 0) this.#take(frame)!.complete();
  }

  #take({ streamId }: Frame): Exchange | undefined {
    const exchange = this.#open.get(streamId);
    this.#open.delete(streamId);
    return exchange;
  }
}
