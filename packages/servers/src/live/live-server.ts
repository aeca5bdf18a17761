/**
 * The bridge from real clients to a real server under the supervisor, for migrations and for `barksim record`. It opens no
 * real port or socket: the caller accepts the connections.
 */
import type net from 'node:net';
import { MILLISECOND, SECOND, type Micros } from '@barksim/sim-core';
import type { Image } from '../supervised/image.ts';
import type { PreparedServer } from '../supervised/launch.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import { StandaloneServer } from '../supervised/standalone-server.ts';

/** Follows one connection. It sees the bytes before their receiver does. */
export interface Tap {
  /** It may use the link. */
  fromClient?(bytes: string): void;
  /** Changes the bytes of the client before the server gets them. */
  adaptInput?(bytes: string): string;
  fromServer?(bytes: string): void;
  /** Changes the bytes of the server before the client gets them. */
  adaptOutput?(bytes: string): string;
  /** The server has closed the connection. */
  onClose?(): void;
  /** Returns the request, login or greeting that the client waits for, if any. */
  describeRunning?(): string | undefined;
}

/**
 * `wall`: the server has the time of this machine. `virtual`: its clock moves only with `passTime`, and while a client
 * waits for it. The same requests then leave the same files.
 */
export type LiveClock = 'wall' | 'virtual';

/** Images are built on the virtual clock. With their seed, a server would draw ids that its image already has. */
const SEEDS: Readonly<Record<LiveClock, number>> = { virtual: 0, wall: 1 };
/** Timers of Node.js overflow after 24 days. */
const MAX_DELAY_MICROS = 3_600 * SECOND;

export function wallMillis(): number {
  return performance.timeOrigin + performance.now();
}

export class LiveServer {
  readonly link: ServerLink;
  /** Called when the server fails while it serves its clients. `check` then throws the error. */
  onError: (() => void) | undefined = undefined;
  readonly #server: StandaloneServer;
  readonly #clock: LiveClock;
  readonly #taps = new Map<net.Socket, Tap>();
  #wallMicros = Math.round(wallMillis() * MILLISECOND);
  #timer: NodeJS.Timeout | undefined = undefined;
  #isClosed = false;
  /** Set once the server does not work any more. */
  #error: unknown = undefined;

  /** Boots the server. The caller must close it. */
  constructor({ launch, image }: PreparedServer, clock: LiveClock) {
    const time = clock === 'wall' && { readWallMicros: () => this.#wallMicros };
    this.#server = new StandaloneServer(launch, image, { seed: SEEDS[clock], ...time });
    this.#clock = clock;
    this.link = this.#server.link;
  }

  /** Has the file `log` with the output of the server, and room for files of the caller. */
  get directory(): string {
    return this.#server.directory;
  }

  get hasClients(): boolean {
    return this.#taps.size > 0;
  }

  /** A request that the server has not ended. */
  get running(): string | undefined {
    return [...this.#taps.values()].flatMap((tap) => tap.describeRunning?.() ?? [])[0];
  }

  /** Takes over the connection of a client. */
  serve(client: net.Socket, tap: Tap): void {
    this.#taps.set(client, tap);
    client.on('error', () => {}).on('close', () => this.#taps.delete(client));
    this.#useLink(() => this.#connect(client, tap));
  }

  /** Throws the error that has ended the connections of the clients, if any. */
  check(): void {
    if (this.#error !== undefined) throw this.#error;
  }

  /** Moves the clock of the next request. */
  passTime(micros: Micros): void {
    this.#server.passTime(micros);
  }

  /** Moves the clock of the server until the condition holds. Throws ServerError if it never does. */
  waitUntil(isDone: () => boolean): void {
    this.check();
    this.#server.waitUntil(isDone, 'has stopped replying');
    this.#followWallClock();
  }

  /** Returns the files that the server leaves. */
  shutDown(signal: NodeJS.Signals): Image {
    this.check();
    return this.#server.shutDown(signal);
  }

  /** Kills the server, ends its connections, and removes its directory. */
  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#dropClients();
    this.#server.close();
  }

  #connect(client: net.Socket, tap: Tap): void {
    const connection = this.link.connect({
      onData(bytes) {
        tap.fromServer?.(bytes);
        client.write(tap.adaptOutput?.(bytes) ?? bytes, 'latin1');
      },
      onClose() {
        tap.onClose?.();
        client.end();
      },
    });
    const send = (bytes: string): void => {
      tap.fromClient?.(bytes);
      this.link.send(connection, tap.adaptInput?.(bytes) ?? bytes);
    };
    client.on('data', (bytes: Buffer) => this.#useLink(() => send(bytes.toString('latin1'))));
    client.on('close', () => this.#useLink(() => this.link.close(connection)));
  }

  /** Keeps an error for later, because nobody could catch it in the listener of a socket. */
  #useLink(use: () => void): void {
    if (this.#isClosed) return;
    clearTimeout(this.#timer);
    try {
      this.check();
      this.#followWallClock();
      use();
      this.#wakeLater();
    } catch (error) {
      this.#error = error;
      this.#dropClients();
      this.onError?.();
    }
  }

  #wakeLater(): void {
    const { wakeMicros, nowMicros } = this.link;
    const isVirtual = this.#clock === 'virtual';
    if (wakeMicros === null || (isVirtual && this.running === undefined)) return;
    const delayMicros = Math.min(Math.max(0, wakeMicros - nowMicros), MAX_DELAY_MICROS);
    const wake = (): void => {
      if (isVirtual) this.passTime(delayMicros);
      this.link.tick();
    };
    this.#timer = setTimeout(() => this.#useLink(wake), Math.max(1, delayMicros / MILLISECOND)).unref();
  }

  #followWallClock(): void {
    if (this.#clock !== 'wall') return;
    const earlierMicros = this.#wallMicros;
    this.#wallMicros = Math.round(wallMillis() * MILLISECOND);
    this.passTime(this.#wallMicros - earlierMicros);
  }

  #dropClients(): void {
    for (const client of this.#taps.keys()) client.destroy();
  }
}
