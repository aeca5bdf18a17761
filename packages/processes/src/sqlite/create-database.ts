/** Runs SQL outside of a simulation. It uses the same build of SQLite as the simulated processes. */
import { applyNativeDefaults } from './connection.ts';
import { SqliteWasm } from './sqlite-wasm.ts';

/** Runs the scripts on a new database and returns its file contents. If a script fails, the error says which one. */
export function createDatabase(scripts: readonly (readonly [name: string, sql: string])[]): Uint8Array {
  const wasm = new SqliteWasm();
  const { c } = wasm;
  const result = wasm.allocate(8);
  c.sqlite3_open(wasm.copyIn(':memory:'), result);
  const database = wasm.readInteger(result);
  applyNativeDefaults(wasm, database);
  for (const [name, sql] of scripts)
    if (wasm.withCopy(sql, (text) => c.sqlite3_exec(database, text, 0, 0, 0)) !== 0)
      throw new Error(`${name} failed: ${wasm.readText(c.sqlite3_errmsg(database))}`);
  const at = c.sqlite3_serialize(database, wasm.copyIn('main'), result, 0);
  return wasm.heap.subarray(at, at + wasm.readInteger(result));
}
