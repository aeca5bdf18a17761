/** Limits the connections of a gateway. A new one displaces an idle one, so idle connections lock nobody out. */
import type { Socket } from 'node:net';

interface Connection {
  readonly socket: Socket;
  hadToken: boolean;
  requestsInProgress: number;
}

export class Connections {
  readonly #maxCount: number;
  /** The oldest come first. */
  readonly #open = new Map<string, Connection>();

  constructor(maxCount: number) {
    this.#maxCount = maxCount;
  }

  /** At the limit, closes the oldest connection that has shown no token, or else an idle one, or else the new one. */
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

  /** Keeps a connection open for a request with a valid token. Returns a function to call at the end of the reply. */
  protect(socket: Socket): () => void {
    const connection = this.#open.get(keyOf(socket));
    if (connection === undefined) return () => undefined;
    connection.hadToken = true;
    connection.requestsInProgress += 1;
    return () => void (connection.requestsInProgress -= 1);
  }
}

/** With HTTPS, a request has another socket object than its connection. */
function keyOf({ localAddress, remoteAddress, remotePort }: Socket): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`;
}
