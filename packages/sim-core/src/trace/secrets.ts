/**
 * Masks credentials in what a run shows: its trace, its violation, and the states in stories and pages. Programs and
 * properties see the real values, so masking never changes a run. A mask has one `*` for each character.
 *
 * A credential is found by its place, such as a header or a URL, or because it is the value of an environment variable or
 * of a column with a secret name. A value that a program has put into such a place is masked wherever else it occurs.
 * docs/reference/reports.md lists what is masked.
 */
import { containerOf } from '../plain-data.ts';
import type { TraceLine } from './trace-line.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

/** The first character of a credential, and the one after its last. */
type Span = readonly [start: number, end: number];

/** Shorter values occur in ordinary text too often. */
const MIN_VALUE_LENGTH = 4;
/** For variables of the real environment, which most runs never see. */
const MIN_REAL_VALUE_LENGTH = 8;
/** For values of columns, among which are ordinary words. */
const MIN_COLUMN_VALUE_LENGTH = 6;
/** For values that a program has put into the place of a credential, such as the cookie `theme=light`. */
const MIN_SEEN_LENGTH = 8;
/** For a part of such a value, such as the id in a signed cookie. */
const MIN_PART_LENGTH = 16;
/** With more values, a text is searched only for those whose start it contains. */
const MAX_UNINDEXED_VALUES = 200;
/** This many characters identify a value, even if the rest is missing. */
const PREFIX_LENGTH = 12;
const MAX_DEPTH = 64;
/** Follows a text that was shortened. */
const CUT = /^["']? ?(…|\.\.\.)/;

/** Values that everybody uses in tests. */
const PLACEHOLDER = /^(test|secret|password|admin|root|user|guest|example|postgres|redis)$/;

const SECRET_WORD =
  /(token|secret|passw(or)?d|passphrase|credentials?)(_|$)|(^|_)(pass|auth|authorization|cookie|jwt|pat|dsn|sig|signature)$|._pwd$|(api|access|private|signing|encryption|master|license|subscription)_?keys?(_|$)/;
/** Part of every secret name. A fast test for the many other names in a trace. */
const SECRET_HINT = /token|secret|pass|pwd|credential|auth|cookie|jwt|pat$|dsn|sig|.key/i;
/** Endings of names that describe a secret, such as `TOKEN_TTL`. */
const DESCRIPTION = /_(url|uri|endpoint|host|port|file|path|dir|name|type|header|ttl|timeout|length|count|ms|id)$/;

function isSecretName(name: string): boolean {
  if (!SECRET_HINT.test(name)) return false;
  const words = name.replaceAll(/(?<=[a-z])(?=[A-Z])|-/g, '_').toLowerCase();
  return SECRET_WORD.test(words) && !DESCRIPTION.test(words);
}

/** Switches and small numbers, such as fencing tokens, are not credentials. */
function isTrivial(value: string): boolean {
  return /^(\d{0,5}|true|false|none|null|undefined)$/.test(value);
}

function isHeader(name: string): boolean {
  return /-|^(authorization|cookie|apikey)$/i.test(name);
}

/** Protocols pass tokens around that are not credentials, and a story needs them. */
function isSecretField(name: string): boolean {
  return isSecretName(name) && !/^(fencing_?|lock_?|lease_?)?token$|^(sig|signature|auth|pass)$/i.test(name);
}

/** Columns such as `token_expires_at` and `password_state` have values that are common elsewhere. */
export function isSecretColumn(name: string): boolean {
  return (
    isSecretField(name) &&
    /(token|secret|passw(or)?d|passphrase|pwd|credentials?|keys?|cookie|jwt|dsn|hash|digest)$/i.test(name)
  );
}

/** A name, its separator, and the quote that opens its value. Quotes may be escaped. Source code has `=` or `??`. */
const NAMED =
  /(?<![\w-])([\w-]{3,64})\\?["']?(\]?(?:: string)? (?:={1,3}|!==?|\?\?|\|\|)\s+(?=["'`](?!string\b))|=(?![=>])|: ?| => )(\\?["'`])?/g;
const SCHEME = /^(Bearer|Basic|Digest|Token) /i;
/** The first group of each pattern is a credential. */
const UNNAMED = [
  /:\/\/[^\s:/?#@]{0,256}:([^\s/?#]{1,256})@/dg,
  /:\/\/([^\s:/?#@]{16,256})@/dg,
  /\bBearer ([\w.~+/=-]{16,}|(?=[\w.~+/=-]*\d)[\w.~+/=-]{6,})/dg,
  // The last argument of AUTH, also as a part of HELLO, in the protocol of Redis.
  /\*2\r\n\$4\r\nAUTH\r\n\$\d+\r\n([^\r]+)/dgi,
  /(?:\*3|HELLO\r\n\$1\r\n\d)\r\n\$4\r\nAUTH\r\n\$\d+\r\n[^\r]*\r\n\$\d+\r\n([^\r]+)/dgi,
  /--(?:password|token|secret|api-key)[\s,'"]+([^\s,'"-][^\s,'"]*)/dg,
];

/** The keys of Stripe, GitHub, GitLab, Slack, OpenAI, Anthropic and AWS. The prefix stays visible. */
const KNOWN_TOKEN =
  /\b(?:[sr]k_(?:live|test)_|whsec_|gh[pousr]_|github_pat_|glpat-|xox[abprs]-|sk-(?:proj|ant)-|AKIA)([\w-]{16,})/dg;
/** A JSON Web Token starts with `{"` in base64. It has three parts, or five if it is encrypted, unless it is cut off. */
const JWT = /eyJ[\w-]{8,2000}(?:\.[\w-]+|\.(?=\.)){1,4}/dg;
/** A variable or a call, as the value of a field in source code. */
const EXPRESSION = /^[a-z_$][\w$.]*(?=[,([]| ?\})/i;

/** The start of a header of HTTP/2: its kind and the length of its name, before the name (RFC 7541, section 6.2.2). */
// oxlint-disable-next-line no-control-regex -- The format is binary.
const BINARY_HEADER = /[\0\x10]([\x03-\x40])(?=[a-z])/g;

/** Finds credentials in the headers of HTTP/2, where each value follows its length. */
function findBinaryHeaders(text: string): Span[] {
  return [...text.matchAll(BINARY_HEADER)].flatMap(({ 1: nameLength, index }): Span[] => {
    let start = index + 2 + nameLength!.charCodeAt(0);
    const name = text.slice(index + 2, start);
    if (!/^[a-z\d-]+$/.test(name) || !isHeader(name) || !isSecretName(name)) return [];
    let length = text.charCodeAt(start++);
    for (let factor = 1, hasMore = length === 127; hasMore; factor *= 128) {
      hasMore = text.charCodeAt(start) >= 128;
      length += (text.charCodeAt(start++) & 127) * factor;
    }
    const value = text.slice(start, start + length);
    return isTrivial(value) ? [] : [[start + (SCHEME.exec(value)?.[0].length ?? 0), start + value.length]];
  });
}

/** Finds credentials by their place. */
function findPlaces(text: string): Span[] {
  const spans: Span[] = [];
  for (const { 0: opening, 1: name, 2: separator, 3: quote, index } of text.matchAll(NAMED)) {
    if (!isSecretName(name!)) continue;
    const isParameter = separator === '=';
    if (!isParameter && !isHeader(name!) && (quote === undefined || !isSecretField(name!))) continue;
    const start = index + opening.length;
    const rest = text.slice(start);
    const isUnquoted = quote === undefined && !isParameter;
    // Only source code has a quoted name before a variable, as in `'x-api-key': key`.
    if (isUnquoted && /["']/.test(opening) && /^[a-z_$]/i.test(rest)) continue;
    const isInObject = isUnquoted && /[{,] ?$/.test(text.slice(Math.max(0, index - 2), index));
    const expression = isInObject ? EXPRESSION.exec(rest)?.[0] : undefined;
    const length = expression?.length ?? rest.search(endOfValue(quote, isParameter));
    const value = length < 0 ? rest : rest.slice(0, length);
    if (!isTrivial(value)) spans.push([start + (SCHEME.exec(value)?.[0].length ?? 0), start + value.length]);
  }
  for (const pattern of UNNAMED) for (const { indices } of text.matchAll(pattern)) spans.push(indices![1]!);
  return spans;
}

/** Returns the credentials that a text has in their places. */
function findValues(text: string): string[] {
  if (!SECRET_HINT.test(text) && !/Bearer |:\/\/\S{1,512}@/.test(text)) return [];
  return [...findPlaces(text), ...findBinaryHeaders(text)].flatMap((span) => valuesIn(text.slice(...span)));
}

const COOKIE_ATTRIBUTE = /^(path|domain|expires|max-age|samesite|priority)=|^(httponly|partitioned)$/i;

/** Returns the values in the place of a credential, which may be a list of cookies. Long parts also count by themselves. */
function valuesIn(place: string): string[] {
  const values = place
    .split(/; */)
    .filter((item) => !COOKIE_ATTRIBUTE.test(item))
    .map((item) => item.replace(/^[\w.-]+=(?!=|$)/, '').replaceAll(/^"|"$/g, ''))
    .filter((value) => value.length >= MIN_SEEN_LENGTH && !value.includes('***'));
  const parts = values.flatMap((value) => value.split(/%3A|%7C|[:.|]/i));
  return [...values, ...parts.filter((part) => part.length >= MIN_PART_LENGTH)];
}

function endOfValue(quote: string | undefined, isParameter: boolean): RegExp {
  if (quote === undefined) return isParameter ? /[\s&#"']/ : /[\r\n]/;
  return quote.length === 2 ? /\\["']|[\r\n]/ : new RegExp(String.raw`(?<!\\)${quote}|[\r\n]`);
}

function withStars(text: string, spans: readonly Span[]): string {
  let masked = '';
  for (const [start, end] of spans.toSorted(([left], [right]) => left - right)) {
    if (end <= masked.length) continue;
    masked += text.slice(masked.length, start);
    masked = masked.padEnd(end, '*');
  }
  return masked + text.slice(masked.length);
}

/** Returns the parts of an environment variable that are credentials. */
function findInVariable(name: string, value: string): Span[] {
  // `LOCK_KEY=jobs` is not a secret, but a long key is.
  const isSecret = isSecretName(name) || (/(^|_)KEY$/i.test(name) && value.length >= 16);
  return isSecret && !isTrivial(value) ? [[0, value.length]] : findPlaces(value);
}

/** Returns the value of an environment variable, with its credentials masked. */
export function maskVariable(name: string, value: string): string {
  return withStars(value, findInVariable(name, value));
}

/** Returns the credentials among the variables in all their spellings. Each line of a value counts by itself. */
function spellingsIn(variables: Variables, minLength: number): string[] {
  return Object.entries(variables)
    .flatMap(([name, value = '']) => findInVariable(name, String(value)).map((span) => String(value).slice(...span)))
    .flatMap((value) => value.split(/\r?\n/))
    .filter((value) => value.length >= minLength)
    .flatMap(spellingsOf)
    .filter((spelling) => spelling.length >= minLength);
}

/** Spells a value as text, in JSON, in a URL, as UTF-8 bytes, and in base64 at each of its three alignments. */
function spellingsOf(value: string): string[] {
  const bytes = Array.from(new TextEncoder().encode(value), (byte) => String.fromCharCode(byte)).join('');
  const base64 = [0, 1, 2].map((offset) =>
    // The characters at both ends also depend on the neighboring bytes.
    btoa(' '.repeat(offset) + bytes).slice(Math.ceil((offset * 4) / 3), Math.floor(((offset + bytes.length) * 4) / 3)),
  );
  const percentEncoded = bytes.replaceAll(
    /[^\w.!~*'()-]/g,
    (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );
  return [
    value,
    bytes,
    JSON.stringify(value).slice(1, -1),
    percentEncoded,
    percentEncoded.replaceAll('%20', '+'),
    value.replaceAll(/%([0-7][\dA-F])/gi, (_escape, code: string) => String.fromCharCode(Number.parseInt(code, 16))),
    ...base64,
    ...base64.map((text) => text.replaceAll('+', '-').replaceAll('/', '_')),
  ];
}

/** Finds a value, or its start if the rest is cut off. `isOpen`: the text may continue elsewhere. */
function findValue(text: string, value: string, isOpen: boolean): Span[] {
  const spans: Span[] = [];
  const first = value.slice(0, MIN_VALUE_LENGTH);
  for (let start = text.indexOf(first); start >= 0; start = text.indexOf(first, start + 1)) {
    let end = start + first.length;
    while (end < text.length && text[end] === value[end - start]) end += 1;
    const isCut = end === text.length ? isOpen : CUT.test(text.slice(end, end + 5));
    if (isCut || end - start >= Math.min(value.length, PREFIX_LENGTH)) spans.push([start, end]);
  }
  return spans;
}

/** Read once, because a run cannot read the real environment. Browsers have none. */
const REAL_VALUES = spellingsIn(
  // oxlint-disable-next-line no-restricted-globals -- Only reports depend on it, and browsers have no `process`.
  (globalThis as { process?: { env?: Variables } }).process?.env ?? {},
  MIN_REAL_VALUE_LENGTH,
);

/** The text before and after the `bytes` of a message that is a piece of a stream. */
interface Neighborhood {
  readonly before: string;
  readonly after: string;
}

/** Messages that are pieces of a stream, such as TCP segments. A credential may span several of them. */
export const STREAM_PIECES = new WeakMap<object, Neighborhood>();

/** The credentials of one run. */
export class Secrets {
  /** The live environment of each process, and its content when it was last searched. */
  readonly #environments = new Map<string, { readonly variables: Variables; searched: string }>();
  readonly #values = new Set(REAL_VALUES);
  /** The values by their first characters. Undefined until there are many. */
  #valuesByStart: Map<string, string[]> | undefined;
  /** The values of columns, and those seen in the place of a credential. All executions of a run share them. */
  readonly #learned: Set<string>;
  /** They are spelled only when something is masked, which most runs never do. */
  #spelledCount = 0;
  /** A message has the same masked copy in all lines of a trace, because readers compare messages by identity. */
  #copies: WeakMap<object, object> | undefined;

  /** With the `learned` of an earlier execution, a value is also masked before the event that shows it to be secret. */
  constructor(learned = new Set<string>()) {
    this.#learned = learned;
  }

  /** Masks the secret values of these variables from now on, also those that the process sets later. */
  watch(node: string, variables: Variables): void {
    this.#environments.set(node, { variables, searched: '' });
  }

  /** Masks the value of a secret column from now on, wherever it occurs. Ignores short and common values. */
  add(value: string): void {
    if (value.length >= MIN_COLUMN_VALUE_LENGTH && !this.#isCommon(value)) this.#learned.add(value);
  }

  /** Finds credentials by their place in what a program sends or prints. Masks them from now on, wherever they occur. */
  search(text: string): void {
    for (const value of findValues(text)) this.add(value);
  }

  /** Masks trace lines again, with the values that the run has shown to be secret since. */
  maskAgain(lines: readonly TraceLine[]): readonly TraceLine[] {
    if (this.#learned.size === 0) return lines;
    return lines.map((line) => (line.data === undefined ? line : { ...line, data: this.mask(line.data) }));
  }

  /** Returns a text or plain data with its credentials masked. Parts without credentials keep their identity. */
  readonly mask = <T>(value: T): T => {
    for (const environment of this.#environments.values()) {
      const content = Object.values(environment.variables).join('\0');
      if (content === environment.searched) continue;
      environment.searched = content;
      this.#addSpellings(spellingsIn(environment.variables, MIN_VALUE_LENGTH));
    }
    if (this.#spelledCount < this.#learned.size) {
      const spellings = [...this.#learned].slice(this.#spelledCount).flatMap(spellingsOf);
      this.#addSpellings(spellings.filter(({ length }) => length >= MIN_COLUMN_VALUE_LENGTH));
      this.#spelledCount = this.#learned.size;
    }
    return this.#mask(value, 0) as T;
  };

  /** Masks the message, the stack and the fields of an error in place, because test runners print them. */
  maskError(error: unknown, depth = 0): void {
    if (typeof error !== 'object' || error === null || depth === MAX_DEPTH) return;
    for (const name of new Set(['stack', 'message', ...Object.keys(error)])) {
      const value: unknown = Reflect.get(error, name);
      const masked = this.mask(value);
      if (!Object.is(masked, value)) Reflect.set(error, name, masked);
    }
    this.maskError((error as Error).cause, depth + 1);
  }

  #addSpellings(spellings: readonly string[]): void {
    for (const spelling of spellings) {
      if (this.#values.has(spelling)) continue;
      this.#values.add(spelling);
      this.#index(spelling);
    }
  }

  #index(value: string): void {
    const start = value.slice(0, MIN_VALUE_LENGTH);
    if (this.#valuesByStart?.get(start)?.push(value) === undefined) this.#valuesByStart?.set(start, [value]);
  }

  /** Returns the values that may occur in a text. */
  #candidatesFor(text: string): Iterable<string> {
    if (this.#values.size <= MAX_UNINDEXED_VALUES) return this.#values;
    if (this.#valuesByStart === undefined) {
      this.#valuesByStart = new Map();
      for (const value of this.#values) this.#index(value);
    }
    const starts = new Set(Array.from({ length: text.length }, (_, at) => text.slice(at, at + MIN_VALUE_LENGTH)));
    return [...starts].flatMap((start) => this.#valuesByStart!.get(start) ?? []);
  }

  /** As with `POSTGRES_PASSWORD=postgres`. Masking these words everywhere would garble the report. */
  #isCommon(value: string): boolean {
    return PLACEHOLDER.test(value) || this.#environments.has(value);
  }

  #maskText(text: string, isOpen = false): string {
    if (text.length < MIN_VALUE_LENGTH) return text;
    const spans = /[:=]|Bearer |--|\?\?|\|\||\n\$4\r/.test(text) ? findPlaces(text) : [];
    spans.push(...findBinaryHeaders(text));
    for (const { indices } of text.matchAll(KNOWN_TOKEN)) spans.push(indices![1]!);
    for (const { indices } of text.matchAll(JWT)) spans.push(indices![0]!);
    for (const value of this.#candidatesFor(text))
      if (!this.#isCommon(value)) spans.push(...findValue(text, value, isOpen));
    return spans.length === 0 ? text : withStars(text, spans);
  }

  #mask(value: unknown, depth: number): unknown {
    if (typeof value === 'string') return this.#maskText(value);
    if (typeof value !== 'object' || value === null || depth === MAX_DEPTH) return value;
    const known = this.#copies?.get(value);
    if (known !== undefined) return known;
    const copy = this.#maskParts(value, depth + 1);
    if (copy === value) return value;
    (this.#copies ??= new WeakMap()).set(value, copy);
    const piece = STREAM_PIECES.get(value);
    if (piece !== undefined) STREAM_PIECES.set(copy, piece);
    return copy;
  }

  #maskParts(value: object, depth: number): object {
    const container = containerOf(value);
    if (container === undefined) return value;
    if (container === 'map' || container === 'set') {
      const items = [...(value as Iterable<unknown>)];
      const masked = this.#maskParts(items, depth) as never[];
      if (masked === items) return value;
      return container === 'map' ? new Map(masked) : new Set(masked);
    }
    const fields = value as Record<string, unknown>;
    let copy: Record<string, unknown> | undefined;
    for (const key of container === 'array' ? (value as unknown[]).keys() : Object.keys(value)) {
      const item = fields[key];
      if (typeof item !== 'string' && typeof item !== 'object') continue;
      const masked = typeof key === 'string' ? this.#maskField(fields, key, depth) : this.#mask(item, depth);
      if (masked === item) continue;
      copy ??= (container === 'array' ? [...(value as unknown[])] : { ...value }) as Record<string, unknown>;
      copy[key] = masked;
    }
    return copy ?? value;
  }

  #maskField(fields: Readonly<Record<string, unknown>>, key: string, depth: number): unknown {
    const item = fields[key];
    // Node.js has a list for the header `set-cookie`.
    if (Array.isArray(item) && key === 'set-cookie') return item.map((each) => '*'.repeat(String(each).length));
    if (typeof item !== 'string') return this.#mask(item, depth);
    if (key === 'type') return item;
    const piece = key === 'bytes' ? STREAM_PIECES.get(fields) : undefined;
    if (piece !== undefined) {
      const { before, after } = piece;
      return this.#maskText(before + item + after, true).slice(before.length, before.length + item.length);
    }
    if (!isSecretField(key) || isTrivial(item)) return this.#maskText(item);
    const start = SCHEME.exec(item)?.[0].length ?? 0;
    for (const value of valuesIn(item.slice(start))) this.add(value);
    return withStars(item, [[start, item.length]]);
  }
}

/** Masks what can be found without a run: credentials in their usual places, and values of the real environment. */
export function maskText(text: string): string {
  return new Secrets().mask(text);
}
