/** barksim's own MongoDB connection, used for setup, checks and the debugger. */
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
  /** Advances the server's clock until `isDone` returns true. If omitted, replies must be immediate. */
  readonly waitUntil?: (isDone: () => boolean) => unknown;
  /** Called with the value of each sensitive field, such as a password, so that reports can redact it. */
  readonly onSecret?: (value: string) => void;
}

/** Runs a command on a new connection, so that earlier commands can't delay it. Ignores the reply. */
export function sendCommand(link: ServerLink, database: string, command: BsonDocument): void {
  const connection = link.connect({ onData: () => link.close(connection) });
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

  /** Runs a command. Returns undefined if the server doesn't reply in time or is still busy with an earlier one. */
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

  /** Runs a cursor command and returns all its documents, or a string explaining why they can't be read. */
  list(database: string, command: BsonDocument): BsonDocument[] | string {
    const reply = this.ask(database, { ...command, cursor: ONE_BATCH });
    if (reply === undefined) return 'no reply: the server is starting, or a collection is locked';
    if (errorOf(reply) !== undefined) return describeResult(reply);
    if (asNumber(asDocument(reply['cursor'])['id']) !== 0) return 'the result is larger than 16 MB';
    return documentsOf(reply) ?? 'the result contains a deprecated BSON type';
  }

  /** Whether the server accepts writes. A replica set member must elect itself first. */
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
