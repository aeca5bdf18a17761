/**
 * Stands between a process and a connection that it has opened. Reports each call to the engine, and carries out what a
 * `call-fault` does to it. The bytes pass one reader, whose calls go to the faults, the rules and the recorder.
 * The faults are those of a proxy between the two nodes, so they spare calls within a machine.
 */
import type { ConnectionError, ConnectionEvents, Guest, Interceptor, TcpConnection } from '@barksim/processes';
import { MILLISECOND, refusalAt, type Interference, type Micros } from '@barksim/sim-core';
import { CLOSED, ConnectionReader, GIVEN_UP, type Reading } from '@barksim/wire';
import { ConnectionRecorder, decompress } from './activity/connection-tracer.ts';
import type { GuestActivity } from './activity/guest-activity.ts';
import type { RecordedCall } from './activity/traced-call.ts';
import { OutgoingCalls } from './outgoing-calls.ts';
import type { Resource } from './resources.ts';
import { reportGivenUp } from '../rules/stuck-calls.ts';
import type { WatchedProcess } from './watched-process.ts';

/** The time until the proxy refuses a request. */
const REFUSAL_MICROS: Micros = MILLISECOND;
/** A reply is cut somewhere in the bytes that arrive within this time. */
const GATHERING_MICROS: Micros = 5 * MILLISECOND;

const REFUSALS = {
  'answer-503': ['503 Service Unavailable', 'no healthy upstream'],
  'answer-429': ['429 Too Many Requests', 'rate limit exceeded'],
} as const;

export class ClientConnection implements ConnectionEvents, Interceptor {
  readonly calls: OutgoingCalls;
  /** Set only while the run records its calls. */
  readonly recorder: ConnectionRecorder | undefined;
  readonly #reader: ConnectionReader;
  readonly #watched: WatchedProcess;
  readonly #guest: Guest;
  readonly #connection: TcpConnection;
  readonly #record: Resource;
  readonly #process: ConnectionEvents;
  readonly #onTransfer: () => void;
  /** The fault that waits for a reply. */
  #awaitsReply: Interference | undefined = undefined;
  /** The record of the last call that a fault has aimed at. */
  #affected: RecordedCall | undefined = undefined;
  /** The input that a fault keeps from the process. */
  #withheld: { bytes: string; hasEnded: boolean } | undefined = undefined;
  /** The next step of a fault. */
  #step: (() => void) | undefined = undefined;

  /** Takes the place of the connection's `events`. `onTransfer` runs at each write and read. */
  constructor(watched: WatchedProcess, activity: GuestActivity | undefined, record: Resource, onTransfer: () => void) {
    const [{ guest, callHistory }, connection] = [watched, record.connection!];
    const { peer } = connection.endpoints;
    const server = watched.groupOf(peer);
    this.recorder = activity && new ConnectionRecorder(activity, server, connection);
    this.#reader = new ConnectionReader({ server, keepsBodies: activity !== undefined, decompress });
    this.calls = new OutgoingCalls({
      now: () => guest.clock.eventMicros,
      countRequest: () => guest.probe.countRequest(peer),
      onReply: (call) => callHistory.noteReply(record, call),
    });
    callHistory.noteConnect(record);
    record.calls = this.calls;
    this.#record = record;
    this.#onTransfer = onTransfer;
    this.#watched = watched;
    this.#guest = guest;
    this.#connection = connection;
    this.#process = connection.events!;
    connection.events = this;
  }

  onWrite(bytes: string): void {
    if (bytes !== '') this.#onTransfer();
    const readings = this.#reader.fromClient(bytes);
    this.#noteSecrets(readings);
    const calls = readings.flatMap((reading) => this.calls.onSent(reading));
    this.recorder?.onSent(readings, bytes.length);
    const { peer } = this.#connection.endpoints;
    if (peer === this.#guest.nodeId) return;
    const kept = this.#watched.onWrite?.(this.#connection, bytes, readings);
    if (kept !== undefined) return this.recorder?.withdraw(kept);
    const name = this.#guest.options.hostNames[peer];
    const receiver = name === this.#watched.groupOf(peer) ? undefined : name;
    for (const call of calls) {
      this.#watched.callHistory.noteCall(this.#record, call.kind);
      const interference = this.#guest.probe.beginCall({ ...call, receiver });
      if (interference === undefined) continue;
      this.#affected = this.recorder?.findNewest(call.kind);
      this.#interfere(interference);
      if (this.#awaitsReply !== interference) this.#affected?.update({ fault: interference.describe() });
    }
  }

  /** The values in a statement are noted before its bytes are sent. */
  #noteSecrets(readings: readonly Reading[]): void {
    for (const { events } of readings)
      for (const event of events) if (event.type === 'secret') this.#guest.probe.noteSecret(event.value);
  }

  #interfere(interference: Interference): void {
    const { action, durationMicros } = interference;
    const connection = this.#connection;
    switch (action) {
      case 'fail':
        connection.holdSending(true);
        return this.#after(REFUSAL_MICROS, () => this.#break('', 'reset'));
      case 'answer-503':
      case 'answer-429': {
        const [status, reason] = REFUSALS[action];
        const refusal = this.#reader.protocol!.refuse!(status, reason);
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
    this.#endCalls(GIVEN_UP);
  }

  onGivenUp(): void {
    if (this.#openProcess !== undefined) reportGivenUp(this.#watched, this.#record);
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
    if (!this.#connection.isOpen && this.#reader.protocol === undefined)
      this.recorder?.onConnectFailed(code, String(this.#connection.endpoints.remotePort));
    this.#passOnError(code);
  }

  /** Undefined once the process has closed the connection. */
  get #openProcess(): ConnectionEvents | undefined {
    return this.#connection.events === undefined ? undefined : this.#process;
  }

  #passOn(bytes: string): void {
    if (bytes === '' || this.#openProcess === undefined) return;
    const readings = this.#reader.fromServer(bytes);
    this.#noteSecrets(readings);
    for (const reading of readings) this.calls.onReceived(reading);
    this.recorder?.record(readings);
    this.#process.onData(bytes);
  }

  #passOnEnd(): void {
    this.#endCalls(CLOSED);
    this.#openProcess?.onEnd();
  }

  #passOnError(code: ConnectionError): void {
    this.#endCalls(code);
    this.#openProcess?.onError(code);
  }

  #endCalls(cause: string): void {
    const readings = this.#reader.end(cause);
    for (const reading of readings) this.calls.onEnd(reading);
    this.recorder?.record(readings);
  }

  #passOnWithheld(): void {
    const { bytes = '', hasEnded = false } = this.#withheld ?? {};
    this.#withheld = undefined;
    this.#passOn(bytes);
    if (hasEnded) this.#passOnEnd();
  }

  #cutWithheld(): void {
    const { bytes = '' } = this.#withheld ?? {};
    const { minBytes = 0, isNoticeable = true } = this.#reader.protocol?.findCut?.(bytes) ?? {};
    const length = minBytes + (this.#guest.randomUint32() % Math.max(1, bytes.length - minBytes));
    this.#break(bytes.slice(0, length), isNoticeable && this.#guest.randomUint32() % 2 === 0 ? 'close' : 'reset');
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
