/**
 * Connects real clients to a supervised server, for migrations and `barksim record`. It doesn't open any ports or
 * sockets, so the caller must accept the connections.
 */
import type net from 'node:net';
import { MILLISECOND, SECOND } from '@barksim/sim-core';
import type { Tap } from '../supervised/server-link.ts';
import { StandaloneServer } from '../supervised/standalone-server.ts';

/** The longest timer delay to use, because Node.js timers overflow after 24 days. */
const MAX_DELAY_MICROS = 3_600 * SECOND;

export class LiveServer extends StandaloneServer {
  /** Called when the server fails while serving clients. `check` then throws the error. */
  onError: (() => void) | undefined = undefined;
  readonly #taps = new Map<net.Socket, Tap>();
  #timer: NodeJS.Timeout | undefined = undefined;
  #isClosed = false;
  #error: unknown = undefined;

  get hasClients(): boolean {
    return this.#taps.size > 0;
  }

  /** A description of a request that is still in progress, if any. */
  get running(): string | undefined {
    return [...this.#taps.values()].flatMap((tap) => tap.describeRunning?.() ?? [])[0];
  }

  serve(client: net.Socket, tap: Tap): void {
    this.#taps.set(client, tap);
    client.on('error', () => {}).on('close', () => this.#taps.delete(client));
    this.#useLink(() => this.#connect(client, tap));
  }

  /** Throws the error that caused the clients to be disconnected, if any. */
  check(): void {
    if (this.#error !== undefined) throw this.#error;
  }

  override waitUntil(isDone: () => boolean, problem?: string): void {
    this.check();
    super.waitUntil(isDone, problem);
  }

  /** Kills the server, closes its connections, and removes its directory. */
  override close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#dropClients();
    super.close();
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
      this.followWallClock();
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
    const isVirtual = this.clock === 'virtual';
    if (wakeMicros === null || (isVirtual && this.running === undefined)) return;
    const delayMicros = Math.min(Math.max(0, wakeMicros - nowMicros), MAX_DELAY_MICROS);
    const wake = (): void => {
      if (isVirtual) this.passTime(delayMicros);
      this.link.tick();
    };
    this.#timer = setTimeout(() => this.#useLink(wake), Math.max(1, delayMicros / MILLISECOND)).unref();
  }

  #dropClients(): void {
    for (const client of this.#taps.keys()) client.destroy();
  }
}
