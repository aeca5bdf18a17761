/** Reassembles complete HTTP/2 bodies and individual gRPC messages. */
import { Framer } from '../framer.ts';
import { readHeader } from '../http/head.ts';
import { findGrpcEnd, GRPC_PREFIX_BYTES } from '../http/protobuf.ts';
import type { Payload, PayloadConnection, PayloadHandlers, Side } from '../protocol.ts';
import { FrameStream } from './frame-stream.ts';
import { FLAG, FRAME, unpad, type Frame } from './frames.ts';

interface Stream extends Record<Side, (bytes: string, isLast: boolean) => void> {
  status: number;
}

export function readPayloads({ emit }: PayloadConnection): PayloadHandlers {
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

function openStream(head: string, emit: PayloadConnection['emit']): Stream {
  const type = readHeader(head, 'content-type')?.startsWith('application/grpc') === true ? 'grpc' : 'http';
  const path = readHeader(head, ':path') ?? '';
  let request: Payload | undefined;
  let requestCount = 0;
  const read = (onMessage: (bytes: string) => void): Stream[Side] => {
    if (type === 'grpc') return readGrpc(onMessage);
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

function readGrpc(onMessage: (bytes: string) => void): Stream[Side] {
  const framer = new Framer(findGrpcEnd);
  return (bytes) => {
    for (const message of framer.split(bytes)) onMessage(message.slice(GRPC_PREFIX_BYTES));
  };
}
