/**
 * Sits between a process and one of its outgoing connections, reports each call to the engine, and applies any
 * `call-fault`. It models a proxy between two nodes, so calls within one machine aren't affected.
 */
import type { ConnectionError, ConnectionEvents, Guest, Interceptor, TcpConnection } from '@barksim/processes';
import { MILLISECOND, type Call, type Interference, type Micros } from '@barksim/sim-core';
import { CLOSED, GIVEN_UP } from '@barksim/wire';
import type { TracedCall } from '../../watch/activity/traced-call.ts';
import type { ClientConnection } from '../../watch/client-connection.ts';

/** How long the proxy takes to refuse a request. */
const REFUSAL_MICROS: Micros = MILLISECOND;
/** To truncate a reply, the proxy buffers it for this long and then picks a point in the buffered bytes. */
const GATHERING_MICROS: Micros = 5 * MILLISECOND;

/** The HTTP status codes that the proxy can respond with, and the status line and body for each. */
export const PROXY_ANSWERS: ReadonlyMap<number, readonly [status: string, body: string]> = new Map([
  [503, ['503 Service Unavailable', 'no healthy upstream']],
  [429, ['429 Too Many Requests', 'rate limit exceeded']],
]);

export class ConnectionProxy implements ConnectionEvents, Interceptor {
  readonly #guest: Guest;
  readonly #client: ClientConnection;
  readonly #connection: TcpConnection;
  readonly #process: ConnectionEvents;
  readonly #onTransfer: () => void;
  /** The fault to apply when the reply arrives. */
  #awaitsReply: Interference | undefined = undefined;
  /** The trace record of the last call that a fault was applied to. */
  #affected: TracedCall | undefined = undefined;
  /** Input that a fault is withholding from the process. */
  #withheld: { bytes: string; hasEnded: boolean } | undefined = undefined;
  /** The active fault's next action, such as releasing a delayed reply. It runs in `onTimer`. */
  #step: (() => void) | undefined = undefined;

  /** Replaces the connection's `events`. `onTransfer` is called on every read and write. */
  constructor(guest: Guest, client: ClientConnection, onTransfer: () => void) {
    this.#guest = guest;
    this.#client = client;
    this.#connection = client.connection;
    this.#onTransfer = onTransfer;
    this.#process = client.connection.events!;
    client.connection.events = this;
  }

  onWrite(bytes: string): void {
    if (bytes !== '') this.#onTransfer();
    this.#client.noteSent(bytes, (call) => this.#beginCall(call));
  }

  #beginCall(call: Call): void {
    const interference = this.#guest.probe.beginCall(call);
    if (interference === undefined) return;
    this.#affected = this.#client.tracer?.findNewest(call.kind);
    this.#interfere(interference, call);
    if (this.#awaitsReply !== interference) this.#affected?.update({ fault: interference.describe() });
  }

  #interfere(interference: Interference, { uploadBytes }: Call): void {
    const { action, durationMicros } = interference;
    const connection = this.#connection;
    switch (action) {
      case 'fail':
        connection.holdSending(true);
        return this.#after(REFUSAL_MICROS, () => this.#break('', 'reset'));
      case 'answer': {
        const refusal = this.#client.protocol!.refuse!(...PROXY_ANSWERS.get(interference.code!)!);
        connection.holdSending(true);
        return this.#after(REFUSAL_MICROS, () => this.#break(refusal, 'close'));
      }
      case 'delay':
      case 'hold': {
        const release = (): void => connection.holdSending(false);
        connection.holdSending(true);
        this.#after(durationMicros, release);
        if (action === 'hold')
          interference.onCompetitor((delay) => this.#step === release && this.#after(delay, release));
        return;
      }
      case 'abort':
        // A reset rarely overtakes earlier bytes, so truncate half the uploads here and let the rest arrive intact.
        if (uploadBytes !== undefined) connection.holdSending(true, this.#guest.randomUint32() % (2 * uploadBytes));
        this.#withheld ??= { bytes: '', hasEnded: false };
        return this.#after(durationMicros, () => this.#break('', 'reset'));
      case 'delay-reply':
        this.#withheld ??= { bytes: '', hasEnded: false };
        return this.#after(durationMicros, () => this.#passOnWithheld());
      default:
        this.#awaitsReply = interference;
    }
  }

  /** Schedules a fault's next action. If an earlier fault's action is still pending, both run at the new time. */
  #after(delay: Micros, step: () => void): void {
    if (this.#guest.isDead || this.#connection.isClosed) return;
    const earlier = this.#step;
    const both = (): void => {
      step();
      earlier!();
    };
    this.#step = earlier === undefined || earlier === step ? step : both;
    this.#connection.setInterceptorTimer(delay);
  }

  onTimer(): void {
    const step = this.#step;
    this.#step = undefined;
    this.#guest.enter(() => step?.());
  }

  onConnectUnanswered(): void {
    this.#client.calls.onConnectUnanswered();
  }

  onRefused(): void {
    this.#client.noteRefused();
  }

  onClose(): void {
    this.#client.noteEnd(GIVEN_UP);
  }

  onGivenUp(): void {
    if (this.#openProcess !== undefined) this.#client.noteGivenUp();
  }

  onOpen(): void {
    this.#process.onOpen();
  }

  onData(bytes: string): void {
    this.#onTransfer();
    const interference = this.#awaitsReply;
    this.#awaitsReply = undefined;
    if (interference !== undefined) this.#affected?.update({ fault: interference.describe() });
    if (interference?.action === 'lose-reply') return this.#break('', 'reset');
    if (interference?.action === 'cut-reply') {
      this.#withheld ??= { bytes: '', hasEnded: false };
      this.#after(GATHERING_MICROS, () => this.#cutWithheld());
    } else if (interference?.action === 'crash-callee') {
      interference.stopCallee();
    } else if (interference !== undefined) {
      this.#guest.use(() => interference.stopCaller());
    }
    if (this.#withheld === undefined) this.#passOn(bytes);
    else this.#withheld.bytes += bytes;
  }

  onEnd(): void {
    if (this.#withheld === undefined) return this.#passOnEnd();
    this.#withheld.hasEnded = true;
    // Timers don't fire once both ends have closed the connection.
    if (!this.#connection.canWrite) this.#passOnWithheld();
  }

  onError(code: ConnectionError): void {
    this.#passOnWithheld();
    this.#client.noteError(code);
    this.#passOnError(code);
  }

  /** The process's event handlers for this connection, or undefined once the process has closed it. */
  get #openProcess(): ConnectionEvents | undefined {
    return this.#connection.events === undefined ? undefined : this.#process;
  }

  #passOn(bytes: string): void {
    if (bytes === '' || this.#openProcess === undefined) return;
    this.#client.noteReceived(bytes);
    this.#process.onData(bytes);
  }

  #passOnEnd(): void {
    this.#client.noteEnd(CLOSED);
    this.#openProcess?.onEnd();
  }

  #passOnError(code: ConnectionError): void {
    this.#client.noteEnd(code);
    this.#openProcess?.onError(code);
  }

  #passOnWithheld(): void {
    const { bytes = '', hasEnded = false } = this.#withheld ?? {};
    this.#withheld = undefined;
    this.#passOn(bytes);
    if (hasEnded) this.#passOnEnd();
  }

  #cutWithheld(): void {
    const { bytes = '' } = this.#withheld ?? {};
    const { minBytes = 0, isNoticeable = true } = this.#client.protocol?.findCut?.(bytes) ?? {};
    const length = minBytes + (this.#guest.randomUint32() % Math.max(1, bytes.length - minBytes));
    this.#break(bytes.slice(0, length), isNoticeable && this.#guest.randomUint32() % 2 === 0 ? 'close' : 'reset');
  }

  /** Resets the server's end of the connection. The process receives `lastBytes`, followed by a close or a reset. */
  #break(lastBytes: string, end: 'close' | 'reset'): void {
    this.#withheld = undefined;
    this.#connection.reset();
    this.#passOn(lastBytes);
    if (end === 'close') this.#passOnEnd();
    else this.#passOnError('ECONNRESET');
  }
}
