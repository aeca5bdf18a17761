/** Parses MongoDB traffic into calls such as `update accounts to db`, skipping heartbeats and unacknowledged writes. */
import type { Call } from '../calls/call.ts';
import type { ShownReply, ShownRequest } from '../calls/shown.ts';
import { Framer } from '../framer.ts';
import type { Protocol, ProtocolReader, ReadConnection, Side } from '../protocol.ts';
import { asNumber, type BsonDocument } from './bson.ts';
import { countResult, describeCommand, describeMongoError, describeResult, formatCommand } from './command-text.ts';
import { commandOf, documentsOf, errorOf, type MongoCommand } from './command.ts';
import { MongoConversation } from './conversation.ts';
import { formatValue, LONG } from './document-text.ts';
import { findMessageEnd, isMongoStart, readMessage } from './messages.ts';

/** How long the server blocks a change stream's `getMore` by default. */
const AWAIT_MILLIS = 1_000;

export const MONGO: Protocol = {
  name: 'mongodb',
  replies: 'each',
  timeoutAdvice: 'Give the client a timeout, such as `socketTimeoutMS` in its URL',
  isStart: isMongoStart,
  createReader: (connection) => new MongoReader(connection),
  summarize,
};

class MongoReader implements ProtocolReader {
  readonly #connection: ReadConnection;
  readonly #open = new Map<MongoCommand, Call>();
  readonly #conversation = new MongoConversation({
    onCommand: (command) => this.#onCommand(command),
    onReply: (command, reply) => this.#onReply(command, reply),
    onSecret: (value) => this.#connection.emit({ type: 'secret', value }),
  });
  /** The error message, if the login failed. */
  #refusal: string | undefined = undefined;

  constructor(connection: ReadConnection) {
    this.#connection = connection;
  }

  fromClient(bytes: string): void {
    this.#conversation.fromClient(bytes);
  }

  fromServer(bytes: string): void {
    this.#conversation.fromServer(bytes);
  }

  end(cause: string): void {
    if (this.#refusal !== undefined) this.#connection.emit({ type: 'refusal', reason: this.#refusal });
    for (const call of this.#open.values())
      this.#connection.emit({ type: 'break', call, describe: () => ({ outcome: cause, isFailed: true }) });
    this.#open.clear();
  }

  #onCommand(command: MongoCommand): void {
    const call = createCall(command, this.#connection.options.server);
    this.#open.set(command, call);
    this.#connection.emit({ type: 'call', call });
  }

  #onReply(command: MongoCommand, reply: BsonDocument): void {
    const call = this.#open.get(command);
    if (call === undefined) return;
    this.#open.delete(command);
    const error = errorOf(reply);
    if (command.role === 'login') this.#refusal = error && describeMongoError(error);
    // The transaction may have started on another connection, so use this command's id, which the server also knows.
    if (command.transaction !== undefined) this.#connection.emit({ type: 'transaction', call, id: command.id });
    this.#connection.emit({ type: 'reply', call, describe: () => describeReply(reply) });
  }
}

function createCall(command: MongoCommand, server: string): Call {
  const { id, name, role, collection, transaction } = command;
  const describe = (): ShownRequest => describeRequest(command);
  if (role === 'hello' || role === 'login') return { kind: `login to ${server}`, describe };
  const isCommit = role === 'commit' || (role === 'write' && transaction === undefined);
  return { kind: `${name}${collection && ` ${collection}`} to ${server}`, isCommit, batch: id, describe };
}

function describeRequest(command: MongoCommand): ShownRequest {
  const { name, role, body } = command;
  return {
    title: describeCommand(command),
    request: { body: formatCommand(command, LONG) },
    isCommand: true,
    ...((role === 'read' || role === 'chore') && { isRead: true }),
    ...((role === 'hello' || role === 'login') && { isHandshake: true }),
    ...(name === 'getMore' && { blocksMicros: 1_000 * (asNumber(body['maxTimeMS']) || AWAIT_MILLIS) }),
  };
}

function describeReply(reply: BsonDocument): ShownReply {
  const error = errorOf(reply);
  const documents = documentsOf(reply) ?? [];
  if (error !== undefined) return { outcome: describeMongoError(error), isFailed: true };
  const outcome = countResult(reply);
  const lines = documents.slice(0, LONG.items).map((document) => formatValue(document, LONG));
  if (documents.length > lines.length) lines.push(`… ${documents.length - lines.length} more documents`);
  return {
    ...(outcome === '' ? { outcome: 'done', status: '' } : { outcome }),
    isFailed: false,
    reply: { body: lines.join('\n') },
  };
}

function summarize(bytes: string, to: Side): string | undefined {
  if (!isMongoStart(bytes)) return undefined;
  const bodies = new Framer(findMessageEnd).split(bytes).map((message) => readMessage(message).body);
  return bodies
    .filter((body) => Object.keys(body).length > 0)
    .map((body) => (to === 'server' ? describeCommand(commandOf(body)) : describeResult(body) || 'ok'))
    .join('; ');
}
