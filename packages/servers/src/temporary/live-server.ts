/** A real server under the supervisor that serves real clients, on wall-clock time. It opens no real port or socket. */
import type net from 'node:net';
import { MILLISECOND } from '@barksim/sim-core';
import type { PreparedServer } from '../supervised/launch.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import { StandaloneServer } from '../supervised/standalone-server.ts';

/** Sees the bytes of one connection before their receiver does. */
export interface Tap {
  /** Returns the bytes for the server. It may use the link. */
  fromClient(bytes: string): string;
  fromServer(bytes: string): void;
}

/** With the seed that has built the image, the server would draw ids that the image already has. */
const SEED = 1;
/** Timers of Node.js overflow after 24 days. */
const MAX_DELAY_MILLIS = 60_000;

export function wallMillis(): number {
  return performance.timeOrigin + performance.now();
}

export class LiveServer {
  readonly link: ServerLink;
  readonly #server: StandaloneServer;
  readonly #clients = new Set<net.Socket>();
  #wallMicros = Math.round(wallMillis() * MILLISECOND);
  #timer: NodeJS.Timeout | undefined = undefined;
  #isClosed = false;
  /** Set once the server does not work any more. */
  #error: unknown = undefined;

  private constructor({ launch, image }: PreparedServer) {
    this.#server = new StandaloneServer(launch, image, { seed: SEED, readWallMicros: () => this.#wallMicros });
    this.link = this.#server.link;
  }

  /** Boots a server, and returns the result of `setUp`. Closes the server if that throws. */
  static start<Result>(prepared: PreparedServer, setUp: (server: LiveServer) => Result): Result {
    const server = new LiveServer(prepared);
    try {
      return setUp(server);
    } catch (error) {
      server.close();
      throw error;
    }
  }

  /** Returns the result of `use`, for which a server runs. */
  static run<Result>(prepared: PreparedServer, use: (server: LiveServer) => Result): Result {
    return LiveServer.start(prepared, (server) => {
      const result = use(server);
      server.close();
      return result;
    });
  }

  serve(client: net.Socket, tap: Tap): void {
    this.#clients.add(client);
    this.#useLink(() => {
      const connection = this.link.connect({
        onData(bytes) {
          tap.fromServer(bytes);
          client.write(bytes, 'latin1');
        },
        onClose: () => void client.end(),
      });
      const send = (bytes: Buffer): void => this.link.send(connection, tap.fromClient(bytes.toString('latin1')));
      client.on('data', (bytes: Buffer) => this.#useLink(() => send(bytes)));
      client.on('close', () => {
        this.#clients.delete(client);
        this.#useLink(() => this.link.close(connection));
      });
    });
  }

  /** Throws the error that has ended the connections of the clients, if any. */
  check(): void {
    if (this.#error !== undefined) throw this.#error;
  }

  /** Moves the clock of the server until the condition holds. Throws ServerError if it never does. */
  waitUntil(isDone: () => boolean): void {
    this.#server.waitUntil(isDone, 'has stopped replying');
    this.#catchUp();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#server.close();
  }

  /** Keeps an error for later, because nobody could catch it in the listener of a socket. */
  #useLink(use: () => void): void {
    if (this.#isClosed) return;
    clearTimeout(this.#timer);
    try {
      this.check();
      this.#catchUp();
      use();
      const delayMillis = ((this.link.wakeMicros ?? Infinity) - this.link.nowMicros) / MILLISECOND;
      const tick = (): void => this.#useLink(() => this.link.tick());
      this.#timer = setTimeout(tick, Math.max(1, Math.min(delayMillis, MAX_DELAY_MILLIS))).unref();
    } catch (error) {
      this.#error = error;
      for (const client of this.#clients) client.destroy();
    }
  }

  #catchUp(): void {
    const earlierMicros = this.#wallMicros;
    this.#wallMicros = Math.round(wallMillis() * MILLISECOND);
    this.#server.passTime(this.#wallMicros - earlierMicros);
  }
}
