/** `node:sqlite`. It provides the API of Node.js 26.15 on every release. */
import { codedError } from '../errors/argument-errors.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import type { Guest } from '../guest/guest.ts';
import { callBackLater } from '../guest/thread-pool.ts';
import { Backup } from './backup.ts';
import * as code from './codes.ts';
import { Connection, libraryOf } from './connection.ts';
import { checkType, fromSql, readOption, readPath, resultToSql, stateError, typeError } from './node-conventions.ts';
import {
  createStatementClass,
  PREPARED,
  readStatementSettings,
  STATEMENT_DEFAULTS,
  type StatementSettings,
} from './node-statement.ts';
import { defineAggregate, defineFunction, type FunctionOptions } from './user-functions.ts';

const SQLITE_TYPE = Symbol.for('sqlite-type');

const refuse = (what: string): never => notSimulated(`${what} in node:sqlite`)();

function connect(guest: Guest, path: string, isReadOnly: boolean): Connection {
  const { wasm } = libraryOf(guest);
  return new Connection(guest, path, {
    flags: code.OPEN_URI | (isReadOnly ? code.OPEN_READONLY : code.OPEN_READWRITE | code.OPEN_CREATE),
    createError(errcode, message) {
      const errstr = wasm.readText(wasm.c.sqlite3_errstr(errcode));
      return Object.assign(codedError('ERR_SQLITE_ERROR', message), { errcode, errstr });
    },
  });
}

/** Validates a database's options and returns a function that opens it. */
function readOpenOptions(guest: Guest, path: string, options: unknown): () => Connection {
  const flag = (name: string): boolean | undefined => readOption(options, name, 'a boolean');
  const isReadOnly = flag('readOnly') ?? false;
  const timeout = readOption(options, 'timeout', 'an integer') ?? 0;
  const allowsDoubleQuotes = flag('enableDoubleQuotedStringLiterals') ?? false;
  const hasForeignKeys = flag('enableForeignKeyConstraints') ?? true;
  const isDefensive = flag('defensive') ?? true;
  if (readOption(options, 'limits', 'an object') !== undefined) refuse('the limits option');
  return () => {
    const connection = connect(guest, path, isReadOnly);
    connection.configure(code.DBCONFIG_ENABLE_FKEY, hasForeignKeys);
    connection.configure(code.DBCONFIG_DEFENSIVE, isDefensive);
    if (!allowsDoubleQuotes) connection.refuseDoubleQuotedStrings();
    connection.setBusyTimeout(timeout);
    return connection;
  };
}

function readFunctionOptions(name: string, options: unknown, length: number): FunctionOptions {
  const flag = (option: string): boolean => readOption(options, option, 'a boolean') ?? false;
  const readsBigInts = flag('useBigIntArguments');
  return {
    name,
    argumentCount: flag('varargs') ? -1 : length,
    deterministic: flag('deterministic'),
    directOnly: flag('directOnly'),
    fromSql: (value) => fromSql(value, readsBigInts),
    toSql: resultToSql,
  };
}

export function createNodeSqlite(guest: Guest): object {
  const StatementSync = createStatementClass();
  const connections = new WeakMap<object, Connection>();

  function connectionOf(database: object): Connection {
    const connection = connections.get(database);
    if (connection?.isOpen !== true) throw stateError('database is not open');
    return connection;
  }

  class DatabaseSync {
    readonly [SQLITE_TYPE] = 'node:sqlite';
    readonly #connect: () => Connection;
    readonly #settings: StatementSettings;

    constructor(path: unknown, options?: unknown) {
      this.#connect = readOpenOptions(guest, readPath(path), options);
      this.#settings = readStatementSettings(options, STATEMENT_DEFAULTS);
      if (readOption(options, 'open', 'a boolean') ?? true) connections.set(this, this.#connect());
    }

    get isOpen(): boolean {
      return connections.get(this)?.isOpen === true;
    }

    get isTransaction(): boolean {
      return connectionOf(this).isInTransaction;
    }

    open(): void {
      if (this.isOpen) throw stateError('database is already open');
      connections.set(this, this.#connect());
    }

    close(): void {
      connectionOf(this).close();
    }

    [Symbol.dispose](): void {
      if (this.isOpen) this.close();
    }

    exec(sql: unknown): void {
      connectionOf(this).execute(checkType('sql', sql, 'a string'));
    }

    prepare(sql: unknown, options?: unknown): object {
      const connection = connectionOf(this);
      const text = checkType('sql', sql, 'a string');
      return new StatementSync(PREPARED, connection, text, readStatementSettings(options, this.#settings));
    }

    location(schema: unknown = 'main'): string | null {
      return connectionOf(this).findFileName(checkType('dbName', schema, 'a string'));
    }

    function(givenName: unknown, ...rest: unknown[]): void {
      const connection = connectionOf(this);
      const name = checkType('name', givenName, 'a string');
      const options = rest.length > 1 ? checkType('options', rest.shift(), 'an object') : undefined;
      const call = checkType('function', rest[0], 'a function');
      defineFunction(connection, readFunctionOptions(name, options, call.length), call);
    }

    aggregate(name: unknown, options: any): void {
      const { start } = options;
      if (start === undefined) throw typeError('The "options.start" argument must be a function or a primitive value.');
      const step = checkType('options.step', options.step, 'a function');
      const [inverse, result] = ['inverse', 'result'].map((each) => readOption(options, each, 'a function'));
      const length = Math.max(step.length, inverse?.length ?? 0, 1) - 1;
      const described = readFunctionOptions(String(name), options, length);
      defineAggregate(connectionOf(this), described, { start, step, inverse, result });
    }

    serialize(schema: unknown = 'main'): Uint8Array {
      const bytes = connectionOf(this).serialize(checkType('dbName', schema, 'a string'));
      if (bytes === undefined) throw codedError('ERR_SQLITE_ERROR', `unknown database ${String(schema)}`);
      return bytes;
    }

    deserialize(bytes: unknown, options?: unknown): void {
      const connection = connectionOf(this);
      if (!(bytes instanceof Uint8Array)) throw typeError('The "buffer" argument must be a Uint8Array.');
      for (const statement of connection.statements) statement.finalize();
      connection.deserialize(readOption(options, 'dbName', 'a string') ?? 'main', bytes, false);
    }

    enableDefensive(isOn: unknown): void {
      connectionOf(this).configure(code.DBCONFIG_DEFENSIVE, checkType('active', isOn, 'a boolean'));
    }

    /** Has no effect, because `loadExtension` always throws. */
    enableLoadExtension(isOn: unknown): void {
      checkType('allow', isOn, 'a boolean');
    }

    createTagStore(capacity = 1_000): object {
      return createTagStore(this, capacity);
    }

    get limits(): never {
      return refuse('limits');
    }
  }

  for (const name of ['applyChangeset', 'createModule', 'createSession', 'loadExtension', 'setAuthorizer'])
    Reflect.set(DatabaseSync.prototype, name, () => refuse(name));

  function backup(database: unknown, path: unknown, options?: unknown): Promise<number> {
    const source = connectionOf(checkType('sourceDb', database, 'an object'));
    const destination = readPath(path);
    const rate = readOption(options, 'rate', 'an integer') ?? 100;
    const [from = 'main', to = 'main'] = ['source', 'target'].map((name) => readOption(options, name, 'a string'));
    const onProgress = readOption(options, 'progress', 'a function');
    const copy = async (): Promise<number> => {
      const job = new Backup(source, from, connect(guest, destination, false), to);
      try {
        for (;;) {
          await new Promise<void>((resolve) => callBackLater(guest, resolve));
          const progress = job.transfer(rate);
          if (job.isDone) return progress.totalPages;
          onProgress?.(progress);
        }
      } finally {
        job.close();
      }
    };
    return copy();
  }

  return {
    Database: DatabaseSync,
    DatabaseSync,
    Statement: StatementSync,
    StatementSync,
    backup,
    get constants() {
      const { wasm } = libraryOf(guest);
      return { SQLITE_OK: code.OK, ...wasm.readConstants('changeset'), ...wasm.readConstants('authorizer') };
    },
  };
}

/** Creates a store that runs SQL tagged templates, with an LRU cache of prepared statements. */
function createTagStore(db: { prepare(sql: string): any }, capacity: number): object {
  const statements = new Map<string, any>();
  const tag =
    (method: string) =>
    (texts: readonly string[], ...values: unknown[]): unknown => {
      const sql = texts.join('?');
      const statement = statements.get(sql) ?? db.prepare(sql);
      statements.delete(sql);
      statements.set(sql, statement);
      if (statements.size > capacity) statements.delete(statements.keys().next().value!);
      // Pass an empty object first, so that the first value isn't mistaken for named parameters.
      return statement[method]({}, ...values);
    };
  return {
    ...Object.fromEntries(['all', 'get', 'iterate', 'run'].map((method) => [method, tag(method)])),
    db,
    capacity,
    clear: () => statements.clear(),
    get size() {
      return statements.size;
    },
  };
}
