/** Finds a request's slots: the parts whose values can be substituted. All other bytes are left untouched. */
import { decodePercents, parseJson, type HttpRequest } from './exchange.ts';

export interface Slot {
  readonly part: 'path' | 'query' | 'header' | 'body';
  /** The name of the field, header or cookie. For a path segment, it's the previous segment. */
  readonly name: string;
  /** The decoded value. */
  readonly value: string;
}

type Change = (name: string, value: string) => string;

const CONSTANT_HEADER =
  /^(accept|content-|sec-|user-agent|origin|referer|cache-control|pragma|priority|next-|rsc$|x-barksim-)/;
const JSON_TOKEN = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|-?\d[\d.eE+-]*/g;
const GRAPHQL_ARGUMENT = /(\w+)(\s*:\s*)("[^"\\\n]*"|\d+\b|\[[^\]{\\]*\])/g;
const MULTIPART_FIELD = /(; name="([^"]*)"\r\n\r\n)(.*)(?=\r\n--)/g;

/** Returns a copy of the request with each path segment, query, header and body value passed through `change`. */
export function mapSlots(request: HttpRequest, change: (slot: Slot) => string): HttpRequest {
  const within =
    (part: Slot['part']): Change =>
    (name, value) =>
      change({ part, name, value });
  const [path = '', query] = request.target.split(/\?(.*)/s);
  const segments = path.split('/').map((segment, at, all) => inEscaped(all[at - 1] ?? '', segment, within('path')));
  const headers = Object.entries(request.headers).map(([name, text]) => [name, inHeader(name, text, within('header'))]);
  return {
    ...request,
    target: segments.join('/') + (query === undefined ? '' : `?${inForm(query, within('query'))}`),
    headers: Object.fromEntries(headers),
    body: inBody(request, within('body')),
  };
}

export function slotsOf(request: HttpRequest): Slot[] {
  const slots: Slot[] = [];
  mapSlots(request, (slot) => {
    if (slot.value !== '') slots.push(slot);
    return slot.value;
  });
  return slots;
}

function inHeader(name: string, text: string, change: Change): string {
  if (CONSTANT_HEADER.test(name)) return text;
  if (name === 'cookie')
    return text.replaceAll(/([^=; ]+)=([^;]*)/g, (_, cookie, value) => `${cookie}=${inEscaped(cookie, value, change)}`);
  if (!text.startsWith('Basic ')) return text.replace(/\S+$/, (value) => change(name, value));
  const parts = Buffer.from(text.slice('Basic '.length), 'base64').toString('latin1').split(':');
  return `Basic ${Buffer.from(parts.map((part) => change(name, part)).join(':'), 'latin1').toString('base64')}`;
}

function inBody({ headers: { 'content-type': type = '' }, body }: HttpRequest, change: Change): string {
  if (parseJson(body) !== undefined) return inJson('', body, change);
  if (type.includes('urlencoded')) return inForm(body, change);
  if (!type.startsWith('multipart/')) return body;
  return body.replaceAll(MULTIPART_FIELD, (_, head, name, value) => head + inValue(name, value, change));
}

function inForm(text: string, change: Change): string {
  return text.replaceAll(/([^&=]+)=([^&]*)/g, (field, name: string, given: string) => {
    const value = given.replaceAll('+', ' ');
    const changed = inEscaped(/(\w+)\W*$/.exec(decodePercents(name))?.[1] ?? name, value, change);
    return changed === value ? field : `${name}=${changed}`;
  });
}

function inEscaped(name: string, text: string, change: Change): string {
  const value = decodePercents(text);
  const changed = inValue(name, value, change);
  return changed === value ? text : encodeURIComponent(changed);
}

/** Handles values that are themselves documents, such as tRPC input or a GraphQL query. */
function inValue(name: string, value: string, change: Change): string {
  if (parseJson(value) !== undefined) return inJson(name, value, change);
  if (name !== 'query' || !value.includes('{')) return change(name, value);
  return value.replaceAll(GRAPHQL_ARGUMENT, (argument, field, colon, literal) =>
    parseJson(`[${literal}]`) === undefined ? argument : field + colon + inJson(field, literal, change),
  );
}

/** Replaces values directly in the JSON text, because parsing it would round large numbers. */
function inJson(outerName: string, text: string, change: Change): string {
  let name = outerName;
  return text.replaceAll(JSON_TOKEN, (token, quoted?: string, colon?: string) => {
    const value: string = quoted === undefined ? token : JSON.parse(quoted);
    if (colon !== undefined) name = value;
    const changed = colon === undefined ? inValue(name, value, change) : value;
    if (changed === value) return token;
    return quoted === undefined && /^[1-9]\d*$/.test(changed) ? changed : JSON.stringify(changed);
  });
}
