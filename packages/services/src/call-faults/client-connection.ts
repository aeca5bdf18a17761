/**
 * Stands between a process and a connection that it has opened. Reports each call to the engine, and carries out what a
 * `call-fault` does to it. The faults are those of a proxy between the two nodes, so they spare calls within a machine.
 */
import type { ConnectionError, ConnectionEvents, Guest, Interceptor, TcpConnection } from '@barksim/processes';
import { MILLISECOND, refusalAt, type Interference, type Micros } from '@barksim/sim-core';
import { ConnectionRecorder } from '../activity/connection-recorder.ts';
import type { GuestActivity } from '../activity/guest-activity.ts';
import { CLOSED, GIVEN_UP, type RecordedCall } from '../activity/recorded-call.ts';
import { OutgoingCalls } from '../calls/outgoing-calls.ts';
import type { Resource } from '../rules/resources.ts';
import { reportGivenUp } from '../rules/stuck-calls.ts';
import type { WatchedProcess } from '../rules/watched-process.ts';

/** The time until the proxy refuses a request. */
const REFUSAL_MICROS: Micros = MILLISECOND;
/** A reply is cut somewhere in the bytes that arrive within this time. */
const GATHERING_MICROS: Micros = 5 * MILLISECOND;

const refusal = (status: string, body: string): string =>
  `HTTP/1.1 ${status}\r\nContent-Type: text/plain\r\nContent-Length: ${body.length}\r\nRetry-After: 1\r\nConnection: close\r\n\r\n${body}`;

const REFUSALS = {
  fail: '',
  'answer-503': refusal('503 Service Unavailable', 'no healthy upstream'),
  'answer-429': refusal('429 Too Many Requests', 'rate limit exceeded'),
};

export class ClientConnection implements ConnectionEvents, Interceptor {
  readonly calls: OutgoingCalls;
  /** Set only while the run records its calls. */
  readonly recorder: ConnectionRecorder | undefined;
  readonly #watched: WatchedProcess;
  readonly #guest: Guest;
  readonly #connection: TcpConnection;
  readonly #record: Resource;
  readonly #process: ConnectionEvents;
  /** The fault that waits for a reply. */
  #awaitsReply: Interference | undefined = undefined;
  /** The record of the last call that a fault has aimed at. */
  #affected: RecordedCall | undefined = undefined;
  /** The input that a fault keeps from the process. */
  #withheld: { bytes: string; hasEnded: boolean } | undefined = undefined;
  /** The next step of a fault. */
  #step: (() => void) | undefined = undefined;

  /** Takes the place of the connection's `events`. */
  constructor(watched: WatchedProcess, activity: GuestActivity | undefined, record: Resource) {
    const [{ guest, callHistory }, connection] = [watched, record.connection!];
    const { peer } = connection.endpoints;
    const server = watched.groupOf(peer);
    this.recorder = activity && new ConnectionRecorder(activity, server, connection.endpoints);
    this.calls = new OutgoingCalls({
      server,
      now: () => guest.clock.eventMicros,
      countRequest: () => guest.probe.countRequest(peer),
      onReply: (call) => callHistory.noteReply(record, call),
      onSecret: (value) => guest.probe.noteSecret(value),
    });
    callHistory.noteConnect(record);
    record.calls = this.calls;
    this.#record = record;
    this.#watched = watched;
    this.#guest = guest;
    this.#connection = connection;
    this.#process = connection.events!;
    connection.events = this;
  }

  onWrite(bytes: string): void {
    const calls = this.calls.onSent(bytes);
    this.recorder?.onSent(bytes);
    if (this.#connection.endpoints.peer === this.#guest.nodeId) return;
    for (const call of calls) {
      this.#watched.callHistory.noteCall(this.#record, call.kind);
      const interference = this.#guest.probe.beginCall(call);
      if (interference === undefined) continue;
      this.#affected = this.recorder?.findNewest(call.kind);
      this.#interfere(interference);
      if (this.#awaitsReply !== interference) this.#affected?.update({ fault: interference.describe() });
    }
  }

  #interfere(interference: Interference): void {
    const { action, durationMicros } = interference;
    const connection = this.#connection;
    switch (action) {
      case 'fail':
      case 'answer-503':
      case 'answer-429':
        connection.holdSending(true);
        return this.#after(REFUSAL_MICROS, () => this.#break(REFUSALS[action], action === 'fail' ? 'reset' : 'close'));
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
        this.#withheld ??= { bytes: '', hasEnded: false };
        return this.#after(durationMicros, () => this.#break('', 'reset'));
      case 'delay-reply':
        this.#withheld ??= { bytes: '', hasEnded: false };
        return this.#after(durationMicros, () => this.#passOnWithheld());
      default:
        this.#awaitsReply = interference;
    }
  }

  /** Sets the next step. If an earlier fault on this connection has one, that runs at the same time. */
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
    this.calls.onConnectUnanswered();
  }

  onRefused(): void {
    this.calls.onConnectFailed(refusalAt(this.#connection.endpoints.remotePort));
  }

  onClose(): void {
    this.recorder?.onBreak(GIVEN_UP);
  }

  onGivenUp(): void {
    if (this.#openProcess !== undefined) reportGivenUp(this.#watched, this.#record);
  }

  onOpen(): void {
    this.#process.onOpen();
  }

  onData(bytes: string): void {
    const interference = this.#awaitsReply;
    this.#awaitsReply = undefined;
    if (interference !== undefined) this.#affected?.update({ fault: interference.describe() });
    if (interference?.action === 'lose-reply') return this.#break('', 'reset');
    if (interference?.action === 'cut-reply') {
      this.#withheld ??= { bytes: '', hasEnded: false };
      this.#after(GATHERING_MICROS, () => this.#cutWithheld());
    } else if (interference !== undefined) {
      this.#guest.use(() => interference.stopCaller());
    }
    if (this.#withheld === undefined) this.#passOn(bytes);
    else this.#withheld.bytes += bytes;
  }

  onEnd(): void {
    if (this.#withheld === undefined) return this.#passOnEnd();
    this.#withheld.hasEnded = true;
    // A connection that both ends have closed has no timers.
    if (!this.#connection.canWrite) this.#passOnWithheld();
  }

  onError(code: ConnectionError): void {
    this.#passOnWithheld();
    if (!this.#connection.isOpen) this.recorder?.onConnectFailed(code, String(this.#connection.endpoints.remotePort));
    this.#passOnError(code);
  }

  /** Undefined once the process has closed the connection. */
  get #openProcess(): ConnectionEvents | undefined {
    return this.#connection.events === undefined ? undefined : this.#process;
  }

  #passOn(bytes: string): void {
    if (bytes === '' || this.#openProcess === undefined) return;
    this.calls.onReceived(bytes);
    this.recorder?.onReceived(bytes);
    this.#process.onData(bytes);
  }

  #passOnEnd(): void {
    this.calls.onEnd();
    this.recorder?.onBreak(CLOSED);
    this.#openProcess?.onEnd();
  }

  #passOnError(code: ConnectionError): void {
    this.recorder?.onBreak(code);
    this.#openProcess?.onError(code);
  }

  #passOnWithheld(): void {
    const { bytes = '', hasEnded = false } = this.#withheld ?? {};
    this.#withheld = undefined;
    this.#passOn(bytes);
    if (hasEnded) this.#passOnEnd();
  }

  /** Cuts the body of an HTTP/1 response, or else the whole reply. */
  #cutWithheld(): void {
    const { bytes = '' } = this.#withheld ?? {};
    const [head = ''] = /^HTTP\/1.*?\r\n\r\n(?=.)/s.exec(bytes) ?? [];
    const length = head.length + (this.#guest.randomUint32() % Math.max(1, bytes.length - head.length));
    // No client can tell that a body is cut if only the close marks its end.
    const mayClose = head === '' || /\r\n(?:content-length|transfer-encoding):/i.test(head);
    this.#break(bytes.slice(0, length), mayClose && this.#guest.randomUint32() % 2 === 0 ? 'close' : 'reset');
  }

  /** Resets the connection at the server. The process gets these last bytes, and then a close or a reset. */
  #break(lastBytes: string, end: 'close' | 'reset'): void {
    this.#withheld = undefined;
    this.#connection.reset();
    this.#passOn(lastBytes);
    if (end === 'close') this.#passOnEnd();
    else this.#passOnError('ECONNRESET');
  }
}
