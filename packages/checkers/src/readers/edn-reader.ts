/**
 * Parses EDN, Clojure's data notation, into plain data without rounding numbers.
 *
 * | EDN | JavaScript |
 * |---|---|
 * | map, set | Map, Set |
 * | list, vector | array |
 * | keyword | string with its colon |
 * | symbol, character | string |
 * | tagged value | the value without its tag |
 */
import { exactNumber } from '../history/exact-number.ts';
import { MalformedHistory, MAX_DEPTH, quote, tooDeep } from '../history/malformed-history.ts';
import { tryJson } from './exact-json.ts';

export interface LineValue {
  /** The 1-based line number. */
  readonly line: number;
  readonly value: unknown;
}

/** Parses a file's top-level forms, unwrapping an enclosing vector or list. Throws MalformedHistory on bad syntax. */
export function* readEdnForms(text: string): Generator<LineValue> {
  const reader = new EdnReader(text, 1);
  const isWrapped = ['[', '('].includes(reader.peek(0));
  const closing = isWrapped ? reader.open() : END;
  while (!reader.close(closing, 1, 0)) yield { line: reader.line, value: reader.read(0) };
  reader.expectEnd();
}

/** Parses a string that contains exactly one form. `line` is the line number where it starts. */
export function readEdnValue(text: string, line: number): unknown {
  const reader = new EdnReader(text, line);
  const value = reader.read(0);
  reader.expectEnd();
  return value;
}

/** The value that `peek` returns at the end of the input. */
const END = '';
const CLOSING: Readonly<Record<string, string>> = { '[': ']', '(': ')', '{': '}' };
/** A keyword, symbol, number, character or tag. */
const WORD = /\\?[^][^ \n\t\r\f,()[\]{}";]*/y;
const STRING = /"[^"\\]*(?:\\[^][^"\\]*)*"/y;
const COMMENT = /;[^\n]*/y;
const NUMBER = /^[+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d+)?[NM]?$/;

/** A recursive descent parser. In every method, `depth` is the number of enclosing forms. */
class EdnReader {
  line: number;
  readonly #text: string;
  #at = 0;

  constructor(text: string, line: number) {
    this.#text = text;
    this.line = line;
  }

  /** Returns the next character after any whitespace, commas, comments, and forms that `#_` discards. */
  peek(depth: number): string {
    while (true) {
      const next = this.#text.charAt(this.#at);
      if (isBlank(next)) {
        if (next === '\n') this.line += 1;
        this.#at += 1;
      } else if (next === ';') {
        this.#take(COMMENT);
      } else if (next === '#' && this.#text[this.#at + 1] === '_') {
        this.#at += 2;
        this.read(depth + 1);
      } else {
        return next;
      }
    }
  }

  /** Skips an opening bracket, and returns the matching closing one. */
  open(): string {
    this.#at += 1;
    return CLOSING[this.#text[this.#at - 1]!]!;
  }

  /** If the closing bracket comes next, consumes it and returns true. */
  close(closing: string, openedOnLine: number, depth: number): boolean {
    const next = this.peek(depth);
    if (next === closing) this.#at += 1;
    else if (next === END)
      throw new MalformedHistory(openedOnLine, 'unclosed bracket', `"${closing}" before the end of the file`);
    return next === closing;
  }

  expectEnd(): void {
    if (this.peek(0) === END) return;
    const rest = quote(this.#text.slice(this.#at, this.#at + 200));
    throw new MalformedHistory(this.line, `unexpected text after the value: ${rest}`, 'the end of the input');
  }

  read(depth: number): unknown {
    if (depth > MAX_DEPTH) throw tooDeep(this.line);
    const next = this.peek(depth);
    switch (next) {
      case '"':
        return this.#readString();
      case '{':
        return mapOf(this.line, this.#readItems(depth + 1));
      case '[':
      case '(':
        return this.#readItems(depth + 1);
      case '#':
        return this.#readTagged(depth + 1);
      case '}':
      case ']':
      case ')':
        throw new MalformedHistory(this.line, `unmatched "${next}"`, 'an operation');
      case END:
        throw new MalformedHistory(this.line, 'unexpected end of file', 'a value');
      default:
        return valueOfWord(this.#take(WORD));
    }
  }

  #readItems(depth: number): unknown[] {
    const { line } = this;
    const closing = this.open();
    const items: unknown[] = [];
    while (!this.close(closing, line, depth)) items.push(this.read(depth));
    return items;
  }

  #readTagged(depth: number): unknown {
    const tag = this.#take(WORD);
    if (tag === '#' && this.#text[this.#at] === '{') return new Set(this.#readItems(depth));
    // ##Inf and ##NaN are values, not tags.
    return tag.startsWith('##') ? tag : this.read(depth);
  }

  #readString(): string {
    const { line } = this;
    const written = this.#take(STRING);
    if (written === '') throw new MalformedHistory(line, 'unterminated string', '" before the end of the file');
    this.line += written.match(/\n/g)?.length ?? 0;
    return unescape(written.slice(1, -1), line);
  }

  /** Consumes and returns the text that matches the pattern at the current position. */
  #take(pattern: RegExp): string {
    const start = this.#at;
    pattern.lastIndex = start;
    if (pattern.test(this.#text)) this.#at = pattern.lastIndex;
    return this.#text.slice(start, this.#at);
  }
}

function isBlank(character: string): boolean {
  return character === ',' || character.charCodeAt(0) <= ' '.charCodeAt(0);
}

function mapOf(line: number, items: readonly unknown[]): Map<unknown, unknown> {
  if (items.length % 2 === 1) throw new MalformedHistory(line, 'a map has a key without a value', 'key-value pairs');
  const map = new Map<unknown, unknown>();
  for (let at = 0; at < items.length; at += 2) map.set(items[at], items[at + 1]);
  return map;
}

function valueOfWord(word: string): unknown {
  if (word.startsWith(':')) return word;
  if (word === 'nil') return null;
  if (word === 'true' || word === 'false') return word === 'true';
  return NUMBER.test(word) ? exactNumber(word.replace(/[NM]$/, '')) : word;
}

function unescape(written: string, line: number): string {
  return written.replace(/\\(?:u[0-9a-fA-F]{4}|[^])/g, (escape) => {
    // EDN has the same escape sequences as JSON.
    const character = tryJson(`"${escape}"`);
    if (typeof character === 'string') return character;
    const expected = 'one of \\n, \\t, \\r, \\b, \\f, \\", \\\\, or \\u followed by four hex digits';
    throw new MalformedHistory(line, `invalid escape sequence ${escape}`, expected);
  });
}
