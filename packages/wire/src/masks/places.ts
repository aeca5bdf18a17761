/** Recognizes credentials by their context, such as a header or URL, or by their format. */
import { PROTOCOLS } from '../detector.ts';
import { isHeader, isSecretField, isSecretName, isTrivial, SECRET_HINT, spanOf, type Span } from '../secret-names.ts';

/** A header or cookie value must be this long to be masked wherever else it appears. This excludes `theme=light`. */
const MIN_SEEN_LENGTH = 8;
/** The minimum length for part of a value, such as the id in a signed cookie, to be masked on its own. */
const MIN_PART_LENGTH = 16;
/** In ambiguous places, such as URL paths or `*_KEY` variables, shorter values (`LOCK_KEY=jobs`) aren't masked. */
const MIN_OPAQUE_LENGTH = 12;

/** Matches an assignment, comparison or fallback operator that precedes a string literal in source code. */
const CODE_OPERATOR = /\]?(?:: string)? (?:={1,3}|!==?|\?\?|\|\|)\s+(?=["'`](?!string\b))/;
const OPENING_QUOTE = /\\?["'`]/;
/** Captures a name, the separator after it, and the value's opening quote, which may be escaped. */
const NAMED = new RegExp(
  String.raw`(?<![\w-])([\w-]{3,64})\\?["']?(${CODE_OPERATOR.source}|=(?![=>])|: ?| => )(${OPENING_QUOTE.source})?`,
  'g',
);
/** Patterns that capture a credential in a URL, a bearer token, a command-line flag, or a `key` or `token` field. */
const UNNAMED = [
  /* oxlint-disable no-control-regex -- In binary data, a control character ends a URL. */
  /:\/\/[^\0-\x1f\s:/?#@]{0,256}:([^\0-\x1f\s/?#]{1,256})@/dg,
  /:\/\/([^\0-\x1f\s:/?#@]{16,256})@/dg,
  /* oxlint-enable no-control-regex */
  /\bBearer ([\w.~+/=-]{16,}|(?=[\w.~+/=-]*\d)[\w.~+/=-]{6,})/dg,
  /--(?:password|token|secret|api-key)[\s,'"]+([^\s,'"-][^\s,'"]*)/dg,
  // A short `key` or `token` is usually a storage key or a lock token, not a credential.
  new RegExp(String.raw`(?:[?&]key=|\btoken\\?["']?: ?\\?["'])([\w+/=-]{${MIN_OPAQUE_LENGTH},})`, 'dg'),
];

/** Matches Stripe, GitHub, GitLab, Slack, OpenAI, Anthropic and AWS keys. The prefix stays visible. */
const KNOWN_TOKEN =
  /\b(?:[sr]k_(?:live|test)_|whsec_|gh[pousr]_|github_pat_|glpat-|xox[abprs]-|sk-(?:proj|ant)-|AKIA)([\w-]{16,})/dg;
/** Matches a JWT, which starts with a base64-encoded `{"` and has up to three parts (five if encrypted). */
const JWT = /eyJ[\w-]{8,2000}(?:\.[\w-]+|\.(?=\.)){1,4}/dg;
/** Matches a variable or function call used as a property value in source code. */
const EXPRESSION = /^[a-z_$][\w$.]*(?=[,([]| ?\})/i;

/** Finds credentials by their context, in either plain text or protocol traffic. */
export function findPlaces(text: string): Span[] {
  const spans = /[:=]|Bearer |--|\?\?|\|\|/.test(text) ? findPlacesInText(text) : [];
  for (const protocol of PROTOCOLS) spans.push(...(protocol.findCredentials?.(text) ?? []));
  return spans;
}

/** Finds credentials that have a well-known format. */
export function findTokens(text: string): Span[] {
  return [
    ...Array.from(text.matchAll(KNOWN_TOKEN), ({ indices }) => indices![1]!),
    ...Array.from(text.matchAll(JWT), ({ indices }) => indices![0]!),
  ];
}

function findPlacesInText(text: string): Span[] {
  const spans: Span[] = [];
  for (const { 0: opening, 1: name, 2: separator, 3: quote, index } of text.matchAll(NAMED)) {
    if (!isSecretName(name!)) continue;
    const isParameter = separator === '=';
    if (!isParameter && !isHeader(name!) && (quote === undefined || !isSecretField(name!))) continue;
    const start = index + opening.length;
    const rest = text.slice(start);
    const isUnquoted = quote === undefined && !isParameter;
    // A quoted name followed by an identifier, as in `'x-api-key': key`, is source code and contains no secret.
    if (isUnquoted && /["']/.test(opening) && /^[a-z_$]/i.test(rest)) continue;
    const isInObject = isUnquoted && /[{,] ?$/.test(text.slice(Math.max(0, index - 2), index));
    const expression = isInObject ? EXPRESSION.exec(rest)?.[0] : undefined;
    const length = expression?.length ?? rest.search(endOfValue(quote, isParameter));
    const value = length < 0 ? rest : rest.slice(0, length);
    if (!isTrivial(value)) spans.push(spanOf(value, start));
  }
  for (const pattern of UNNAMED) for (const { indices } of text.matchAll(pattern)) spans.push(indices![1]!);
  return spans;
}

/** Returns the credential values that `findPlaces` locates in `text`. */
export function findValues(text: string): string[] {
  if (!SECRET_HINT.test(text) && !/Bearer |key=|:\/\/\S{1,512}@/.test(text)) return [];
  return findPlaces(text).flatMap((span) => valuesIn(text.slice(...span)));
}

const COOKIE_ATTRIBUTE = /^(path|domain|expires|max-age|samesite|priority)=|^(httponly|partitioned)$/i;

/** Splits a credential string, such as a cookie list, into values. Long parts of each value are returned too. */
export function valuesIn(place: string): string[] {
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

/** Returns the parts of an environment variable that are credentials. */
export function findInVariable(name: string, value: string): Span[] {
  const isSecret = isSecretName(name) || (/(^|_)KEY$/i.test(name) && value.length >= MIN_OPAQUE_LENGTH);
  if (isSecret && !isTrivial(value)) return [[0, value.length]];
  // A webhook URL is itself a credential, since anyone who knows it can call it.
  return [...findPlaces(value), ...(/^https:\/\/[^/]+\./.test(value) ? findLongSegments(value) : [])];
}

export function findLongSegments(address: string): Span[] {
  const pathStart = /^[^/]*:\/\/[^/?]*/.exec(address)?.[0].length ?? 0;
  return Array.from(address.matchAll(/[^/?#&=]+/dg), ({ indices }): Span => indices![0]!).filter(
    ([start, end]) => start >= pathStart && end - start >= MIN_OPAQUE_LENGTH,
  );
}
