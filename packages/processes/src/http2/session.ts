/**
 * One end of an HTTP/2 connection (RFC 9113), in place of nghttp2. The real library cannot run here: Node.js lets it write
 * only when the real event loop turns. This file has the state that `frame-sender.ts` and `frame-receiver.ts` share.
 *
 * The model keeps the real frames, flow control, and nghttp2's order of frames and callbacks. It leaves out:
 *
 * - Compression and padding of the frames that it sends, so that traces stay readable.
 * - Priorities, which RFC 9113 deprecates. Streams with data take turns.
 * - Most limits against floods of frames.
 */
import type { Micros } from '@barksim/sim-core';
import { ERROR, MAX_INT31, type Field } from '@barksim/wire/http2';
import type { Frame } from './frames.ts';
import { ReceiveWindow } from './receive-window.ts';
import { DEFAULT_SETTINGS, INITIAL_WINDOW_BYTES, SETTING, type Settings } from './settings.ts';
import { Stream } from './stream.ts';

/** The options of `node:http2` that the model uses, with Node's defaults. */
export const DEFAULT_LIMITS = {
  maxHeaderListPairs: 128,
  maxOutstandingPings: 10,
  maxOutstandingSettings: 10,
  maxReservedRemoteStreams: 200,
  maxSendHeaderBlockLength: 65_536,
  maxSessionInvalidFrames: 1_000,
  /** In megabytes. Only unsent data counts. */
  maxSessionMemory: 10,
  maxSessionRejectedStreams: 100,
  maxSettings: 32,
  peerMaxConcurrentStreams: 100,
  streamResetBurst: 1_000,
  streamResetRate: 33,
  strictFieldWhitespaceValidation: true,
};

export type Limits = Readonly<typeof DEFAULT_LIMITS>;

/** The role of header fields. `other`: trailers. */
export type FieldsKind = 'request' | 'response' | 'pushed response' | 'other';

/** Why a session cannot continue. */
export type Failure = 'protocol' | 'flow control' | 'preface' | 'invalid frames';

/** Callbacks for the owner of a session. They may call the session. */
export interface SessionEvents {
  nowMicros(): Micros;
  onFields(stream: Stream, kind: FieldsKind, flags: number, fields: readonly Field[]): void;
  onData(stream: Stream, bytes: Buffer): void;
  onDataEnd(stream: Stream): void;
  /** The body is sent, and the stream waits for its trailers. */
  onTrailersDue(stream: Stream): void;
  onStreamClosed(stream: Stream, code: number, isResetByPeer: boolean): void;
  /** A valid frame of type SETTINGS, PING, GOAWAY, PRIORITY, ALTSVC or ORIGIN has arrived. */
  onControlFrame(frame: Frame): void;
  onFrameNotSent(frame: Frame, code: number): void;
  onFailure(failure: Failure): void;
}

export class Session {
  readonly isServer: boolean;
  readonly limits: Limits;
  readonly events: SessionEvents;
  /** Those that are neither idle nor closed. */
  readonly streams = new Map<number, Stream>();
  /** As far as the peer has acknowledged them. */
  readonly localSettings: Settings = { ...DEFAULT_SETTINGS };
  readonly unacknowledgedSettings: Partial<Settings>[] = [];
  readonly remoteSettings: Settings = { ...DEFAULT_SETTINGS };
  readonly receiveWindow = new ReceiveWindow(INITIAL_WINDOW_BYTES);
  sendWindowBytes = INITIAL_WINDOW_BYTES;
  nextStreamId: number;
  /** The last stream of the peer that this end has accepted. */
  lastAcceptedId = 0;
  hasSentGoaway = false;
  hasReceivedGoaway = false;
  /** `ending`: the last GOAWAY waits to be sent. */
  phase: 'open' | 'ending' | 'ended' = 'open';

  constructor(isServer: boolean, limits: Limits, events: SessionEvents) {
    this.isServer = isServer;
    this.limits = limits;
    this.events = events;
    this.nextStreamId = isServer ? 2 : 1;
    this.remoteSettings[SETTING.maxConcurrentStreams] = limits.peerMaxConcurrentStreams;
  }

  /** The local settings once the peer has acknowledged all of them. */
  get announcedSettings(): Settings {
    return Object.assign({}, this.localSettings, ...this.unacknowledgedSettings);
  }

  get expectsFrames(): boolean {
    return this.phase !== 'ended' && (this.streams.size > 0 || !(this.hasSentGoaway || this.hasReceivedGoaway));
  }

  /** Whether this end starts the stream with this id. */
  isOwn(streamId: number): boolean {
    return streamId > 0 && streamId % 2 === (this.isServer ? 0 : 1);
  }

  /** Counts the streams that this end has started, or those of the peer. */
  countStreams(phase: Stream['phase'], areOwn: boolean): number {
    let count = 0;
    for (const stream of this.streams.values())
      if (stream.phase === phase && this.isOwn(stream.id) === areOwn) count += 1;
    return count;
  }

  /** Returns an idle stream, or undefined if all ids are used. */
  createStream(): Stream | undefined {
    if (this.nextStreamId > MAX_INT31) return undefined;
    this.nextStreamId += 2;
    return new Stream(this.nextStreamId - 2, 'idle', this.localSettings);
  }

  addStream(stream: Stream, phase: 'reserved' | 'open'): void {
    stream.phase = phase;
    stream.receiveWindow.size = this.localSettings[SETTING.initialWindowSize];
    // A pushed stream has one direction.
    if (phase === 'reserved') stream[this.isServer ? 'hasReceivedEnd' : 'hasSentEnd'] = true;
    this.streams.set(stream.id, stream);
  }

  closeStream(stream: Stream, code: number, isResetByPeer = false): void {
    if (stream.phase === 'closed') return;
    stream.phase = 'closed';
    // As in nghttp2, the stream counts until the callback returns.
    this.events.onStreamClosed(stream, code, isResetByPeer);
    this.streams.delete(stream.id);
  }

  closeIfFinished(stream: Stream): void {
    if (stream.hasSentEnd && stream.hasReceivedEnd) this.closeStream(stream, ERROR.none);
  }

  /** Closes the streams that a GOAWAY excludes. */
  refuseStreamsAfter(lastId: number, areOwn: boolean): void {
    for (const stream of this.streams.values())
      if (stream.id > lastId && this.isOwn(stream.id) === areOwn) this.closeStream(stream, ERROR.refusedStream);
  }
}
