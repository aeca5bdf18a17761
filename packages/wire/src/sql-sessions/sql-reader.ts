/**
 * Turns a SQL connection's traffic into calls that are named after their statements, such as `UPDATE account to db`.
 */
import { brokenCall, type Call } from '../calls/call.ts';
import type { ShownReply } from '../calls/shown.ts';
import type { ProtocolReader, ReadConnection } from '../protocol.ts';
import { describeSqlError, quoteValue } from '../sql/statement-text.ts';
import type { SqlStatement } from '../sql/statement.ts';
import type { ConversationEvents, SqlBatch, SqlConversation } from './conversation.ts';
import { describeSqlReply, describeSqlRequest } from './shown-calls.ts';

export class SqlReader implements ProtocolReader {
  readonly #connection: ReadConnection;
  /** The calls in each unfinished batch. A login batch has one call but no statements. */
  readonly #open = new Map<SqlBatch, Call[]>();
  readonly #conversation: SqlConversation;
  readonly #events: ConversationEvents = {
    onLogin: (batch) => this.#logIn(batch),
    onPreparation: (name, title) => this.#prepare(name, title),
    onStatement: (statement, batch) => this.#begin(this.#nameNext(statement, batch), batch),
    onBatch: (batch) => this.#onBatch(batch),
    onNotification: (channel, payload) =>
      this.#connection.emit({ type: 'push', describe: () => `NOTIFY ${channel}, ${quoteValue(payload)}` }),
    onSecret: (value) => this.#connection.emit({ type: 'secret', value }),
  };
  /** The open explicit transaction, identified by the id of the batch that started it. */
  #transaction: string | undefined = undefined;
  /** The transaction's first write, which is used to distinguish its COMMIT from other transactions' commits. */
  #firstWrite: string | undefined = undefined;

  constructor(connection: ReadConnection, follow: (events: ConversationEvents) => SqlConversation) {
    this.#connection = connection;
    this.#conversation = follow(this.#events);
  }

  fromClient(bytes: string): void {
    this.#conversation.fromClient(bytes);
  }

  fromServer(bytes: string): void {
    this.#conversation.fromServer(bytes);
  }

  end(cause: string): void {
    for (const [{ error, statements }, calls] of this.#open) {
      const reason = error === undefined ? cause : describeSqlError(error);
      if (error !== undefined && statements.length === 0) this.#connection.emit({ type: 'refusal', reason });
      for (const call of calls) this.#connection.emit(brokenCall(call, reason));
    }
    this.#open.clear();
  }

  #kindOf(name: string): string {
    return `${name} to ${this.#connection.options.server}`;
  }

  /** Creates a call that has no statement, such as a login. */
  #createStep(name: string, title: string): Call {
    return { kind: this.#kindOf(name), describe: () => ({ title, request: { body: '' } }) };
  }

  #logIn(batch: SqlBatch): void {
    const { database } = this.#conversation;
    this.#begin(this.#createStep('login', database === undefined ? 'log in' : `log in to ${database}`), batch);
  }

  #prepare(name: string, title: string): void {
    this.#connection.emit({ type: 'call', call: { ...this.#createStep(name, title), isPreparation: true } });
  }

  #createCall(statement: SqlStatement, { id }: SqlBatch, name: string, isCommit: boolean): Call {
    return { kind: this.#kindOf(name), isCommit, statement, batch: id, describe: () => describeSqlRequest(statement) };
  }

  /** Creates the call for a newly parsed statement. A COMMIT is named after its transaction's first write. */
  #nameNext(statement: SqlStatement, batch: SqlBatch): Call {
    const { verb, name, isWrite } = statement.kind;
    const isAlone = this.#conversation.status === 'idle' && this.#conversation.pending.length === 1;
    if (isAlone || verb === 'BEGIN') this.#firstWrite = undefined;
    if (isWrite) this.#firstWrite ??= name;
    return verb === 'COMMIT' && this.#firstWrite !== undefined
      ? this.#createCall(statement, batch, `COMMIT (after ${this.#firstWrite})`, true)
      : this.#createCall(statement, batch, name, isWrite && isAlone && this.#conversation.isAutocommit);
  }

  #begin(call: Call, batch: SqlBatch): void {
    if (this.#open.get(batch)?.push(call) === undefined) this.#open.set(batch, [call]);
    this.#connection.emit({ type: 'call', call });
    if (batch === this.#conversation.pending[0]) this.#addToTransaction([call]);
  }

  #onBatch(batch: SqlBatch): void {
    const [first] = batch.statements;
    // The statement failed while being prepared, so it was never executed.
    if (first !== undefined && !this.#open.has(batch))
      this.#begin(this.#createCall(first, batch, first.kind.name, false), batch);
    const calls = this.#open.get(batch) ?? [];
    this.#open.delete(batch);
    const { status, pending } = this.#conversation;
    if (status !== 'idle') this.#transaction ??= batch.id;
    this.#addToTransaction(calls);
    if (status === 'idle') this.#transaction = undefined;
    // Add only the oldest pending batch, because it may end the transaction before the later ones run.
    if (pending.length > 0) this.#addToTransaction(this.#open.get(pending[0]!) ?? []);
    for (const [at, call] of calls.entries())
      this.#connection.emit({ type: 'reply', call, describe: () => describeReply(batch, at, calls.length) });
  }

  #addToTransaction(calls: readonly Call[]): void {
    const id = this.#transaction;
    if (id !== undefined) for (const call of calls) this.#connection.emit({ type: 'transaction', call, id });
  }
}

function describeReply({ statements, results, error }: SqlBatch, at: number, callCount: number): ShownReply {
  // An error after the last result means that the commit failed, so attribute it to the last call.
  const failedAt = error === undefined ? Infinity : Math.min(results.length, callCount - 1);
  if (at > failedAt) return { outcome: 'skipped after an error', isFailed: true };
  if (at === failedAt)
    return { outcome: describeSqlError(error!), isFailed: true, reply: { body: error!.detail ?? '' } };
  // A simple query may have several results.
  const own = results.slice(at, callCount === 1 ? undefined : at + 1);
  const isRolledBack = own[0]?.tag === 'ROLLBACK' && statements[at]!.kind.verb === 'COMMIT';
  return isRolledBack ? { outcome: 'rolled back', isFailed: true } : describeSqlReply(own);
}
