/** Follows a connection to MongoDB: the commands that its client sends, and their replies. */
import { Framer } from '../framer.ts';
import { asNumber, asText, type BsonDocument } from './bson.ts';
import { commandOf, documentsOf, type MongoCommand } from './command.ts';
import { findMessageEnd, readMessage } from './messages.ts';
import { secretsOf } from './secret-fields.ts';

/** No event is about a heartbeat: a `hello` after the first command. */
export interface ConversationEvents {
  onCommand?(command: MongoCommand): void;
  onReply?(command: MongoCommand, reply: BsonDocument): void;
  /** The client wants no reply to this command. It has no other event. */
  onUnacknowledged?(command: MongoCommand): void;
  /** A command or a document has this value for a field with a secret name. */
  onSecret?(value: string): void;
}

export class MongoConversation {
  readonly #events: ConversationEvents;
  readonly #fromClient = new Framer(findMessageEnd);
  readonly #fromServer = new Framer(findMessageEnd);
  /** Oldest first. */
  readonly #unanswered: (MongoCommand | 'heartbeat')[] = [];
  #connectionId = 0;
  #hasCommands = false;

  constructor(events: ConversationEvents) {
    this.#events = events;
  }

  /** The commands without a reply, oldest first. */
  get pending(): MongoCommand[] {
    return this.#unanswered.filter((command) => command !== 'heartbeat');
  }

  fromClient(bytes: string): void {
    for (const { id, body, hasMoreToCome } of this.#fromClient.split(bytes).map(readMessage)) {
      const command = commandOf(body, `${this.#connectionId}/${id}`);
      const isHeartbeat = this.#hasCommands && command.role === 'hello';
      this.#hasCommands = true;
      this.#noteSecrets([body]);
      if (hasMoreToCome) {
        this.#events.onUnacknowledged?.(command);
        continue;
      }
      this.#unanswered.push(isHeartbeat ? 'heartbeat' : command);
      if (!isHeartbeat) this.#events.onCommand?.(command);
    }
  }

  fromServer(bytes: string): void {
    for (const { body, hasMoreToCome } of this.#fromServer.split(bytes).map(readMessage)) {
      this.#connectionId ||= asNumber(body['connectionId']);
      this.#noteSecrets(documentsOf(body));
      // The last of a stream of replies ends the command.
      const command = hasMoreToCome ? undefined : this.#unanswered.shift();
      if (typeof command !== 'object') continue;
      if (command.name === 'distinct') this.#noteSecrets([{ [asText(command.body['key'])]: body['values'] }]);
      this.#events.onReply?.(command, body);
    }
  }

  #noteSecrets(documents: readonly BsonDocument[] | undefined): void {
    if (this.#events.onSecret !== undefined) for (const value of secretsOf(documents)) this.#events.onSecret(value);
  }
}
