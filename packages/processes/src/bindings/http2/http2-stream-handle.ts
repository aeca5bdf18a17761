/** The handle for an HTTP/2 stream. Replaces the native `Http2Stream`. */
import { ERROR, type Field } from '@barksim/wire/http2';
import { errnoOf } from '../../errors/system-error.ts';
import { AsyncScope } from '../../guest/async-scope.ts';
import type { ResponseListener } from '../../guest/guest-listener.ts';
import type { AfterFields } from '../../http2/frame-sender.ts';
import { valueOf } from '../../http2/incoming-message.ts';
import type { Stream } from '../../http2/stream.ts';
import { StreamHandle, type PendingRequest, type WriteOutcome } from '../handles/stream-handle.ts';
import type { SessionDriver } from './session-driver.ts';

/** Headers as Node.js passes them: one string in which each field is a name, NUL, a value, NUL and a flags byte. */
export type PackedFields = readonly [text: string, count: number];

const HAS_NO_BODY = 1;
const EXPECTS_TRAILERS = 2;

/** The nghttp2 error codes that Node.js translates into its own errors. */
export const NO_STREAM_ID = -509;
const STREAM_CLOSED = -510;
/** The value that `shutdown` returns when it completes synchronously. */
const IS_COMPLETE = 1;
const DEFAULT_WEIGHT = 16;

export function unpackFields([text, count]: PackedFields): Field[] {
  // oxlint-disable-next-line no-control-regex -- The format is binary.
  const matches = [...text.matchAll(/([^\0]*)\0([^\0]*)\0([^])/g)];
  // A NUL byte in a value makes the whole message invalid.
  if (matches.length !== count || matches.some((match) => match[3]! > '\x01')) return [{ name: '\0', value: '\0' }];
  return matches.map(([, name, value, flags]) => ({ name: name!, value: value!, isSensitive: flags !== '\0' }));
}

export class Http2StreamHandle extends StreamHandle {
  /** The async context that the stream was created in, which its listeners run in. */
  readonly scope: AsyncScope;
  readonly #driver: SessionDriver;
  readonly #stream: Stream;
  /** All of the session's stream handles that haven't been destroyed. */
  readonly #handles: Map<Stream, Http2StreamHandle>;
  readonly #pendingWrites = new Set<PendingRequest>();
  #isReading = false;
  /** Bytes received while the program wasn't reading. They still count against the flow control window. */
  #unreadBytes = 0;
  /** The request headers. Only set on the server side, until the request ends or the response starts. */
  #requestFields: readonly Field[] | undefined = undefined;
  #listener: ResponseListener | undefined = undefined;
  /** Whether the listener has been told about the response headers. */
  #hasAnswered = false;

  constructor(driver: SessionDriver, stream: Stream, handles: Map<Stream, Http2StreamHandle>) {
    super();
    this.scope = new AsyncScope(driver.guest, 'HTTP2STREAM');
    this.#driver = driver;
    this.#stream = stream;
    this.#handles = handles.set(stream, this);
  }

  id(): number {
    return this.#stream.id;
  }

  // Events for the listener.

  noteRequest(fields: readonly Field[]): void {
    this.#requestFields = fields;
  }

  /** Calls `onRequest` only once the whole request has arrived, since the server doesn't owe a response until then. */
  noteRequestEnd(): void {
    const fields = this.#requestFields;
    if (fields === undefined) return;
    this.#requestFields = undefined;
    const name = `${valueOf(fields, ':method')} ${valueOf(fields, ':path')}`;
    this.#listener = this.#driver.guest.listener.onRequest?.({ name, isBlocked: () => this.#pendingWrites.size > 0 });
  }

  #noteAnswer(fields: readonly Field[]): void {
    this.#requestFields = undefined;
    this.#hasAnswered = this.#listener !== undefined;
    this.#listener?.onHead(Number(valueOf(fields, ':status')), valueOf(fields, 'content-length'));
  }

  #noteEnd(): void {
    this.#requestFields = undefined;
    this.#listener?.onEnd();
  }

  // Reading.

  receive(bytes: Buffer): void {
    this.#driver.call(() => this.passOnData(bytes), this.scope);
    if (this.#isReading) this.#driver.sender.consume(this.#stream, bytes.length);
    else this.#unreadBytes += bytes.length;
  }

  readStart(): number {
    this.#isReading = true;
    this.#driver.sender.consume(this.#stream, this.#unreadBytes);
    this.#unreadBytes = 0;
    return this.#scheduleFlush();
  }

  readStop(): number {
    this.#isReading = false;
    return 0;
  }

  /** Does nothing. Node.js calls this for its session memory accounting, which the simulation doesn't need. */
  consumeInbound(): void {}

  // Writing.

  #scheduleFlush(): 0 {
    this.#driver.scheduleFlush();
    return 0;
  }

  /** Applies the options for a request or response. Returns whether a body follows the headers. */
  applyOptions(options: number): AfterFields {
    const stream = this.#stream;
    stream.expectsTrailers = (options & EXPECTS_TRAILERS) !== 0;
    stream.isWritable &&= (options & HAS_NO_BODY) === 0;
    return stream.isWritable ? 'body' : 'end';
  }

  respond(fields: PackedFields, options: number): number {
    const unpacked = unpackFields(fields);
    this.#driver.sender.queueFields(this.#stream, unpacked, this.applyOptions(options));
    this.#noteAnswer(unpacked);
    if (!this.#stream.isWritable) this.#noteEnd();
    return this.#scheduleFlush();
  }

  info(fields: PackedFields): number {
    this.#driver.sender.queueFields(this.#stream, unpackFields(fields), 'more');
    return this.#scheduleFlush();
  }

  trailers(fields: PackedFields): number {
    const { sender } = this.#driver;
    // If there are no trailers, an empty DATA frame ends the stream.
    if (fields[1] === 0) sender.startBody(this.#stream);
    else sender.queueFields(this.#stream, unpackFields(fields), 'end');
    return this.#scheduleFlush();
  }

  pushPromise(fields: PackedFields, options: number): Http2StreamHandle | number {
    if (this.#stream.phase === 'closed') return STREAM_CLOSED;
    const promised = this.#driver.session.createStream();
    if (promised === undefined) return NO_STREAM_ID;
    const handle = new Http2StreamHandle(this.#driver, promised, this.#handles);
    handle.applyOptions(options);
    this.#driver.sender.queuePromise(this.#stream, promised, unpackFields(fields));
    this.#scheduleFlush();
    return handle;
  }

  transmit(bytes: Buffer, request: PendingRequest): WriteOutcome {
    if (!this.#stream.isWritable || !this.#handles.has(this.#stream)) return errnoOf('EOF');
    this.bytesWritten += bytes.length;
    this.#listener?.onWrite(bytes, false);
    this.#pendingWrites.add(request);
    this.#stream.writes.push({ bytes, onSent: () => this.#completeWrite(request, 0) });
    this.#scheduleFlush();
    return 'pending';
  }

  #completeWrite(request: PendingRequest, status: number): void {
    if (this.#pendingWrites.delete(request)) request.oncomplete(status, this, undefined);
  }

  shutdown(): number {
    if (!this.#handles.has(this.#stream)) return errnoOf('EPIPE');
    this.#stream.isWritable = false;
    if (this.#hasAnswered) this.#noteEnd();
    this.#scheduleFlush();
    return IS_COMPLETE;
  }

  // Closing.

  rstStream(code: number): void {
    // Node.js also cancels all streams of a closed socket.
    if (code !== ERROR.cancel) this.#noteEnd();
    this.#driver.reset(this.#stream, code);
  }

  destroy(): void {
    const driver = this.#driver;
    const stream = this.#stream;
    if (!this.#handles.delete(stream)) return;
    this.#listener?.onClose('stream');
    driver.queuePostponedReset(stream);
    if (this.#pendingWrites.size === 0) return;
    driver.callLater(() => {
      // Reset the stream so that the peer doesn't mistake a partial body for a complete one.
      if (stream.writes.splice(0).length > 0) driver.sender.queueReset(stream, ERROR.internal);
      this.#scheduleFlush();
      for (const request of this.#pendingWrites) this.#completeWrite(request, errnoOf('ECANCELED'));
    });
  }

  /** Builds the object that programs see as `Http2Stream.state`. */
  describeState(): object {
    const { phase, hasSentEnd, hasReceivedEnd, receiveWindow } = this.#stream;
    const isKnown = phase === 'open' || phase === 'reserved';
    // The values of `NGHTTP2_STREAM_STATE_…`.
    const stateWhileSending = hasReceivedEnd ? 6 : 2;
    const open = hasSentEnd ? 5 : stateWhileSending;
    return {
      state: { idle: 1, open, reserved: this.#driver.session.isServer ? 3 : 4, closed: 7 }[phase],
      weight: isKnown ? DEFAULT_WEIGHT : 0,
      sumDependencyWeight: 0,
      localClose: Number(hasSentEnd),
      remoteClose: Number(hasReceivedEnd),
      localWindowSize: isKnown ? receiveWindow.freeBytes : 0,
    };
  }
}
