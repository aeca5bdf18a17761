/**
 * The events of a simulated process. The runtime judges nothing and records nothing: a listener does that.
 *
 * Each method is optional, and an event that has none costs nothing. An event that opens something, such as a socket or a
 * file, returns the listener for its later events. Most events run as code of the process, with its stack.
 */
import type { IncomingMessage } from 'node:http';
import type { Micros, NodeId } from '@barksim/sim-core';
import type { ConnectionError, TcpConnection } from '../tcp/tcp-connection.ts';
import type { Timeout } from './guest-timers.ts';

export interface GuestListener {
  // The life of the process.

  /** The program file has been evaluated. */
  onLoaded?(): void;
  /** Runs before a message leaves the process, and after the code of each event. It may end the process. */
  beforeEffect?(): void;
  /** Runs after each event, also if the process has ended in it. */
  onEventEnd?(): void;
  /** The process has gone on for `limit` steps without waiting for an event. Returns true if it has ended the process. */
  onBusy?(step: BusyStep, limit: number): boolean;
  /** The program calls `process.exit`. */
  onExitCall?(): void;
  /** The process has ended, while its node was up. Worker threads have no such event. */
  onEnd?(): void;
  /** Runs after any end, also after a crash of the node and at the end of the run. It may run twice. */
  onDispose?(): void;

  // Output and errors.

  /** `text` has no colors. A detail is a line that barksim adds, such as `sends GET /`. */
  onOutput?(text: string, isDetail: boolean): void;
  /** Node.js prints an error that nothing has caught. */
  onUncaughtPrinted?(description: string): void;
  /** `console.assert` has failed. */
  onAssertionFailed?(text: string): void;
  /** A call inside `attempt` of `barksim/inside` has thrown. */
  onAttemptFailed?(error: unknown): void;

  // Timers.

  /** Gets the timers of the program and of Node.js. The result runs when the timer is cleared, moved or unreferenced. */
  onTimerSet?(timer: Timeout): (() => void) | undefined;
  /** Follows `onTimerSet` if the program has called `setInterval`. */
  onIntervalSet?(timer: Timeout): void;
  onTimerCleared?(timer: Timeout): void;
  /** Runs before the callback. */
  onTimerFired?(timer: Timeout): void;
  /**
   * The process reads a clock again within one event. Returns the time that has passed. If it has read the date before, and
   * does so again, `dateMicros` is the date without a stall.
   */
  stallMicros?(dateMicros: number | undefined): Micros;
  /** Returns the extra time of the next call in the thread pool. */
  poolDelayMicros?(): Micros;

  // The network.

  /** Returns the time for which data from another machine stays unread. */
  readDelayMicros?(): Micros;
  /** Whether the name that the program looks up has IPv6 addresses too. */
  findsIpv6?(): boolean;
  /** The program has begun to connect. `stack` is that of its call. */
  onConnect?(connection: TcpConnection, stack: string): SocketListener | undefined;
  /** The result gets each accepted connection. `stack` is empty for a connection that another process hands over. */
  onListen?(stack: string): AcceptListener;
  /** The program uses a name or an address that no node has. */
  onUnknownHost?(name: string): void;
  /** A connection or a datagram from this node, or to `localhost`, has arrived at a port on which nothing listens. */
  onClosedLocalPort?(port: number): void;
  /** The program has sent a UDP datagram. */
  onDatagram?(to: NodeId, bytes: string): void;
  /** The machine receives TCP data, or a datagram for a port that has a socket. */
  onReceive?(from: NodeId): void;

  // HTTP.

  /** Runs before a server of the program gets a request. */
  onRequest?(request: ServedRequest): ResponseListener;
  /** `node:http` or `node:http2` starts a request, which may not have a connection yet. */
  onClientRequest?(method: string, host: string, path: string): ClientRequestListener | undefined;
  /** The same for the global `fetch`. */
  onFetch?(method: string, url: string): ClientRequestListener | undefined;
  /** Follows `onFetch`. Reactions to `response` run before those of the program. */
  onFetchSent?(response: Promise<Response>, url: string, signal: AbortSignal | null | undefined): void;
  /** Gets each error of the global `fetch`, and of the body of its response. */
  readonly onFetchError?: ((error: unknown) => void) | undefined;

  // Files.

  /** Runs before each system call. Returns its fault, or undefined if it works. */
  onFileCall?(call: FileCall, written?: Uint8Array): FileCallFault | undefined;
  /** `stack` is that of the program's call. The event comes again if a stream has opened the file. */
  onFileOpen?(path: string, stack: string): OpenFileListener;
  readonly files?: FileListener | undefined;
  /** The program has opened a database of SQLite. */
  onDatabaseOpen?(database: SqliteDatabase, name: string): DatabaseListener | undefined;
}

export type BusyStep = 'immediates' | 'microtasks' | 'ticks' | 'promises' | 'iterations';

export type AcceptListener = (connection: TcpConnection) => SocketListener;

/** The events of a connection come before the program learns of them. */
export interface SocketListener {
  /** Only of a connection that the program has begun. */
  onOpen(): void;
  onData(length: number): void;
  /** The peer sends no more data, or the connection has failed. */
  onBreak(code: 'EOF' | ConnectionError): void;
  /** The program calls `write`. The socket may queue the data. */
  onWriteCall(socket: WriteQueue): void;
  /** The socket passes bytes to the connection. */
  onTransmit(bytes: string): void;
  onClose(): void;
  /** The socket has given up this connection for another address of the same name. No more events follow. */
  onReplaced(): void;
}

export interface WriteQueue {
  readonly writableLength: number;
  readonly writableNeedDrain: boolean;
}

/** A request of HTTP/1 or HTTP/2 at its server. */
export interface ServedRequest {
  /** Such as `GET /orders/7`. */
  readonly name: string;
  /** Only of HTTP/1: the object that the program gets. */
  readonly message?: IncomingMessage;
  /** Whether the process has room for more of the body of the request, and the client has not sent it yet. */
  awaitsBody?(): boolean;
  /** Whether a write waits for the window of its HTTP/2 stream. */
  isBlocked?(): boolean;
  /** Only of HTTP/1. Unless the close is silent, the response has `Connection: close`. */
  readonly closeAfterResponse?: (isSilent: boolean) => void;
}

export interface ResponseListener {
  /** `length` is the header `Content-Length`. */
  onHead(status: number, length: string | undefined): void;
  onWrite(chunk: string | Uint8Array, isLast: boolean): void;
  onEnd(): void;
  /** Its connection or its HTTP/2 stream has closed, before or after its end. */
  onClose(what: 'connection' | 'stream'): void;
}

export interface ClientRequestListener {
  onError(error: unknown): void;
  /** Only of `node:http`. */
  onClose(): void;
}

/** A system call that is about to run. */
export interface FileCall {
  readonly syscall: string;
  readonly path: string;
  /** The new name of `rename` and `link`. */
  readonly dest?: string;
  /** Number of bytes to write. */
  readonly bytes?: number;
  /** Whether `open` opens the file for writing. */
  readonly isWriting?: boolean;
}

export interface FileCallFault {
  readonly code: 'EIO' | 'ENOSPC';
  /** A write on a nearly full disk writes this many bytes, and fails only if it is 0. */
  readonly fittingBytes?: number;
}

export interface OpenFileListener {
  onUse(): void;
  onClose(): void;
  /** Another listener follows the file from now on. */
  onReplaced(): void;
}

/** Learns what the system calls on files do. The events are about the last call that `onFileCall` has got. */
export interface FileListener {
  /** The program calls a function of `fs`. The result runs in place of `body`, which makes the system calls, maybe later. */
  follow(body: () => unknown): () => unknown;
  /** `open` has removed the content of its file. */
  onTruncated(): void;
  onRead(bytes: Uint8Array, offset: number): void;
  onWritten(length: number): void;
  /** `fsync` goes on in the background. The result runs at its end. */
  onPostponed(): (isFailed: boolean) => void;
}

export type SqliteValue = null | bigint | number | string | Uint8Array;

export interface SqliteDatabase {
  readonly isInTransaction: boolean;
  /** Number of rows that the last statement has changed. */
  readonly changes: number | bigint;
}

export interface SqliteStatement {
  readonly sql: string;
  /** Their names, or null for `?`. */
  readonly parameters: readonly (string | null)[];
  readonly columns: readonly { readonly name: string }[];
}

export interface DatabaseListener {
  /** One execution of a statement starts. */
  onExecute(statement: SqliteStatement, values: readonly SqliteValue[]): ExecutionListener;
}

/** It does not wrap the execution, because the stack traces of errors must be the same without a listener. */
export interface ExecutionListener {
  onRow(row: readonly SqliteValue[]): void;
  onError(error: unknown): void;
  /** Also runs after `onError`. */
  onEnd(): void;
}
