/** User-defined SQL functions. If one throws, the statement is aborted and the error propagates to its caller. */
import type { SqliteValue } from '../guest/guest-listener.ts';
import * as code from './codes.ts';
import type { Connection } from './connection.ts';
import type { Pointer, SqliteWasm } from './sqlite-wasm.ts';
import { readValue, writeValue } from './values.ts';

export interface FunctionOptions {
  readonly name: string;
  /** The number of arguments, or -1 for a variadic function. */
  readonly argumentCount: number;
  readonly deterministic: boolean;
  readonly directOnly: boolean;
  fromSql(value: SqliteValue): unknown;
  toSql(value: unknown): SqliteValue;
}

export interface Aggregate {
  /** The initial state, or a function that returns it. */
  readonly start: unknown;
  readonly step: (state: unknown, ...args: unknown[]) => unknown;
  /** Undoes a step. Providing this makes the aggregate a window function. */
  readonly inverse: ((state: unknown, ...args: unknown[]) => unknown) | undefined;
  readonly result: ((state: unknown) => unknown) | undefined;
}

function flagsOf({ deterministic, directOnly }: FunctionOptions): number {
  return code.UTF8 | (deterministic ? code.DETERMINISTIC : 0) | (directOnly ? code.DIRECTONLY : 0);
}

const failWith = (wasm: SqliteWasm) => (context: Pointer) =>
  wasm.withCopy('', (message) => wasm.c.sqlite3_result_error(context, message, 0));

/** Returns a C function pointer that converts the SQL arguments and passes them to `call`. */
function addCall(
  wasm: SqliteWasm,
  options: FunctionOptions,
  call: (context: Pointer, args: unknown[]) => void,
): Pointer {
  const readArguments = (length: number, values: Pointer): unknown[] =>
    Array.from({ length }, (_, at) => options.fromSql(readValue(wasm, wasm.readInteger(values + 4 * at))));
  return wasm.addFunction(
    'iii:',
    (context, count, values) => call(context, readArguments(count, values)),
    failWith(wasm),
  );
}

export function defineFunction(connection: Connection, options: FunctionOptions, call: Function): void {
  const { wasm, handle } = connection;
  const pointer = addCall(wasm, options, (context, args) =>
    writeValue(wasm, 'result', [context], options.toSql(call(...args))),
  );
  const define = (name: Pointer): number =>
    wasm.c.sqlite3_create_function(handle, name, options.argumentCount, flagsOf(options), 0, pointer, 0, 0);
  connection.check(wasm.withCopy(options.name, define));
}

export function defineAggregate(connection: Connection, options: FunctionOptions, aggregate: Aggregate): void {
  const { wasm, handle } = connection;
  const { start, step, inverse, result = (state) => state } = aggregate;
  const states = new Map<Pointer, unknown>();
  /** Returns the current group's key in `states`, initializing its state if needed. */
  const findGroup = (context: Pointer): Pointer => {
    const group: Pointer = wasm.c.sqlite3_aggregate_context(context, 1);
    if (!states.has(group)) states.set(group, typeof start === 'function' ? start() : start);
    return group;
  };
  const addUpdate = (update: Aggregate['step']): Pointer =>
    addCall(wasm, options, (context, args) => {
      const group = findGroup(context);
      states.set(group, update(states.get(group), ...args));
    });
  const addResult = (isFinal: boolean): Pointer => {
    const finish = (context: Pointer): void => {
      const group = findGroup(context);
      const state = states.get(group);
      if (isFinal) states.delete(group);
      writeValue(wasm, 'result', [context], options.toSql(result(state)));
    };
    return wasm.addFunction('i:', finish, failWith(wasm));
  };
  const ofWindow = inverse === undefined ? [0, 0] : [addResult(false), addUpdate(inverse)];
  const pointers = [addUpdate(step), addResult(true), ...ofWindow];
  const define = (name: Pointer): number =>
    wasm.c.sqlite3_create_window_function(handle, name, options.argumentCount, flagsOf(options), 0, ...pointers, 0);
  connection.check(wasm.withCopy(options.name, define));
}
