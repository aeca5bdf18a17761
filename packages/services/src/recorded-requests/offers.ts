/** Lists the values that later requests can take from a reply or a mail. */
import { decodePercents, parseJson, withoutOrigins, type HttpReply, type Mail } from './exchange.ts';

/** A place, such as `body.user.id` or `cookie.session`, and its value. The place is the same in each run. */
export type Offer = readonly [place: string, value: string];

const CONSTANT_HEADER = /^(set-cookie|date|vary|connection|keep-alive|content-(?!location)|access-control|cache-)/;
/** A string without spaces or an integer, with the name of its field if it has one. */
const PROP = /(?:\b([A-Za-z_]\w*)"?:)?(?:"([\w+/=.@-]+)"(?!:)|(?<=:)(\d+)(?=[,}]))/g;

export function offersOfReply({ headers, body }: HttpReply): Offer[] {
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

/** Returns the cookies that a reply sets, with their escapes. */
export function cookiesOf(headers: HttpReply['headers']): [name: string, value: string][] {
  return [...(headers['set-cookie'] ?? '').matchAll(/^([^=\n]+)=([^;\n]*)/gm)].map(([, name, value]) => [
    name!,
    value!,
  ]);
}

/** A mail comes from a template, so a token is always the same word of it. `position` counts the mails of a request. */
export function offersOfMail({ subject, text, html }: Mail, position: number): Offer[] {
  return Object.entries({ subject, text, html }).flatMap(([part, content]) =>
    inWords(`mail.${position}.${part}`, (content || '').replaceAll(/&#?\w+;/g, ' ')),
  );
}

function inData(place: string, data: unknown): Offer[] {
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

/** A page has tokens in its forms, and ids in its links. */
function inText(text: string): Offer[] {
  if (!text.includes('<')) return inData('body', text.trim().replace(/^"(.*)"$/, '$1'));
  const fields = (text.match(/<(?:input|meta)\b[^>]*>/g) ?? []).flatMap((tag): Offer[] => {
    const [name, value] = [/\bname=["']([^"']+)/, /\b(?:value|content)=["']([^"']+)/].map(
      (each) => each.exec(tag)?.[1],
    );
    return name === undefined || value === undefined ? [] : [[`body.${name}`, value]];
  });
  const links = (text.match(/(?<=\b(?:href|action)=["'])[^"']+/g) ?? []).join(' ');
  return [...fields, ...inWords('body.links', links), ...inNumberedPaths(links)];
}

/**
 * Frameworks send the data of a page as pieces of JSON: alone, or in the strings of its scripts. The layout differs between
 * runs, so a place counts the distinct values of a field, or those of the same length if they have no name.
 */
function inProps(type: string, body: string): Offer[] {
  if (!/^text\/(?:html|x-component|x-script|x-turbo)/.test(type)) return [];
  const data = type.startsWith('text/html')
    ? (body.match(/(?<=<script\b[^>]*>)[^]*?(?=<\/script>)/g) ?? []).join()
    : body;
  const valuesByName = new Map<string, Set<string>>();
  for (const [, name, ...values] of data.replaceAll('\\"', '"').matchAll(PROP)) {
    const value = values.join('');
    const field = name ?? `length${value.length}`;
    if (name !== undefined || /\d/.test(value))
      valuesByName.set(field, (valuesByName.get(field) ?? new Set<string>()).add(value));
  }
  return [...valuesByName].flatMap(([name, values]) =>
    [...values].map((value, at): Offer => [`body.data.${name}.${at}`, value]),
  );
}

/** The segment before a number says what it identifies, as in `/comments/7`. */
function inNumberedPaths(links: string): Offer[] {
  const counts = new Map<string, number>();
  return Array.from(links.matchAll(/\/([\w-]+)\/(\d+)(?![^/?# ])/g), ([, name = '', id = '']) => {
    const position = counts.get(name) ?? 0;
    counts.set(name, position + 1);
    return [`body.links.${name}.id.${position}`, id];
  });
}

function inWords(place: string, text: string): Offer[] {
  const words = withoutOrigins(text).match(/[\w%~+-]+(?:[.@][\w%~+-]+)*(?:=+(?![\w%"'-]))?/g) ?? [];
  return words.map((word, at) => [`${place}.${at}`, decodePercents(word)]);
}
