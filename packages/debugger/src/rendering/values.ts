/** Formats plain data. */
import { inspect } from 'node:util';

/** Formats a value on one line of at most `width` characters. */
export function inOneLine(value: unknown, width: number): string {
  if (typeof value === 'string' && value.length > width) return `${inspect(value.slice(0, width))}…`;
  const text = inspect(value, {
    depth: 6,
    breakLength: Infinity,
    compact: true,
    maxArrayLength: 20,
    maxStringLength: width,
  });
  return shortened(text, width);
}

/** Truncates a string to at most `width` characters, ending it with `…` if anything was removed. */
export function shortened(text: string, width: number): string {
  return text.length <= width ? text : `${text.slice(0, Math.max(1, Math.floor(width) - 1))}…`;
}

/** Lists names, such as `a, b and c`. Names beyond the first `max` are only counted. */
export function listNames(names: readonly string[], max = Infinity): string {
  if (names.length > max) return `${names.slice(0, max).join(', ')} and ${names.length - max} more`;
  return names.length < 2 ? names.join() : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** Formats text without quotes. Control characters are escaped. */
export function textInOneLine(text: string, width: number): string {
  // oxlint-disable-next-line eslint/no-control-regex -- escapes them
  const line = text.slice(0, width + 1).replace(/[\x00-\x1f\x7f-\x9f]/g, (sign) => JSON.stringify(sign).slice(1, -1));
  return shortened(line, width);
}

/** Formats a value with at least one line per field. Shows at most 100 entries of an array, Map or Set. */
export function inFull(value: unknown, width: number, hasColor: boolean): string[] {
  const isCollection = value instanceof Map || value instanceof Set || Array.isArray(value);
  if (typeof value !== 'object' || value === null || isCollection) return inspectInFull(value, width, hasColor);
  const fields = Object.entries(value).flatMap(([name, field], position, all) => {
    const [first, ...rest] = inspectInFull(field, width, hasColor);
    const lines = [`  ${name}: ${first}`, ...rest.map((line) => `  ${line}`)];
    if (position < all.length - 1) lines.push(`${lines.pop()},`);
    return lines;
  });
  return fields.length === 0 ? ['{}'] : ['{', ...fields, '}'];
}

function inspectInFull(value: unknown, width: number, hasColor: boolean): string[] {
  return inspect(value, {
    depth: 8,
    // Allow some overflow, because a log entry is easier to read on one long line than on eight short ones.
    breakLength: width + 24,
    compact: 3,
    maxArrayLength: 100,
    maxStringLength: 1000,
    colors: hasColor,
  }).split('\n');
}

/** Formats a message or timer without its `type`. Returns an empty string if it has no other fields. */
export function payloadInOneLine(payload: unknown, width: number): string {
  if (typeof payload !== 'object' || payload === null) return payload === undefined ? '' : inOneLine(payload, width);
  const { type: _type, ...rest } = payload as Record<string, unknown>;
  return Object.keys(rest).length === 0 ? '' : inOneLine(rest, width);
}

/** Formats a duration, such as `0.4 ms` or `2.50 s`. */
export function formatLatency(micros: number): string {
  // Switch to seconds before the value rounds to `1000.0 ms`.
  return micros < 999_950 ? `${(micros / 1_000).toFixed(1)} ms` : `${(micros / 1_000_000).toFixed(2)} s`;
}
