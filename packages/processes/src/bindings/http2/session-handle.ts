/** The handle for an HTTP/2 session. Replaces the native `Http2Session`. */
import process from 'node:process';
import type { Readable } from 'node:stream';
import type { Micros } from '@barksim/sim-core';
import { FRAME, MAX_INT31 } from '@barksim/wire/http2';
import type { Guest } from '../../guest/guest.ts';
import { copyOf, encodeText, encodeWords, NO_BYTES } from '../../http2/frames.ts';
import { valueOf } from '../../http2/incoming-message.ts';
import { DEFAULT_LIMITS, Session, type Limits } from '../../http2/session.ts';
import { DEFAULT_SETTINGS, SETTING } from '../../http2/settings.ts';
import type { Stream } from '../../http2/stream.ts';
import { DuplexHandle } from '../handles/duplex-handle.ts';
import type { StreamHandle } from '../handles/stream-handle.ts';
import { internalBinding, internalModule } from '../internal-modules.ts';
import { Http2StreamHandle, NO_STREAM_ID, unpackFields, type PackedFields } from './http2-stream-handle.ts';
import { NodeCallbacks } from './node-callbacks.ts';
import { SessionDriver } from './session-driver.ts';

export type SessionOptions = Partial<Limits> & { readonly remoteCustomSettings?: readonly number[] };

type OnAcknowledged = (isAcknowledged: boolean, durationMillis: number, payload?: Buffer) => void;

/** A PING or SETTINGS frame that hasn't been acknowledged yet. */
interface Outstanding {
  readonly sentMicros: Micros;
  readonly callback: OnAcknowledged;
}

export class SessionHandle {
  // Node's `http2` sets these fields.
  readonly fields = new Uint8Array(internalBinding('http2').kSessionUint8FieldCount);
  ondone: (() => void) | null = null;
  ongracefulclosecomplete: (() => void) | null = null;
  chunksSentSinceLastWrite = 0;

  readonly driver: SessionDriver;
  readonly streamHandles = new Map<Stream, Http2StreamHandle>();
  readonly #remoteCustomSettings: readonly number[];
  readonly #pings: Outstanding[] = [];
  readonly #settings: Outstanding[] = [];
  #isClosing = false;

  constructor(guest: Guest, isServer: boolean, options: SessionOptions, callbacks: readonly Function[]) {
    const limits = Object.entries(DEFAULT_LIMITS).map(([name, byDefault]) => {
      const given = options[name as keyof Limits];
      return [name, typeof given === typeof byDefault ? given : byDefault];
    });
    const session = new Session(isServer, Object.fromEntries(limits), new NodeCallbacks(this, callbacks));
    this.driver = new SessionDriver(guest, session, () => this.closeIfDone());
    this.#remoteCustomSettings = options.remoteCustomSettings ?? [];
  }

  consume(socket: StreamHandle): void {
    this.driver.attach(socket, !(socket instanceof DuplexHandle));
    // Frames that arrived along with the TLS handshake will be in the socket's buffer by the next tick.
    process.nextTick(() => {
      const owner: Readable = Reflect.get(socket, internalModule('internal/async_hooks').symbols.owner_symbol);
      while (owner.readableLength > 0) this.receive(owner.read());
    });
  }

  /** Processes bytes that the socket read before the session started. */
  receive(bytes: Buffer): void {
    this.driver.receive(bytes);
  }

  request(packed: PackedFields, options: number): Http2StreamHandle | number {
    const { driver } = this;
    const stream = driver.session.createStream();
    if (stream === undefined) return NO_STREAM_ID;
    const fields = unpackFields(packed);
    const [method, scheme, authority, path] = [':method', ':scheme', ':authority', ':path'].map((name) =>
      valueOf(fields, name),
    );
    stream.message.method = method;
    driver.guest.print(`sends ${method} ${scheme ?? 'http'}://${authority ?? ''}${path ?? ''}`, true);
    if (path !== undefined) driver.guest.listener.onClientRequest?.(String(method), authority ?? '', path);
    const handle = new Http2StreamHandle(driver, stream, this.streamHandles);
    driver.sender.queueRequest(stream, fields, handle.applyOptions(options));
    driver.scheduleFlush();
    return handle;
  }

  /** Sends the settings that Node.js has just stored in its binding. */
  settings(callback: OnAcknowledged): boolean {
    const limit = Math.max(1, this.driver.session.limits.maxOutstandingSettings);
    if (!this.#addOutstanding(this.#settings, limit, callback)) return false;
    this.driver.sender.queueSettings(internalBinding('http2').packSettings() ?? NO_BYTES);
    this.driver.scheduleFlush();
    return true;
  }

  ping(payload: ArrayBufferView | undefined, callback: OnAcknowledged): boolean {
    const { session, guest } = this.driver;
    if (!this.#addOutstanding(this.#pings, session.limits.maxOutstandingPings, callback)) return false;
    this.#send(FRAME.ping, payload ? copyOf(payload) : encodeWords(0, guest.clock.eventMicros));
    return true;
  }

  #addOutstanding(list: Outstanding[], limit: number, callback: OnAcknowledged): boolean {
    const hasRoom = list.length < limit;
    if (hasRoom) list.push({ sentMicros: this.driver.guest.clock.eventMicros, callback });
    else callback(false, 0);
    return hasRoom;
  }

  /** Handles the ACK for the oldest pending PING or SETTINGS frame. Returns false if there is none. */
  acknowledge(type: number, payload: Buffer): boolean {
    const oldest = (type === FRAME.ping ? this.#pings : this.#settings).shift();
    if (oldest === undefined) return false;
    const durationMillis = (this.driver.guest.clock.eventMicros - oldest.sentMicros) / 1_000;
    this.driver.call(() => oldest.callback(true, durationMillis, payload));
    return true;
  }

  #send(type: number, payload: Buffer, streamId = 0): void {
    this.driver.sender.queue(type, payload, streamId);
    this.driver.scheduleFlush();
  }

  altsvc(streamId: number, origin: string, value: string): void {
    this.#send(FRAME.altsvc, Buffer.concat([encodeText(origin), Buffer.from(value, 'latin1')]), streamId);
  }

  /** Sends an ORIGIN frame. Each entry in `origins` is NUL-terminated. */
  origin(origins: string): void {
    this.#send(FRAME.origin, Buffer.concat(origins.split('\0').slice(0, -1).map(encodeText)));
  }

  setNextStreamID(id: number): void {
    const { session } = this.driver;
    if (session.isOwn(id) && id >= session.nextStreamId && id <= MAX_INT31) session.nextStreamId = id;
  }

  setLocalWindowSize(bytes: number): number {
    this.driver.sender.queueWindowUpdate(this.driver.session.receiveWindow.resize(bytes));
    this.driver.scheduleFlush();
    return 0;
  }

  updateChunksSent(): number {
    this.chunksSentSinceLastWrite = this.driver.writeCount;
    return this.chunksSentSinceLastWrite;
  }

  // Closing.

  goaway(code: number, lastId: number, data: ArrayBufferView = NO_BYTES): void {
    const { sender, session } = this.driver;
    sender.queueGoaway(code, (lastId | 0) > 0 ? lastId | 0 : session.lastAcceptedId, copyOf(data));
    this.driver.scheduleFlush();
  }

  setGracefulClose(): void {
    this.#isClosing = true;
  }

  hasPendingData(): boolean {
    return this.driver.session.expectsFrames || this.driver.sender.hasOutput;
  }

  /** Continues closing the session once all frames have been written to the socket. */
  closeIfDone(): void {
    const { driver } = this;
    if (driver.isFlushing) return;
    if (driver.isDestroyed) driver.call(() => this.ondone?.());
    else if (this.#isClosing && !this.hasPendingData()) driver.call(() => this.ongracefulclosecomplete?.());
  }

  destroy(code: number | undefined, isSocketClosed: boolean): void {
    const { driver } = this;
    driver.destroy(code ?? 0, isSocketClosed);
    if (isSocketClosed || !driver.isFlushing) this.ondone?.();
    for (const { callback } of this.#pings.splice(0)) driver.callLater(() => callback(false, 0));
  }

  // The methods below implement the session's getters.

  describeSettings(isRemote: boolean): object {
    const { remoteSettings, localSettings, announcedSettings } = this.driver.session;
    const settings = isRemote ? remoteSettings : localSettings;
    const custom = Object.entries(isRemote ? remoteSettings : announcedSettings).filter(
      ([id]) => !(id in DEFAULT_SETTINGS) && (!isRemote || this.#remoteCustomSettings.includes(Number(id))),
    );
    return {
      headerTableSize: settings[SETTING.headerTableSize],
      enablePush: settings[SETTING.enablePush] === 1,
      initialWindowSize: settings[SETTING.initialWindowSize],
      maxFrameSize: settings[SETTING.maxFrameSize],
      maxConcurrentStreams: settings[SETTING.maxConcurrentStreams],
      maxHeaderListSize: settings[SETTING.maxHeaderListSize],
      maxHeaderSize: settings[SETTING.maxHeaderListSize],
      enableConnectProtocol: settings[SETTING.enableConnectProtocol] === 1,
      ...(custom.length > 0 && { customSettings: Object.fromEntries(custom) }),
    };
  }

  describeState(): object {
    const { receiveWindow, nextStreamId, lastAcceptedId, sendWindowBytes } = this.driver.session;
    return {
      effectiveLocalWindowSize: receiveWindow.size,
      effectiveRecvDataLength: receiveWindow.usedBytes,
      nextStreamID: nextStreamId,
      localWindowSize: receiveWindow.freeBytes,
      lastProcStreamID: lastAcceptedId,
      remoteWindowSize: sendWindowBytes,
      outboundQueueSize: this.driver.sender.queueLength,
      deflateDynamicTableSize: 0,
      inflateDynamicTableSize: 0,
    };
  }
}
