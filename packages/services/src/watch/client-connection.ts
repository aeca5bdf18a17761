/**
 * Parses an outgoing connection as the process sees it, with any faults already applied. The bytes are parsed once, and
 * the resulting calls go to both the rules and the tracer.
 */
import type { ConnectionError, TcpConnection } from '@barksim/processes';
import { refusalAt, type Call } from '@barksim/sim-core';
import { ConnectionReader, type Protocol, type Reading } from '@barksim/wire';
import { ConnectionTracer, decompress } from './activity/connection-tracer.ts';
import type { GuestActivity } from './activity/guest-activity.ts';
import { OutgoingCalls } from './outgoing-calls.ts';
import type { Resource } from './resources.ts';
import type { WatchedProcess } from './watched-process.ts';

export class ClientConnection {
  readonly connection: TcpConnection;
  /** Only set if the run is tracing calls. */
  readonly tracer: ConnectionTracer | undefined;
  readonly calls: OutgoingCalls;
  readonly #reader: ConnectionReader;
  readonly #watched: WatchedProcess;
  readonly #record: Resource;

  constructor(watched: WatchedProcess, activity: GuestActivity | undefined, record: Resource) {
    const { guest, callHistory, rules } = watched;
    const connection = record.connection!;
    const { peer } = connection.endpoints;
    const server = watched.groupOf(peer);
    this.connection = connection;
    this.tracer = activity && new ConnectionTracer(activity, server, connection);
    const keepsBodies = activity !== undefined || watched.onRequest !== undefined;
    this.#reader = new ConnectionReader({ server, keepsBodies, decompress });
    this.calls = record.calls = new OutgoingCalls({
      now: () => guest.clock.eventMicros,
      countRequest: () => guest.probe.countRequest(peer),
      onReply: (call) => callHistory.noteReply(record, call),
    });
    this.#record = record;
    this.#watched = watched;
    callHistory.notePeer(server, peer, true);
    record.request = watched.resources.activeConnection?.request;
    rules.onAttempt(record);
  }

  /** The detected protocol. Undefined until either side has sent data. */
  get protocol(): Protocol | undefined {
    return this.#reader.protocol;
  }

  /** Parses data that the process wrote. Calls `onCall` for each call that is about to leave the machine. */
  noteSent(bytes: string, onCall: (call: Call) => void): void {
    const watched = this.#watched;
    const readings = this.#reader.fromClient(bytes);
    this.#noteSecrets(readings);
    const calls = readings.flatMap((reading) => this.calls.onSent(reading));
    this.#record.request = watched.resources.activeConnection?.request;
    const newest = this.calls.open.at(-1);
    if (calls.length > 0 && newest !== undefined) this.#record.request?.calls.add(newest);
    this.tracer?.onSent(readings, bytes.length);
    if (watched.onRequest !== undefined)
      for (const event of readings.flatMap(({ events }) => events))
        if (event.type === 'call' && event.call.http !== undefined) watched.onRequest(event.call);
    const { peer } = this.connection.endpoints;
    if (peer === watched.guest.nodeId) return;
    const kept = watched.onWrite?.(this.connection, bytes, readings);
    if (kept !== undefined) return this.tracer?.withdraw(kept);
    const name = watched.guest.options.hostNames[peer];
    const group = watched.groupOf(peer);
    const receiver = name === group ? undefined : name;
    watched.callHistory.notePeer(group, peer, false);
    for (const call of calls) {
      watched.rules.onAttempt(this.#record);
      onCall({ ...call, receiver, callee: peer });
    }
  }

  noteReceived(bytes: string): void {
    const readings = this.#reader.fromServer(bytes);
    this.#noteSecrets(readings);
    for (const reading of readings) this.calls.onReceived(reading);
    this.tracer?.onReceived(readings, bytes.length);
  }

  /** Ends the pending calls. `cause` is an error code such as `ECONNRESET`, or `CLOSED` or `GIVEN_UP` from `wire`. */
  noteEnd(cause: string): void {
    const readings = this.#reader.end(cause);
    for (const reading of readings) this.calls.onEnd(reading);
    this.tracer?.trace(readings);
  }

  noteRefused(): void {
    const { peer, remotePort } = this.connection.endpoints;
    const { guest, refusedAddresses } = this.#watched;
    refusedAddresses.add(`${peer === guest.nodeId ? 'localhost' : guest.options.hostNames[peer]}:${remotePort}`);
    this.calls.onConnectFailed(refusalAt(remotePort));
  }

  noteError(code: ConnectionError): void {
    if (!this.connection.isOpen && this.protocol === undefined)
      this.tracer?.onConnectFailed(code, String(this.connection.endpoints.remotePort));
  }

  noteGivenUp(): void {
    this.#watched.rules.onGivenUp(this.#record);
  }

  /** Registers secrets found in the traffic, so that reports mask them. For SQL, this happens before it is sent. */
  #noteSecrets(readings: readonly Reading[]): void {
    for (const { events } of readings)
      for (const event of events) if (event.type === 'secret') this.#watched.guest.probe.noteSecret(event.value);
  }
}
