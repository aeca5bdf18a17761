import type net from 'node:net';
import { HOUR, MILLISECOND, MINUTE, type Micros } from '@barksim/sim-core';
import { DEFAULT_START_MILLIS } from '@barksim/processes';
import type { ScheduledServer, ServerReply, ServerRequest } from '../real/scheduled-server.ts';
import { ServerError } from '../real/server-error.ts';
import { ServerLink } from '../real/server-link.ts';
import type { ExplainFailure, FollowedConnection, MigratedServer, MigrationProtocol } from './migration-protocol.ts';

const MAX_WAIT_MICROS = 5 * MINUTE;

/** Serves real clients. The clock of the server moves only with their statements, and while one of them waits. */
export class MigrationRelay implements MigratedServer {
  onReply: ((explain?: ExplainFailure) => void) | undefined = undefined;
  onError: (() => void) | undefined = undefined;
  /** Set once the server does not work any more. */
  error: unknown = undefined;
  /** Includes the closed connections. */
  connectionCount = 0;
  readonly link: ServerLink;
  readonly #conversations = new Set<FollowedConnection>();
  readonly #follow: MigrationProtocol['follow'];
  #nowMicros: Micros = 0;
  #timer: NodeJS.Timeout | undefined = undefined;

  constructor(server: ScheduledServer, follow: MigrationProtocol['follow']) {
    this.#follow = follow;
    const startMicros = DEFAULT_START_MILLIS * MILLISECOND - HOUR;
    this.link = new ServerLink(
      (request) => this.#exchange(server, request),
      () => ({ monotonicMicros: this.#nowMicros, wallMicros: startMicros + this.#nowMicros, syncMicros: 0 }),
    );
    this.link.boot(0);
    if (this.error !== undefined) throw this.error;
  }

  get isConnected(): boolean {
    return this.#conversations.size > 0;
  }

  /** A request that the server has not ended. */
  get running(): string | undefined {
    return [...this.#conversations].flatMap((each) => each.describeRunning() ?? [])[0];
  }

  serve(client: net.Socket): void {
    const conversation = this.#follow((explain) => {
      this.#nowMicros += MILLISECOND;
      this.onReply?.(explain);
    });
    this.#conversations.add(conversation);
    this.connectionCount += 1;
    const connection = this.link.connect({
      onData(bytes) {
        conversation.fromServer(bytes);
        client.write(bytes, 'latin1');
      },
      onClose() {
        conversation.onClose?.();
        client.end();
      },
    });
    this.#passTime();
    client.unref().setEncoding('latin1');
    client.on('error', () => {});
    client.on('data', (bytes: string) => {
      conversation.fromClient(bytes);
      this.link.send(connection, bytes);
      this.#passTime();
    });
    client.on('close', () => {
      this.#conversations.delete(conversation);
      this.link.close(connection);
    });
  }

  waitUntil(isDone: () => boolean): void {
    const endMicros = this.#nowMicros + MAX_WAIT_MICROS;
    while (this.error === undefined && !isDone()) {
      if (this.link.hasExited || (this.link.wakeMicros ?? Infinity) > endMicros)
        throw new ServerError('the database has stopped replying while barksim was setting it up');
      this.#wake();
    }
    if (this.error !== undefined) throw this.error;
  }

  shutDown(signal: MigrationProtocol['stopSignal']): void {
    clearTimeout(this.#timer);
    this.link.signal(signal);
    this.waitUntil(() => this.link.hasExited);
  }

  /** Keeps an error for later, because nobody could catch it in the listener of a socket. */
  #exchange(server: ScheduledServer, request: ServerRequest): ServerReply {
    try {
      return server.exchange(request);
    } catch (error) {
      this.error = error;
      this.onError?.();
      return { outputs: [], wakeMicros: null, hasExited: true, hasSynced: false };
    }
  }

  #passTime(): void {
    clearTimeout(this.#timer);
    const { wakeMicros } = this.link;
    if (wakeMicros === null || this.running === undefined) return;
    const wakeLater = (): void => {
      this.#wake();
      this.#passTime();
    };
    this.#timer = setTimeout(wakeLater, Math.max(1, (wakeMicros - this.#nowMicros) / MILLISECOND)).unref();
  }

  #wake(): void {
    this.#nowMicros = Math.max(this.#nowMicros, this.link.wakeMicros ?? 0);
    this.link.tick();
  }
}
