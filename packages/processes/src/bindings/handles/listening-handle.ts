/** The handle for a listening server. */
import { errnoOf } from '../../errors/system-error.ts';
import { AsyncScope } from '../../guest/async-scope.ts';
import type { Guest, GuestHandle } from '../../guest/guest.ts';
import type { Port } from '../../tcp/segment.ts';
import { BaseHandle, writeAddress } from './base-handle.ts';
import { ConnectionHandle } from './connection-handle.ts';
import { chmodSocketFile, createSocketFile, findSocketFile, removeSocketFile } from './socket-files.ts';

/** libuv's flags for `fchmod`. */
const UV_READABLE = 1;
const UV_WRITABLE = 2;

export class ListeningHandle extends BaseHandle implements GuestHandle {
  /** The callback for accepted connections, which Node's `net` assigns. */
  onconnection: ((status: number, handle: ConnectionHandle) => void) | null = null;
  fd = -1;
  readonly resource = 'TCPServerWrap';
  readonly hasDescriptor = true;
  /** Identifies the group of processes that share the port, if any. */
  sharedBy: object | undefined = undefined;
  stack = '';
  readonly #guest: Guest;
  readonly #scope: AsyncScope;
  readonly #address: string;
  #port: Port;

  /** For a Unix socket, `port` is its path. */
  constructor(guest: Guest, address: string, port: Port) {
    super();
    this.#guest = guest;
    this.#scope = new AsyncScope(guest, 'TCPSERVERWRAP');
    this.#address = address;
    this.#port = port === 0 ? guest.tcp.choosePort() : port;
    // `server.address()` only returns the path if the handle has no `getsockname`.
    if (typeof port === 'string') Object.assign(this, { getsockname: undefined });
  }

  get keepsRunning(): boolean {
    return this.hasRef();
  }

  listen(): number {
    const { nodeId, tcp, hostNames } = this.#guest;
    const isPath = typeof this.#port === 'string';
    if (!isPath && hostNames.nodeAt(this.#address) !== nodeId) return errnoOf('EADDRNOTAVAIL');
    if (this.#guest.descriptors.areUsedUp) return errnoOf('EMFILE');
    const port = typeof this.#port === 'string' ? this.#bindPath(this.#port) : this.#port;
    if (isPath && typeof port === 'number') return port;
    this.#port = port;
    if (tcp.isListening(port, this.sharedBy)) return errnoOf('EADDRINUSE');
    const onAccept = this.#guest.listener.onListen?.(this.stack);
    tcp.listen(this.#port, {
      isLocal: typeof port === 'string' || hostNames.isPrivate(this.#address, port),
      sharedBy: this.sharedBy,
      accept: (connection) => {
        // When it runs out of file descriptors, libuv silently closes the connection.
        if (this.#guest.descriptors.areUsedUp) return connection.close();
        // As in Node.js, the connection doesn't inherit the server's async context.
        const handle = new ConnectionHandle(this.#guest, connection, onAccept);
        this.#scope.call(() => this.onconnection?.(0, handle));
      },
    });
    this.#guest.handles.add(this);
    return 0;
  }

  /** Creates the socket file. Cluster workers reuse the file that the first worker created. */
  #bindPath(path: string): string | number {
    const { tcp } = this.#guest;
    const existing = this.sharedBy && findSocketFile(this.#guest, path);
    return typeof existing === 'string' && tcp.isListening(existing) ? existing : createSocketFile(this.#guest, path);
  }

  getsockname(output: object): number {
    return writeAddress(output, this.#address, this.#port);
  }

  /** Applies a Unix socket's `readableAll` and `writableAll` options. */
  fchmod(flags: number): number {
    const readable = (flags & UV_READABLE) === 0 ? 0 : 0o444;
    const writable = (flags & UV_WRITABLE) === 0 ? 0 : 0o222;
    return chmodSocketFile(this.#guest, String(this.#port), readable | writable);
  }

  close(callback?: () => void): void {
    const { tcp } = this.#guest;
    if (this.#guest.handles.delete(this)) {
      tcp.stopListening(this.#port);
      if (typeof this.#port === 'string' && !tcp.isListening(this.#port)) removeSocketFile(this.#guest, this.#port);
    }
    // As in libuv, closing takes one turn of the event loop.
    this.#guest.timers.setImmediate(() => this.#scope.callOnce(() => callback?.call(this)), []);
  }
}
