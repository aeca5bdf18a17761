/** Tracks a MongoDB connection and pairs each command with its reply. */
import { Framer } from '../framer.ts';
import { asNumber, asText, type BsonDocument } from './bson.ts';
import { commandOf, documentsOf, type MongoCommand } from './command.ts';
import { findMessageEnd, readMessage } from './messages.ts';
import { secretsOf } from './secret-fields.ts';

/** Callbacks for a MongoDB connection. Heartbeats (any `hello` after the first command) are not reported. */
export interface ConversationEvents {
  onCommand?(command: MongoCommand): void;
  onReply?(command: MongoCommand, reply: BsonDocument): void;
  /** Called instead of `onCommand` and `onReply` when the client doesn't expect a reply. */
  onUnacknowledged?(command: MongoCommand): void;
  /** Called with the value of each sensitive field, such as `password`, in a command or document. */
  onSecret?(value: string): void;
}

export class MongoConversation {
  readonly #events: ConversationEvents;
  readonly #fromClient = new Framer(findMessageEnd);
  readonly #fromServer = new Framer(findMessageEnd);
  /** Commands and heartbeats awaiting a reply, oldest first. */
  readonly #unanswered: (MongoCommand | 'heartbeat')[] = [];
  #connectionId = 0;
  #hasCommands = false;

  constructor(events: ConversationEvents) {
    this.#events = events;
  }

  /** The commands awaiting a reply, oldest first. */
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
      // When replies are streamed, only the last one completes the command.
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
