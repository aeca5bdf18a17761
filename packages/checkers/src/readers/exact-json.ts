/** Parses JSON without rounding numbers (see `exact-number.ts`). */
import { exactNumber } from '../history/exact-number.ts';
import { MAX_DEPTH, tooDeep } from '../history/malformed-history.ts';

/** Matches numbers that might lose precision as doubles. A false match inside a string only costs time. */
const MAY_BE_ROUNDED = /(?:^|[\s:,[])-?(?:[\d.]{16}|[\d.]+[eE])/;

/**
 * Parses JSON that starts at the given line of a file. Returns undefined if the text is not JSON, and throws
 * MalformedHistory if it is nested too deeply.
 */
export function tryJson(text: string, line = 1): unknown {
  checkDepth(text, line);
  try {
    return parseExactJson(text, exactNumber);
  } catch {
    return undefined;
  }
}

/** Like JSON.parse, but if any number might lose precision, passes every number's source text to `readNumber`. */
export function parseExactJson(text: string, readNumber: (literal: string) => unknown): unknown {
  if (!MAY_BE_ROUNDED.test(text)) return JSON.parse(text);
  return JSON.parse(text, (_key, value, { source }) => (typeof value === 'number' ? readNumber(source!) : value));
}

function checkDepth(text: string, firstLine: number): void {
  if (text.length <= MAX_DEPTH) return;
  let depth = 0;
  for (let at = 0; at < text.length; at += 1) {
    const character = text[at];
    if (character === '[' || character === '{') depth += 1;
    else if (character === ']' || character === '}') depth -= 1;
    else if (character === '"') {
      for (at += 1; at < text.length && text[at] !== '"'; at += 1) if (text[at] === '\\') at += 1;
    }
    if (depth > MAX_DEPTH) throw tooDeep(firstLine + text.slice(0, at).split('\n').length - 1);
  }
}
