/** Forwards session events to the callbacks that Node's `http2` registers with its binding. */
import type { Micros } from '@barksim/sim-core';
import { FLAG, FRAME, MAX_INT31, type Field } from '@barksim/wire/http2';
import { errnoOf } from '../../errors/system-error.ts';
import { copyOf, type Frame } from '../../http2/frames.ts';
import type { Failure, FieldsKind, SessionEvents } from '../../http2/session.ts';
import type { Stream } from '../../http2/stream.ts';
import { internalBinding } from '../internal-modules.ts';
import { Http2StreamHandle } from './http2-stream-handle.ts';
import type { SessionHandle } from './session-handle.ts';

/** Assumes that `setCallbackFunctions` receives the callbacks in this order. */
const CALLBACKS = [
  'error',
  'priority',
  'settings',
  'ping',
  'headers',
  'frameError',
  'goaway',
  'altsvc',
  'origin',
  'trailers',
  'streamClose',
] as const;

/** The values of `NGHTTP2_HCAT_…`. */
const CATEGORIES: Readonly<Record<FieldsKind, number>> = { request: 0, response: 1, 'pushed response': 2, other: 3 };

/** The nghttp2 error number for each failure, plus the Node.js error code if there is a specific one. */
const ERRORS: Readonly<Record<Failure, readonly [number, string?]>> = {
  protocol: [-505],
  'flow control': [-524],
  preface: [-903],
  'invalid frames': [-902, 'ERR_HTTP2_TOO_MANY_INVALID_FRAMES'],
};

export class NodeCallbacks implements SessionEvents {
  readonly #handle: SessionHandle;
  readonly #functions: readonly Function[];
  /** Provides the indexes into a session's `fields`, where Node.js records which events have listeners. */
  readonly #binding = internalBinding('http2');

  constructor(handle: SessionHandle, functions: readonly Function[]) {
    this.#handle = handle;
    this.#functions = functions;
  }

  #call(name: (typeof CALLBACKS)[number], args: readonly unknown[], self: object = this.#handle): unknown {
    let result: unknown;
    const scope = self instanceof Http2StreamHandle ? self.scope : undefined;
    this.#handle.driver.call(() => (result = this.#functions[CALLBACKS.indexOf(name)]!.apply(self, args)), scope);
    return result;
  }

  #hasBit(bit: number): boolean {
    return (this.#handle.fields[this.#binding.kBitfield]! & (1 << bit)) !== 0;
  }

  nowMicros(): Micros {
    return this.#handle.driver.guest.clock.eventMicros;
  }

  onFields(stream: Stream, kind: FieldsKind, flags: number, fields: readonly Field[]): void {
    const { driver, streamHandles } = this.#handle;
    const handle =
      kind === 'request' ? new Http2StreamHandle(driver, stream, streamHandles) : streamHandles.get(stream);
    if (handle === undefined) return;
    if (kind === 'request' && driver.session.isServer) handle.noteRequest(fields);
    if ((flags & FLAG.endStream) !== 0) handle.noteRequestEnd();
    const namesAndValues = fields.flatMap(({ name, value }) => [name, value]);
    const sensitiveNames = fields.filter(({ isSensitive }) => isSensitive).map(({ name }) => name);
    this.#call('headers', [handle, stream.id, CATEGORIES[kind], flags, namesAndValues, sensitiveNames]);
  }

  onData(stream: Stream, bytes: Buffer): void {
    this.#handle.streamHandles.get(stream)?.receive(bytes);
  }

  onDataEnd(stream: Stream): void {
    const handle = this.#handle.streamHandles.get(stream);
    handle?.noteRequestEnd();
    this.#handle.driver.call(() => handle?.callOnRead(errnoOf('EOF')), handle?.scope);
  }

  onTrailersDue(stream: Stream): void {
    const handle = this.#handle.streamHandles.get(stream);
    if (handle !== undefined) this.#call('trailers', [], handle);
  }

  onStreamClosed(stream: Stream, code: number, isResetByPeer: boolean): void {
    const handle = this.#handle.streamHandles.get(stream);
    if (handle === undefined) return;
    // False means that no JavaScript object owns the handle.
    if (this.#call('streamClose', [code, isResetByPeer], handle) === false) handle.destroy();
  }

  onControlFrame({ type, flags, streamId, payload }: Frame): void {
    const { kBitfield, kSessionRemoteSettingsIsUpToDate, kSessionPriorityListenerCount } = this.#binding;
    const { fields } = this.#handle;
    if ((type === FRAME.settings || type === FRAME.ping) && flags === FLAG.ack) {
      if (!this.#handle.acknowledge(type, copyOf(payload))) this.onFailure('protocol');
    } else if (type === FRAME.settings) {
      fields[kBitfield]! &= ~(1 << kSessionRemoteSettingsIsUpToDate);
      if (this.#hasBit(this.#binding.kSessionHasRemoteSettingsListeners)) this.#call('settings', []);
    } else if (type === FRAME.ping) {
      if (this.#hasBit(this.#binding.kSessionHasPingListeners)) this.#call('ping', [copyOf(payload)]);
    } else if (type === FRAME.goaway) {
      const data = payload.length > 8 ? copyOf(payload.subarray(8)) : undefined;
      this.#call('goaway', [payload.readUInt32BE(4), payload.readUInt32BE(0) & MAX_INT31, data]);
    } else if (type === FRAME.priority) {
      const args = [streamId, payload.readUInt32BE(0) & MAX_INT31, payload[4]! + 1, payload[0]! >= 128];
      if (fields[kSessionPriorityListenerCount]! > 0) this.#call('priority', args);
    } else if (type === FRAME.altsvc) {
      const [origin = ''] = readStrings(payload);
      const args = [streamId, origin, payload.toString('latin1', 2 + origin.length)];
      // The frame must specify either an origin or a stream.
      const isValid =
        streamId === 0 ? origin !== '' : origin === '' && this.#handle.driver.session.streams.has(streamId);
      if (isValid && this.#hasBit(this.#binding.kSessionHasAltsvcListeners)) this.#call('altsvc', args);
    } else {
      this.#call('origin', [readStrings(payload)]);
    }
  }

  onFrameNotSent({ streamId, type }: Frame, code: number): void {
    if (this.#handle.fields[this.#binding.kSessionFrameErrorListenerCount]! > 0)
      this.#call('frameError', [streamId, type, code]);
  }

  onFailure(failure: Failure): void {
    this.#call('error', ERRORS[failure]);
  }
}

/** Reads a sequence of length-prefixed strings. */
function readStrings(payload: Buffer): string[] {
  const texts: string[] = [];
  for (let at = 0; at + 2 <= payload.length; at += 2 + texts.at(-1)!.length)
    texts.push(payload.toString('latin1', at + 2, at + 2 + payload.readUInt16BE(at)));
  return texts;
}
