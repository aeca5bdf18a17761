/** Records the statements on a connection to SQLite, in the same form as those of PostgreSQL. */
import path from 'node:path/posix';
import {
  describeStatement,
  kindOfStatement,
  secretsOfRow,
  secretsOfStatement,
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
import { describeRequest, listRows, outcomeOf } from './sql-recorder.ts';

/** A literal, a quoted name, a comment or a parameter. */
const TOKEN = /'[^']*'|"[^"]*"|`[^`]*`|--.*|\/\*[^]*?\*\/|\?\d*|[:@$][\p{L}\p{N}_$]+/gu;
const CHANGE = /^(?:INSERT|REPLACE|UPDATE|DELETE)\b/;

export class SqliteRecorder implements DatabaseListener {
  readonly #guest: Guest;
  readonly #activity: GuestActivity;
  readonly #connection: SqliteDatabase;
  /** The name of the file, without its folder. */
  readonly #target: string;
  /** The number of the last explicit transaction. */
  #transaction = 0;

  constructor(guest: Guest, activity: GuestActivity, connection: SqliteDatabase, name: string) {
    this.#guest = guest;
    this.#activity = activity;
    this.#connection = connection;
    this.#target = name === '' || name === ':memory:' ? 'SQLite' : path.basename(name);
  }

  /** Starts the call for one execution of a statement. */
  onExecute(statement: SqliteStatement, values: readonly SqliteValue[]): ExecutionListener {
    const text = withNumberedParameters(statement);
    const sent = { text, values: Array.from(values, toText) };
    this.#noteSecrets(secretsOfStatement(sent));
    const { name } = kindOfStatement(text);
    const start = {
      title: describeStatement(sent),
      kind: `${name} to ${this.#target}`,
      request: describeRequest(sent),
    };
    // No queue lies between the user's line and SQLite if that line is on the stack.
    const context = currentContext();
    const isCertain = context.isCertain === true || context.isOnStack === true;
    const call = this.#activity.start(
      { protocol: 'sqlite', target: this.#target, ...start },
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
        const tag = this.#tagOf(name, result.columns.length > 0 ? result.rows.length : undefined);
        call.end(outcomeOf([{ tag, ...result }]), false, { body: listRows({ tag, ...result }).join('\n') });
      },
    };
  }

  /** Returns a tag like that of PostgreSQL. `rowCount` is undefined if the statement has no columns. */
  #tagOf(kind: string, rowCount: number | undefined): string {
    if (rowCount !== undefined) return `SELECT ${rowCount}`;
    return CHANGE.test(kind) ? `UPDATE ${this.#connection.changes}` : kind;
  }

  #noteSecrets(values: readonly string[]): void {
    for (const value of values) this.#guest.probe.noteSecret(value);
  }
}

/** Writes parameters as `$1`, and names in double quotes. */
function withNumberedParameters({ sql, parameters }: SqliteStatement): string {
  let highest = 0;
  return sql
    .trim()
    .replace(/;$/, '')
    .replace(TOKEN, (token) => {
      if (token.startsWith('`')) return `"${token.slice(1, -1)}"`;
      const isNumbered = token.startsWith('?');
      const number = isNumbered ? Number(token.slice(1)) || highest + 1 : parameters.indexOf(token) + 1;
      highest = Math.max(highest, number);
      return number === 0 ? token : `$${number}`;
    });
}

/** A parameter that the program has not bound is null. */
function toText(value: SqliteValue | undefined): SqlText {
  if (value === undefined || value === null) return null;
  return typeof value === 'object' ? `\\x${Buffer.from(value).toString('hex')}` : String(value);
}
