/**
 * One end of an HTTP/2 connection (RFC 9113). This replaces nghttp2, which can't run here because Node.js only lets it
 * write on a turn of the real event loop. This file holds the state shared by `frame-sender.ts` and
 * `frame-receiver.ts`.
 *
 * The model uses real frames and flow control, and orders frames and callbacks as nghttp2 does. It leaves out:
 *
 * - Compression and padding of outgoing frames, so that traces stay readable.
 * - Priorities, which RFC 9113 deprecates. Streams with data take turns.
 * - Most protections against frame floods.
 */
import type { Micros } from '@barksim/sim-core';
import { ERROR, MAX_INT31, type Field } from '@barksim/wire/http2';
import type { Frame } from './frames.ts';
import { ReceiveWindow } from './receive-window.ts';
import { DEFAULT_SETTINGS, INITIAL_WINDOW_BYTES, SETTING, type Settings } from './settings.ts';
import { Stream } from './stream.ts';

/** The `node:http2` session options that are simulated, with Node's defaults. */
export const DEFAULT_LIMITS = {
  maxHeaderListPairs: 128,
  maxOutstandingPings: 10,
  maxOutstandingSettings: 10,
  maxReservedRemoteStreams: 200,
  maxSendHeaderBlockLength: 65_536,
  maxSessionInvalidFrames: 1_000,
  /** The memory limit in megabytes. Only unsent data counts toward it. */
  maxSessionMemory: 10,
  maxSessionRejectedStreams: 100,
  maxSettings: 32,
  peerMaxConcurrentStreams: 100,
  streamResetBurst: 1_000,
  streamResetRate: 33,
  strictFieldWhitespaceValidation: true,
};

export type Limits = Readonly<typeof DEFAULT_LIMITS>;

/** The role of a header block within its stream. `other` means trailers. */
export type FieldsKind = 'request' | 'response' | 'pushed response' | 'other';

export type Failure = 'protocol' | 'flow control' | 'preface' | 'invalid frames';

/** Callbacks through which an HTTP/2 session notifies Node's `http2`. They can safely call back into the session. */
export interface SessionEvents {
  nowMicros(): Micros;
  onFields(stream: Stream, kind: FieldsKind, flags: number, fields: readonly Field[]): void;
  onData(stream: Stream, bytes: Buffer): void;
  onDataEnd(stream: Stream): void;
  /** The body has been sent, and the stream is waiting for its trailers. */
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
  /** The streams that are neither idle nor closed. */
  readonly streams = new Map<number, Stream>();
  /** The local settings that the peer has acknowledged so far. */
  readonly localSettings: Settings = { ...DEFAULT_SETTINGS };
  readonly unacknowledgedSettings: Partial<Settings>[] = [];
  readonly remoteSettings: Settings = { ...DEFAULT_SETTINGS };
  readonly receiveWindow = new ReceiveWindow(INITIAL_WINDOW_BYTES);
  sendWindowBytes = INITIAL_WINDOW_BYTES;
  nextStreamId: number;
  /** The id of the last peer-initiated stream that this end accepted. */
  lastAcceptedId = 0;
  hasSentGoaway = false;
  hasReceivedGoaway = false;
  /** `ending` means that the final GOAWAY is queued but not yet sent. */
  phase: 'open' | 'ending' | 'ended' = 'open';

  constructor(isServer: boolean, limits: Limits, events: SessionEvents) {
    this.isServer = isServer;
    this.limits = limits;
    this.events = events;
    this.nextStreamId = isServer ? 2 : 1;
    this.remoteSettings[SETTING.maxConcurrentStreams] = limits.peerMaxConcurrentStreams;
  }

  /** The local settings, including those that the peer hasn't acknowledged yet. */
  get announcedSettings(): Settings {
    return Object.assign({}, this.localSettings, ...this.unacknowledgedSettings);
  }

  get expectsFrames(): boolean {
    return this.phase !== 'ended' && (this.streams.size > 0 || !(this.hasSentGoaway || this.hasReceivedGoaway));
  }

  /** Whether the id belongs to a locally initiated stream. */
  isOwn(streamId: number): boolean {
    return streamId > 0 && streamId % 2 === (this.isServer ? 0 : 1);
  }

  /** Counts the streams in `phase` that were initiated locally (`areOwn`) or by the peer. */
  countStreams(phase: Stream['phase'], areOwn: boolean): number {
    let count = 0;
    for (const stream of this.streams.values())
      if (stream.phase === phase && this.isOwn(stream.id) === areOwn) count += 1;
    return count;
  }

  /** Creates an idle stream. Returns undefined if the stream ids are exhausted. */
  createStream(): Stream | undefined {
    if (this.nextStreamId > MAX_INT31) return undefined;
    this.nextStreamId += 2;
    return new Stream(this.nextStreamId - 2, 'idle', this.localSettings);
  }

  addStream(stream: Stream, phase: 'reserved' | 'open'): void {
    stream.phase = phase;
    stream.receiveWindow.size = this.localSettings[SETTING.initialWindowSize];
    // A pushed stream is unidirectional.
    if (phase === 'reserved') stream[this.isServer ? 'hasReceivedEnd' : 'hasSentEnd'] = true;
    this.streams.set(stream.id, stream);
  }

  closeStream(stream: Stream, code: number, isResetByPeer = false): void {
    if (stream.phase === 'closed') return;
    stream.phase = 'closed';
    // As in nghttp2, the stream stays registered until the callback returns.
    this.events.onStreamClosed(stream, code, isResetByPeer);
    this.streams.delete(stream.id);
  }

  closeIfFinished(stream: Stream): void {
    if (stream.hasSentEnd && stream.hasReceivedEnd) this.closeStream(stream, ERROR.none);
  }

  /** Closes the streams above a GOAWAY frame's last stream id with REFUSED_STREAM. */
  refuseStreamsAfter(lastId: number, areOwn: boolean): void {
    for (const stream of this.streams.values())
      if (stream.id > lastId && this.isOwn(stream.id) === areOwn) this.closeStream(stream, ERROR.refusedStream);
  }
}
