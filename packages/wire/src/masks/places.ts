/** Finds credentials by their place, such as a header or a URL, and by their form. */
import { PROTOCOLS } from '../detector.ts';
import { isHeader, isSecretField, isSecretName, isTrivial, SECRET_HINT, spanOf, type Span } from '../secret-names.ts';

/** For values that a program has put into the place of a credential, such as the cookie `theme=light`. */
const MIN_SEEN_LENGTH = 8;
/** For a part of such a value, such as the id in a signed cookie. */
const MIN_PART_LENGTH = 16;
/** For a value whose name or place also suits other things, such as `LOCK_KEY=jobs` or a segment of a path. */
const MIN_OPAQUE_LENGTH = 12;

/** A name, its separator, and the quote that opens its value. Quotes may be escaped. Source code has `=` or `??`. */
const NAMED =
  /(?<![\w-])([\w-]{3,64})\\?["']?(\]?(?:: string)? (?:={1,3}|!==?|\?\?|\|\|)\s+(?=["'`](?!string\b))|=(?![=>])|: ?| => )(\\?["'`])?/g;
/** The first group of each pattern is a credential. */
const UNNAMED = [
  /* oxlint-disable no-control-regex -- In binary data, a control character ends a URL. */
  /:\/\/[^\0-\x1f\s:/?#@]{0,256}:([^\0-\x1f\s/?#]{1,256})@/dg,
  /:\/\/([^\0-\x1f\s:/?#@]{16,256})@/dg,
  /* oxlint-enable no-control-regex */
  /\bBearer ([\w.~+/=-]{16,}|(?=[\w.~+/=-]*\d)[\w.~+/=-]{6,})/dg,
  /--(?:password|token|secret|api-key)[\s,'"]+([^\s,'"-][^\s,'"]*)/dg,
  // A short value under these names is usually the key of a store, or the token of a lock.
  new RegExp(String.raw`(?:[?&]key=|\btoken\\?["']?: ?\\?["'])([\w+/=-]{${MIN_OPAQUE_LENGTH},})`, 'dg'),
];

/** The keys of Stripe, GitHub, GitLab, Slack, OpenAI, Anthropic and AWS. The prefix stays visible. */
const KNOWN_TOKEN =
  /\b(?:[sr]k_(?:live|test)_|whsec_|gh[pousr]_|github_pat_|glpat-|xox[abprs]-|sk-(?:proj|ant)-|AKIA)([\w-]{16,})/dg;
/** A JSON Web Token starts with `{"` in base64. It has three parts, or five if it is encrypted, unless it is cut off. */
const JWT = /eyJ[\w-]{8,2000}(?:\.[\w-]+|\.(?=\.)){1,4}/dg;
/** A variable or a call, as the value of a field in source code. */
const EXPRESSION = /^[a-z_$][\w$.]*(?=[,([]| ?\})/i;

/** Finds credentials by their place, in text and in the bytes of any protocol. */
export function findPlaces(text: string): Span[] {
  const spans = /[:=]|Bearer |--|\?\?|\|\|/.test(text) ? findPlacesInText(text) : [];
  for (const protocol of PROTOCOLS) spans.push(...(protocol.findCredentials?.(text) ?? []));
  return spans;
}

/** Finds the credentials that have a known form. */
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
    // Only source code has a quoted name before a variable, as in `'x-api-key': key`.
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

/** Returns the credentials that a text has in their places. */
export function findValues(text: string): string[] {
  if (!SECRET_HINT.test(text) && !/Bearer |key=|:\/\/\S{1,512}@/.test(text)) return [];
  return findPlaces(text).flatMap((span) => valuesIn(text.slice(...span)));
}

const COOKIE_ATTRIBUTE = /^(path|domain|expires|max-age|samesite|priority)=|^(httponly|partitioned)$/i;

/** Returns the values in the place of a credential, which may be a list of cookies. Long parts also count by themselves. */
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
  // The address of a webhook is all that its caller needs.
  return [...findPlaces(value), ...(/^https:\/\/[^/]+\./.test(value) ? findLongSegments(value) : [])];
}

/** Finds the long segments in the path and the query of an address. */
export function findLongSegments(address: string): Span[] {
  const pathStart = /^[^/]*:\/\/[^/?]*/.exec(address)?.[0].length ?? 0;
  return Array.from(address.matchAll(/[^/?#&=]+/dg), ({ indices }): Span => indices![0]!).filter(
    ([start, end]) => start >= pathStart && end - start >= MIN_OPAQUE_LENGTH,
  );
}
