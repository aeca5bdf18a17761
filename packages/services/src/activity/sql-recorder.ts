/** Records the statements on a connection to PostgreSQL, with their values and rows. */
import type { CallContent } from '@barksim/sim-core';
import {
  describeResult,
  describeSqlError,
  describeStatement,
  maskParameters,
  maskRow,
  quoteValue,
  type SqlResult,
  type SqlStatement,
} from '@barksim/wire';
import { PostgresConversation, StatementKinds, type SqlBatch } from '@barksim/wire/postgres';
import type { ConnectionRecorder, ProtocolRecorder } from './connection-recorder.ts';
import type { RecordedCall } from './recorded-call.ts';

const MAX_ROWS = 100;

export class SqlRecorder implements ProtocolRecorder {
  readonly #connection: ConnectionRecorder;
  readonly #kinds: StatementKinds;
  /** The calls of each batch that has not ended. The login has one, and no statements. */
  readonly #open = new Map<SqlBatch, RecordedCall[]>();
  readonly #conversation = new PostgresConversation({
    onStatement: (statement, batch) => this.#onStatement(statement, batch),
    onBatch: (batch) => this.#onBatch(batch),
    onNotification: (channel, payload) =>
      this.#connection.notePushed('sql', `NOTIFY ${channel}, ${quoteValue(payload)}`),
  });
  /** The number of the explicit transaction that is open. */
  #transaction: number | undefined = undefined;

  constructor(connection: ConnectionRecorder) {
    this.#connection = connection;
    this.#kinds = new StatementKinds(connection.server);
  }

  onSent(bytes: string): void {
    const { database: before } = this.#conversation;
    this.#conversation.fromClient(bytes);
    const { database, pending } = this.#conversation;
    if (database === before) return;
    const [title, kind] = [`log in to ${database}`, `login to ${this.#connection.server}`];
    this.#open.set(pending[0]!, [this.#connection.begin({ protocol: 'sql', title, kind, request: { body: '' } })]);
  }

  onReceived(bytes: string): void {
    this.#conversation.fromServer(bytes);
  }

  onBreak(outcome: string): void {
    for (const [{ error }, calls] of this.#open)
      for (const call of calls) call.end(error === undefined ? outcome : describeSqlError(error), true);
    this.#open.clear();
  }

  #onStatement(statement: SqlStatement, batch: SqlBatch): void {
    const { kind } = this.#kinds.next(statement.text, this.#conversation);
    const call = this.#connection.begin({
      protocol: 'sql',
      title: describeStatement(statement),
      kind,
      request: describeRequest(statement),
    });
    this.#open.set(batch, [...(this.#open.get(batch) ?? []), call]);
    if (this.#transaction !== undefined && batch === this.#conversation.pending[0])
      call.update({ transaction: this.#transaction });
  }

  #onBatch(batch: SqlBatch): void {
    const { statements, results, error } = batch;
    // The statement could not even be prepared.
    if (!this.#open.has(batch) && statements.length > 0) this.#onStatement(statements[0]!, batch);
    const calls = this.#open.get(batch) ?? [];
    this.#followTransaction(batch);
    this.#open.delete(batch);
    // An error after the last result is that of the commit.
    const failedAt = error === undefined ? Infinity : Math.min(results.length, calls.length - 1);
    for (const [at, call] of calls.entries()) {
      // A simple query may have several results.
      const own = results.slice(at, calls.length === 1 ? undefined : at + 1);
      this.#connection.noteAnswered(call);
      if (at > failedAt) call.end('skipped after an error', true);
      else if (at === failedAt) call.end(describeSqlError(error!), true, { body: error!.detail ?? '' });
      else if (own[0]?.tag === 'ROLLBACK' && /^\s*(?:commit|end)\b/i.test(statements[at]!.text))
        call.end('rolled back', true);
      else call.end(outcomeOf(own), false, { body: own.flatMap(listRows).join('\n') });
    }
  }

  #followTransaction(ended: SqlBatch): void {
    const { status, lastBatchId, pending } = this.#conversation;
    if (status !== 'idle') this.#transaction ??= this.#connection.findTransaction(lastBatchId);
    this.#addToTransaction(ended);
    if (status === 'idle') this.#transaction = undefined;
    this.#addToTransaction(pending[0]);
  }

  /** Only for the oldest batch, because it may end the transaction before the later ones. */
  #addToTransaction(batch: SqlBatch | undefined): void {
    const transaction = this.#transaction;
    if (batch === undefined || transaction === undefined) return;
    for (const call of this.#open.get(batch) ?? []) call.update({ transaction });
  }
}

/** Returns the text of a statement, and a comment for each parameter. */
export function describeRequest(statement: SqlStatement): CallContent {
  const { text, values } = maskParameters(statement);
  return { body: [text.trim(), ...values.map((value, at) => `-- $${at + 1} = ${quoteValue(value)}`)].join('\n') };
}

export function outcomeOf(results: readonly SqlResult[]): string {
  const counts = results.map(({ tag }) => describeResult({ tag, columns: [], rows: [] }));
  return counts.findLast((count) => count !== '') ?? 'done';
}

/** Returns a line such as `(id 1, balance 100)` for each row. */
export function listRows({ columns, rows }: SqlResult): string[] {
  const lines = rows.slice(0, MAX_ROWS).map((row) => {
    const names = row.map((_, at) => (columns[at]?.startsWith('?') === false ? `${columns[at]} ` : ''));
    return `(${maskRow(columns, row)
      .map((value, at) => names[at] + quoteValue(value))
      .join(', ')})`;
  });
  return rows.length > MAX_ROWS ? [...lines, `… ${rows.length - MAX_ROWS} more rows`] : lines;
}
