/** Traces the statements on a SQLite connection, in the same format as SQL sent over the network. */
import path from 'node:path/posix';
import {
  describeSqlReply,
  describeSqlRequest,
  secretsOfRow,
  secretsOfStatement,
  SqlStatement,
  withNumberedParameters,
  type SqlValue as SqlText,
} from '@barksim/wire';
import type {
  DatabaseListener,
  ExecutionListener,
  Guest,
  SqliteDatabase,
  SqliteStatement,
  SqliteValue,
} from '@barksim/processes';
import type { GuestActivity } from './guest-activity.ts';
import { currentContext } from './origins.ts';

const CHANGING: ReadonlySet<string> = new Set(['INSERT', 'REPLACE', 'UPDATE', 'DELETE']);

export class SqliteTracer implements DatabaseListener {
  readonly #guest: Guest;
  readonly #activity: GuestActivity;
  readonly #connection: SqliteDatabase;
  /** The database's file name, without its directory. */
  readonly #target: string;
  /** The number of the last explicit transaction. */
  #transaction = 0;

  constructor(guest: Guest, activity: GuestActivity, connection: SqliteDatabase, name: string) {
    this.#guest = guest;
    this.#activity = activity;
    this.#connection = connection;
    this.#target = name === '' || name === ':memory:' ? 'SQLite' : path.basename(name);
  }

  onExecute(statement: SqliteStatement, values: readonly SqliteValue[]): ExecutionListener {
    const text = withNumberedParameters(statement.sql, statement.parameters);
    const sent = new SqlStatement(text, Array.from(values, toText));
    this.#noteSecrets(secretsOfStatement(sent));
    const { name, verb } = sent.kind;
    const start = { kind: `${name} to ${this.#target}`, ...describeSqlRequest(sent) };
    // If the user's code is on the stack, it must have made this call, because SQLite calls aren't queued.
    const context = currentContext();
    const isCertain = context.isCertain === true || context.isOnStack === true;
    const call = this.#activity.start(
      { protocol: 'sqlite', isSql: true, isLocal: true, target: this.#target, ...start },
      { ...context, isCertain },
    );
    call.arrive();
    const wasInTransaction = this.#connection.isInTransaction;
    if (wasInTransaction) call.update({ transaction: this.#transaction });
    const result = { columns: statement.columns.map((column) => column.name), rows: [] as SqlText[][] };
    const isOpen = (): boolean => !call.hasEnded && !this.#guest.isDead;
    return {
      onRow: (row) => {
        result.rows.push(row.map(toText));
        this.#noteSecrets(secretsOfRow(result.columns, result.rows.at(-1)!));
      },
      onError(error) {
        if (isOpen()) call.end(`error: ${error instanceof Error ? error.message : 'thrown by a function'}`, true);
      },
      onEnd: () => {
        if (!isOpen()) return;
        if (!wasInTransaction && this.#connection.isInTransaction) {
          this.#transaction = this.#activity.nextSqliteTransaction();
          call.update({ transaction: this.#transaction });
        }
        const tag = this.#tagOf(verb, result.columns.length > 0 ? result.rows.length : undefined);
        call.endWith(describeSqlReply([{ tag, ...result }]));
      },
    };
  }

  /** Returns a PostgreSQL-style command tag, such as `SELECT 3`. `rowCount` is undefined if there is no result set. */
  #tagOf(verb: string, rowCount: number | undefined): string {
    if (rowCount !== undefined) return `SELECT ${rowCount}`;
    return CHANGING.has(verb) ? `UPDATE ${this.#connection.changes}` : verb;
  }

  #noteSecrets(values: readonly string[]): void {
    for (const value of values) this.#guest.probe.noteSecret(value);
  }
}

/** Converts a SQLite value to text. Unbound parameters become null. */
export function toText(value: SqliteValue | undefined): SqlText {
  if (value === undefined || value === null) return null;
  return typeof value === 'object' ? `\\x${Buffer.from(value).toString('hex')}` : String(value);
}
