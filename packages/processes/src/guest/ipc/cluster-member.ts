/**
 * Lets `node:cluster` workers share a port. In Node.js, the primary accepts connections and hands them to workers.
 * Here, all workers listen on the same port, and the machine distributes new connections round-robin.
 */
import type { EventEmitter } from 'node:events';

/** A `net` server or a `dgram` socket. */
export interface SharedServer extends EventEmitter {
  address(): unknown;
  close(callback: () => void): unknown;
}

/** The address that a server asked to listen on. For a Unix socket, `address` is the path and `port` is -1. */
export interface SharedAddress {
  readonly addressType: number | string;
  readonly address: string | null;
  readonly port: number;
}

export class ClusterMember {
  readonly id: number;
  /** The cluster's ports for `listen(0)`. Every worker's first such call gets the first entry, and so on. */
  readonly ports: number[];
  /** The shared servers, which the worker closes when it disconnects. */
  readonly servers = new Set<SharedServer>();
  /** Notifies the primary that a server is listening. */
  onListening: (address: SharedAddress) => void = () => {};
  #chosenCount = 0;

  constructor(id: number, ports: number[]) {
    this.id = id;
    this.ports = ports;
  }

  /** Registers a server that is about to listen, and returns its port. `choosePort` must return a free port. */
  share(server: SharedServer, wanted: SharedAddress, choosePort: () => number): number {
    const port = wanted.port === 0 ? (this.ports[this.#chosenCount++] ??= choosePort()) : wanted.port;
    server.once('listening', () => {
      this.servers.add(server);
      server.once('close', () => this.servers.delete(server));
      this.onListening({ ...wanted, port });
    });
    return port;
  }
}
