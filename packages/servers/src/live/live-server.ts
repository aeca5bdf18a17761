/**
 * Connects real clients to a supervised server, for migrations and `barksim record`. It doesn't open any ports or
 * sockets, so the caller must accept the connections.
 */
import type net from 'node:net';
import { MILLISECOND, SECOND, type Micros } from '@barksim/sim-core';
import type { Image } from '../supervised/image.ts';
import type { PreparedServer } from '../supervised/launch.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import { StandaloneServer } from '../supervised/standalone-server.ts';

/** Observes the bytes on one connection before they are delivered. */
export interface Tap {
  /** Called with the client's bytes before they are forwarded. It may send its own requests to the server first. */
  fromClient?(bytes: string): void;
  /** Rewrites the client's bytes before they reach the server. */
  adaptInput?(bytes: string): string;
  fromServer?(bytes: string): void;
  /** Rewrites the server's bytes before they reach the client. */
  adaptOutput?(bytes: string): string;
  /** Called when the server closes the connection. */
  onClose?(): void;
  /** Describes the request, login or greeting that the client is waiting on, if any. */
  describeRunning?(): string | undefined;
}

/**
 * With `wall`, the server uses this machine's time. With `virtual`, its clock only advances on `passTime` and while a
 * client is waiting, so the same requests always produce the same files.
 */
export type LiveClock = 'wall' | 'virtual';

/**
 * The server's random seed for migrations (`virtual`) and for `barksim record` (`wall`). They differ so that the server
 * doesn't generate the same random ids in both.
 */
const SEEDS: Readonly<Record<LiveClock, number>> = { virtual: 0, wall: 1 };
/** The longest timer delay to use, because Node.js timers overflow after 24 days. */
const MAX_DELAY_MICROS = 3_600 * SECOND;

export function wallMillis(): number {
  return performance.timeOrigin + performance.now();
}

export class LiveServer {
  readonly link: ServerLink;
  /** Called when the server fails while serving clients. `check` then throws the error. */
  onError: (() => void) | undefined = undefined;
  readonly #server: StandaloneServer;
  readonly #clock: LiveClock;
  readonly #taps = new Map<net.Socket, Tap>();
  #wallMicros = Math.round(wallMillis() * MILLISECOND);
  #timer: NodeJS.Timeout | undefined = undefined;
  #isClosed = false;
  /** Set once the server has failed. */
  #error: unknown = undefined;

  /** Boots the server. The caller must close it. */
  constructor({ launch, image }: PreparedServer, clock: LiveClock) {
    const time = clock === 'wall' && { readWallMicros: () => this.#wallMicros };
    this.#server = new StandaloneServer(launch, image, { seed: SEEDS[clock], ...time });
    this.#clock = clock;
    this.link = this.#server.link;
  }

  /** The directory containing the server's `log` file. The caller may put its own files there too. */
  get directory(): string {
    return this.#server.directory;
  }

  get hasClients(): boolean {
    return this.#taps.size > 0;
  }

  /** A description of a request that is still in progress, if any. */
  get running(): string | undefined {
    return [...this.#taps.values()].flatMap((tap) => tap.describeRunning?.() ?? [])[0];
  }

  /** Connects a client's socket to the server. */
  serve(client: net.Socket, tap: Tap): void {
    this.#taps.set(client, tap);
    client.on('error', () => {}).on('close', () => this.#taps.delete(client));
    this.#useLink(() => this.#connect(client, tap));
  }

  /** Throws the error that caused the clients to be disconnected, if any. */
  check(): void {
    if (this.#error !== undefined) throw this.#error;
  }

  /** Advances the time that the server sees on the next request. */
  passTime(micros: Micros): void {
    this.#server.passTime(micros);
  }

  /** Advances the server's clock until the condition holds. Throws ServerError on timeout. */
  waitUntil(isDone: () => boolean): void {
    this.check();
    this.#server.waitUntil(isDone, 'has stopped replying');
    this.#followWallClock();
  }

  /** Shuts the server down and returns its data directory as an image. */
  shutDown(signal: NodeJS.Signals): Image {
    this.check();
    return this.#server.shutDown(signal);
  }

  /** Kills the server, closes its connections, and removes its directory. */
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

  /** Calls `use` and saves any error for `check`, because errors thrown in a socket listener can't be caught. */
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
