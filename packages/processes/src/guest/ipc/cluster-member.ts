/**
 * A worker of a cluster, as its sockets see it. In Node.js, the primary accepts connections and passes
 * them on. Here the workers listen on the same port, and the machine gives each new connection to the next one.
 */
import type { EventEmitter } from 'node:events';

/** The ports that the workers of one cluster share. */
export class SharedPorts {
  /** The ports that workers get when they ask for the port 0: for their first such server, their second, and so on. */
  readonly chosen: number[] = [];
}

/** A server of `net`, or a socket of `dgram`. */
export interface SharedServer extends EventEmitter {
  address(): unknown;
  close(callback: () => void): unknown;
}

/** Where a server has asked to listen. The address of a Unix socket is its path, and its port is -1. */
export interface SharedAddress {
  readonly addressType: number | string;
  readonly address: string | null;
  readonly port: number;
}

export class ClusterMember {
  readonly id: number;
  readonly ports: SharedPorts;
  /** The worker closes them when it disconnects. */
  readonly servers = new Set<SharedServer>();
  /** Tells the primary. */
  onListening: (address: SharedAddress) => void = () => {};
  #chosenCount = 0;

  constructor(id: number, ports: SharedPorts) {
    this.id = id;
    this.ports = ports;
  }

  /** Call this before a server listens. Returns its port. `choosePort` returns a free one. */
  share(server: SharedServer, wanted: SharedAddress, choosePort: () => number): number {
    const port = wanted.port === 0 ? (this.ports.chosen[this.#chosenCount++] ??= choosePort()) : wanted.port;
    server.once('listening', () => {
      this.servers.add(server);
      server.once('close', () => this.servers.delete(server));
      this.onListening({ ...wanted, port });
    });
    return port;
  }
}
