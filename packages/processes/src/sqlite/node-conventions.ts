/** How `node:sqlite` checks arguments, converts values and reports errors. */
import { codedError } from '../errors/argument-errors.ts';
import type { SqliteValue } from '../guest/guest-listener.ts';
import { toSqlValue } from './values.ts';

export const stateError = (message: string): Error => codedError('ERR_INVALID_STATE', message);
export const typeError = (message: string): Error => codedError('ERR_INVALID_ARG_TYPE', message, TypeError);

interface Types {
  'a boolean': boolean;
  'a function': (...args: any[]) => unknown;
  'a string': string;
  'an integer': number;
  'an object': Readonly<Record<string, unknown>>;
}

export function checkType<Type extends keyof Types>(name: string, value: unknown, type: Type): Types[Type] {
  const isRight = type === 'an integer' ? Number.isInteger(value) : value !== null && type.endsWith(` ${typeof value}`);
  if (!isRight) throw typeError(`The "${name}" argument must be ${type}.`);
  return value as Types[Type];
}

/** Reads an option and checks its type. Returns undefined if the option or the whole options object is missing. */
export function readOption<Type extends keyof Types>(
  options: unknown,
  name: string,
  type: Type,
): Types[Type] | undefined {
  const value = options === undefined ? undefined : checkType('options', options, 'an object')[name];
  return value === undefined ? undefined : checkType(`options.${name}`, value, type);
}

export function readPath(path: unknown): string {
  const { href } = Object(path) as Partial<URL>;
  if (typeof href === 'string' && !href.startsWith('file:'))
    throw codedError('ERR_INVALID_URL_SCHEME', 'The URL must be of scheme file:', TypeError);
  const text = path instanceof Uint8Array ? Buffer.from(path).toString() : (href ?? path);
  if (typeof text === 'string' && !text.includes('\0')) return text;
  throw typeError('The "path" argument must be a string, Uint8Array, or URL without null bytes.');
}

export function fromSql(value: SqliteValue, readsBigInts: boolean): unknown {
  if (typeof value !== 'bigint' || readsBigInts) return value;
  if (Number.isSafeInteger(Number(value))) return Number(value);
  throw codedError(
    'ERR_OUT_OF_RANGE',
    `Value is too large to be represented as a JavaScript number: ${value}`,
    RangeError,
  );
}

/** Converts a user-defined function's return value to a SQLite value. */
export function resultToSql(result: unknown): SqliteValue {
  const value = toSqlValue(result ?? null);
  if (value !== undefined) return value;
  if (typeof result === 'bigint')
    throw codedError('ERR_OUT_OF_RANGE', 'BigInt value is too large for SQLite', RangeError);
  const message =
    result instanceof Promise
      ? 'Asynchronous user-defined functions are not supported'
      : 'Returned JavaScript value cannot be converted to a SQLite value';
  throw Object.assign(codedError('ERR_SQLITE_ERROR', message), { errcode: 1, errstr: 'SQL logic error' });
}
