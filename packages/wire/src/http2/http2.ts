/** HTTP/2 (RFC 9113), which also carries gRPC. */
import { GIVEN_UP } from '../calls/call.ts';
import { Exchange } from '../http/exchange.ts';
import { readHeader } from '../http/head.ts';
import type { Protocol, ProtocolReader, ReadConnection } from '../protocol.ts';
import { findBinaryHeaders } from './credentials.ts';
import { FrameStream } from './frame-stream.ts';
import { FLAG, FRAME, PREFACE, unpad, type Frame } from './frames.ts';
import { findStarts } from './packets.ts';
import { readPayloads } from './payloads.ts';

/** The header of the server's initial SETTINGS frame, without the length. */
const SETTINGS_HEADER = '\x04\0\0\0\0\0';
// oxlint-disable-next-line no-control-regex -- Frames are binary.
const CUT_SETTINGS_HEADER = /^\0(?:\0(?:[^](?:\x04\0{0,4})?)?)?$/;

export const HTTP2: Protocol = {
  name: 'http',
  replies: 'status',
  isMultiplexed: true,
  isStart: (bytes) => bytes.startsWith(PREFACE),
  isGreeting: (bytes) => bytes.startsWith(SETTINGS_HEADER, 3),
  isCutStart: (bytes, from) =>
    from === 'client' ? bytes !== PREFACE && PREFACE.startsWith(bytes) : CUT_SETTINGS_HEADER.test(bytes),
  createReader: (connection) => new Http2Reader(connection),
  readPayloads,
  nameStart: (bytes) => findStarts(bytes)[0],
  summarize: (bytes) => findStarts(bytes).join(', '),
  findCredentials: findBinaryHeaders,
};

class Http2Reader implements ProtocolReader {
  readonly #connection: ReadConnection;
  /** Pending exchanges, keyed by stream id. */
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
