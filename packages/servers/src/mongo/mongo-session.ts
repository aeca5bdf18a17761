/** Tracks either one explicit transaction or a connection's non-transactional commands. */
import type { SentBatch } from '@barksim/wire';
import {
  accessOf,
  describeCommand,
  describeResult,
  documentsOf,
  errorOf,
  firstDocumentsOf,
  type BsonDocument,
  type MongoCommand,
} from '@barksim/wire/mongo';
import { ClientSession, type BatchEnd } from '../sessions/client-session.ts';

const UNANSWERED = { result: 'no reply, because the connection has closed', accesses: [] };

export class MongoSession extends ClientSession<MongoCommand> {
  /** The command that started the explicit transaction. */
  opening: MongoCommand | undefined = undefined;
  /** Commands in progress, oldest first. A driver may retry a running commit on another connection. */
  readonly #commands = new Set<MongoCommand>();

  get running(): MongoCommand | undefined {
    return this.#commands.values().next().value;
  }

  asSent(command: MongoCommand): SentBatch {
    return { id: command.id, sql: describeCommand(command) };
  }

  begin(command: MongoCommand): void {
    // Skip `getMore`, because a change stream can legitimately wait indefinitely.
    if (command.name === 'getMore') return;
    this.#commands.add(command);
    this.beginBatch(command);
    if (command === this.opening) this.transaction!.isExplicit = true;
  }

  /** Records the end of a command. `reply` is undefined if the connection closed first. */
  end(command: MongoCommand, reply: BsonDocument | undefined): void {
    const { name, role } = command;
    const isFailed = reply === undefined || errorOf(reply) !== undefined;
    const isRoutine =
      role === 'chore' || role === 'schema' || (name === 'getMore' && documentsOf(reply ?? {})?.length === 0);
    this.#commands.delete(command);
    this.endBatch(command, {
      isOver: this.transaction?.isExplicit !== true || role === 'commit' || role === 'abort',
      isCommit: role === 'commit' && !isFailed,
      isFailed,
      hasWrites: role === 'write',
      changesNothing: role === 'read' || role === 'chore' || role === 'abort',
      isDetail: isRoutine && !isFailed,
      describe: () => (reply === undefined ? UNANSWERED : describeEnd(command, reply)),
    });
  }
}

function describeEnd(command: MongoCommand, reply: BsonDocument): ReturnType<BatchEnd['describe']> {
  const documents = documentsOf(reply);
  const access = accessOf(command, reply);
  const isFailed = errorOf(reply) !== undefined;
  return {
    result: describeResult(reply),
    ...(!isFailed && documents !== undefined && documents.length > 0 && { returned: firstDocumentsOf(documents) }),
    accesses: access === undefined ? [] : [access],
  };
}
