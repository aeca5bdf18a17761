/** The `StatementSync` class from `node:sqlite`. */
import { types } from 'node:util';
import { codedError } from '../errors/argument-errors.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import type { SqliteValue } from '../guest/guest-listener.ts';
import type { Connection } from './connection.ts';
import { checkType, fromSql, readOption, stateError, typeError } from './node-conventions.ts';
import { toRowObject, type Column, type Statement } from './statement.ts';
import { toSqlValue } from './values.ts';

export const STATEMENT_DEFAULTS = {
  readBigInts: false,
  returnArrays: false,
  allowBareNamedParameters: true,
  allowUnknownNamedParameters: false,
};

export type StatementSettings = typeof STATEMENT_DEFAULTS;

export function readStatementSettings(options: unknown, defaults: StatementSettings): StatementSettings {
  const entries = Object.entries(defaults).map(([name, value]) => [
    name,
    readOption(options, name, 'a boolean') ?? value,
  ]);
  return Object.fromEntries(entries);
}

/** A private token that ensures only `prepare` can construct statements. */
export const PREPARED = Symbol('prepared');

type StatementClass = new (
  key: typeof PREPARED,
  connection: Connection,
  sql: string,
  settings: StatementSettings,
) => object;

/** Creates a separate class for each process, because programs might patch it. */
export function createStatementClass(): StatementClass {
  return class StatementSync {
    readonly #connection: Connection;
    readonly #prepared: Statement | undefined;
    readonly #settings: StatementSettings;

    constructor(key: typeof PREPARED, connection: Connection, sql: string, settings: StatementSettings) {
      if (key !== PREPARED) throw codedError('ERR_ILLEGAL_CONSTRUCTOR', 'Illegal constructor', TypeError);
      this.#connection = connection;
      this.#prepared = connection.prepare(sql).statement;
      this.#settings = settings;
    }

    get #statement(): Statement {
      if (this.#prepared?.isFinalized !== false) throw stateError('statement has been finalized');
      return this.#prepared;
    }

    get sourceSQL(): string {
      return this.#statement.sql;
    }

    get expandedSQL(): string {
      return this.#statement.expandedSql;
    }

    run(...args: unknown[]): object {
      bindAll(this.#statement, args, this.#settings).run();
      const { changes, lastInsertRowid } = this.#connection;
      const convert = this.#settings.readBigInts ? BigInt : Number;
      return { changes: convert(changes), lastInsertRowid: convert(lastInsertRowid) };
    }

    get(...args: unknown[]): unknown {
      const [first] = this.#start(args);
      return first;
    }

    all(...args: unknown[]): unknown[] {
      return [...this.#start(args)];
    }

    iterate(...args: unknown[]): Iterator<unknown> {
      return this.#start(args);
    }

    #start(args: unknown[]): Generator<unknown, null> {
      return shapeRows(bindAll(this.#statement, args, this.#settings), this.#settings);
    }

    columns(): object[] {
      return this.#statement.columns.map(({ column, database, name, table, type }) =>
        Object.assign(Object.create(null), { column, database, name, table, type }),
      );
    }

    setReadBigInts(isOn: unknown): void {
      this.#settings.readBigInts = checkType('readBigInts', isOn, 'a boolean');
    }

    setReturnArrays(isOn: unknown): void {
      this.#settings.returnArrays = checkType('returnArrays', isOn, 'a boolean');
    }

    setAllowBareNamedParameters(isOn: unknown): void {
      this.#settings.allowBareNamedParameters = checkType('allowBareNamedParameters', isOn, 'a boolean');
    }

    setAllowUnknownNamedParameters(isOn: unknown): void {
      this.#settings.allowUnknownNamedParameters = checkType('enabled', isOn, 'a boolean');
    }

    close(): void {
      this.#statement.finalize();
    }

    [Symbol.dispose](): void {
      this.#prepared?.finalize();
    }

    stat(): never {
      return notSimulated('statement.stat in node:sqlite')();
    }

    resetStats(): never {
      return notSimulated('statement.resetStats in node:sqlite')();
    }
  };
}

function* shapeRows(statement: Statement, settings: StatementSettings): Generator<unknown, null> {
  let columns: readonly Column[] | undefined;
  for (const row of statement.rows()) {
    const values = row.map((value) => fromSql(value, settings.readBigInts));
    columns ??= statement.columns;
    yield settings.returnArrays ? values : Object.setPrototypeOf(toRowObject(values, columns), null);
    if (statement.isFinalized) throw stateError('statement has been finalized');
  }
  return null;
}

/** Binds an optional leading object to the named parameters, and the other arguments to the anonymous ones. */
function bindAll(statement: Statement, args: readonly unknown[], settings: StatementSettings): Statement {
  statement.reset();
  statement.clearBindings();
  const { parameters } = statement;
  const hasNames = Object(args[0]) === args[0] && !ArrayBuffer.isView(args[0]) && !types.isAnyArrayBuffer(args[0]);
  for (const [name, value] of hasNames ? Object.entries(args[0]!) : []) {
    const at = findParameter(parameters, name, settings.allowBareNamedParameters);
    if (at >= 0) statement.bind(at, parameterToSql(value, at));
    else if (!settings.allowUnknownNamedParameters) throw stateError(`Unknown named parameter '${name}'`);
  }
  let at = 0;
  for (const value of args.slice(hasNames ? 1 : 0)) {
    while (/^[^?]/.test(parameters[at] ?? '')) at += 1;
    statement.bind(at, parameterToSql(value, at));
    at += 1;
  }
  return statement;
}

function findParameter(parameters: readonly (string | null)[], name: string, allowsBareNames: boolean): number {
  if (parameters.includes(name) || !allowsBareNames) return parameters.indexOf(name);
  const [first, second] = parameters.filter((each) => each?.slice(1) === name);
  if (second !== undefined)
    throw stateError(
      `Cannot create bare named parameter '${name}' because of conflicting names '${first}' and '${second}'.`,
    );
  return first === undefined ? -1 : parameters.indexOf(first);
}

function parameterToSql(given: unknown, at: number): SqliteValue {
  if (given === undefined) return null;
  if (typeof given === 'boolean') return BigInt(given);
  const value = toSqlValue(types.isAnyArrayBuffer(given) ? new Uint8Array(given) : given);
  if (value !== undefined) return value;
  if (typeof given === 'bigint')
    throw codedError('ERR_INVALID_ARG_VALUE', 'BigInt value is too large to bind.', TypeError);
  throw typeError(`Provided value cannot be bound to SQLite parameter ${at + 1}.`);
}
