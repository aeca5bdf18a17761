/** Records the requests of HTTP/1 and HTTP/2 on a connection, with their heads and decoded bodies. */
import zlib from 'node:zlib';
import type { CallContent } from '@barksim/sim-core';
import { httpKind, MessageReader, readHeader, readStartLine, shownBytes } from '@barksim/wire';
import { FieldDecoder, FLAG, FRAME, FrameReader, ProtocolViolation, unpad, type Frame } from '@barksim/wire/http2';
import type { ConnectionRecorder, ProtocolRecorder } from './connection-recorder.ts';
import { CLOSED, GIVEN_UP, keptContent, MAX_KEPT_BYTES, type RecordedCall } from './recorded-call.ts';
import { TextRecorder, WebSocketRecorder } from './text-recorders.ts';

/** A request or a response, as far as it has been seen. */
class Message {
  /** With its start line. */
  head: string;
  length = 0;
  #body = '';

  constructor(head: string) {
    this.head = head;
  }

  add(bytes: string): void {
    this.length += bytes.length;
    this.#body += bytes.slice(0, MAX_KEPT_BYTES - this.#body.length);
  }

  get content(): CallContent {
    const bytes = decompress(Buffer.from(this.#body, 'latin1'), readHeader(this.head, 'content-encoding'));
    return { head: this.head.split('\r\n').slice(1).join('\n'), ...keptContent(shownBytes(bytes), this.length) };
  }
}

/** Also reads the start of a body. Returns the bytes as they are if they are not what the header says. */
function decompress(bytes: Buffer, encoding: string | undefined): Buffer {
  const { Z_SYNC_FLUSH, BROTLI_OPERATION_FLUSH } = zlib.constants;
  try {
    if (encoding === 'br') return zlib.brotliDecompressSync(bytes, { finishFlush: BROTLI_OPERATION_FLUSH });
    return encoding === 'gzip' || encoding === 'deflate' ? zlib.unzipSync(bytes, { finishFlush: Z_SYNC_FLUSH }) : bytes;
  } catch {
    return bytes;
  }
}

class Exchange {
  readonly title: string;
  /** Such as `200 OK`. Undefined until the head of the response has arrived. */
  status: string | undefined = undefined;
  response: Message | undefined = undefined;
  readonly #connection: ConnectionRecorder;
  readonly #call: RecordedCall;
  readonly #request: Message;
  /** Number of reads that have had a part of the response's body, and the last one. */
  #pieces = 0;
  #lastRead = -1;

  constructor(connection: ConnectionRecorder, title: string, head: string, host: string) {
    this.title = title;
    this.#connection = connection;
    this.#request = new Message(head);
    const kind = httpKind(connection.server, title);
    this.#call = connection.begin({ protocol: 'http', title, kind, request: this.#request.content }, host);
  }

  addToRequest(bytes: string): void {
    this.#request.add(bytes);
    this.#noteGrowth();
  }

  beginResponse(status: string, head: string): void {
    this.status = status;
    this.response = new Message(head);
    this.#noteGrowth();
  }

  /** `read` counts the reads of the connection. */
  addToResponse(bytes: string, read: number): void {
    if (read !== this.#lastRead) this.#pieces += 1;
    this.#lastRead = read;
    this.response?.add(bytes);
    this.#noteGrowth();
  }

  #noteGrowth(): void {
    this.#call.updateBodies(() => ({
      request: this.#request.content,
      ...(this.response !== undefined && !this.#call.hasEnded && { partialReply: this.response.content }),
    }));
  }

  complete(): void {
    const pieces = this.#pieces > 1 ? `, body in ${this.#pieces} pieces` : '';
    this.#connection.noteAnswered(this.#call);
    this.#call.end(`${this.status}${pieces}`, Number.parseInt(this.status!, 10) >= 400, this.response!.content);
  }

  break(outcome: string): void {
    if (this.response === undefined) return this.#call.end(outcome, true);
    const { head, length, content } = this.response;
    const expected = readHeader(head, 'content-length');
    const part = `${length}${expected === undefined ? '' : ` of ${expected}`} bytes`;
    const end = outcome === GIVEN_UP ? `${GIVEN_UP} after ${part}` : `cut after ${part}: ${outcome}`;
    this.#call.end(`${this.status}, ${end}`, true, content);
  }
}

export class HttpRecorder implements ProtocolRecorder {
  readonly #connection: ConnectionRecorder;
  /** Oldest first. */
  readonly #open: Exchange[] = [];
  #newest: Exchange | undefined = undefined;
  #readCount = 0;
  readonly #requests = new MessageReader('request', {
    onHead: (_status, head) => this.#onRequest(head),
    onBody: (bytes) => this.#newest?.addToRequest(bytes),
    onComplete() {},
  });
  readonly #responses = new MessageReader('response', {
    onHead: (_status, head) => this.#onResponse(head),
    onBody: (bytes) => this.#open[0]?.addToResponse(bytes, this.#readCount),
    onRest: (bytes) => this.#onRest(bytes),
    onComplete: () => this.#open.shift()?.complete(),
  });

  constructor(connection: ConnectionRecorder) {
    this.#connection = connection;
  }

  onSent(bytes: string): void {
    this.#requests.read(bytes);
  }

  onReceived(bytes: string): void {
    this.#readCount += 1;
    this.#responses.read(bytes);
  }

  onBreak(outcome: string): void {
    if (outcome === CLOSED) this.#responses.end();
    for (const exchange of this.#open.splice(0)) exchange.break(outcome);
  }

  #onRequest(head: string): boolean {
    const title = readStartLine(head) ?? head.split('\r\n')[0]!;
    this.#open.push((this.#newest = new Exchange(this.#connection, title, head, readHeader(head, 'host') ?? '')));
    return true;
  }

  #onResponse(head: string): boolean {
    const [exchange] = this.#open;
    exchange?.beginResponse(readStartLine(head)!.trim(), head);
    if (exchange?.status!.startsWith('101') === true) {
      const isWebSocket = readHeader(head, 'upgrade')?.toLowerCase() === 'websocket';
      this.#connection.protocol = new (isWebSocket ? WebSocketRecorder : TextRecorder)(this.#connection);
    }
    return !/^(?:HEAD|CONNECT) /.test(exchange?.title ?? '');
  }

  #onRest(bytes: string): void {
    if (this.#connection.protocol === this) this.#open[0]?.addToResponse(bytes, this.#readCount);
    else this.#connection.protocol!.onReceived(bytes);
  }
}

const MAX_FRAME_BYTES = 2 ** 24;

/** One direction of an HTTP/2 connection. */
class FrameStream {
  readonly #frames: FrameReader;
  readonly #decoder = new FieldDecoder();
  #block = '';
  #isBroken = false;

  constructor(isFromClient: boolean) {
    this.#frames = new FrameReader(isFromClient);
  }

  /** `visit` also gets the header block that a frame completes, as lines of HTTP/1 after an empty start line. */
  read(bytes: string, visit: (frame: Frame, head: string | undefined) => void): void {
    if (this.#isBroken) return;
    try {
      this.#frames.add(bytes);
      for (let frame; (frame = this.#frames.next(MAX_FRAME_BYTES)) !== undefined;) visit(frame, this.#readHead(frame));
    } catch (error) {
      if (!(error instanceof ProtocolViolation)) throw error;
      this.#isBroken = true;
    }
  }

  #readHead(frame: Frame): string | undefined {
    if (frame.type !== FRAME.headers && frame.type !== FRAME.continuation) return undefined;
    this.#block += unpad(frame);
    if ((frame.flags & FLAG.endHeaders) === 0) return undefined;
    const fields = [...this.#decoder.decode(this.#block)];
    this.#block = '';
    return fields.map(({ name, value }) => `\r\n${name}: ${value}`).join('');
  }
}

export class Http2Recorder implements ProtocolRecorder {
  readonly #connection: ConnectionRecorder;
  /** By stream. */
  readonly #open = new Map<number, Exchange>();
  readonly #sent = new FrameStream(true);
  readonly #received = new FrameStream(false);
  #readCount = 0;

  constructor(connection: ConnectionRecorder) {
    this.#connection = connection;
  }

  onSent(bytes: string): void {
    this.#sent.read(bytes, (frame, head = '') => {
      const [method, path, host = ''] = [':method', ':path', ':authority'].map((name) => readHeader(head, name));
      if (method !== undefined)
        this.#open.set(frame.streamId, new Exchange(this.#connection, `${method} ${path ?? host}`, head, host));
      if (frame.type === FRAME.data) this.#open.get(frame.streamId)?.addToRequest(unpad(frame));
      if (frame.type === FRAME.reset) this.#take(frame)?.break(GIVEN_UP);
    });
  }

  onReceived(bytes: string): void {
    this.#readCount += 1;
    this.#received.read(bytes, (frame, head) => {
      const exchange = this.#open.get(frame.streamId);
      const status = readHeader(head ?? '', ':status');
      if (exchange === undefined || status?.startsWith('1') === true) return;
      if (frame.type === FRAME.reset) return this.#take(frame)!.break('stream reset');
      if (status !== undefined) exchange.beginResponse(status, head!);
      if (exchange.response === undefined) return;
      // Trailers, such as the status of gRPC.
      if (status === undefined) exchange.response.head += head ?? '';
      if (frame.type === FRAME.data && frame.payload.length > 0) exchange.addToResponse(unpad(frame), this.#readCount);
      if ((frame.flags & FLAG.endStream) !== 0) this.#take(frame)!.complete();
    });
  }

  onBreak(outcome: string): void {
    for (const exchange of this.#open.values()) exchange.break(outcome);
    this.#open.clear();
  }

  #take({ streamId }: Frame): Exchange | undefined {
    const exchange = this.#open.get(streamId);
    this.#open.delete(streamId);
    return exchange;
  }
}
