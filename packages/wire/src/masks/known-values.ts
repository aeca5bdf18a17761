/** Finds known secrets in strings, even when they are encoded or truncated. */
import { encodeUtf8 } from '../bytes.ts';
import type { Span } from '../secret-names.ts';

export interface Secret {
  readonly value: string;
  /** The environment variable's name, if the secret is its entire value. */
  readonly variable?: string | undefined;
  /** Whether to match only the complete value, because a prefix or suffix (of a URL, say) reveals nothing. */
  readonly isOnlyWhole?: boolean;
}

export interface Occurrence {
  readonly span: Span;
  readonly secret: Secret;
}

/**
 * How much of a secret must appear for a match. `whole`: all of it. `cut`: a long prefix or suffix, or a prefix before
 * an ellipsis. `open`: like `cut`, but also a short prefix at the very end of the text.
 */
export type Match = 'whole' | 'cut' | 'open';

/** The minimum length of a secret. Shorter values would match ordinary text too often. */
export const MIN_VALUE_LENGTH = 4;
/** Above this many spellings (encoded forms of secrets), searches use an index of prefixes and suffixes. */
const MAX_UNINDEXED_SPELLINGS = 200;
/** A secret's prefix is redacted on its own if it is at least this long. */
const PREFIX_LENGTH = 12;
/** A secret's suffix is redacted on its own if it is at least this long. Shorter ones may just be a domain name. */
const SUFFIX_LENGTH = 16;
/** Matches the ellipsis after a truncated string. */
const CUT = /^["']? ?(…|\.\.\.)/;
const HTML_ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** Returns the forms that a value can appear in: raw, UTF-8, JSON, HTML, URL, and base64 at all three alignments. */
export function spellingsOf(value: string): string[] {
  const bytes = encodeUtf8(value);
  const base64 = [0, 1, 2].map((offset) =>
    // Trim the characters at either end that also depend on neighboring bytes.
    btoa(' '.repeat(offset) + bytes).slice(Math.ceil((offset * 4) / 3), Math.floor(((offset + bytes.length) * 4) / 3)),
  );
  const inJson = (text: string): string => JSON.stringify(text).slice(1, -1);
  const withPercents = (escaped: RegExp): string =>
    bytes.replaceAll(escaped, (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`);
  // These match the escaping done by `encodeURIComponent`, `URLSearchParams` and `URL`, respectively.
  const inUrl = [/[^\w.!~*'()-]/g, /[^\w.*-]/g, /[^!-~]|["<>]/g].map(withPercents);
  const spellings = [
    value,
    bytes,
    inJson(value),
    inJson(inJson(value)),
    value.replaceAll(/[&<>"]/g, (character) => HTML_ESCAPES[character]!),
    ...inUrl,
    ...inUrl.map((text) => text.replaceAll('%20', '+')),
    value.replaceAll(/%([0-7][\dA-F])/gi, (_escape, code: string) => String.fromCharCode(Number.parseInt(code, 16))),
    ...base64,
    ...base64.map((text) => text.replaceAll('+', '-').replaceAll('/', '_')),
  ];
  return [...new Set(spellings)];
}

export class KnownValues {
  /** Maps each encoded form of a secret, such as its base64, to that secret. */
  readonly #secrets = new Map<string, Secret>();
  /** Looks up encoded secrets by their first or last few characters. Only built if there are many secrets. */
  #index: Map<string, string[]> | undefined;
  /** Matches the start or end of any encoded secret, to rule out most strings quickly when there is no index. */
  #anyEdge: RegExp | undefined;

  /** Registers all encoded forms of a secret, except for duplicates and any that are shorter than `minLength`. */
  add(secret: Secret, minLength: number): void {
    for (const spelling of spellingsOf(secret.value)) {
      if (spelling.length < minLength || this.#secrets.has(spelling)) continue;
      this.#secrets.set(spelling, secret);
      this.#addToIndex(spelling);
      this.#anyEdge = undefined;
    }
  }

  find(text: string, match: Match): Occurrence[] {
    const found: Occurrence[] = [];
    for (const spelling of this.#candidatesFor(text)) {
      const secret = this.#secrets.get(spelling)!;
      const spans =
        match === 'whole' || secret.isOnlyWhole === true
          ? findWhole(text, spelling)
          : [...findStarts(text, spelling, match === 'open'), ...findEnds(text, spelling)];
      for (const span of spans) found.push({ span, secret });
    }
    return found;
  }

  hasPiece(piece: string): boolean {
    return [...this.#secrets].some(([spelling, { isOnlyWhole }]) => isOnlyWhole !== true && spelling.includes(piece));
  }

  #addToIndex(spelling: string): void {
    for (const key of edgesOf(spelling))
      if (this.#index?.get(key)?.push(spelling) === undefined) this.#index?.set(key, [spelling]);
  }

  /** Returns the encoded secrets that might occur in `text`. */
  #candidatesFor(text: string): Iterable<string> {
    if (this.#secrets.size <= MAX_UNINDEXED_SPELLINGS) {
      const escaped = (edge: string): string => edge.replaceAll(/\W/g, '\\$&');
      this.#anyEdge ??= new RegExp([...this.#secrets.keys()].flatMap(edgesOf).map(escaped).join('|'));
      return this.#anyEdge.test(text) ? this.#secrets.keys() : [];
    }
    if (this.#index === undefined) {
      this.#index = new Map();
      for (const spelling of this.#secrets.keys()) this.#addToIndex(spelling);
    }
    const lists = new Set<string[] | undefined>();
    for (let at = 0; at < text.length; at += 1) lists.add(this.#index.get(text.slice(at, at + MIN_VALUE_LENGTH)));
    return new Set([...lists].flatMap((spellings) => spellings ?? []));
  }
}

function edgesOf(spelling: string): string[] {
  return [spelling.slice(0, MIN_VALUE_LENGTH), spelling.slice(-MIN_VALUE_LENGTH)];
}

function findWhole(text: string, value: string): Span[] {
  const spans: Span[] = [];
  for (let start = text.indexOf(value); start >= 0; start = text.indexOf(value, start + 1))
    spans.push([start, start + value.length]);
  return spans;
}

/** Finds occurrences of a value, including ones whose end was truncated. */
function findStarts(text: string, value: string, isOpen: boolean): Span[] {
  return findWhole(text, value.slice(0, MIN_VALUE_LENGTH)).flatMap(([start, firstEnd]): Span[] => {
    let end = firstEnd;
    while (end < text.length && text[end] === value[end - start]) end += 1;
    const isCut = end === text.length ? isOpen : CUT.test(text.slice(end, end + 5));
    return isCut || end - start >= Math.min(value.length, PREFIX_LENGTH) ? [[start, end]] : [];
  });
}

/** Finds occurrences of a value whose beginning was truncated. */
function findEnds(text: string, value: string): Span[] {
  if (value.length <= SUFFIX_LENGTH) return [];
  return findWhole(text, value.slice(-SUFFIX_LENGTH)).map(([lastStart, end]) => {
    let start = lastStart;
    while (start > 0 && text[start - 1] === value[value.length - (end - start) - 1]) start -= 1;
    return [start, end];
  });
}

/** Replaces each span. Where two spans overlap, the overlapping part belongs to the first. */
export function replaceSpans<Found extends { readonly span: Span }>(
  text: string,
  found: readonly Found[],
  replace: (length: number, occurrence: Found) => string,
): string {
  if (found.length === 0) return text;
  let replaced = '';
  let done = 0;
  const sorted = found.toSorted(({ span: left }, { span: right }) => left[0] - right[0] || right[1] - left[1]);
  for (const occurrence of sorted) {
    const start = Math.max(done, occurrence.span[0]);
    const end = occurrence.span[1];
    if (end <= start) continue;
    replaced += text.slice(done, start) + replace(end - start, occurrence);
    done = end;
  }
  return replaced + text.slice(done);
}
