/** A prepared SQLite statement. */
import type { SqliteValue } from '../guest/guest-listener.ts';
import * as code from './codes.ts';
import type { Connection } from './connection.ts';
import type { Pointer, SqliteWasm } from './sqlite-wasm.ts';
import { readValue, writeValue } from './values.ts';

/** Describes a result column. For an expression, every field except `name` is null. */
export interface Column {
  readonly name: string;
  readonly column: string | null;
  readonly table: string | null;
  readonly database: string | null;
  readonly type: string | null;
}

/** Converts a row to an object that is keyed by column name. */
export function toRowObject<Value>(values: readonly Value[], columns: readonly Column[]): Record<string, Value> {
  return Object.fromEntries(columns.map(({ name }, at) => [name, values[at]!]));
}

export class Statement {
  readonly #connection: Connection;
  readonly #wasm: SqliteWasm;
  /** The `sqlite3_stmt*` handle, or 0 once the statement is finalized. */
  #handle: Pointer;
  /** The bound parameter values. They are only stored if a `DatabaseListener` is observing the connection. */
  #values: SqliteValue[] = [];

  constructor(connection: Connection, handle: Pointer) {
    this.#connection = connection;
    this.#wasm = connection.wasm;
    this.#handle = handle;
    connection.statements.add(this);
  }

  get isFinalized(): boolean {
    return this.#handle === 0;
  }

  get isReadOnly(): boolean {
    return this.#wasm.c.sqlite3_stmt_readonly(this.#handle) !== 0;
  }

  get sql(): string {
    return this.#wasm.readText(this.#wasm.c.sqlite3_sql(this.#handle));
  }

  /** The SQL with the bound parameter values filled in. */
  get expandedSql(): string {
    const at: Pointer = this.#wasm.c.sqlite3_expanded_sql(this.#handle);
    const text = this.#wasm.readText(at);
    this.#wasm.c.sqlite3_free(at);
    return text;
  }

  /** The parameter names including their prefix, such as `$id`, or null for each `?`. */
  get parameters(): (string | null)[] {
    const { c } = this.#wasm;
    return Array.from({ length: c.sqlite3_bind_parameter_count(this.#handle) }, (_, at) =>
      this.#wasm.readOptionalText(c.sqlite3_bind_parameter_name(this.#handle, at + 1)),
    );
  }

  /** The result columns. They can change if SQLite recompiles the statement after a schema change. */
  get columns(): Column[] {
    const { c } = this.#wasm;
    return Array.from({ length: c.sqlite3_column_count(this.#handle) }, (_, at) => {
      const read = (part: string): string | null =>
        this.#wasm.readOptionalText(c[`sqlite3_column_${part}`](this.#handle, at));
      const column = read('origin_name');
      const table = read('table_name');
      const database = read('database_name');
      return { name: read('name')!, column, table, database, type: read('decltype') };
    });
  }

  /** Binds a value to the parameter at a zero-based index. */
  bind(parameter: number, value: SqliteValue): void {
    this.#connection.check(writeValue(this.#wasm, 'bind', [this.#handle, parameter + 1], value));
    if (this.#connection.listener !== undefined) this.#values[parameter] = value;
  }

  clearBindings(): void {
    this.#wasm.c.sqlite3_clear_bindings(this.#handle);
    this.#values = [];
  }

  /** Runs the statement and yields its rows. It is reset when the iteration ends. */
  *rows(): Generator<SqliteValue[], undefined> {
    const connection = this.#connection;
    const wasm = this.#wasm;
    connection.applyWalDefault();
    const execution = connection.listener?.onExecute(this, this.#values);
    const check = (status: number): number => {
      try {
        return connection.check(status);
      } catch (error) {
        execution?.onError(error);
        throw error;
      }
    };
    let isFailing = false;
    try {
      while (check(wasm.c.sqlite3_step(this.#handle)) === code.ROW) {
        const row = Array.from({ length: wasm.c.sqlite3_column_count(this.#handle) }, (_, at) =>
          readValue(wasm, wasm.c.sqlite3_column_value(this.#handle, at)),
        );
        execution?.onRow(row);
        yield row;
      }
    } catch (error) {
      isFailing = true;
      throw error;
    } finally {
      // Resetting can fail, because it commits a write whose rows weren't all read.
      const status = this.reset();
      if (!isFailing) check(status);
      execution?.onEnd();
    }
  }

  /** Runs the statement to completion, and returns the number of rows that it changed. */
  run(): number {
    const before = this.#connection.totalChanges;
    const rows = this.rows();
    while (rows.next().done !== true);
    return this.#connection.totalChanges === before ? 0 : Number(this.#connection.changes);
  }

  reset(): number {
    return this.#wasm.c.sqlite3_reset(this.#handle);
  }

  finalize(): void {
    this.#wasm.c.sqlite3_finalize(this.#handle);
    this.#handle = 0;
    this.#connection.statements.delete(this);
  }
}
