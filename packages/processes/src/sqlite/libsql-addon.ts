/**
 * Replaces libsql 0.5's native addon, which `@libsql/client` uses for local files. The JavaScript in both packages runs
 * unchanged. It passes the objects that the addon returns back to the addon as `this`.
 */
import { notSimulated } from '../errors/not-simulated.ts';
import type { SqliteValue } from '../guest/guest-listener.ts';
import type { Guest } from '../guest/guest.ts';
import { fromSql } from './addon-statement.ts';
import * as code from './codes.ts';
import { Connection, nameOfResult } from './connection.ts';
import { toRowObject, type Column, type Statement } from './statement.ts';
import { toSqlValue } from './values.ts';

/** Parameter values, either positional or keyed by name (without the prefix). */
type Bindings = readonly unknown[] | Readonly<Record<string, unknown>>;

const refuseRemote = notSimulated('a remote libsql database or replica', 'use a local file, such as file:data.db');
const refusePromises = notSimulated('libsql/promise', 'import libsql or @libsql/client');
const refuseInterrupt = notSimulated('interrupt() in libsql');

/** The addon's database object. Its fields are private, so that it prints as empty, like the native one. */
class LibsqlDatabase {
  readonly #connection: Connection;
  #hasSafeIntegers = false;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  #checkOpen(): Connection {
    if (!this.#connection.isOpen) throw new TypeError('The database connection is not open');
    return this.#connection;
  }

  get isInTransaction(): boolean {
    return this.#checkOpen().isInTransaction;
  }

  databaseExecSync(sql: string): void {
    this.#checkOpen().execute(sql);
  }

  /** Prepares a statement. Like the real addon, it ignores any SQL after the first statement. */
  databasePrepareSync(sql: string): LibsqlStatement {
    const { statement } = this.#checkOpen().prepare(sql);
    if (statement === undefined) throw libsqlError('not an error', 'SQLITE_OK', code.OK);
    return new LibsqlStatement(this.#connection, statement, this.#hasSafeIntegers);
  }

  databaseDefaultSafeIntegers(isOn: boolean): void {
    this.#hasSafeIntegers = isOn;
  }

  databaseClose(): void {
    if (this.#connection.isOpen) this.#connection.close();
  }
}

class LibsqlStatement {
  readonly #connection: Connection;
  readonly #statement: Statement;
  #hasSafeIntegers: boolean;
  #isRaw = false;

  constructor(connection: Connection, statement: Statement, hasSafeIntegers: boolean) {
    this.#connection = connection;
    this.#statement = statement;
    this.#hasSafeIntegers = hasSafeIntegers;
  }

  statementColumns(): Column[] {
    return this.#statement.columns;
  }

  statementIsReader(): boolean {
    return this.#statement.columns.length > 0;
  }

  statementRaw(isOn: boolean): void {
    if (!this.statementIsReader()) throw new Error('The raw() method is only for statements that return data');
    this.#isRaw = isOn;
  }

  statementSafeIntegers(isOn: boolean): void {
    this.#hasSafeIntegers = isOn;
  }

  statementRun(bindings: Bindings): object {
    this.#bind(bindings);
    const changes = this.#statement.run();
    return { changes, duration: 0, lastInsertRowid: Number(this.#connection.lastInsertRowid) };
  }

  statementGet(bindings: Bindings): object | undefined {
    this.#bind(bindings);
    const [first] = this.#statement.rows();
    if (first === undefined) return undefined;
    const row = this.#shape(first.map((value) => fromSql(value, this.#hasSafeIntegers)));
    return this.#isRaw ? row : { ...row, _metadata: { duration: 0 } };
  }

  statementRowsSync(bindings: Bindings): Iterator<object> {
    this.#bind(bindings);
    return this.#rows();
  }

  *#rows(): Generator<object> {
    const convert = (value: SqliteValue): unknown =>
      value instanceof Uint8Array && !this.#isRaw ? value.buffer : fromSql(value, this.#hasSafeIntegers);
    for (const row of this.#statement.rows()) yield this.#shape(row.map(convert));
  }

  #shape(values: unknown[]): object {
    return this.#isRaw ? values : toRowObject(values, this.#statement.columns);
  }

  /** Binds the parameters. Missing values become NULL, and extra values are ignored. */
  #bind(bindings: Bindings): void {
    if (this.#statement.isFinalized) notSimulated('a statement whose libsql database is closed')();
    this.#statement.reset();
    for (const [at, name] of this.#statement.parameters.entries()) {
      const value = toSqlValue(Reflect.get(bindings, Array.isArray(bindings) ? at : (name ?? '').slice(1)) ?? null);
      if (value === undefined) throw new Error('SQLite3 can only bind numbers, strings, bigints, buffers, and null');
      this.#statement.bind(at, value);
    }
  }
}

export function createLibsqlAddon(guest: Guest): object {
  return {
    ...methodsOf(LibsqlDatabase.prototype, 'database'),
    ...methodsOf(LibsqlStatement.prototype, 'statement'),
    databaseOpen: (...args: OpenArguments) => new LibsqlDatabase(connect(guest, args)),
    databaseInTransaction: (database: LibsqlDatabase) => database.isInTransaction,
    rowsNext(this: Iterator<object>, batch: unknown[]): void {
      for (const at of batch.keys()) batch[at] = this.next().value;
    },
    databaseOpenWithSync: refuseRemote,
    databaseSyncSync: refuseRemote,
    databaseSyncAsync: refuseRemote,
    databaseSyncUntilSync: refuseRemote,
    databaseSyncUntilAsync: refuseRemote,
    databaseMaxWriteReplicationIndex: refuseRemote,
    databaseExecAsync: refusePromises,
    databasePrepareAsync: refusePromises,
    databaseInterrupt: refuseInterrupt,
    statementInterrupt: refuseInterrupt,
    databaseAuthorizer: notSimulated('a SQLite authorizer'),
    databaseLoadExtension: notSimulated('a SQLite extension'),
  };
}

function methodsOf(prototype: object, prefix: string): object {
  const names = Object.getOwnPropertyNames(prototype).filter((name) => name.startsWith(prefix));
  return Object.fromEntries(names.map((name) => [name, Reflect.get(prototype, name)]));
}

type OpenArguments = [path: string, token: string, cipher: string, key: string, timeoutMillis?: number];

function connect(guest: Guest, [path, , , key, timeoutMillis = 0]: OpenArguments): Connection {
  if (/^(?:libsql|https?):\/\//.test(path)) refuseRemote();
  if (key !== '') notSimulated('an encrypted libsql database', 'leave out `encryptionKey`')();
  const connection = new Connection(guest, path, {
    flags: code.OPEN_READWRITE | code.OPEN_CREATE,
    createError: (resultCode, message) => libsqlError(message, nameOfResult(guest, resultCode), resultCode),
  });
  connection.setBusyTimeout(timeoutMillis);
  connection.configure(code.DBCONFIG_ENABLE_FKEY, true);
  connection.refuseDoubleQuotedStrings();
  return connection;
}

/** Creates an error with the fields that libsql's JavaScript needs to convert it to a `SqliteError`. */
function libsqlError(message: string, name: string, rawCode: number): Error {
  return Object.assign(new Error(message), { libsqlError: true, code: name, rawCode });
}
