/** Caps a gateway's connection count. New connections evict idle ones, so idle clients can't lock others out. */
import type { Socket } from 'node:net';

interface Connection {
  readonly socket: Socket;
  hadToken: boolean;
  requestsInProgress: number;
}

export class Connections {
  readonly #maxCount: number;
  /** The open connections, oldest first. */
  readonly #open = new Map<string, Connection>();

  constructor(maxCount: number) {
    this.#maxCount = maxCount;
  }

  /** Tracks a connection. At the limit, closes an unauthenticated or idle one, or the new one if all are busy. */
  add(socket: Socket): void {
    if (this.#open.size >= this.#maxCount) {
      const open = [...this.#open];
      const displaced =
        open.find(([, each]) => !each.hadToken) ?? open.find(([, each]) => each.requestsInProgress === 0);
      if (displaced === undefined) return void socket.destroy();
      this.#open.delete(displaced[0]);
      displaced[1].socket.destroy();
    }
    const key = keyOf(socket);
    this.#open.set(key, { socket, hadToken: false, requestsInProgress: 0 });
    socket.once('close', () => this.#open.get(key)?.socket === socket && this.#open.delete(key));
  }

  /** Protects an authenticated request's connection from eviction until the returned function is called. */
  protect(socket: Socket): () => void {
    const connection = this.#open.get(keyOf(socket));
    if (connection === undefined) return () => undefined;
    connection.hadToken = true;
    connection.requestsInProgress += 1;
    return () => void (connection.requestsInProgress -= 1);
  }
}

/** Identifies a connection by address, since an HTTPS request's socket isn't the same object as its TCP socket. */
function keyOf({ localAddress, remoteAddress, remotePort }: Socket): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`;
}
