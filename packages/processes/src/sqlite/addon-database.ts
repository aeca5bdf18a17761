/**
 * Replaces better-sqlite3's native addon. The package's JavaScript runs unchanged, and validates arguments before they
 * reach the `Database` class here.
 */
import { notSimulated } from '../errors/not-simulated.ts';
import type { Guest } from '../guest/guest.ts';
import { AddonStatement, checkUsable, fromSql, readSwitch, type DatabaseState } from './addon-statement.ts';
import { Backup } from './backup.ts';
import * as code from './codes.ts';
import { Connection, nameOfResult } from './connection.ts';
import { defineAggregate, defineFunction, type Aggregate, type FunctionOptions } from './user-functions.ts';
import { toSqlValue } from './values.ts';

type ErrorClass = new (message: string, code: string) => Error;

type DatabaseArguments = [
  path: string,
  name: string,
  isInMemory: boolean,
  isReadOnly: boolean,
  mustExist: boolean,
  timeoutMillis: number,
  log: ((sql: string) => void) | null,
  content: Uint8Array | null,
  descriptor?: number | null,
];

/** Describes a user-defined function. A `safeIntegers` value of 2 means the database's default. */
type FunctionArguments = [
  name: string,
  count: number,
  safeIntegers: number,
  deterministic: boolean,
  directOnly: boolean,
];

export function createSqliteAddon(guest: Guest): object {
  let SqliteError: ErrorClass;

  function connect(path: string, flags: number): Connection {
    const createError = (resultCode: number, message: string): Error =>
      new SqliteError(message, nameOfResult(guest, resultCode));
    return new Connection(guest, path, { flags, createError, walSynchronous: 'NORMAL' });
  }

  class Database {
    readonly name: string;
    readonly memory: boolean;
    readonly readonly: boolean;
    readonly #state: DatabaseState;

    constructor(...[path, name, isInMemory, isReadOnly, mustExist, timeoutMillis, ...rest]: DatabaseArguments) {
      const [log, content, descriptor] = rest;
      if (typeof descriptor === 'number') notSimulated('the fd database option', 'open the database by name')();
      this.name = name;
      this.memory = isInMemory;
      this.readonly = isReadOnly;
      const forWriting = code.OPEN_READWRITE | (mustExist ? 0 : code.OPEN_CREATE);
      // The WebAssembly build would treat a `file:` prefix as a URI.
      const connection = connect(path.replace(/^file:/, './$&'), isReadOnly ? code.OPEN_READONLY : forWriting);
      connection.setBusyTimeout(timeoutMillis);
      connection.configure(code.DBCONFIG_ENABLE_FKEY, true);
      connection.configure(code.DBCONFIG_DEFENSIVE, true);
      connection.refuseDoubleQuotedStrings();
      if (content !== null) connection.deserialize('main', content, isReadOnly);
      this.#state = { connection, log, isBusy: false, iteratorCount: 0, isUnsafe: false, hasSafeIntegers: false };
    }

    get open(): boolean {
      return this.#state.connection.isOpen;
    }

    get inTransaction(): boolean {
      return this.open && this.#state.connection.isInTransaction;
    }

    prepare(sql: unknown, database: object, isPragma: boolean): AddonStatement {
      return new AddonStatement(this.#state, checkSql(sql), database, isPragma);
    }

    exec(sql: unknown): void {
      const { log } = this.#state;
      checkUsable(this.#state, 'write').execute(checkSql(sql), (statement) => log?.(statement.sql.trimStart()));
    }

    close(): void {
      if (this.open) checkUsable(this.#state, 'exclusive').close();
    }

    defaultSafeIntegers(...args: unknown[]): void {
      this.#state.hasSafeIntegers = readSwitch(args);
    }

    unsafeMode(...args: unknown[]): void {
      this.#state.isUnsafe = readSwitch(args);
      if (this.open) this.#state.connection.configure(code.DBCONFIG_DEFENSIVE, !this.#state.isUnsafe);
    }

    function(call: Function, ...described: FunctionArguments): void {
      defineFunction(checkUsable(this.#state, 'exclusive'), this.#describeFunction(described), call);
    }

    aggregate(...[start, step, inverse, result, ...described]: [unknown, any, any, any, ...FunctionArguments]): void {
      // If the `step` callback returns nothing, assume that it updated the accumulator in place.
      const keepingState =
        (update: Aggregate['step']): Aggregate['step'] =>
        (state, ...args) => {
          const next = update(state, ...args);
          return next === undefined ? state : next;
        };
      defineAggregate(checkUsable(this.#state, 'exclusive'), this.#describeFunction(described), {
        start,
        step: keepingState(step),
        inverse: inverse === null ? undefined : keepingState(inverse),
        result: result ?? undefined,
      });
    }

    #describeFunction(described: FunctionArguments): FunctionOptions {
      const [name, argumentCount, safeIntegers, deterministic, directOnly] = described;
      const hasSafeIntegers = safeIntegers === 2 ? this.#state.hasSafeIntegers : safeIntegers === 1;
      const toSql: FunctionOptions['toSql'] = (result) => {
        const value = toSqlValue(result ?? null);
        if (value === undefined) throw new TypeError(`User-defined function ${name}() returned an invalid value`);
        return value;
      };
      return {
        name,
        argumentCount,
        deterministic,
        directOnly,
        toSql,
        fromSql: (each) => fromSql(each, hasSafeIntegers),
      };
    }

    serialize(schema: string): Buffer {
      const bytes = checkUsable(this.#state, 'exclusive').serialize(schema);
      if (bytes === undefined) throw new Error('Out of memory');
      return Buffer.from(bytes.buffer);
    }

    backup(_database: object, schema: string, path: string): Backup {
      const source = checkUsable(this.#state, 'read');
      return new Backup(source, schema, connect(path, code.OPEN_READWRITE | code.OPEN_CREATE), 'main');
    }

    table(): never {
      return notSimulated('a SQLite virtual table written in JavaScript')();
    }

    loadExtension(): never {
      return notSimulated('a SQLite extension')();
    }
  }

  const setErrorConstructor = (given: ErrorClass): void => void (SqliteError = given);
  // Version 13 renamed `setErrorConstructor` to `initialize`.
  return { Database, setErrorConstructor, initialize: setErrorConstructor };
}

function checkSql(sql: unknown): string {
  if (typeof sql !== 'string') throw new TypeError('Expected first argument to be a string');
  return sql;
}
