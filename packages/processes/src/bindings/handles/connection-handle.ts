/** The handle for a TCP or Unix socket connection. */
import { errnoOf } from '../../errors/system-error.ts';
import { AsyncScope } from '../../guest/async-scope.ts';
import { SET_TIMEOUTS, WHEN_ACKNOWLEDGED, WHEN_BROKEN } from '../../guest/device.ts';
import type { AcceptListener, SocketListener } from '../../guest/guest-listener.ts';
import type { Guest, GuestHandle } from '../../guest/guest.ts';
import { IPV6_PREFIX } from '../../guest/host-names.ts';
import { keepAliveSettings } from '../../tcp/keep-alive.ts';
import type { Port } from '../../tcp/segment.ts';
import type { TcpConnection, TcpTimeouts } from '../../tcp/tcp-connection.ts';
import { writeAddress } from './base-handle.ts';
import { findSocketFile } from './socket-files.ts';
import { StreamHandle, type PendingRequest, type WriteOutcome } from './stream-handle.ts';

/** The size of libuv's read buffer. */
const MAX_READ_BYTES = 64 * 1_024;

export class ConnectionHandle extends StreamHandle implements GuestHandle {
  readonly resource = 'TCPSocketWrap';
  readonly hasDescriptor = true;
  /** Observes this socket's activity. Undefined until the socket starts connecting or is accepted. */
  listener: SocketListener | undefined = undefined;
  /** The stack trace of the `connect` call. */
  stack = '';
  /** Makes an HTTP server's parser read from this handle directly. */
  override isStreamBase = true;
  readonly #guest: Guest;
  #scope: AsyncScope;
  #connection: TcpConnection | undefined;
  #localPort: number | undefined = undefined;
  #connectRequest: PendingRequest | undefined = undefined;
  readonly #pendingRequests = new Map<PendingRequest, AsyncScope>();
  /** Data that arrived while the process wasn't reading. */
  #unread = Buffer.alloc(0);
  /** `EOF` or an error code, to be delivered after all buffered data. */
  #lastRead: string | undefined = undefined;
  #hasReadAll = false;
  #onBroken: ((code: string) => void) | undefined = undefined;
  /** The buffer to read into, if the program provided one. */
  #userBuffer: Uint8Array | undefined = undefined;
  #typeOfService = 0;
  #isClosed = false;

  constructor(guest: Guest, accepted?: TcpConnection, onAccept?: AcceptListener) {
    super();
    this.#guest = guest;
    this.#scope = new AsyncScope(guest, 'TCPWRAP');
    this.#connection = accepted;
    if (accepted === undefined) return;
    accepted.events = this.#events;
    guest.handles.add(this);
    this.listener = onAccept?.(accepted);
  }

  /** Undefined after `process.exit`, so that `catch` and `finally` blocks that still run can't affect the peer. */
  get #liveConnection(): TcpConnection | undefined {
    return this.#guest.isDead ? undefined : this.#connection;
  }

  /** As in libuv, an idle connection that isn't being read doesn't keep the process alive. */
  get keepsRunning(): boolean {
    const isReading = this.reading && !this.#hasReadAll;
    return this.hasRef() && (isReading || this.#connectRequest !== undefined || this.#pendingRequests.size > 0);
  }

  get #events(): NonNullable<TcpConnection['events']> {
    return {
      onOpen: () => {
        this.listener?.onOpen();
        this.#scope.call(() => this.#completeConnect(0));
      },
      onData: (bytes) => {
        this.listener?.onData(bytes.length);
        this.#unread = Buffer.concat([this.#unread, Buffer.from(bytes, 'latin1')]);
        this.#passOn();
      },
      onEnd: () => {
        this.listener?.onBreak('EOF');
        this.#endReading('EOF');
      },
      onError: (code) => {
        this.listener?.onBreak(code);
        this.#scope.call(() => this.#fail(code));
      },
    };
  }

  #fail(code: string): void {
    if (this.#connectRequest !== undefined) return this.#completeConnect(errnoOf(code));
    this.#completeRequests(errnoOf(code));
    this.#endReading(code);
    this.#onBroken?.(code);
  }

  /** Moves the socket to the current async context. An HTTP agent calls this when it reuses a socket. */
  asyncReset(): void {
    this.#scope.end();
    this.#scope = new AsyncScope(this.#guest, 'TCPWRAP');
  }

  #completeConnect(status: number): void {
    const request = this.#connectRequest;
    this.#connectRequest = undefined;
    if (!this.#isClosed) request?.oncomplete(status, this, request, status === 0, status === 0);
  }

  #completeRequests(status: number): void {
    for (const request of this.#pendingRequests.keys().toArray()) this.#completeRequest(request, status);
  }

  #addRequest(request: PendingRequest): void {
    this.#pendingRequests.set(request, new AsyncScope(this.#guest, 'WRITEWRAP'));
  }

  #completeRequest(request: PendingRequest, status = 0): void {
    const scope = this.#pendingRequests.get(request);
    this.#pendingRequests.delete(request);
    scope?.callOnce(() => request.oncomplete(status, this, undefined));
  }

  /** Delivers buffered data for as long as the process keeps reading. As in Node.js, ticks run between two reads. */
  #passOn(): void {
    while (this.#canPassOn) {
      // A listener can block its thread in `Atomics.wait`. `enter` then waits until the thread wakes up.
      if (this.#guest.blocking.isBlocked) return this.#guest.enter(() => this.#passOn());
      this.#scope.call(this.#read, this);
      if (this.#canPassOn) this.#guest.enter(() => {});
    }
  }

  get #canPassOn(): boolean {
    const hasInput = this.#unread.length > 0 || this.#lastRead !== undefined;
    return hasInput && this.reading && !this.#isClosed && !this.#hasReadAll && !this.#guest.isDead;
  }

  #read(): void {
    const part = this.#unread.subarray(0, this.#userBuffer?.length ?? MAX_READ_BYTES);
    this.#hasReadAll = this.#unread.length === 0;
    this.#unread = this.#unread.subarray(part.length);
    if (this.#hasReadAll) this.callOnRead(errnoOf(this.#lastRead!));
    else if (this.#userBuffer === undefined) this.passOnData(part);
    else this.#passOnInUserBuffer(part, this.#userBuffer);
  }

  #passOnInUserBuffer(bytes: Buffer, buffer: Uint8Array): void {
    this.bytesRead += bytes.length;
    buffer.set(bytes);
    this.#userBuffer = this.callOnRead(bytes.length) ?? buffer;
  }

  useUserBuffer(buffer: Uint8Array): void {
    this.#userBuffer = buffer;
  }

  #endReading(code: string): void {
    this.#lastRead = code;
    this.#passOn();
  }

  /** Binds to a local port. As in libuv, a port conflict doesn't fail here, and only shows up in `getsockname`. */
  bind(address: string, port: number): number {
    const { nodeId, tcp, hostNames } = this.#guest;
    if (hostNames.nodeAt(address) !== nodeId) return errnoOf('EADDRNOTAVAIL');
    this.#localPort = port === 0 || tcp.isListening(port) ? tcp.choosePort() : port;
    return 0;
  }

  bind6(address: string, port: number): number {
    return this.bind(address, port);
  }

  /** Connects to an address, or to the path of a Unix socket. */
  connect(request: PendingRequest, address: string, given: Port = address): number {
    const { nodeId, tcp, hostNames } = this.#guest;
    if (!this.#guest.handles.has(this) && this.#guest.descriptors.areUsedUp) return errnoOf('EMFILE');
    this.#guest.handles.add(this);
    // Abort any earlier attempt to reach another of the host's addresses.
    this.#connection?.reset();
    this.#connection = undefined;
    if (address.startsWith(IPV6_PREFIX)) return errnoOf('ENETUNREACH');
    this.#connectRequest = request;
    const isPath = typeof given === 'string';
    const port = isPath ? findSocketFile(this.#guest, given) : given;
    if (isPath && (typeof port === 'number' || !tcp.isListening(port))) {
      this.#later(() => this.#completeConnect(typeof port === 'number' ? port : errnoOf('ECONNREFUSED')));
      return 0;
    }
    const declared = isPath ? undefined : hostNames.nodeAtLocalPort(address, given);
    const peer = isPath ? nodeId : (declared ?? hostNames.nodeAt(address));
    if (peer === undefined) {
      this.#guest.listener.onUnknownHost?.(address);
      const giveUp = (): unknown => this.#connectRequest === request && this.#completeConnect(errnoOf('EHOSTUNREACH'));
      this.#guest.timers.setTimer(giveUp, 3_000, []);
      return 0;
    }
    this.#connection = tcp.connect(peer, port, this.#events, {
      localPort: this.#localPort,
      isToLocalhost: declared !== undefined,
    });
    this.listener?.onReplaced();
    this.listener = this.#guest.listener.onConnect?.(this.#connection, this.stack);
    return 0;
  }

  connect6(request: PendingRequest, address: string, port: number): number {
    return this.connect(request, address, port);
  }

  setNoDelay(isSet: boolean): number {
    this.#connection?.setNoDelay(isSet);
    return 0;
  }

  /** Configures TCP keep-alive. Early calls can be ignored, because Node.js repeats them once the socket connects. */
  setKeepAlive(isOn: boolean, idleSeconds: number, intervalSeconds?: number, maxProbes?: number): number {
    const connection = this.#connection;
    // Keep-alive probes are pointless here, because a peer on the same machine can't disappear unnoticed.
    if (connection?.endpoints.peer === this.#guest.nodeId) return 0;
    connection?.setKeepAlive(isOn ? keepAliveSettings(idleSeconds, intervalSeconds, maxProbes) : undefined);
    return 0;
  }

  /** Only stores the value, because the simulated network has no traffic classes. */
  setTypeOfService(type: number): number {
    this.#typeOfService = type;
    return 0;
  }

  getTypeOfService(): number {
    return this.#typeOfService;
  }

  readStart(): number {
    this.reading = true;
    this.#connection?.startReading();
    if (this.#unread.length > 0 || this.#lastRead !== undefined) this.#later(() => this.#passOn());
    return 0;
  }

  readStop(): number {
    this.reading = false;
    this.#connection?.stopReading();
    return 0;
  }

  transmit(bytes: Buffer, request: PendingRequest): WriteOutcome {
    const connection = this.#liveConnection;
    if (this.#isClosed) return errnoOf('EBADF');
    if (connection === undefined || !connection.canWrite) return errnoOf('EPIPE');
    this.bytesWritten += bytes.length;
    let isAccepted = false;
    const text = bytes.toString('latin1');
    this.listener?.onTransmit(text);
    connection.write(text, () => {
      isAccepted = true;
      this.#completeRequest(request);
    });
    if (isAccepted) return 0;
    this.#addRequest(request);
    return 'pending';
  }

  /** Only for barksim's own servers. See `TcpConnection.whenAcknowledged`. */
  [WHEN_ACKNOWLEDGED](callBack: () => void): void {
    if (this.#connection === undefined) callBack();
    else this.#connection.whenAcknowledged(callBack);
  }

  /** Only for barksim's own servers, after the peer has half-closed. */
  [WHEN_BROKEN](callBack: (code: string) => void): void {
    if (this.#lastRead === 'EOF') this.#onBroken = callBack;
    else callBack(this.#lastRead!);
  }

  /** Only for barksim's own servers. */
  [SET_TIMEOUTS]({ keepAlive, userMicros = Infinity }: TcpTimeouts): void {
    if (this.#connection === undefined) return;
    this.#connection.setKeepAlive(keepAlive);
    this.#connection.userTimeoutMicros = userMicros;
  }

  /** The number of bytes that the operating system hasn't accepted yet. */
  get writeQueueSize(): number {
    return this.#connection?.pendingBytes ?? 0;
  }

  shutdown(request: PendingRequest): number {
    const connection = this.#connection;
    if (connection === undefined || !connection.canWrite) return errnoOf('ENOTCONN');
    this.#addRequest(request);
    // Like libuv, wait until the end of the current event.
    process.nextTick(() => !this.#isClosed && this.#liveConnection?.end(() => this.#completeRequest(request)));
    return 0;
  }

  /** Transfers the connection to another process. Returns the new handle, or undefined if the connection isn't open. */
  moveTo(guest: Guest): ConnectionHandle | undefined {
    const connection = this.#connection;
    if (connection?.isOpen !== true || connection.isClosed) return undefined;
    this.#connection = undefined;
    connection.moveTo(guest.tcp);
    const handle = new ConnectionHandle(guest, connection, guest.listener.onListen?.(''));
    handle.#unread = this.#unread;
    handle.#lastRead = this.#lastRead;
    return handle;
  }

  reset(callback?: () => void): number {
    this.#liveConnection?.reset();
    return this.close(callback);
  }

  close(callback?: () => void): number {
    if (this.#isClosed) return 0;
    this.#isClosed = true;
    this.#guest.handles.delete(this);
    this.listener?.onClose();
    this.#liveConnection?.interceptor?.onClose?.();
    this.#liveConnection?.close();
    this.#later(() => {
      this.#completeRequests(errnoOf('ECANCELED'));
      callback?.call(this);
      this.#scope.end();
    });
    return 0;
  }

  #later(callback: () => void): void {
    this.#guest.timers.setImmediate(() => this.#scope.call(callback), []);
  }

  getsockname(output: object): number {
    const localPort = this.#connection?.endpoints.localPort ?? this.#localPort;
    return this.#describe(output, this.#guest.nodeId, localPort);
  }

  getpeername(output: object): number {
    const { peer, remotePort } = this.#connection?.endpoints ?? {};
    return this.#describe(output, peer, this.#isClosed ? undefined : remotePort);
  }

  #describe(output: object, node: number | undefined, port: Port | undefined): number {
    if (node === undefined || port === undefined) return errnoOf('ENOTCONN');
    // Unix sockets have no address.
    if (typeof port === 'string' || typeof this.#connection?.endpoints.localPort === 'string') return 0;
    const { nodeId, hostNames } = this.#guest;
    const { peer, isToLocalhost = false } = this.#connection?.endpoints ?? {};
    const isLoopback = peer === nodeId || (isToLocalhost && this.#guest.options.localhost !== undefined);
    return writeAddress(output, isLoopback ? '127.0.0.1' : hostNames.addressOf(node), port);
  }
}
