/** The sending half of an HTTP/2 session. Queues frames, and `takeOutput` returns them in nghttp2's order. */
import { encodeFields, ERROR, FLAG, FRAME, MAX_INT31, PREFACE, type Field } from '@barksim/wire/http2';
import { encodeFrame, encodeWords, NO_BYTES, type Frame } from './frames.ts';
import type { Session } from './session.ts';
import { decodeSettings, MIN_FRAME_BYTES, SETTING } from './settings.ts';
import type { Stream } from './stream.ts';

/** Sends a queued frame, unless it's no longer needed. */
type Send = () => void;

/** Whether a header block is followed by DATA frames (`body`), nothing (`end`) or more headers (`more`). */
export type AfterFields = 'body' | 'end' | 'more';

/** Bytes to write to the socket, and the callbacks of the writes that those bytes complete. */
export interface Output {
  readonly chunks: Buffer[];
  readonly callbacks: (() => void)[];
}

export class FrameSender {
  readonly #session: Session;
  /** Queued SETTINGS and PING frames, which are sent first. */
  readonly #urgent: Send[] = [];
  readonly #regular: Send[] = [];
  /** Frames that open a stream. They stay queued while the peer's limit on concurrent streams is reached. */
  readonly #opening: Send[] = [];
  /** The streams that are sending a body, in round-robin order. */
  readonly #bodies = new Set<Stream>();
  #output: Output = { chunks: [], callbacks: [] };
  /** The stream id in the last GOAWAY. A later GOAWAY must not exceed it. */
  #lastGoawayId = MAX_INT31;

  constructor(session: Session) {
    this.#session = session;
    if (!session.isServer) this.#output.chunks.push(Buffer.from(PREFACE));
  }

  get queueLength(): number {
    return this.#urgent.length + this.#regular.length + this.#opening.length;
  }

  get hasOutput(): boolean {
    return this.#session.phase !== 'ended' && (this.#findQueue() ?? this.#findBody()) !== undefined;
  }

  /** Dequeues and returns all frames that can be sent now. */
  takeOutput(): Output {
    while (this.#session.phase !== 'ended') {
      const send = this.#findQueue()?.shift();
      const body = send === undefined ? this.#findBody() : undefined;
      if (send !== undefined) send();
      else if (body !== undefined) this.#sendData(body);
      else break;
    }
    const output = this.#output;
    this.#output = { chunks: [], callbacks: [] };
    return output;
  }

  #findQueue(): Send[] | undefined {
    if (this.#urgent.length > 0) return this.#urgent;
    if (this.#regular.length > 0) return this.#regular;
    if (this.#opening.length === 0) return undefined;
    const limit = this.#session.remoteSettings[SETTING.maxConcurrentStreams];
    return this.#session.countStreams('open', true) < limit ? this.#opening : undefined;
  }

  #write(frame: Frame): void {
    this.#output.chunks.push(encodeFrame(frame));
  }

  // Control frames.

  /** Queues a frame that doesn't change any state when it's sent. */
  queue(type: number, payload: Buffer, streamId = 0, flags = 0): void {
    const isUrgent = type === FRAME.settings || type === FRAME.ping;
    // The peer expects SETTINGS even from a session that closes immediately.
    const isEssential = type === FRAME.settings && flags !== FLAG.ack;
    (isUrgent ? this.#urgent : this.#regular).push(() => {
      if (this.#session.phase === 'open' || isEssential) this.#write({ type, flags, streamId, payload });
    });
  }

  queueSettings(payload: Buffer): void {
    this.#session.unacknowledgedSettings.push(decodeSettings(payload));
    this.queue(FRAME.settings, payload);
  }

  /** Allows the peer to send `increment` more bytes. Does nothing for 0. */
  queueWindowUpdate(increment: number, streamId = 0): void {
    if (increment > 0) this.queue(FRAME.windowUpdate, encodeWords(increment), streamId);
  }

  /** Records that the program has read `bytes` bytes from a stream. */
  consume(stream: Stream, bytes: number): void {
    if (stream.isLive && !stream.hasReceivedEnd) this.queueWindowUpdate(stream.receiveWindow.consume(bytes), stream.id);
  }

  queueReset(stream: Stream, code: number): void {
    if (!stream.isLive) return;
    stream.resetCode = code;
    // The peer doesn't know about an idle stream, so there is nothing to send.
    if (stream.phase === 'idle') return;
    this.#regular.push(() => {
      if (this.#session.phase !== 'open') return;
      this.#write({ type: FRAME.reset, flags: 0, streamId: stream.id, payload: encodeWords(code) });
      this.#session.closeStream(stream, code);
    });
  }

  queueGoaway(code: number, lastId: number, data: Buffer): void {
    const session = this.#session;
    if (session.phase !== 'open' || session.isOwn(lastId)) return;
    this.#regular.push(() => {
      this.#writeGoaway(code, lastId, data);
      session.refuseStreamsAfter(this.#lastGoawayId, false);
    });
  }

  /** Ends the session with a GOAWAY. Most queued frames are dropped. */
  terminate(code: number): void {
    const session = this.#session;
    if (session.phase !== 'open') return;
    session.phase = 'ending';
    this.#regular.push(() => {
      this.#writeGoaway(code, session.lastAcceptedId, NO_BYTES);
      session.phase = 'ended';
    });
  }

  #writeGoaway(code: number, lastId: number, data: Buffer): void {
    this.#lastGoawayId = Math.min(this.#lastGoawayId, lastId);
    const payload = Buffer.concat([encodeWords(this.#lastGoawayId, code), data]);
    this.#write({ type: FRAME.goaway, flags: 0, streamId: 0, payload });
    this.#session.hasSentGoaway = true;
  }

  // Header fields.

  queueRequest(stream: Stream, fields: readonly Field[], after: AfterFields): void {
    const session = this.#session;
    this.#opening.push(() => {
      session.addStream(stream, 'open');
      const frame = headersFrame(stream, fields, after);
      if (stream.resetCode !== undefined) return session.closeStream(stream, stream.resetCode);
      if (session.hasReceivedGoaway) session.events.onFrameNotSent(frame, ERROR.internal);
      else if (this.#writeFields(frame, fields)) return this.#afterFields(stream, after);
      session.closeStream(stream, ERROR.refusedStream);
    });
  }

  /** Queues a response or trailers. */
  queueFields(stream: Stream, fields: readonly Field[], after: AfterFields): void {
    const isPushed = stream.phase === 'reserved';
    (isPushed ? this.#opening : this.#regular).push(() => {
      if (!stream.isLive || stream.hasSentEnd || this.#session.phase !== 'open') return;
      stream.phase = 'open';
      if (this.#writeFields(headersFrame(stream, fields, after), fields)) this.#afterFields(stream, after);
    });
  }

  queuePromise(parent: Stream, promised: Stream, fields: readonly Field[]): void {
    const session = this.#session;
    session.addStream(promised, 'reserved');
    this.#regular.push(() => {
      const payload = Buffer.concat([encodeWords(promised.id), Buffer.from(encodeFields(fields), 'latin1')]);
      const frame = { type: FRAME.pushPromise, flags: 0, streamId: parent.id, payload };
      const isAllowed = parent.isLive && !parent.hasSentEnd && !session.hasReceivedGoaway && session.phase === 'open';
      if (!isAllowed || !this.#writeFields(frame, fields)) session.closeStream(promised, ERROR.internal);
    });
  }

  /** Writes a header block, using CONTINUATION frames if needed. Returns false if it exceeds the size limit. */
  #writeFields(frame: Frame, fields: readonly Field[]): boolean {
    // The upper bound that nghttp2 computes before compression.
    const bound = fields.reduce((sum, { name, value }) => sum + name.length + value.length + 12, 17);
    if (bound > this.#session.limits.maxSendHeaderBlockLength) {
      this.#session.events.onFrameNotSent(frame, ERROR.frameSize);
      return false;
    }
    const { payload, streamId } = frame;
    for (let start = 0; start === 0 || start < payload.length; start += MIN_FRAME_BYTES) {
      const end = start + MIN_FRAME_BYTES;
      const { type, flags } = start === 0 ? frame : { type: FRAME.continuation, flags: 0 };
      const last = end >= payload.length ? FLAG.endHeaders : 0;
      this.#write({ type, flags: flags | last, streamId, payload: payload.subarray(start, end) });
    }
    return true;
  }

  #afterFields(stream: Stream, after: AfterFields): void {
    if (after === 'body') this.startBody(stream);
    else if (after === 'end') this.#afterEnd(stream);
  }

  #afterEnd(stream: Stream): void {
    stream.hasSentEnd = true;
    this.#session.closeIfFinished(stream);
  }

  // Data.

  /** Starts sending the stream's writes as DATA frames, until the stream ends. */
  startBody(stream: Stream): void {
    this.#bodies.add(stream);
  }

  /** Returns the maximum payload size of the stream's next DATA frame. */
  #roomFor(stream: Stream): number {
    const { sendWindowBytes, remoteSettings } = this.#session;
    return Math.min(MIN_FRAME_BYTES, sendWindowBytes, remoteSettings[SETTING.initialWindowSize] + stream.sendCredit);
  }

  #findBody(): Stream | undefined {
    for (const stream of this.#bodies) {
      if (!stream.isLive) this.#bodies.delete(stream);
      else if ((stream.writes.length > 0 || !stream.isWritable) && this.#roomFor(stream) > 0) return stream;
    }
    return undefined;
  }

  #sendData(stream: Stream): void {
    const payload = stream.takeBytes(this.#roomFor(stream), this.#output.callbacks);
    stream.sendCredit -= payload.length;
    this.#session.sendWindowBytes -= payload.length;
    const isLast = stream.writes.length === 0 && !stream.isWritable;
    const isEnd = isLast && !stream.expectsTrailers;
    if (payload.length > 0 || isEnd)
      this.#write({ type: FRAME.data, flags: isEnd ? FLAG.endStream : 0, streamId: stream.id, payload });
    this.#bodies.delete(stream);
    if (!isLast) {
      this.#bodies.add(stream);
    } else if (isEnd) {
      this.#afterEnd(stream);
    } else {
      stream.expectsTrailers = false;
      this.#session.events.onTrailersDue(stream);
    }
  }
}

function headersFrame({ id }: Stream, fields: readonly Field[], after: AfterFields): Frame {
  const flags = after === 'end' ? FLAG.endStream : 0;
  return { type: FRAME.headers, flags, streamId: id, payload: Buffer.from(encodeFields(fields), 'latin1') };
}
