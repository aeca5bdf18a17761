/**
 * Represents the numbers in a history file without rounding. Integers too large for a double become bigints, decimals
 * with too many digits become strings, and everything else is a JavaScript number. Equal numbers always have the same
 * representation, so they can be compared with `===`.
 */

export type ExactNumber = number | bigint | string;

/** `digits` times 10 to the power of `exponent`, without trailing zeros in `digits`. */
interface Decimal {
  readonly digits: bigint;
  readonly exponent: number;
}

/** Any decimal with up to this many digits survives a round trip through a double. */
const EXACT_DIGITS = 15;
/** Numbers with larger exponents are kept as strings, because a bigint could exhaust memory. */
const MAX_EXPONENT = 400;

/** Parses a literal such as `12`, `-1.5` or `2e9`. */
export function exactNumber(literal: string): ExactNumber {
  const value = Number(literal);
  if (literal.length <= EXACT_DIGITS && !/e/i.test(literal)) return value;
  const { digits, exponent } = decimalOf(literal);
  if (exponent >= 0 && exponent <= MAX_EXPONENT)
    return Number.isSafeInteger(value) ? value : digits * 10n ** BigInt(exponent);
  const held = Number.isFinite(value) ? decimalOf(String(value)) : undefined;
  return held?.digits === digits && held.exponent === exponent ? value : `${digits}e${exponent}`;
}

export function isNumber(value: unknown): value is number | bigint {
  return typeof value === 'bigint' || (typeof value === 'number' && Number.isFinite(value));
}

/** Adds decimals without rounding, so 0.1 + 0.2 is exactly 0.3. */
export function addExactly(left: ExactNumber, right: ExactNumber): ExactNumber {
  if (Number.isSafeInteger(left) && Number.isSafeInteger(right)) {
    const sum = (left as number) + (right as number);
    if (Number.isSafeInteger(sum)) return sum;
  }
  const first = decimalOf(String(left));
  const second = decimalOf(String(right));
  const exponent = Math.min(first.exponent, second.exponent);
  const sum = [first, second].reduce(
    (total, decimal) => total + decimal.digits * 10n ** BigInt(decimal.exponent - exponent),
    0n,
  );
  return exactNumber(`${sum}e${exponent}`);
}

export function isAtMost(left: ExactNumber, right: ExactNumber): boolean {
  // JavaScript compares numbers and bigints exactly.
  const first = typeof left === 'string' ? Number(left) : left;
  const second = typeof right === 'string' ? Number(right) : right;
  return first <= second;
}

function decimalOf(literal: string): Decimal {
  const [mantissa = '', power = '0'] = literal.toLowerCase().split('e');
  const [integer = '', fraction = ''] = mantissa.split('.');
  const written = `${integer}${fraction}`;
  const digits = written.replace(/0+$/, '');
  if (/^[+-]?$/.test(digits)) return { digits: 0n, exponent: 0 };
  return { digits: BigInt(digits), exponent: Number(power) - fraction.length + written.length - digits.length };
}
