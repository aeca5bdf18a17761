/**
 * Masks credentials in texts. A mask has one `*` for each character.
 *
 * A credential is found by its place, such as a header or a URL, or because it is the value of an environment variable or
 * of a column with a secret name. A value that a program has put into such a place is masked wherever else it occurs.
 * docs/reference/reports.md lists what is masked.
 */
import { encodeUtf8 } from '../bytes.ts';
import { isSecretField, isTrivial, spanOf, type Span } from '../secret-names.ts';
import { findInVariable, findPlaces, findTokens, findValues, valuesIn } from './places.ts';

type Variables = Readonly<Record<string, string | undefined>>;

/** Shorter values occur in ordinary text too often. */
const MIN_VALUE_LENGTH = 4;
/** For variables of the real environment, which most runs never see. */
const MIN_REAL_VALUE_LENGTH = 8;
/** For values of columns, among which are ordinary words. */
const MIN_COLUMN_VALUE_LENGTH = 6;
/** With more values, a text is searched only for those whose start it contains. */
const MAX_UNINDEXED_VALUES = 200;
/** This many characters identify a value, even if the rest is missing. */
const PREFIX_LENGTH = 12;
/** Follows a text that was shortened. */
const CUT = /^["']? ?(…|\.\.\.)/;

/** Values that everybody uses in tests. */
const PLACEHOLDER = /^(test|secret|password|admin|root|user|guest|example|postgres|mysql|mariadb|redis)$/;

function withStars(text: string, spans: readonly Span[]): string {
  let masked = '';
  for (const [start, end] of spans.toSorted(([left], [right]) => left - right)) {
    if (end <= masked.length) continue;
    masked += text.slice(masked.length, start);
    masked = masked.padEnd(end, '*');
  }
  return masked + text.slice(masked.length);
}

/** Returns the value of an environment variable, with its credentials masked. */
export function maskVariable(name: string, value: string): string {
  return withStars(value, findInVariable(name, value));
}

/** Returns the credentials among the variables. Each line of a value counts by itself. */
function secretsIn(variables: Variables, minLength: number): string[] {
  return Object.entries(variables)
    .flatMap(([name, value = '']) => findInVariable(name, String(value)).map((span) => String(value).slice(...span)))
    .flatMap((value) => value.split(/\r?\n/))
    .filter((value) => value.length >= minLength);
}

/** Returns the credentials among variables of the real machine, without short and common values. */
export function realSecretsIn(variables: Variables): string[] {
  return secretsIn(variables, MIN_REAL_VALUE_LENGTH).filter((value) => !PLACEHOLDER.test(value));
}

function spellingsIn(variables: Variables, minLength: number): string[] {
  return secretsIn(variables, minLength)
    .flatMap(spellingsOf)
    .filter((spelling) => spelling.length >= minLength);
}

/** Spells a value as text, in JSON, in a URL, as UTF-8 bytes, and in base64 at each of its three alignments. */
export function spellingsOf(value: string): string[] {
  const bytes = encodeUtf8(value);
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
  (globalThis as { process?: { env?: Variables } }).process?.env ?? {},
  MIN_REAL_VALUE_LENGTH,
);

/** The credentials of one run. */
export class Mask {
  /** The live environment of each process, and its content when it was last searched. */
  readonly #environments = new Map<string, { readonly variables: Variables; searched: string }>();
  readonly #values = new Set(REAL_VALUES);
  /** The values by their first characters. Undefined until there are many. */
  #valuesByStart: Map<string, string[]> | undefined;
  /** The values of columns, and those seen in the place of a credential. All executions of a run share them. */
  readonly #learned: Set<string>;
  /** They are spelled only when something is masked, which most runs never do. */
  #spelledCount = 0;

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

  /** Takes up what the environments and the learned values have gained. Call this before masking. */
  refresh(): void {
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
  }

  /** `isOpen`: the text may continue elsewhere. */
  maskText(text: string, isOpen = false): string {
    if (text.length < MIN_VALUE_LENGTH) return text;
    const spans = [...findPlaces(text), ...findTokens(text)];
    // A password such as `email-server-password` starts with the name of a node.
    const isNoNode = (span: Span): boolean => !this.#environments.has(text.slice(...span));
    for (const value of this.#candidatesFor(text))
      if (!this.#isCommon(value)) spans.push(...findValue(text, value, isOpen).filter(isNoNode));
    return spans.length === 0 ? text : withStars(text, spans);
  }

  /** Masks the value of a field in data. If the field has a secret name, its value is masked elsewhere from now on. */
  maskField(name: string, value: string): string {
    if (!isSecretField(name) || isTrivial(value)) return this.maskText(value);
    const span = spanOf(value);
    for (const part of valuesIn(value.slice(...span))) this.add(part);
    return withStars(value, [span]);
  }

  /** Returns undefined unless all items of this field are credentials. Node.js has a list for the header `set-cookie`. */
  maskList(name: string, items: readonly unknown[]): string[] | undefined {
    return name === 'set-cookie' ? items.map((item) => '*'.repeat(String(item).length)) : undefined;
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
}

/** Masks what can be found without a run: credentials in their usual places, and values of the real environment. */
export function maskText(text: string): string {
  return new Mask().maskText(text);
}
