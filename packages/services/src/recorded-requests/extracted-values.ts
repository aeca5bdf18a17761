/** Extracts the values that later requests might copy from a response or an email. */
import { decodePercents, parseJson, withoutOrigins, type HttpReply, type Mail } from './exchange.ts';

/** A value and the place where it was found, such as `body.user.id`. Places are stable across runs. */
export type ExtractedValue = readonly [place: string, value: string];

const CONSTANT_HEADER = /^(set-cookie|date|vary|connection|keep-alive|content-(?!location)|access-control|cache-)/;
/** Matches a value in a JSON fragment, with its field name if it has one, such as `"id":7` or `token:"a1b2"`. */
const PROP = /(?:\b([A-Za-z_]\w*)"?:)?(?:"([\w+/=.@-]+)"(?!:)|(?<=:)(\d+)(?=[,}]))/g;

export function extractFromReply({ headers, body }: HttpReply): ExtractedValue[] {
  const json = parseJson(body);
  return [
    ...(json === undefined ? inText(body) : inData('body', json)),
    ...inProps(headers['content-type'] ?? '', body),
    ...cookiesOf(headers).flatMap(([name, value]) => inData(`cookie.${name}`, decodePercents(value))),
    ...Object.entries(headers).flatMap(([name, text]) =>
      CONSTANT_HEADER.test(name) ? [] : inData(`header.${name}`, text),
    ),
  ];
}

/** Returns the cookies that a response sets, without decoding them. */
export function cookiesOf(headers: HttpReply['headers']): [name: string, value: string][] {
  return [...(headers['set-cookie'] ?? '').matchAll(/^([^=\n]+)=([^;\n]*)/gm)].map(([, name, value]) => [
    name!,
    value!,
  ]);
}

/**
 * Lists the words in an email. Emails come from templates, so a token is always at the same word index. `position` is
 * the email's index among those sent by one request.
 */
export function extractFromMail({ subject, text, html }: Mail, position: number): ExtractedValue[] {
  return Object.entries({ subject, text, html }).flatMap(([part, content]) =>
    inWords(`mail.${position}.${part}`, (content || '').replaceAll(/&#?\w+;/g, ' ')),
  );
}

function inData(place: string, data: unknown): ExtractedValue[] {
  if (typeof data === 'number') return [[place, String(data)]];
  if (typeof data !== 'string')
    return Object.entries(data ?? {}).flatMap(([key, each]) => inData(`${place}.${key}`, each));
  const json = parseJson(data);
  if (json !== undefined) return inData(place, json);
  const isAddress = /^(<?https?:\/)?\//.test(data) || place === 'header.location';
  return [
    [place, data.replace(/^(Bearer|Token|JWT) (?=\S+$)/, '')],
    ...(isAddress ? inWords(`${place}.url`, data) : []),
  ];
}

/** Extracts values from a body that isn't JSON. HTML pages have tokens in their forms and ids in their links. */
function inText(text: string): ExtractedValue[] {
  if (!text.includes('<')) return inData('body', text.trim().replace(/^"(.*)"$/, '$1'));
  const fields = (text.match(/<(?:input|meta)\b[^>]*>/g) ?? []).flatMap((tag): ExtractedValue[] => {
    const name = /\bname=["']([^"']+)/.exec(tag)?.[1];
    const value = /\b(?:value|content)=["']([^"']+)/.exec(tag)?.[1];
    return name === undefined || value === undefined ? [] : [[`body.${name}`, value]];
  });
  const links = (text.match(/(?<=\b(?:href|action)=["'])[^"']+/g) ?? []).join(' ');
  return [...fields, ...inWords('body.links', links), ...inNumberedPaths(links)];
}

/**
 * Extracts values from the JSON fragments that web frameworks send with a page, either as the body or inside `<script>`
 * tags. Their layout varies between runs, so values are numbered per field name: `body.data.id.1` is the second
 * distinct `id`. For a value without a field name, its length serves as the name, as in `body.data.length36.0`.
 */
function inProps(type: string, body: string): ExtractedValue[] {
  if (!/^text\/(?:html|x-component|x-script|x-turbo)/.test(type)) return [];
  const data = type.startsWith('text/html')
    ? (body.match(/(?<=<script\b[^>]*>)[^]*?(?=<\/script>)/g) ?? []).join()
    : body;
  const valuesByName = new Map<string, Set<string>>();
  for (const [, name, ...values] of data.replaceAll('\\"', '"').matchAll(PROP)) {
    const value = values.join('');
    const field = name ?? `length${value.length}`;
    if (name !== undefined || /\d/.test(value)) valuesByName.getOrInsert(field, new Set()).add(value);
  }
  return [...valuesByName].flatMap(([name, values]) =>
    [...values].map((value, at): ExtractedValue => [`body.data.${name}.${at}`, value]),
  );
}

/** Extracts ids from links such as `/comments/7`, naming each after the segment before it. */
function inNumberedPaths(links: string): ExtractedValue[] {
  const counts = new Map<string, number>();
  return Array.from(links.matchAll(/\/([\w-]+)\/(\d+)(?![^/?# ])/g), ([, name = '', id = '']) => {
    const position = counts.get(name) ?? 0;
    counts.set(name, position + 1);
    return [`body.links.${name}.id.${position}`, id];
  });
}

function inWords(place: string, text: string): ExtractedValue[] {
  const words = withoutOrigins(text).match(/[\w%~+-]+(?:[.@][\w%~+-]+)*(?:=+(?![\w%"'-]))?/g) ?? [];
  return words.map((word, at) => [`${place}.${at}`, decodePercents(word)]);
}
