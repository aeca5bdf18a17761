/** Cuts the bytes of one connection into whole messages, for checks that read their content. */
import { readUnsigned } from '../bytes.ts';
import { TLS_HELLO_START } from './connection-reader.ts';
import { readHeader, readStartLine } from '../http/head.ts';
import { MessageReader } from '../http/message-reader.ts';
import { FLAG, FRAME, unpad, type Frame } from '../http2/frames.ts';
import { FrameStream, HTTP2 } from '../http2/http2.ts';
import type { Side } from '../protocol.ts';
import { FrameSplitter, unmask } from '../websocket/websocket.ts';

/** A whole message, without its framing. */
export interface Payload {
  readonly type: 'http' | 'grpc' | 'websocket' | 'tcp';
  readonly bytes: string;
  /** Of HTTP and gRPC. A reply has that of its request. */
  readonly path?: string;
  /** Of a reply of HTTP or gRPC. */
  readonly status?: number;
  /** Of a reply, unless the call has several requests. */
  readonly request?: Payload | undefined;
}

/** Returns where the first message in the bytes starts and ends, or undefined if it is incomplete. */
export type FindFrame = (bytes: string) => readonly [start: number, end: number] | undefined;

type Emit = (payload: Payload) => void;
type Readers = Record<Side, (bytes: string) => void> & { close?(): void };

/** A reset may cut the first bytes anywhere: a request line or the preface of HTTP/2, or the header of its settings. */
const UNDECIDED: Record<Side, RegExp> = {
  client: /^(?:[A-Z]{1,7}(?: (?:[/*][!-~]*(?: [HTP/\d.]{0,8}\r?)?)?)?|PRI \* HTTP\/2\.0[\r\nSM]{0,9})$/,
  // oxlint-disable-next-line no-control-regex -- Frames are binary.
  server: /^\0(?:\0(?:[^](?:\x04\0{0,4})?)?)?$/,
};

export class PayloadReader {
  readonly #findFrame: FindFrame;
  #readers: Readers | undefined = undefined;
  /** The first bytes of each side, until they show the protocol. */
  readonly #start = { client: '', server: '' };
  #found: Payload[] = [];

  /** `findFrame` cuts a connection that is neither HTTP nor HTTP/2. */
  constructor(findFrame: FindFrame) {
    this.#findFrame = findFrame;
  }

  /** Returns the messages that end in these bytes. */
  read(from: Side, bytes: string): Payload[] {
    const plain = bytes.startsWith(TLS_HELLO_START) ? bytes.slice(bytes.indexOf('\n') + 1) : bytes;
    this.#found = [];
    if (plain === '') return [];
    if (this.#readers === undefined) this.#readStart(from, plain);
    else this.#readers[from](plain);
    return this.#found;
  }

  /** Returns the response that ends because the server closes the connection, if there is one. */
  close(): Payload[] {
    this.#found = [];
    this.#readers?.close?.();
    return this.#found;
  }

  #readStart(from: Side, bytes: string): void {
    const start = this.#start;
    start[from] += bytes;
    if (UNDECIDED[from].test(start[from])) return;
    const readers = (this.#readers = this.#detect(start[from]));
    for (const side of ['client', 'server'] as const) if (start[side] !== '') readers[side](start[side]);
  }

  #detect(bytes: string): Readers {
    const emit: Emit = (payload) => void this.#found.push(payload);
    if (HTTP2.isStart!(bytes) || HTTP2.isGreeting!(bytes)) return readHttp2(emit);
    if (readStartLine(bytes) !== undefined) return readHttp(emit);
    const read = () => readFrames(this.#findFrame, (frame) => emit({ type: 'tcp', bytes: frame }));
    return { client: read(), server: read() };
  }
}

function readFrames(findFrame: FindFrame, onFrame: (bytes: string) => void): (bytes: string) => void {
  let unread = '';
  return (bytes) => {
    unread += bytes;
    for (let frame; unread !== '' && (frame = findFrame(unread)) !== undefined; unread = unread.slice(frame[1]))
      onFrame(unread.slice(...frame));
  };
}

function readHttp(emit: Emit): Readers {
  const open: { type: 'http'; path: string; bytes: string }[] = [];
  let newest: (typeof open)[number];
  let reply = { status: 0, bytes: '' };
  const requests = new MessageReader('request', {
    onHead(_status, head) {
      open.push((newest = { type: 'http', path: head.split(' ')[1] ?? '', bytes: '' }));
      return true;
    },
    onBody: (bytes) => void (newest.bytes += bytes),
    onComplete: () => (newest.bytes === '' && !newest.path.includes('?') ? undefined : emit(newest)),
  });
  const responses: MessageReader = new MessageReader('response', {
    onHead(status) {
      reply = { status, bytes: '' };
      return true;
    },
    onBody: (bytes) => void (reply.bytes += bytes),
    onRest: (bytes) => (reply.status === 101 ? readers.server(bytes) : void (reply.bytes += bytes)),
    onComplete() {
      const request = open.shift();
      if (reply.status !== 101) return request && emit({ ...request, ...reply, request });
      responses.stop();
      Object.assign(readers, { client: readWebSocket(emit), server: readWebSocket(emit), close: undefined });
    },
  });
  const readers: Readers = {
    client: (bytes) => requests.read(bytes),
    server: (bytes) => responses.read(bytes),
    close: () => responses.end(),
  };
  return readers;
}

/** Joins fragments, and leaves out control frames (RFC 6455, section 5.4). */
function readWebSocket(emit: Emit): (bytes: string) => void {
  const splitter = new FrameSplitter();
  let message = '';
  return (bytes) => {
    for (const frame of splitter.add(bytes)) {
      if ((frame.first & 8) !== 0) continue;
      message += unmask(frame);
      if (frame.first < 128) continue;
      emit({ type: 'websocket', bytes: message });
      message = '';
    }
  };
}

/** A message of gRPC follows one byte of flags and four of its length. */
const findGrpcFrame: FindFrame = (bytes) => {
  const end = 5 + readUnsigned(bytes, 1, 4);
  return bytes.length < end ? undefined : [5, end];
};

interface Stream extends Record<Side, (bytes: string, isLast: boolean) => void> {
  status: number;
}

function openStream(head: string, emit: Emit): Stream {
  const type = readHeader(head, 'content-type')?.startsWith('application/grpc') === true ? 'grpc' : 'http';
  const path = readHeader(head, ':path') ?? '';
  let request: Payload | undefined;
  let requestCount = 0;
  const read = (onMessage: (bytes: string) => void): Stream[Side] => {
    if (type === 'grpc') return readFrames(findGrpcFrame, onMessage);
    let body = '';
    return (bytes, isLast) => {
      body += bytes;
      if (isLast) onMessage(body);
    };
  };
  const stream: Stream = {
    status: 0,
    client: read((bytes) => {
      requestCount += 1;
      emit((request = { type, path, bytes }));
    }),
    server: read((bytes) =>
      emit({ type, path, bytes, status: stream.status, request: requestCount === 1 ? request : undefined }),
    ),
  };
  return stream;
}

function readHttp2(emit: Emit): Readers {
  const streams = new Map<number, Stream>();
  const visit = (from: Side, frame: Frame, head: string): void => {
    const { type, flags, streamId } = frame;
    if (type === FRAME.reset) streams.delete(streamId);
    if (type !== FRAME.headers && type !== FRAME.data) return;
    if (from === 'client' && readHeader(head, ':method') !== undefined) streams.set(streamId, openStream(head, emit));
    const stream = streams.get(streamId);
    if (stream === undefined) return;
    if (type === FRAME.headers) stream.status = Number(readHeader(head, ':status') ?? stream.status);
    const isLast = (flags & FLAG.endStream) !== 0;
    stream[from](type === FRAME.data ? unpad(frame) : '', isLast);
    if (isLast && from === 'server') streams.delete(streamId);
  };
  const sent = new FrameStream(true, (frame, head) => visit('client', frame, head));
  const received = new FrameStream(false, (frame, head) => visit('server', frame, head));
  return { client: (bytes) => sent.read(bytes), server: (bytes) => received.read(bytes) };
}

/** The length of a message in four bytes of either order, or in digits, or only white space. */
// oxlint-disable-next-line no-control-regex -- Lengths are binary.
const JSON_PREFIX = /^(?:\0[^]{3}|[^]{3}\0|\s*(?:\d+[^\d\0]\n?)??(?![^]{0,3}\0))(?=[{[])/;
const MAX_PREFIX_BYTES = 16;

/** Like a `FindFrame` for JSON objects and arrays. Returns null if the bytes are something else. */
export function findJsonFrame(bytes: string): ReturnType<FindFrame> | null {
  const start = JSON_PREFIX.exec(bytes)?.[0].length;
  if (start === undefined) return bytes.trim().length > MAX_PREFIX_BYTES ? null : undefined;
  let depth = 0;
  let isInString = false;
  for (let at = start; at < bytes.length; at += 1) {
    const char = bytes[at];
    if (char === '"') isInString = !isInString;
    else if (isInString) at += char === '\\' ? 1 : 0;
    else if (char === '{' || char === '[') depth += 1;
    else if ((char === '}' || char === ']') && --depth === 0) return [start, at + 1];
  }
  return undefined;
}
