/** Parses JSON without rounding numbers (see `exact-number.ts`). */
import { exactNumber } from '../history/exact-number.ts';
import { MalformedHistory, MAX_DEPTH, tooDeep } from '../history/malformed-history.ts';
import { BACKSLASH, CLOSE_MAP, CLOSE_VECTOR, NEWLINE, OPEN_MAP, OPEN_VECTOR, QUOTE } from './character-codes.ts';

/** Matches numbers that might lose precision as doubles. A false match inside a string only costs time. */
const MAY_BE_ROUNDED = /(?:^|[\s:,[])-?(?:[\d.]{16}|[\d.]+[eE])/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/g;

/**
 * Parses JSON that starts at the given line of a file. Throws SyntaxError if it is invalid, or MalformedHistory if it
 * is nested too deeply.
 */
export function parseJson(text: string, line = 1): unknown {
  checkDepth(text, line);
  return parseExactJson(text, exactNumber);
}

/** Parses JSON without rounding large numbers. Returns undefined if the text is not JSON. */
export function tryJson(text: string, line = 1): unknown {
  try {
    return parseJson(text, line);
  } catch (error) {
    if (error instanceof MalformedHistory) throw error;
    return undefined;
  }
}

/** Like JSON.parse, but if any number might lose precision, passes every number's source text to `readNumber`. */
export function parseExactJson(text: string, readNumber: (literal: string) => unknown): unknown {
  if (!MAY_BE_ROUNDED.test(text)) return JSON.parse(text);
  // Numbers become strings with the prefix `n`, so that JSON.parse leaves them alone. Strings get the prefix `t`.
  const marked = text.replace(STRING_OR_NUMBER, (token) =>
    token.startsWith('"') ? `"t${token.slice(1)}` : `"n${token}"`,
  );
  return JSON.parse(marked, (_key, value: unknown) => {
    if (typeof value === 'string') return value.startsWith('t') ? value.slice(1) : readNumber(value.slice(1));
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([name, held]) => [name.slice(1), held]));
  });
}

function checkDepth(text: string, firstLine: number): void {
  if (text.length <= MAX_DEPTH) return;
  let depth = 0;
  let line = firstLine;
  for (let at = 0; at < text.length; at += 1) {
    switch (text.charCodeAt(at)) {
      case NEWLINE:
        line += 1;
        break;
      case QUOTE:
        for (at += 1; at < text.length && text.charCodeAt(at) !== QUOTE; at += 1)
          if (text.charCodeAt(at) === BACKSLASH) at += 1;
        break;
      case OPEN_VECTOR:
      case OPEN_MAP:
        depth += 1;
        if (depth > MAX_DEPTH) throw tooDeep(line);
        break;
      case CLOSE_VECTOR:
      case CLOSE_MAP:
        depth -= 1;
    }
  }
}
