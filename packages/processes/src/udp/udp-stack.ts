/** The UDP sockets of one life of a process. */
import type { NodeId, Typed } from '@barksim/sim-core';

/** A datagram. Like the segments of TCP, it carries one character per byte. */
export interface Datagram extends Typed {
  readonly type: 'udp';
  readonly port: number;
  readonly fromPort: number;
  /** The multicast group that it was sent to. */
  readonly group?: string;
  /** Set if the sender has addressed another node as `localhost`. */
  readonly isToLocalhost?: true;
  readonly bytes: string;
}

/** A socket that is bound to a port. */
export interface UdpSocket {
  readonly port: number;
  /** Sockets of different processes may have the same port if they have the same object here. */
  readonly sharedBy: object | undefined;
  readonly groups: ReadonlySet<string>;
  receive(from: NodeId, datagram: Datagram): void;
}

/** The process, as its UDP needs it. */
export interface UdpOwner {
  readonly nodeId: NodeId;
  readonly machine: { readonly lives: readonly { readonly udp: UdpStack }[] };
  readonly listener: { onDatagram?(to: NodeId, bytes: string): void; onClosedLocalPort?(port: number): void };
  send(to: NodeId, datagram: Datagram): void;
  enter(body: () => void): void;
}

export class UdpStack {
  /** The other nodes that have sent to `localhost`, by their port. Replies to this port of `localhost` go there. */
  readonly localSenders = new Map<number, NodeId>();
  readonly #owner: UdpOwner;
  readonly #sockets = new Set<UdpSocket>();

  constructor(owner: UdpOwner) {
    this.#owner = owner;
  }

  /** Whether a process of the machine has a socket on the port. Sockets with this `sharedBy` do not count. */
  isBound(port: number, sharedBy?: object): boolean {
    const sockets = this.#owner.machine.lives.flatMap(({ udp }) => [...udp.#sockets]);
    return sockets.some((socket) => socket.port === port && (sharedBy === undefined || socket.sharedBy !== sharedBy));
  }

  get ports(): number[] {
    return [...this.#sockets].map(({ port }) => port);
  }

  hasPort(port: number): boolean {
    return [...this.#sockets].some((socket) => socket.port === port);
  }

  add(socket: UdpSocket): void {
    this.#sockets.add(socket);
  }

  delete(socket: UdpSocket): void {
    this.#sockets.delete(socket);
  }

  send(to: NodeId, datagram: Datagram): void {
    this.#owner.send(to, datagram);
    this.#owner.listener.onDatagram?.(to, datagram.bytes);
  }

  receive(from: NodeId, datagram: Datagram): void {
    const { port, fromPort, group, isToLocalhost = false } = datagram;
    if (isToLocalhost) this.localSenders.set(fromPort, from);
    const receivers = [...this.#sockets].filter(
      (socket) => socket.port === port && (group === undefined || socket.groups.has(group)),
    );
    if (receivers.length === 0 && group === undefined && (isToLocalhost || from === this.#owner.nodeId))
      this.#owner.listener.onClosedLocalPort?.(port);
    // Sockets may share a port. Only a multicast group reaches all of them.
    for (const socket of group === undefined ? receivers.slice(0, 1) : receivers)
      this.#owner.enter(() => socket.receive(from, datagram));
  }
}
