/** Converts values to and from SQLite. */
import { bytesOf } from '../bytes.ts';
import type { SqliteValue } from '../guest/guest-listener.ts';
import * as code from './codes.ts';
import type { Pointer, SqliteWasm } from './sqlite-wasm.ts';

/** Converts a value for SQLite, where `bigint` is INTEGER and `number` is REAL. Returns undefined if no type fits. */
export function toSqlValue(value: unknown): SqliteValue | undefined {
  if (ArrayBuffer.isView(value)) return bytesOf(value);
  if (typeof value === 'bigint') return BigInt.asIntN(64, value) === value ? value : undefined;
  return value === null || typeof value === 'number' || typeof value === 'string' ? value : undefined;
}

/** Reads a `sqlite3_value`. */
export function readValue(wasm: SqliteWasm, value: Pointer): SqliteValue {
  const { c } = wasm;
  switch (c.sqlite3_value_type(value)) {
    case code.INTEGER:
      return c.sqlite3_value_int64(value);
    case code.FLOAT:
      return c.sqlite3_value_double(value);
    case code.TEXT:
      return wasm.readText(c.sqlite3_value_text(value), c.sqlite3_value_bytes(value));
    case code.BLOB: {
      const at = c.sqlite3_value_blob(value);
      const length = c.sqlite3_value_bytes(value);
      return new Uint8Array(wasm.heap.subarray(at, at + length));
    }
    default:
      return null;
  }
}

/** Calls the `sqlite3_bind_*` or `sqlite3_result_*` function for the value's type, passing `target` first. */
export function writeValue(wasm: SqliteWasm, family: 'bind' | 'result', target: number[], value: SqliteValue): number {
  const write = (type: string, ...args: unknown[]): number => wasm.c[`sqlite3_${family}_${type}`](...target, ...args);
  if (value === null) return write('null');
  if (typeof value === 'bigint') return write('int64', value);
  if (typeof value === 'number') return write('double', value);
  const type = typeof value === 'string' ? 'text' : 'blob';
  return wasm.withCopy(value, (at, length) => write(type, at, length, code.TRANSIENT));
}
