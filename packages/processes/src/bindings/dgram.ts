/**
 * `node:dgram`: Node's own sockets, running on simulated handles. Assumes that a socket stores its handle in an object
 * under the `state symbol` key, and looks it up there on every call.
 */
import dgram from 'node:dgram';
import type { Guest } from '../guest/guest.ts';
import { findSymbol } from '../node-internals/private-parts.ts';
import { callableClass } from './callable-class.ts';
import { UdpHandle } from './handles/udp-handle.ts';

interface SocketState {
  handle: (Record<PropertyKey, unknown> & { close(): void }) | null;
}

function stateOf(socket: dgram.Socket): SocketState {
  return (socket as unknown as Record<symbol, SocketState>)[findSymbol(socket, 'state symbol')]!;
}

export function createDgram(guest: Guest): typeof dgram {
  const member = guest.options.child?.member;

  /** Replaces the handle that Node.js created, which hasn't opened a real socket yet. */
  function replaceHandle(socket: dgram.Socket): void {
    const state = stateOf(socket);
    const { handle: native } = state;
    // An aborted signal has already closed the socket.
    if (native === null) return;
    const handle = new UdpHandle(guest) as unknown as NonNullable<SocketState['handle']>;
    // Copy the handle's owner and its `lookup` function.
    for (const key of Reflect.ownKeys(native)) if (!(key in handle)) handle[key] = native[key];
    native.close();
    state.handle = handle;
  }

  const NodeSocket = dgram.Socket as unknown as new (...args: any[]) => dgram.Socket;
  class Socket extends NodeSocket {
    constructor(...args: any[]) {
      super(...args);
      replaceHandle(this);
    }

    override bind(...args: any[]): this {
      const { handle } = stateOf(this);
      if (member !== undefined && handle instanceof UdpHandle && !args[0]?.exclusive) {
        const addressType = Reflect.get(this, 'type') as string;
        handle.sharedBy = member.ports;
        handle.share = (address, port) =>
          member.share(this, { addressType, address, port }, () => guest.tcp.choosePort());
      }
      return super.bind(...args);
    }
  }
  const module = { Socket: callableClass(Socket), createSocket: (...args: any[]) => new Socket(...args) };
  return module as unknown as typeof dgram;
}
