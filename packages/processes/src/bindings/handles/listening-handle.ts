/** The handle of a listening server. */
import { errnoOf } from '../../errors/system-error.ts';
import type { GuestHandle } from '../../guest/guest.ts';
import type { Port } from '../../tcp/segment.ts';
import { BaseHandle, type AddressOutput, type HandleContext } from './base-handle.ts';
import { ConnectionHandle } from './connection-handle.ts';
import { createSocketFile, findSocketFile, removeSocketFile } from './socket-files.ts';

export class ListeningHandle extends BaseHandle implements GuestHandle {
  /** Set by Node's `net`. */
  onconnection: ((status: number, handle: ConnectionHandle) => void) | null = null;
  fd = -1;
  readonly resource = 'TCPServerWrap';
  readonly hasDescriptor = true;
  /** Set for a port that processes share. */
  sharedBy: object | undefined = undefined;
  /** The stack of the call of `listen`. */
  stack = '';
  readonly #context: HandleContext;
  readonly #address: string;
  #port: Port;

  /** `port` is the path of a Unix socket if there is no address. */
  constructor(context: HandleContext, address: string, port: Port) {
    super();
    this.#context = context;
    this.#address = address;
    this.#port = port === 0 ? context.tcp.choosePort() : port;
    // Without this method, `address()` of the server returns the path.
    if (typeof port === 'string') Object.assign(this, { getsockname: undefined });
  }

  get keepsRunning(): boolean {
    return this.hasRef();
  }

  listen(): number {
    const { guest, tcp, hostNames } = this.#context;
    const isPath = typeof this.#port === 'string';
    if (!isPath && hostNames.nodeAt(this.#address) !== guest.nodeId) return errnoOf('EADDRNOTAVAIL');
    if (guest.descriptors.areUsedUp) return errnoOf('EMFILE');
    const port = typeof this.#port === 'string' ? this.#bindPath(this.#port) : this.#port;
    if (isPath && typeof port === 'number') return port;
    this.#port = port;
    if (tcp.isListening(port, this.sharedBy)) return errnoOf('EADDRINUSE');
    const onAccept = guest.listener.onListen?.(this.stack);
    tcp.listen(this.#port, {
      isLocal: typeof port === 'string' || hostNames.isPrivate(this.#address, port),
      sharedBy: this.sharedBy,
      accept: (connection) => {
        // Without a free descriptor, libuv closes the connection and tells nobody.
        if (guest.descriptors.areUsedUp) connection.close();
        else this.onconnection?.(0, new ConnectionHandle(this.#context, connection, onAccept));
      },
    });
    guest.handles.add(this);
    return 0;
  }

  /** The workers of a cluster share the file that the first one has created. */
  #bindPath(path: string): string | number {
    const { guest, tcp } = this.#context;
    const existing = this.sharedBy && findSocketFile(guest, path);
    return typeof existing === 'string' && tcp.isListening(existing) ? existing : createSocketFile(guest, path);
  }

  getsockname(output: AddressOutput): number {
    const family = this.#address.includes(':') ? 'IPv6' : 'IPv4';
    Object.assign(output, { address: this.#address, port: this.#port, family });
    return 0;
  }

  /** Permissions of a Unix socket. */
  fchmod(): number {
    return 0;
  }

  close(callback?: () => void): void {
    const { guest, tcp } = this.#context;
    if (guest.handles.delete(this)) {
      tcp.stopListening(this.#port);
      if (typeof this.#port === 'string' && !tcp.isListening(this.#port)) removeSocketFile(guest, this.#port);
    }
    // As in libuv, closing takes a turn of the loop.
    guest.timers.setImmediate(() => callback?.call(this), []);
  }
}
