/** Parses MongoDB traffic into calls such as `update accounts to db`, skipping heartbeats and unacknowledged writes. */
import { brokenCall, type Call } from '../calls/call.ts';
import type { ShownReply, ShownRequest } from '../calls/shown.ts';
import { Framer } from '../framer.ts';
import type { Protocol, ProtocolReader, ReadConnection, Side } from '../protocol.ts';
import { asNumber, type BsonDocument } from './bson.ts';
import { countResult, describeCommand, describeMongoError, describeResult, formatCommand } from './command-text.ts';
import { commandOf, documentsOf, errorOf, type MongoCommand, type MongoError } from './command.ts';
import { MongoConversation } from './conversation.ts';
import { formatValue, LONG } from './document-text.ts';
import { findMessageEnd, isMongoStart, readMessage } from './messages.ts';

/** How long the server blocks a change stream's `getMore` by default. */
const AWAIT_MILLIS = 1_000;

export const MONGO: Protocol = {
  name: 'mongodb',
  replies: 'each',
  isStart: isMongoStart,
  createReader,
  summarize,
};

function createReader({ options, emit }: ReadConnection): ProtocolReader {
  const open = new Map<MongoCommand, Call>();
  /** The error, if the login failed. */
  let refusal: MongoError | undefined;
  const conversation = new MongoConversation({
    onCommand(command) {
      const call = createCall(command, options.server);
      open.set(command, call);
      emit({ type: 'call', call });
    },
    onReply(command, reply) {
      const call = open.get(command);
      if (call === undefined) return;
      open.delete(command);
      if (command.role === 'login') refusal = errorOf(reply);
      // The transaction may have started on another connection, so use this command's id, which the server also knows.
      if (command.transaction !== undefined) emit({ type: 'transaction', call, id: command.id });
      emit({ type: 'reply', call, describe: () => describeReply(reply) });
    },
    onSecret: (value) => emit({ type: 'secret', value }),
  });
  return {
    fromClient: (bytes) => conversation.fromClient(bytes),
    fromServer: (bytes) => conversation.fromServer(bytes),
    end(cause) {
      if (refusal !== undefined) emit({ type: 'refusal', reason: describeMongoError(refusal) });
      for (const call of open.values()) emit(brokenCall(call, cause));
      open.clear();
    },
  };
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
