/**
 * Moves bytes between a session and its socket with the same timing as Node's native code: after each read, and in an
 * immediate after each call from the program. The order of events depends on this timing.
 */
import { ERROR } from '@barksim/wire/http2';
import { AsyncScope } from '../../guest/async-scope.ts';
import type { Guest } from '../../guest/guest.ts';
import { FrameReceiver } from '../../http2/frame-receiver.ts';
import { FrameSender } from '../../http2/frame-sender.ts';
import type { Session } from '../../http2/session.ts';
import type { Stream } from '../../http2/stream.ts';
import type { StreamHandle } from '../handles/stream-handle.ts';

export class SessionDriver {
  readonly guest: Guest;
  readonly session: Session;
  readonly sender: FrameSender;
  isDestroyed = false;
  /** The number of writes to the socket. Node.js uses it to check whether a slow transfer is making progress. */
  writeCount = 0;
  readonly #receiver: FrameReceiver;
  readonly #onFlushed: () => void;
  readonly #scope: AsyncScope;
  #socket: StreamHandle | undefined = undefined;
  #isFlushScheduled = false;
  /** True from the start of a flush until the socket accepts the bytes. */
  #isFlushing = false;
  #isReceiving = false;
  /** Whether the driver was called straight from the event loop, with none of the program's code on the stack. */
  #isAtTop = false;
  /** The error codes of stream resets that are waiting for earlier frames to be sent. */
  readonly #postponedResets = new Map<Stream, number>();

  constructor(guest: Guest, session: Session, onFlushed: () => void) {
    this.guest = guest;
    this.#scope = new AsyncScope(guest, 'HTTP2SESSION');
    this.session = session;
    this.sender = new FrameSender(session);
    this.#receiver = new FrameReceiver(session, this.sender);
    this.#onFlushed = onFlushed;
  }

  get isFlushing(): boolean {
    return this.#isFlushing;
  }

  /** Starts reading from a socket. `isNetwork` is false for an in-memory stream, whose data comes from the program. */
  attach(socket: StreamHandle, isNetwork: boolean): void {
    this.#socket = socket;
    socket.consumer = (bytes) => {
      this.#isAtTop = isNetwork;
      this.receive(bytes);
      this.#isAtTop = false;
    };
  }

  /** Calls JavaScript the way native code does: ticks and microtasks run right afterward, unless the call is nested. */
  call(callback: () => void, scope = this.#scope): void {
    if (!this.#isAtTop) return scope.call(callback);
    this.#isAtTop = false;
    scope.enter(callback);
    this.#isAtTop = true;
  }

  callLater(callback: () => void): void {
    this.guest.timers.setNativeImmediate(() => this.call(callback));
  }

  receive(bytes: Buffer): void {
    if (this.isDestroyed) return;
    // An in-memory stream pair delivers data in the middle of a write, so guard against reentrancy.
    if (this.#isReceiving) return this.callLater(() => this.receive(bytes));
    this.#isReceiving = true;
    this.#receiver.receive(bytes);
    this.flush();
    this.#isReceiving = false;
    this.scheduleFlush();
  }

  scheduleFlush(): void {
    if (this.#isFlushScheduled || this.#isReceiving || this.isDestroyed || !this.sender.hasOutput) return;
    this.#isFlushScheduled = true;
    this.callLater(() => this.#isFlushScheduled && this.flush());
  }

  /** Writes all frames that are ready. Returns false if an earlier flush is still in progress. */
  flush(): boolean {
    if (this.isDestroyed) return true;
    this.#isFlushScheduled = false;
    if (this.#isFlushing) return false;
    this.#isFlushing = true;
    const { chunks, callbacks } = this.sender.takeOutput();
    const oncomplete = (): void => this.#finishFlush(callbacks);
    if (chunks.length > 0) this.writeCount += 1;
    // The socket itself reports its errors.
    if (chunks.length === 0 || this.#socket?.transmit(Buffer.concat(chunks), { oncomplete }) !== 'pending')
      oncomplete();
    return true;
  }

  #finishFlush(callbacks: readonly (() => void)[]): void {
    this.#isFlushing = false;
    for (const callback of callbacks) this.call(callback);
    const resets = [...this.#postponedResets];
    this.#postponedResets.clear();
    if (resets.length > 0) this.flush();
    for (const [stream, code] of resets) this.sender.queueReset(stream, code);
    this.scheduleFlush();
    this.#onFlushed();
  }

  /** Sends whatever data it can, and then resets the stream. */
  reset(stream: Stream, code: number): void {
    const isPostponed = (this.#isReceiving && code === ERROR.cancel) || !this.flush();
    this.#postponedResets.set(stream, code);
    if (!isPostponed) this.queuePostponedReset(stream);
  }

  queuePostponedReset(stream: Stream): void {
    const code = this.#postponedResets.get(stream);
    if (code === undefined) return;
    this.#postponedResets.delete(stream);
    this.sender.queueReset(stream, code);
    this.scheduleFlush();
  }

  destroy(code: number, isSocketClosed: boolean): void {
    if (isSocketClosed) this.#socket = undefined;
    this.sender.terminate(code);
    if (!isSocketClosed) this.flush();
    this.isDestroyed = true;
  }
}
