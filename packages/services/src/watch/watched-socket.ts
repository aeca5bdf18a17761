/** Keeps a connection's `Resource` record up to date. */
import type { SocketListener, TcpConnection, WriteQueue } from '@barksim/processes';
import { effectsOf } from './effects.ts';
import type { Resource, Site } from './resources.ts';
import type { WatchedProcess } from './watched-process.ts';

export class WatchedSocket implements SocketListener {
  readonly record: Resource;
  /** Adds the socket's events to the trace. Undefined if the run isn't being traced. */
  tracer: Partial<SocketListener> | undefined = undefined;
  readonly #watched: WatchedProcess;

  constructor(watched: WatchedProcess, connection: TcpConnection, site: Site) {
    this.#watched = watched;
    this.record = watched.resources.open(site, watched.guest.options.hostNames[connection.endpoints.peer]!);
    this.record.connection = connection;
  }

  /** Whether this is an outgoing connection that the server hasn't closed. */
  get #isCalling(): boolean {
    return this.record.site.kind === 'socket' && this.record.hasPeerEnded !== true;
  }

  onOpen(): void {
    this.#watched.resources.noteInput(this.record);
    this.tracer?.onOpen?.();
  }

  onData(length: number): void {
    this.#watched.resources.noteInput(this.record);
    this.tracer?.onData?.(length);
  }

  onBreak(code: Parameters<SocketListener['onBreak']>[0]): void {
    this.tracer?.onBreak?.(code);
    const wasCalling = this.#isCalling;
    this.record.hasPeerEnded = true;
    if (wasCalling) this.#watched.callHistory.noteBreak(this.record, code);
  }

  onWriteCall(socket: WriteQueue): void {
    this.#watched.rules.onSocketWrite(this.record, socket);
  }

  onTransmit(bytes: string): void {
    effectsOf(this.#watched.guest.machine).sends += 1;
    this.#watched.resources.noteOutput(this.record, bytes);
  }

  onClose(): void {
    this.tracer?.onClose?.();
    const { resources, callHistory } = this.#watched;
    // Closing a connection in response to incoming data isn't a failure, because the process has read all it wants.
    if (this.#isCalling && resources.activeConnection === undefined) callHistory.noteBreak(this.record, 'no reply');
    resources.close(this.record);
  }

  onReplaced(): void {
    this.#watched.resources.close(this.record);
  }
}
