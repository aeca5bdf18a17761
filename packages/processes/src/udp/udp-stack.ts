/** A process's UDP sockets. */
import type { NodeId, Typed } from '@barksim/sim-core';

/** A UDP datagram. As with TCP segments, its payload is a string with one character per byte. */
export interface Datagram extends Typed {
  readonly type: 'udp';
  readonly port: number;
  readonly fromPort: number;
  /** The multicast group that the datagram was sent to. */
  readonly group?: string;
  /** Set if the sender addressed another node as `localhost`. */
  readonly isToLocalhost?: true;
  readonly bytes: string;
}

export interface UdpSocket {
  readonly port: number;
  /** Sockets in different processes can share a port if their `sharedBy` is the same object. */
  readonly sharedBy: object | undefined;
  readonly groups: ReadonlySet<string>;
  receive(from: NodeId, datagram: Datagram): void;
}

/** The parts of a simulated process that its UDP stack uses. */
export interface UdpOwner {
  readonly nodeId: NodeId;
  readonly machine: { readonly guests: readonly { readonly udp: UdpStack }[] };
  readonly listener: { onDatagram?(to: NodeId, bytes: string): void; onClosedLocalPort?(port: number): void };
  send(to: NodeId, datagram: Datagram): void;
  enter(body: () => void): void;
}

export class UdpStack {
  /** Other nodes that sent datagrams here through `localhost`, keyed by source port, so that replies can reach them. */
  readonly localSenders = new Map<number, NodeId>();
  readonly #owner: UdpOwner;
  readonly sockets = new Set<UdpSocket>();

  constructor(owner: UdpOwner) {
    this.#owner = owner;
  }

  /** Whether any process on the machine has bound the port, ignoring sockets with the same `sharedBy`. */
  isBound(port: number, sharedBy?: object): boolean {
    const sockets = this.#owner.machine.guests.flatMap(({ udp }) => [...udp.sockets]);
    return sockets.some((socket) => socket.port === port && (sharedBy === undefined || socket.sharedBy !== sharedBy));
  }

  get ports(): number[] {
    return [...this.sockets].map(({ port }) => port);
  }

  send(to: NodeId, datagram: Datagram): void {
    this.#owner.send(to, datagram);
    this.#owner.listener.onDatagram?.(to, datagram.bytes);
  }

  receive(from: NodeId, datagram: Datagram): void {
    const { port, fromPort, group, isToLocalhost = false } = datagram;
    if (isToLocalhost) this.localSenders.set(fromPort, from);
    const receivers = [...this.sockets].filter(
      (socket) => socket.port === port && (group === undefined || socket.groups.has(group)),
    );
    if (receivers.length === 0 && group === undefined && (isToLocalhost || from === this.#owner.nodeId))
      this.#owner.listener.onClosedLocalPort?.(port);
    // When sockets share a port, only multicast datagrams reach all of them.
    for (const socket of group === undefined ? receivers.slice(0, 1) : receivers)
      this.#owner.enter(() => socket.receive(from, datagram));
  }
}
