import type net from 'node:net';
import { MILLISECOND } from '@barksim/sim-core';
import type { Image } from '../supervised/image.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import type { StandaloneServer } from '../supervised/standalone-server.ts';
import type { ExplainFailure, FollowedConnection, MigratedServer, MigrationProtocol } from './migration-protocol.ts';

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
  readonly #server: StandaloneServer;
  #timer: NodeJS.Timeout | undefined = undefined;

  constructor(server: StandaloneServer, follow: MigrationProtocol['follow']) {
    this.#follow = follow;
    this.#server = server;
    this.link = server.link;
  }

  get isConnected(): boolean {
    return this.#conversations.size > 0;
  }

  /** A request that the server has not ended. */
  get running(): string | undefined {
    return [...this.#conversations].flatMap((each) => each.describeRunning() ?? [])[0];
  }

  serve(client: net.Socket): void {
    client.unref().setEncoding('latin1');
    client.on('error', () => {});
    this.#useLink(() => this.#connect(client));
  }

  waitUntil(isDone: () => boolean): void {
    if (this.error !== undefined) throw this.error;
    this.#server.waitUntil(isDone, 'has stopped replying while barksim was setting it up');
  }

  /** Returns the files that the server leaves. */
  shutDown(signal: MigrationProtocol['stopSignal']): Image {
    clearTimeout(this.#timer);
    if (this.error !== undefined) throw this.error;
    return this.#server.shutDown(signal);
  }

  #connect(client: net.Socket): void {
    const conversation = this.#follow((explain) => {
      this.#server.passTime(MILLISECOND);
      this.onReply?.(explain);
    });
    this.#conversations.add(conversation);
    this.connectionCount += 1;
    const connection = this.link.connect({
      onData(bytes) {
        conversation.fromServer(bytes);
        client.write(conversation.adaptOutput?.(bytes) ?? bytes, 'latin1');
      },
      onClose() {
        conversation.onClose?.();
        client.end();
      },
    });
    client.on('data', (bytes: string) => {
      conversation.fromClient(bytes);
      this.#useLink(() => this.link.send(connection, conversation.adaptInput?.(bytes) ?? bytes));
    });
    client.on('close', () => {
      this.#conversations.delete(conversation);
      this.#useLink(() => this.link.close(connection));
    });
  }

  /** Keeps an error for later, because nobody could catch it in the listener of a socket. */
  #useLink(use: () => void): void {
    if (this.error !== undefined) return;
    try {
      use();
      this.#wakeLater();
    } catch (error) {
      this.error = error;
      this.onError?.();
    }
  }

  #wakeLater(): void {
    clearTimeout(this.#timer);
    const { wakeMicros, nowMicros } = this.link;
    if (wakeMicros === null || this.running === undefined) return;
    const delayMicros = Math.max(0, wakeMicros - nowMicros);
    const wake = (): void => {
      this.#server.passTime(delayMicros);
      this.link.tick();
    };
    this.#timer = setTimeout(() => this.#useLink(wake), Math.max(1, delayMicros / MILLISECOND)).unref();
  }
}
