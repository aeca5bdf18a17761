/** Reads the arguments of commands. Each function throws RedisError, with the text of Redis, if an argument is invalid. */
import { RedisError } from './reply.ts';

const MAX_INTEGER = 2n ** 63n - 1n;
const MIN_INTEGER = -(2n ** 63n);

export const syntaxError = (): RedisError => new RedisError('ERR syntax error');

export function parseBigInteger(text: string, problem = 'value is not an integer or out of range'): bigint {
  if (/^(0|-?[1-9]\d*)$/.test(text)) {
    const value = BigInt(text);
    if (value >= MIN_INTEGER && value <= MAX_INTEGER) return value;
  }
  throw new RedisError(`ERR ${problem}`);
}

export function parseInteger(text: string, problem?: string): number {
  return Number(parseBigInteger(text, problem));
}

export function add(a: bigint, b: bigint): bigint {
  const sum = a + b;
  if (sum > MAX_INTEGER || sum < MIN_INTEGER) throw new RedisError('ERR increment or decrement would overflow');
  return sum;
}

export function parseFloatArgument(text: string, problem = 'value is not a valid float'): number {
  if (/^[+-]?inf(inity)?$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity;
  if (!/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text)) throw new RedisError(`ERR ${problem}`);
  return Number(text);
}

/** Digits after the decimal point in the results of INCRBYFLOAT. */
const DECIMALS = 17;

/** Adds decimal numbers without the errors of binary fractions: INCRBYFLOAT turns 0.1 and 0.2 into 0.3. */
export function addDecimals(a: string, b: string): string {
  const sum = toScaled(a) + toScaled(b);
  const digits = String(sum < 0n ? -sum : sum).padStart(DECIMALS + 1, '0');
  const fraction = digits.slice(-DECIMALS).replace(/0+$/, '');
  return `${sum < 0n ? '-' : ''}${digits.slice(0, -DECIMALS)}${fraction === '' ? '' : `.${fraction}`}`;
}

function toScaled(text: string): bigint {
  if (!Number.isFinite(parseFloatArgument(text))) throw new RedisError('ERR increment would produce NaN or Infinity');
  const [, sign, integer = '', fraction = '', exponent = '0'] = /^([+-]?)(\d*)\.?(\d*)(?:e(.+))?$/i.exec(text)!;
  const shift = DECIMALS - fraction.length + Number(exponent);
  const digits = BigInt(integer + fraction);
  const scaled = shift >= 0 ? digits * 10n ** BigInt(shift) : digits / 10n ** BigInt(-shift);
  return sign === '-' ? -scaled : scaled;
}

export type ExpiryUnit = 'EX' | 'PX' | 'EXAT' | 'PXAT';

/** Returns the time in milliseconds since 1970. `now` is the start of a relative time. */
export function parseExpiry(unit: ExpiryUnit, text: string, now: number, command: string): number {
  const millis = parseInteger(text) * (unit.startsWith('EX') ? 1_000 : 1);
  if (millis <= 0 || !Number.isSafeInteger(millis + now))
    throw new RedisError(`ERR invalid expire time in '${command}' command`);
  return unit.endsWith('AT') ? millis : now + millis;
}

/** Returns the positions of a range that may count from the end, as `slice` takes them. */
export function parseRange(start: string, stop: string, length: number): readonly [start: number, end: number] {
  const [first, last] = [parseInteger(start), parseInteger(stop)];
  const end = last < 0 ? last + length + 1 : Math.min(last + 1, length);
  return [Math.max(first < 0 ? first + length : first, 0), Math.max(end, 0)];
}

/** Splits arguments such as `numkeys key [key ...] [option ...]`. */
export function splitKeys(
  count: string,
  rest: readonly string[],
): readonly [keys: readonly string[], options: readonly string[]] {
  const length = parseInteger(count);
  if (length <= 0) throw new RedisError('ERR numkeys should be greater than 0');
  if (length > rest.length) throw syntaxError();
  return [rest.slice(0, length), rest.slice(length)];
}

export function inPairs(args: readonly string[]): readonly (readonly [string, string])[] {
  return args.flatMap((arg, at) => (at % 2 === 0 ? [[arg, args[at + 1]!] as const] : []));
}
