/** The receiving half of an HTTP/2 session. Validates each frame, updates the state and calls `SessionEvents`. */
import { SECOND, type Micros } from '@barksim/sim-core';
import {
  ERROR,
  FieldDecoder,
  fieldsStartOf,
  FLAG,
  FRAME,
  FrameReader,
  MAX_INT31,
  PRIORITY_BYTES,
  ProtocolViolation,
  sizeOf,
  unpad,
  type Field,
} from '@barksim/wire/http2';
import type { FrameSender } from './frame-sender.ts';
import { NO_BYTES, type Frame } from './frames.ts';
import { dropInvalidFields, isValidRequest, valueOf } from './incoming-message.ts';
import type { Failure, FieldsKind, Session } from './session.ts';
import { checkSettings, decodeSettings, DEFAULT_SETTINGS, SETTING } from './settings.ts';
import { Stream } from './stream.ts';

/** Constraints per frame type, where there are any: whether the frame belongs to a stream, and its payload length. */
const SHAPES: Readonly<Record<number, { readonly hasStream?: boolean; readonly bytes?: number }>> = {
  [FRAME.data]: { hasStream: true },
  [FRAME.headers]: { hasStream: true },
  [FRAME.priority]: { hasStream: true, bytes: PRIORITY_BYTES },
  [FRAME.reset]: { hasStream: true, bytes: 4 },
  [FRAME.settings]: { hasStream: false },
  [FRAME.pushPromise]: { hasStream: true },
  [FRAME.ping]: { hasStream: false, bytes: 8 },
  [FRAME.goaway]: { hasStream: false },
  [FRAME.windowUpdate]: { bytes: 4 },
};

function check(isValid: boolean, violation: string, code?: number): asserts isValid {
  if (!isValid) throw new ProtocolViolation(violation, code);
}

export class FrameReceiver {
  readonly #session: Session;
  readonly #sender: FrameSender;
  readonly #reader: FrameReader;
  readonly #decoder = new FieldDecoder();
  /** The HEADERS or PUSH_PROMISE frame (without padding) that is still waiting for CONTINUATION frames. */
  #unfinished: Frame | undefined = undefined;
  #hasSettings = false;
  #lastPeerStreamId = 0;
  #invalidFrames = 0;
  #rejectedStreams = 0;
  /** A leaky bucket that limits how fast the peer can reset streams. */
  #recentResets = { count: 0, atMicros: 0 as Micros };

  constructor(session: Session, sender: FrameSender) {
    this.#session = session;
    this.#sender = sender;
    this.#reader = new FrameReader(session.isServer, () => session.localSettings[SETTING.maxFrameSize]);
  }

  receive(bytes: Buffer): void {
    const session = this.#session;
    if (session.phase !== 'open') return;
    if (!this.#reader.add(bytes.toString('latin1'))) return this.#fail('preface', ERROR.protocol);
    try {
      while (session.phase === 'open') {
        const frame = this.#reader.next();
        if (frame === undefined) return;
        this.#onFrame({ ...frame, payload: Buffer.from(frame.payload, 'latin1') });
      }
    } catch (error) {
      if (!(error instanceof ProtocolViolation)) throw error;
      this.#fail(error.code === ERROR.flowControl ? 'flow control' : 'protocol', error.code);
    }
  }

  #fail(failure: Failure, code: number): void {
    this.#session.events.onFailure(failure);
    this.#sender.terminate(code);
  }

  #onFrame(frame: Frame): void {
    const { type, streamId, payload } = frame;
    const { hasStream = streamId > 0, bytes = payload.length } = SHAPES[type] ?? {};
    check(hasStream === streamId > 0, 'the frame has the wrong stream id');
    check(bytes === payload.length, 'the frame has the wrong length', ERROR.frameSize);
    check((type === FRAME.continuation) === (this.#unfinished !== undefined), 'a header block is interrupted');
    switch (type) {
      case FRAME.data:
        return this.#onData(frame);
      case FRAME.headers:
      case FRAME.pushPromise:
      case FRAME.continuation:
        return this.#onFragment(frame);
      case FRAME.reset:
        return this.#onReset(frame);
      case FRAME.settings:
        return this.#onSettings(frame);
      case FRAME.ping:
        if (frame.flags !== FLAG.ack) this.#sender.queue(FRAME.ping, payload, 0, FLAG.ack);
        return this.#session.events.onControlFrame(frame);
      case FRAME.goaway:
        return this.#onGoaway(frame);
      case FRAME.windowUpdate:
        return this.#onWindowUpdate(frame);
      case FRAME.priority:
      case FRAME.altsvc:
      case FRAME.origin:
        // Only servers handle PRIORITY, and only clients handle ALTSVC and ORIGIN.
        if (this.#session.isServer === (type === FRAME.priority)) this.#session.events.onControlFrame(frame);
    }
  }

  /** Looks up a stream. Returns undefined if it is closed, and throws if it was never opened. */
  #findStream(id: number): Stream | undefined {
    const session = this.#session;
    check(session.isOwn(id) ? id < session.nextStreamId : id <= this.#lastPeerStreamId, 'the stream is idle');
    return session.streams.get(id);
  }

  #countInvalidFrame(): void {
    this.#invalidFrames += 1;
    if (this.#invalidFrames > this.#session.limits.maxSessionInvalidFrames + 1)
      this.#fail('invalid frames', ERROR.internal);
  }

  #resetInvalid(stream: Stream, code: number = ERROR.protocol): void {
    this.#sender.queueReset(stream, code);
    this.#countInvalidFrame();
  }

  #afterEnd(stream: Stream): void {
    stream.hasReceivedEnd = true;
    this.#session.closeIfFinished(stream);
  }

  #onData(frame: Frame): void {
    const { receiveWindow, events } = this.#session;
    const { length } = frame.payload;
    const stream = this.#findStream(frame.streamId);
    const data = unpad(frame);
    check(receiveWindow.receive(length), 'the data exceeds the window', ERROR.flowControl);
    // Backpressure is per stream, so the connection's window is replenished right away.
    this.#sender.queueWindowUpdate(receiveWindow.consume(length));
    if (stream?.isLive !== true) return;
    check(!stream.hasReceivedEnd, 'the stream has ended', ERROR.streamClosed);
    if (!stream.receiveWindow.receive(length)) return this.#sender.queueReset(stream, ERROR.flowControl);
    if (!stream.message.addData(data.length)) return this.#sender.queueReset(stream, ERROR.protocol);
    this.#sender.consume(stream, length - data.length);
    if (data.length > 0) events.onData(stream, data);
    if ((frame.flags & FLAG.endStream) === 0) return length === 0 ? this.#countInvalidFrame() : undefined;
    if (!stream.message.mayEnd) return this.#sender.queueReset(stream, ERROR.protocol);
    events.onDataEnd(stream);
    this.#afterEnd(stream);
  }

  // Header fields.

  #onFragment(fragment: Frame): void {
    const { type, flags, streamId, payload } = this.#unfinished ?? { ...fragment, payload: NO_BYTES };
    check(streamId === fragment.streamId, 'a header block is interrupted');
    const block = Buffer.concat([payload, unpad(fragment)]);
    const frame = { type, flags: flags | (fragment.flags & FLAG.endHeaders), streamId, payload: block };
    this.#unfinished = (frame.flags & FLAG.endHeaders) === 0 ? frame : undefined;
    if (this.#unfinished !== undefined) return;
    const start = fieldsStartOf(frame);
    check(block.length >= start, 'the frame is too short', ERROR.frameSize);
    const { limits, isServer } = this.#session;
    const decoded = [...this.#decoder.decode(block.toString('latin1', start))];
    const fields = dropInvalidFields(decoded, !limits.strictFieldWhitespaceValidation);
    if (type === FRAME.pushPromise) this.#onPromise(frame, fields);
    else if (isServer && streamId > this.#lastPeerStreamId) this.#onRequest(frame, fields);
    else this.#onLaterFields(frame, fields);
  }

  /** Creates a stream initiated by the peer. Returns undefined once this end has sent GOAWAY. */
  #startPeerStream(id: number): Stream | undefined {
    check(!this.#session.isOwn(id) && id > this.#lastPeerStreamId, 'the new stream has an invalid id');
    this.#lastPeerStreamId = id;
    return this.#session.hasSentGoaway ? undefined : new Stream(id, 'open', this.#session.localSettings);
  }

  #onRequest(frame: Frame, fields: readonly Field[]): void {
    const session = this.#session;
    const stream = this.#startPeerStream(frame.streamId);
    if (stream === undefined) return;
    const { localSettings, announcedSettings } = session;
    const count = session.countStreams('open', false);
    check(count < localSettings[SETTING.maxConcurrentStreams], 'too many streams are open');
    if (count >= announcedSettings[SETTING.maxConcurrentStreams])
      return this.#resetInvalid(stream, ERROR.refusedStream);
    session.addStream(stream, 'open');
    session.lastAcceptedId = stream.id;
    if (!this.#hasMemory()) return this.#reject(stream);
    this.#rejectedStreams = 0;
    if (!stream.message.addRequest(fields, announcedSettings[SETTING.enableConnectProtocol] === 1))
      return this.#resetInvalid(stream);
    this.#passOnFields(stream, 'request', frame.flags, fields);
  }

  #hasMemory(): boolean {
    const { streams, limits } = this.#session;
    let bytes = 0;
    for (const stream of streams.values()) bytes += stream.unsentBytes;
    return bytes <= limits.maxSessionMemory * 1_000_000;
  }

  #reject(stream: Stream): void {
    this.#rejectedStreams += 1;
    const isTolerated = this.#rejectedStreams <= this.#session.limits.maxSessionRejectedStreams + 1;
    check(isTolerated, 'too many streams were rejected', ERROR.enhanceYourCalm);
    this.#sender.queueReset(stream, ERROR.enhanceYourCalm);
  }

  #onPromise({ streamId, flags, payload }: Frame, fields: readonly Field[]): void {
    const session = this.#session;
    check(!session.isServer && session.localSettings[SETTING.enablePush] === 1, 'push is disabled');
    const parent = this.#findStream(streamId);
    const stream = this.#startPeerStream(payload.readUInt32BE(0) & MAX_INT31);
    if (stream === undefined) return;
    const hasRoom = session.countStreams('reserved', false) < session.limits.maxReservedRemoteStreams;
    if (parent?.isLive !== true || !hasRoom || session.announcedSettings[SETTING.enablePush] === 0)
      return this.#sender.queueReset(stream, ERROR.cancel);
    session.addStream(stream, 'reserved');
    session.lastAcceptedId = stream.id;
    stream.message.method = valueOf(fields, ':method');
    if (isValidRequest(fields, false)) this.#passOnFields(stream, 'request', flags & ~FLAG.endStream, fields);
    else this.#resetInvalid(stream);
  }

  #onLaterFields({ streamId, flags }: Frame, fields: readonly Field[]): void {
    const stream = this.#findStream(streamId);
    if (stream?.isLive !== true) return;
    check(!stream.hasReceivedEnd, 'the stream has ended', ERROR.streamClosed);
    let kind: FieldsKind = stream.message.hasStarted ? 'other' : 'response';
    if (stream.phase === 'reserved') kind = 'pushed response';
    stream.phase = 'open';
    if (stream.message.addFields(fields, (flags & FLAG.endStream) !== 0))
      this.#passOnFields(stream, kind, flags, fields);
    else this.#resetInvalid(stream);
  }

  #passOnFields(stream: Stream, kind: FieldsKind, flags: number, fields: readonly Field[]): void {
    const { limits, isServer, events } = this.#session;
    // Always leave room for the pseudo-headers.
    const maxPairs = Math.max(limits.maxHeaderListPairs, isServer ? 4 : 1);
    if (fields.length > maxPairs || sizeOf(fields) > stream.maxFieldBytes)
      return this.#sender.queueReset(stream, ERROR.enhanceYourCalm);
    const isEnd = (flags & FLAG.endStream) !== 0;
    if (isEnd && !stream.message.mayEnd) return this.#resetInvalid(stream);
    events.onFields(stream, kind, flags, fields);
    if (isEnd) this.#afterEnd(stream);
  }

  // Other frames.

  #onReset({ streamId, payload }: Frame): void {
    const session = this.#session;
    const stream = this.#findStream(streamId);
    if (stream !== undefined) session.closeStream(stream, payload.readUInt32BE(0), true);
    if (!session.isServer || session.hasSentGoaway) return;
    const { streamResetRate, streamResetBurst } = session.limits;
    const atMicros = session.events.nowMicros();
    const forgiven = (streamResetRate * (atMicros - this.#recentResets.atMicros)) / SECOND;
    this.#recentResets = { count: Math.max(0, this.#recentResets.count - forgiven) + 1, atMicros };
    if (this.#recentResets.count > streamResetBurst)
      this.#sender.queueGoaway(ERROR.internal, this.#lastPeerStreamId, NO_BYTES);
  }

  #onSettings(frame: Frame): void {
    const { localSettings, remoteSettings, unacknowledgedSettings, streams, limits, events } = this.#session;
    if (frame.flags === FLAG.ack) {
      check(unacknowledgedSettings.length > 0, 'unexpected SETTINGS acknowledgement');
      Object.assign(localSettings, unacknowledgedSettings.shift());
      for (const stream of streams.values()) {
        stream.receiveWindow.size = localSettings[SETTING.initialWindowSize];
        this.#sender.consume(stream, 0);
      }
    } else {
      // The peer's first SETTINGS frame replaces the values that were assumed until now.
      Object.assign(remoteSettings, !this.#hasSettings && DEFAULT_SETTINGS);
      this.#hasSettings = true;
      const allowedProtocols = remoteSettings[SETTING.enableConnectProtocol];
      checkSettings(Object.assign(remoteSettings, decodeSettings(frame.payload, limits.maxSettings)));
      check(remoteSettings[SETTING.enableConnectProtocol] >= allowedProtocols, 'extended CONNECT was disabled');
      this.#sender.queue(FRAME.settings, NO_BYTES, 0, FLAG.ack);
    }
    events.onControlFrame(frame);
  }

  #onGoaway(frame: Frame): void {
    const session = this.#session;
    check(frame.payload.length >= 8, 'the frame is too short', ERROR.frameSize);
    const lastId = frame.payload.readUInt32BE(0) & MAX_INT31;
    check(lastId === 0 || session.isOwn(lastId), 'GOAWAY refers to a stream that its sender opened');
    session.hasReceivedGoaway = true;
    session.events.onControlFrame(frame);
    session.refuseStreamsAfter(lastId, true);
  }

  #onWindowUpdate({ streamId, payload }: Frame): void {
    const session = this.#session;
    const increment = payload.readUInt32BE(0) & MAX_INT31;
    check(increment > 0, 'the increment is 0');
    if (streamId === 0) {
      session.sendWindowBytes += increment;
      return check(session.sendWindowBytes <= MAX_INT31, 'the window is too large', ERROR.flowControl);
    }
    const stream = this.#findStream(streamId);
    if (stream === undefined) return;
    stream.sendCredit += increment;
    if (session.remoteSettings[SETTING.initialWindowSize] + stream.sendCredit > MAX_INT31)
      this.#resetInvalid(stream, ERROR.flowControl);
  }
}
