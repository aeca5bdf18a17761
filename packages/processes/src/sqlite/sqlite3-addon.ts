/**
 * Replaces the sqlite3 package's native addon. The package's JavaScript runs unchanged. Calls on a database always run
 * in order, as in its serialized mode. Backups, extensions, limits and statement events aren't supported.
 */
import { AsyncResource } from 'node:async_hooks';
import type { EventEmitter } from 'node:events';
import { notSimulated } from '../errors/not-simulated.ts';
import type { SqliteValue } from '../guest/guest-listener.ts';
import type { Guest } from '../guest/guest.ts';
import { fromSql } from './addon-statement.ts';
import * as code from './codes.ts';
import { Connection, libraryOf, nameOfResult } from './connection.ts';
import type { Statement } from './statement.ts';

type Callback = (...args: unknown[]) => void;

interface Call {
  /** Performs the call. It's retried while another connection holds a lock. */
  work(): unknown;
  onEnd(error: unknown, result?: unknown): void;
  /** Whether the call waits for all other queued calls, even those added after it. `close` works this way. */
  readonly isLast?: boolean;
}

const MISUSE = 21;
const RETRY_MILLIS = 10;
const OPEN_FLAGS = {
  OPEN_READONLY: code.OPEN_READONLY,
  OPEN_READWRITE: code.OPEN_READWRITE,
  OPEN_CREATE: code.OPEN_CREATE,
  OPEN_URI: code.OPEN_URI,
  OPEN_FULLMUTEX: 0x1_0000,
  OPEN_SHAREDCACHE: 0x2_0000,
  OPEN_PRIVATECACHE: 0x4_0000,
};

/** A connection and its queue of pending calls. */
class Session {
  busyMillis = 1_000;
  readonly #guest: Guest;
  readonly #calls: Call[] = [];
  #connection: Connection | undefined;

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  get isOpen(): boolean {
    return this.#connection?.isOpen === true;
  }

  get connection(): Connection {
    if (!this.isOpen) throw this.createError(MISUSE, 'Database is closed');
    return this.#connection!;
  }

  open(name: string, flags: number): void {
    this.#connection = new Connection(this.#guest, name, { flags, createError: this.createError.bind(this) });
  }

  createError(resultCode: number, message: string): Error {
    const errno = resultCode & 0xff;
    const name = nameOfResult(this.#guest, errno);
    return Object.assign(new Error(`${name}: ${message}`), { errno, code: name });
  }

  add(call: Call): void {
    const bound = { ...call, work: AsyncResource.bind(call.work), onEnd: AsyncResource.bind(call.onEnd) };
    if (this.#calls.push(bound) === 1) setImmediate(() => this.#runNext(0));
  }

  #runNext(waitedMillis: number): void {
    const call = this.#calls.find(({ isLast }) => isLast !== true) ?? this.#calls[0]!;
    let outcome: Parameters<Call['onEnd']>;
    try {
      outcome = [null, call.work()];
    } catch (error) {
      const { errno } = error as { errno?: number };
      if (errno === undefined) throw error;
      if (errno === code.BUSY && waitedMillis < this.busyMillis)
        return void setTimeout(() => this.#runNext(waitedMillis + RETRY_MILLIS), RETRY_MILLIS);
      outcome = [error];
    }
    this.#calls.splice(this.#calls.indexOf(call), 1);
    if (this.#calls.length > 0) setImmediate(() => this.#runNext(0));
    call.onEnd(...outcome);
  }
}

const sessions = new WeakMap<object, Session>();

class AddonDatabase {
  /** Only declared here, because the sqlite3 package mixes `EventEmitter` into this class. */
  declare emit: EventEmitter['emit'];
  readonly filename: string;
  readonly mode: number;
  readonly #session: Session;

  constructor(guest: Guest, [filename, ...args]: unknown[]) {
    if (typeof filename !== 'string') throw new TypeError('String expected');
    this.filename = filename;
    this.mode =
      typeof args[0] === 'number' ? args[0] : code.OPEN_READWRITE | code.OPEN_CREATE | OPEN_FLAGS.OPEN_FULLMUTEX;
    this.#session = new Session(guest);
    sessions.set(this, this.#session);
    this.#session.add({
      work: () => this.#session.open(filename, this.mode),
      onEnd: replyTo(this, takeCallback(args), 'open'),
    });
  }

  get open(): boolean {
    return this.#session.isOpen;
  }

  close(callback?: Callback): this {
    const work = (): void => {
      const { connection } = this.#session;
      if (connection.statements.size > 0)
        throw this.#session.createError(
          code.BUSY,
          'unable to close due to unfinalized statements or unfinished backups',
        );
      connection.close();
    };
    this.#session.add({ work, onEnd: replyTo(this, callback, 'close'), isLast: true });
    return this;
  }

  exec(sql: string, callback?: Callback): this {
    // A retry resumes at the statement that hit the lock.
    let remaining = sql;
    const work = (): void => {
      while (remaining !== '') {
        const { statement, rest } = this.#session.connection.prepare(remaining);
        try {
          statement?.run();
        } finally {
          statement?.finalize();
        }
        remaining = rest;
      }
    };
    this.#session.add({ work, onEnd: replyTo(this, callback) });
    return this;
  }

  wait(callback?: Callback): this {
    return this.exec('', callback);
  }

  serialize(callback?: Callback): this {
    callback?.call(this);
    return this;
  }

  parallelize(callback?: Callback): this {
    return this.serialize(callback);
  }

  configure(option: string, value: unknown): this {
    if (option === 'busyTimeout') this.#session.busyMillis = Number(value);
    else if (value !== false) notSimulated(`the sqlite3 option or event '${option}'`)();
    return this;
  }

  loadExtension(): void {
    notSimulated('a SQLite extension')();
  }

  interrupt(): void {
    notSimulated('interrupt() in sqlite3')();
  }
}

class AddonStatement {
  declare emit: EventEmitter['emit'];
  declare lastID: number;
  declare changes: number;
  readonly sql: string;
  readonly #database: AddonDatabase;
  readonly #session: Session;
  #statement: Statement | undefined;
  /** The remaining rows for subsequent `get` calls. */
  #cursor: ReturnType<Statement['rows']> | undefined;

  constructor(database: AddonDatabase, sql: string, callback?: Callback) {
    if (typeof sql !== 'string') throw new TypeError('SQL query expected');
    this.sql = sql;
    this.#database = database;
    this.#session = sessions.get(database)!;
    const work = (): void => {
      this.#statement = this.#session.connection.prepare(sql).statement;
      if (this.#statement === undefined) throw this.#session.createError(MISUSE, 'not an error');
    };
    this.#session.add({ work, onEnd: replyTo(this, callback) });
  }

  bind(...args: unknown[]): this {
    return this.#add(args, () => {});
  }

  reset(callback?: Callback): this {
    return this.#add(callback === undefined ? [] : [callback], () => this.#rewind());
  }

  run(...args: unknown[]): this {
    return this.#add(args, (statement) => {
      this.#rewind();
      statement.run();
      const { lastInsertRowid, changes } = this.#session.connection;
      this.lastID = Number(lastInsertRowid);
      this.changes = Number(changes);
    });
  }

  get(...args: unknown[]): this {
    return this.#add(args, (statement) => {
      const cursor = this.#cursor ?? statement.rows();
      // Discard the cursor if it throws.
      this.#cursor = undefined;
      const { value } = cursor.next();
      this.#cursor = cursor;
      return value && toObjects([value], statement)[0];
    });
  }

  all(...args: unknown[]): this {
    return this.#add(args, (statement) => {
      this.#rewind();
      return toObjects([...statement.rows()], statement);
    });
  }

  each(...args: unknown[]): this {
    const onComplete = typeof args.at(-2) === 'function' ? takeCallback(args) : undefined;
    const onRow = replyTo(this, takeCallback(args));
    return this.all(...args, (error: unknown, rows: object[] = []) => {
      if (error !== null) onRow(error);
      for (const row of rows) onRow(null, row);
      onComplete?.call(this, null, rows.length);
    });
  }

  finalize(callback?: Callback): AddonDatabase {
    this.#add(callback === undefined ? [] : [callback], (statement) => {
      this.#rewind();
      statement.finalize();
    });
    return this.#database;
  }

  #rewind(): void {
    this.#cursor?.return(undefined);
    this.#cursor = undefined;
  }

  /** Queues a call (`args` is its parameters and callback). As in sqlite3, it's dropped if the SQL didn't compile. */
  #add(args: unknown[], use: (statement: Statement) => unknown): this {
    const reply = replyTo(this, takeCallback(args));
    const bindings = bindingsOf(args);
    const work = (): unknown => {
      const statement = this.#statement;
      if (statement === undefined) return undefined;
      if (statement.isFinalized) throw this.#session.createError(MISUSE, 'Statement is already finalized');
      if (bindings.length > 0) {
        this.#rewind();
        statement.clearBindings();
      }
      for (const [place, value] of bindings)
        if (value !== undefined)
          statement.bind(typeof place === 'number' ? place : statement.parameters.indexOf(place), value);
      return use(statement);
    };
    this.#session.add({ work, onEnd: (...outcome) => this.#statement && reply(...outcome) });
    return this;
  }
}

/** Creates the addon. Each process gets its own classes, because the package modifies their prototypes. */
export function createSqlite3Addon(guest: Guest): object {
  const { wasm } = libraryOf(guest);
  const results = Object.entries(wasm.readConstants('resultCodes')).map(([name, value]) => [
    name.replace('SQLITE_', ''),
    value,
  ]);
  return {
    ...Object.fromEntries(results),
    ...OPEN_FLAGS,
    VERSION: wasm.readText(wasm.c['sqlite3_libversion']()),
    VERSION_NUMBER: wasm.c['sqlite3_libversion_number'](),
    Database: class extends AddonDatabase {
      constructor(...args: unknown[]) {
        super(guest, args);
      }
    },
    Statement: class extends AddonStatement {},
    Backup: function Backup(): void {
      notSimulated('a sqlite3 backup')();
    },
  };
}

function takeCallback(args: unknown[]): Callback | undefined {
  return typeof args.at(-1) === 'function' ? (args.pop() as Callback) : undefined;
}

/** Returns a function that passes a call's outcome to `callback`. If there's no callback, errors are emitted. */
function replyTo(target: Pick<EventEmitter, 'emit'>, callback: Callback | undefined, event?: string): Call['onEnd'] {
  return (error, result) => {
    if (callback !== undefined) callback.apply(target, result === undefined ? [error] : [error, result]);
    else if (error !== null) target.emit('error', error);
    if (error === null && event !== undefined) target.emit(event);
  };
}

/** Pairs each value with its parameter name or zero-based position. */
function bindingsOf(args: unknown[]): [number | string, SqliteValue | undefined][] {
  const [first] = args;
  if (Array.isArray(first)) return Array.from(first, (value, at) => [at, toValue(value)]);
  const isValue = Object(first) !== first || first instanceof Date || first instanceof RegExp || Buffer.isBuffer(first);
  if (isValue) return bindingsOf([args]);
  return Object.entries(first!).map(([name, value]) => [/^\d+$/.test(name) ? Number(name) - 1 : name, toValue(value)]);
}

/** Converts a parameter value. Returns undefined for values that the real addon leaves unbound. */
function toValue(value: unknown): SqliteValue | undefined {
  if (value === null || Buffer.isBuffer(value)) return value;
  if (value instanceof Date) return value.getTime();
  if (typeof value === 'boolean') return BigInt(value);
  if (typeof value === 'number') return (value | 0) === value ? BigInt(value) : value;
  return typeof value === 'string' || typeof value === 'object' ? String(value) : undefined;
}

function toObjects(rows: readonly SqliteValue[][], { columns }: Statement): object[] {
  return rows.map((row) => Object.fromEntries(columns.map(({ name }, at) => [name, fromSql(row[at]!, false)])));
}
