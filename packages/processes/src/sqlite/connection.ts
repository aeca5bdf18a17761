/** A connection to a database on the simulated disk. `node:sqlite` and the third-party drivers are built on it. */
import type { DatabaseListener } from '../guest/guest-listener.ts';
import type { GuestMachine } from '../guest/guest-machine.ts';
import type { Guest } from '../guest/guest.ts';
import * as code from './codes.ts';
import { SqliteWasm, type Pointer } from './sqlite-wasm.ts';
import { Statement } from './statement.ts';
import { VirtualFileSystem, type OpenFile } from './virtual-file-system.ts';

interface Library {
  readonly wasm: SqliteWasm;
  readonly system: VirtualFileSystem;
  readonly inMemory: Map<Connection, Guest>;
}

/** All processes on a machine share one SQLite instance, so that they see each other's locks. */
const libraries = new WeakMap<GuestMachine, Library>();

export function libraryOf({ machine }: Guest): Library {
  return libraries.getOrInsertComputed(machine, () => {
    const wasm = new SqliteWasm();
    return { wasm, system: new VirtualFileSystem(wasm), inMemory: new Map() };
  });
}

export function listInMemory(machine: GuestMachine): Connection[] {
  return [...(libraries.get(machine)?.inMemory ?? [])].flatMap(([connection, { isDead }]) =>
    connection.isOpen && !isDead ? connection : [],
  );
}

/** Returns the name of an extended result code, such as `SQLITE_CONSTRAINT_UNIQUE`. */
export function nameOfResult(guest: Guest, resultCode: number): string {
  const codes = Object.entries(libraryOf(guest).wasm.readConstants('resultCodes'));
  return codes.find(([, value]) => value === resultCode)?.[0] ?? `UNKNOWN_SQLITE_ERROR_${resultCode}`;
}

/** Restores SQLite's usual defaults where the WebAssembly build differs. Drivers can still override them. */
export function applyNativeDefaults(wasm: SqliteWasm, handle: Pointer): void {
  for (const option of code.DBCONFIG_DOUBLE_QUOTES) wasm.c['sqlite3__wasm_db_config_ip'](handle, option, 1, 0);
  wasm.withCopy('PRAGMA page_size = 4096', (sql) => wasm.c.sqlite3_exec(handle, sql, 0, 0, 0));
}

export interface ConnectionOptions {
  /** A combination of `OPEN_*` flags. */
  readonly flags: number;
  /** Creates the driver's error object for an extended result code. */
  createError(resultCode: number, message: string): Error;
  /** The default for `PRAGMA synchronous` in WAL mode, if it isn't `FULL`. */
  readonly walSynchronous?: 'NORMAL';
}

const SYSTEM_FAILURES: readonly number[] = [code.IOERR, code.FULL, code.CANTOPEN];
const NO_WAIT = ' (barksim does not wait for the busy timeout: another process or thread has an open transaction)';

export class Connection {
  readonly wasm: SqliteWasm;
  /** The `sqlite3*` handle. */
  readonly handle: Pointer;
  /** The statements that haven't been finalized. */
  readonly statements = new Set<Statement>();
  isOpen = true;
  /** Observes the program's statements. It's unset while barksim runs its own. */
  listener: DatabaseListener | undefined = undefined;
  readonly #system: VirtualFileSystem;
  readonly #options: ConnectionOptions;
  /** The database file, or undefined for an in-memory database. */
  readonly #mainFile: OpenFile | undefined;

  constructor(guest: Guest, name: string, options: ConnectionOptions) {
    const { wasm, system, inMemory } = libraryOf(guest);
    this.wasm = wasm;
    this.#system = system;
    this.#options = options;
    const [status, handle] = wasm.withResults((result) => [
      wasm.withCopy(name, (at) => wasm.c.sqlite3_open_v2(at, result, options.flags, 0)),
      wasm.readInteger(result),
    ]);
    this.handle = handle;
    this.check(status);
    wasm.c.sqlite3_extended_result_codes(handle, 1);
    this.#mainFile = wasm.withResults((result) => {
      wasm.c.sqlite3_file_control(handle, 0, code.FCNTL_FILE_POINTER, result);
      return system.files.get(wasm.readInteger(result));
    });
    if (this.#mainFile === undefined) inMemory.set(this, guest);
    applyNativeDefaults(wasm, handle);
    this.listener = guest.listener.onDatabaseOpen?.(this, name);
  }

  /** Throws if `status` is an error code, or if a JavaScript callback threw during the call. */
  check(status: number): number {
    const { wasm, handle } = this;
    const { hasSkippedSleep } = this.#system;
    this.#system.hasSkippedSleep = false;
    wasm.rethrow();
    if (status === code.OK || status === code.ROW || status === code.DONE) return status;
    const last: number = wasm.c.sqlite3_extended_errcode(handle);
    const isLast = (last & 0xff) === (status & 0xff);
    const message = wasm.readText(isLast ? wasm.c.sqlite3_errmsg(handle) : wasm.c.sqlite3_errstr(status));
    const wouldWait =
      hasSkippedSleep && (status & 0xff) === code.BUSY && this.#mainFile?.locks.isHeldElsewhere === true;
    const error = this.#options.createError(isLast ? last : status, wouldWait ? message + NO_WAIT : message);
    // Attach the disk fault as the cause, because a process is allowed to exit with such an error.
    if (SYSTEM_FAILURES.includes(status & 0xff) && this.#system.lastFault !== undefined)
      Object.defineProperty(error, 'cause', { value: this.#system.lastFault, configurable: true, writable: true });
    this.#system.lastFault = undefined;
    throw error;
  }

  get isInTransaction(): boolean {
    return this.wasm.c.sqlite3_get_autocommit(this.handle) === 0;
  }

  /** The number of rows changed by the most recent write. */
  get changes(): bigint {
    return this.wasm.c.sqlite3_changes64(this.handle);
  }

  get totalChanges(): bigint {
    return this.wasm.c.sqlite3_total_changes64(this.handle);
  }

  get lastInsertRowid(): bigint {
    return this.wasm.c.sqlite3_last_insert_rowid(this.handle);
  }

  /** Returns the path of a schema's database file, or null for an in-memory database. */
  findFileName(schema: string): string | null {
    const { wasm, handle } = this;
    return wasm.readOptionalText(wasm.withCopy(schema, (at) => wasm.c.sqlite3_db_filename(handle, at))) || null;
  }

  /** Sets a `DBCONFIG_*` option. */
  configure(option: number, isOn: boolean): void {
    this.check(this.wasm.c['sqlite3__wasm_db_config_ip'](this.handle, option, +isOn, 0));
  }

  refuseDoubleQuotedStrings(): void {
    for (const option of code.DBCONFIG_DOUBLE_QUOTES) this.configure(option, false);
  }

  setBusyTimeout(millis: number): void {
    this.wasm.c.sqlite3_busy_timeout(this.handle, millis);
  }

  /** Applies `walSynchronous` once the database is in WAL mode. Native builds have this default compiled in. */
  applyWalDefault(): void {
    const file = this.#mainFile;
    const level = this.#options.walSynchronous;
    if (level === undefined || file?.locks.usesIndex !== true) return;
    if (file.hasSynchronousSetting || this.isInTransaction) return;
    file.hasSynchronousSetting = true;
    const { listener } = this;
    this.listener = undefined;
    try {
      this.execute(`PRAGMA synchronous = ${level}`);
    } finally {
      this.listener = listener;
    }
  }

  /** Compiles the first statement in `sql`, if any, and also returns the remaining SQL. */
  prepare(sql: string): { readonly statement: Statement | undefined; readonly rest: string } {
    return this.wasm.withCopy(sql, (at) => {
      const { statement, rest } = this.#prepareAt(at);
      return { statement, rest: this.wasm.readText(rest) };
    });
  }

  #prepareAt(sql: Pointer): { readonly statement: Statement | undefined; readonly rest: Pointer } {
    const { wasm } = this;
    this.applyWalDefault();
    return wasm.withResults((results) => {
      this.check(wasm.c.sqlite3_prepare_v2(this.handle, sql, -1, results, results + 4));
      const handle = wasm.readInteger(results);
      return { statement: handle === 0 ? undefined : new Statement(this, handle), rest: wasm.readInteger(results + 4) };
    });
  }

  /** Runs every statement in `sql`, calling `onStart` before each one. */
  execute(sql: string, onStart?: (statement: Statement) => void): void {
    this.wasm.withCopy(sql, (start) => {
      for (let at = start; this.wasm.heap[at] !== 0;) {
        const { statement, rest } = this.#prepareAt(at);
        at = rest;
        if (statement === undefined) continue;
        try {
          onStart?.(statement);
          statement.run();
        } finally {
          statement.finalize();
        }
      }
    });
  }

  /** Returns the bytes of a database, or undefined if there is no such schema. */
  serialize(schema: string): Uint8Array | undefined {
    const { wasm } = this;
    return wasm.withResults((result) => {
      const at: Pointer = wasm.withCopy(schema, (name) => wasm.c.sqlite3_serialize(this.handle, name, result, 0));
      wasm.rethrow();
      const length = wasm.readInteger(result);
      if (at === 0 && length !== 0) return undefined;
      const bytes = new Uint8Array(wasm.heap.subarray(at, at + length));
      wasm.c.sqlite3_free(at);
      return bytes;
    });
  }

  /** Replaces a database with an in-memory one loaded from `bytes`. */
  deserialize(schema: string, bytes: Uint8Array, isReadOnly: boolean): void {
    const { wasm, handle } = this;
    const at = wasm.copyIn(bytes);
    const length = BigInt(bytes.length);
    const flags = code.DESERIALIZE_FREEONCLOSE | (isReadOnly ? code.DESERIALIZE_READONLY : code.DESERIALIZE_RESIZEABLE);
    this.check(wasm.withCopy(schema, (name) => wasm.c.sqlite3_deserialize(handle, name, at, length, length, flags)));
  }

  close(): void {
    for (const statement of this.statements) statement.finalize();
    this.isOpen = false;
    this.check(this.wasm.c.sqlite3_close_v2(this.handle));
  }
}
