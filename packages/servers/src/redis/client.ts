/** One connection: its requests, its replies and its state. */
import type { InputBuffer } from '../process/input-buffer.ts';
import type { Connection, Session } from '../process/listen.ts';
import type { Database } from './database.ts';
import { encodeReply, RedisError, type Protocol, type Reply } from './reply.ts';
import { parseRequest } from './request.ts';
import type { RedisServer } from './server.ts';

/** Channels, patterns and shard channels: the prefixes of the commands and messages. */
export type SubscriptionKind = '' | 'p' | 's';

interface Transaction {
  readonly requests: (readonly string[])[];
  hasError: boolean;
}

interface WatchedKey {
  readonly db: Database;
  readonly key: string;
  readonly version: number;
}

export class Client implements Session {
  readonly #server: RedisServer;
  readonly #connection: Connection;
  readonly id: number;
  name = '';
  protocol: Protocol = 2;
  db: Database;
  transaction: Transaction | undefined = undefined;
  watched: WatchedKey[] = [];
  subscriptions: Readonly<Record<SubscriptionKind, Set<string>>> = { '': new Set(), p: new Set(), s: new Set() };
  /** Whether a blocking command is in progress. Later requests wait. */
  isBlocked = false;
  #input: InputBuffer | undefined = undefined;
  #output: string[] = [];
  #isClosing = false;

  constructor(server: RedisServer, connection: Connection, id: number) {
    this.#server = server;
    this.#connection = connection;
    this.id = id;
    this.db = server.databases[0]!;
  }

  /** Whether the client may only change its subscriptions. RESP3 has no such limit. */
  get isSubscriber(): boolean {
    return this.protocol === 2 && Object.values(this.subscriptions).some(({ size }) => size > 0);
  }

  subscriptionCount(kind: SubscriptionKind): number {
    const { '': channels, p: patterns, s: shardChannels } = this.subscriptions;
    return kind === 's' ? shardChannels.size : channels.size + patterns.size;
  }

  onInput(input: InputBuffer): void {
    this.#input = input;
    this.executeRequests();
    this.#server.flush();
  }

  onClose(): void {
    this.#server.removeClient(this);
  }

  executeRequests(): void {
    while (!this.isBlocked && !this.#isClosing) {
      try {
        const words = this.#input!.tryParse(parseRequest);
        if (words === undefined) return;
        if (words.length > 0) this.#server.handle(this, words);
      } catch (error) {
        if (!(error instanceof RedisError)) throw error;
        this.reply({ kind: 'error', text: error.message });
        this.closeAfterReply();
      }
    }
  }

  /** Clients get their replies once the changes of the commands are durable. */
  reply(reply: Reply): void {
    this.#output.push(encodeReply(reply, this.protocol));
    this.#server.noteOutput(this);
  }

  /** Sends a message that is not a reply. */
  push(items: readonly Reply[]): void {
    this.reply({ kind: 'push', items });
  }

  closeAfterReply(): void {
    this.#isClosing = true;
  }

  sendOutput(): void {
    this.#connection.send(Buffer.from(this.#output.join(''), 'latin1'));
    this.#output = [];
    if (this.#isClosing) this.#connection.close();
  }

  endTransaction(): void {
    this.transaction = undefined;
    this.watched = [];
  }

  /** Returns to the state of a new connection. */
  reset(): void {
    this.endTransaction();
    for (const names of Object.values(this.subscriptions)) names.clear();
    this.name = '';
    this.protocol = 2;
    this.db = this.#server.databases[0]!;
  }

  describe(): string {
    return `id=${this.id} name=${this.name} db=${this.#server.databases.indexOf(this.db)} resp=${this.protocol}\n`;
  }
}
