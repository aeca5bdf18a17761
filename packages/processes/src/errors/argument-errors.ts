/** The errors that Node.js functions throw for invalid arguments. */
import { inspect } from 'node:util';

export function codedError(code: string, message: string, Class: new (message: string) => Error = Error): Error {
  const error = Object.assign(new Class(message), { code });
  const value = (): string => `${error.name} [${code}]: ${error.message}`;
  return Object.defineProperty(error, 'toString', { value, writable: true, configurable: true });
}

function describeValue(value: unknown): string {
  if (value === null || value === undefined) return String(value);
  if (typeof value === 'function') return `function ${value.name}`;
  if (typeof value !== 'object') return `type ${typeof value} (${inspect(value)})`;
  return value.constructor?.name ? `an instance of ${value.constructor.name}` : inspect(value, { depth: -1 });
}

const roleOf = (name: string): string => (name.includes('.') ? 'property' : 'argument');

/** Creates an ERR_INVALID_ARG_TYPE error. `expected` is a phrase such as `of type string`. */
export function invalidType(name: string, expected: string, value: unknown): Error {
  const message = `The "${name}" ${roleOf(name)} must be ${expected}. Received ${describeValue(value)}`;
  return codedError('ERR_INVALID_ARG_TYPE', message, TypeError);
}

export function invalidValue(name: string, value: unknown, reason = 'is invalid'): Error {
  const message = `The ${roleOf(name)} '${name}' ${reason}. Received ${inspect(value)}`;
  return codedError('ERR_INVALID_ARG_VALUE', message, TypeError);
}

export function outOfRange(name: string, range: string, value: unknown): Error {
  const message = `The value of "${name}" is out of range. It must be ${range}. Received ${inspect(value)}`;
  return codedError('ERR_OUT_OF_RANGE', message, RangeError);
}

type Type = 'array' | 'boolean' | 'function' | 'number' | 'object' | 'string';

export function checkType(name: string, value: unknown, type: Type): void {
  const basicType = value === null ? 'null' : typeof value;
  const actual = Array.isArray(value) ? 'array' : basicType;
  if (actual !== type) throw invalidType(name, type === 'array' ? 'an instance of Array' : `of type ${type}`, value);
}
