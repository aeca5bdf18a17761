/** A connection of barksim itself, for setups, checks and the debugger. */
import {
  asDocument,
  asNumber,
  describeResult,
  documentsOf,
  encodeMessage,
  errorOf,
  MongoConversation,
  type BsonDocument,
} from '@barksim/wire/mongo';
import type { ServerLink } from '../supervised/server-link.ts';

/** Asks for all documents in the first reply. */
export const ONE_BATCH = { batchSize: 1_000_000 };

export interface MonitorOptions {
  /** Lets the clock of the server run. Without it, a reply must come at once. */
  readonly waitUntil?: (isDone: () => boolean) => unknown;
  /** Gets the values of secret fields. */
  readonly onSecret?: (value: string) => void;
}

/** Runs a command on a connection of its own, so that no earlier one holds it up. Ignores the reply. */
export function sendCommand(link: ServerLink, database: string, command: BsonDocument): void {
  const connection = link.connect({ onData: () => link.close(connection), onClose() {} });
  link.send(connection, encodeMessage({ ...command, $db: database }));
}

export class Monitor {
  readonly #link: ServerLink;
  readonly #options: MonitorOptions;
  /** Undefined until the first command, and after the server has closed the connection. */
  #open: { readonly connection: number; readonly conversation: MongoConversation } | undefined = undefined;
  #reply: BsonDocument | undefined = undefined;

  constructor(link: ServerLink, options: MonitorOptions = {}) {
    this.#link = link;
    this.#options = options;
  }

  /** Returns undefined if the server does not reply in time, or still works on an earlier command. */
  ask(database: string, command: BsonDocument): BsonDocument | undefined {
    const { connection, conversation } = (this.#open ??= this.#connect());
    if (conversation.pending.length > 0) return undefined;
    const bytes = encodeMessage({ ...command, $db: database });
    this.#reply = undefined;
    conversation.fromClient(bytes);
    this.#link.send(connection, bytes);
    this.#options.waitUntil?.(() => this.#reply !== undefined);
    return this.#reply;
  }

  /** Returns the documents of a command with a cursor, or the reason why not all of them can be read. */
  list(database: string, command: BsonDocument): BsonDocument[] | string {
    const reply = this.ask(database, { ...command, cursor: ONE_BATCH });
    if (reply === undefined) return 'no reply: the server is starting, or a collection is locked';
    if (errorOf(reply) !== undefined) return describeResult(reply);
    if (asNumber(asDocument(reply['cursor'])['id']) !== 0) return 'the result has more than 16 MB';
    return documentsOf(reply) ?? 'the result has a deprecated type of BSON';
  }

  /** Whether the server accepts writes. A member of a replica set must elect itself first. */
  isPrimary(): boolean {
    return Array.isArray(this.list('admin', { listCollections: 1, nameOnly: true, filter: { name: '' } }));
  }

  #connect(): { readonly connection: number; readonly conversation: MongoConversation } {
    const conversation = new MongoConversation({
      onReply: (_command, reply) => void (this.#reply = reply),
      onSecret: (value) => this.#options.onSecret?.(value),
    });
    const connection = this.#link.connect({
      onData: (bytes) => conversation.fromServer(bytes),
      onClose: () => void (this.#open = undefined),
    });
    return { connection, conversation };
  }
}
