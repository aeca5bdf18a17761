/** PROPFIND and PROPPATCH (RFC 4918 §9.1, §9.2). BarkFS does not store properties that clients define. */
import { STATUS_CODES } from 'node:http';
import type { Element } from '@xmldom/xmldom';
import type { Entry } from '../gateway/file-system.ts';
import { HttpError } from '../gateway/http-error.ts';
import { encodePath } from '../gateway/paths.ts';
import { checkConditions, etagOf } from './conditions.ts';
import { headerOf, replyWithXml, xmlOf, type Exchange } from './exchange.ts';
import { describeLock, describeLockKind, type Locks } from './locks.ts';
import { element, elementsIn, emptyCopy } from './xml.ts';

/** Browsers do not run such files, so an upload cannot read the token of whoever opens it. */
export const CONTENT_TYPE = 'application/octet-stream';
/** Windows sets file times in this namespace after each upload. They are accepted, and ignored. */
const WINDOWS_NAMESPACE = 'urn:schemas-microsoft-com:';
/** The reply repeats the names for each entry, each with its namespace. */
const MAX_PROPERTIES = 128;
const MAX_NAMES_LENGTH = 8 * 1_024;
const SUPPORTED_LOCKS = [false, true].map((isShared) => element('lockentry', describeLockKind(isShared))).join('');

export function lastModifiedOf({ changedAtWall }: { readonly changedAtWall: number }): string {
  return new Date(changedAtWall / 1_000).toUTCString();
}

export async function findProperties(exchange: Exchange): Promise<void> {
  const { files, path, locks } = exchange;
  const body = await xmlOf(exchange);
  const wanted = namedProperties(body).map((property) => [emptyCopy(property), property] as const);
  const wantsNames = body !== undefined && elementsIn(body, 'propname').length > 0;
  const entry = await files.describe(path);
  const depth = entry.kind === 'file' ? '0' : headerOf(exchange, 'depth');
  if (depth !== '0' && depth !== '1') throw new HttpError(403, 'expected the header Depth, with 0 or 1');
  const entries = [entry, ...(depth === '1' ? await files.list(path) : [])];
  function* responses(): Generator<string> {
    for (const each of entries) {
      const values = propertiesOf(each, locks);
      const names = wanted.length === 0 ? [...values.keys()] : [];
      const unknown: string[] = [];
      for (const [xml, { namespaceURI, localName }] of wanted) {
        if (namespaceURI === 'DAV:' && values.has(localName!)) names.push(localName!);
        else unknown.push(xml);
      }
      const found = [...new Set(names)].map((name) => element(name, wantsNames ? '' : values.get(name)!));
      yield `${responseFor(each, propstat(200, found) + propstat(404, unknown))}\n`;
    }
  }
  await replyWithXml(exchange, 207, 'multistatus', responses());
}

export async function patchProperties(exchange: Exchange): Promise<void> {
  const properties = namedProperties(await xmlOf(exchange));
  await checkConditions(exchange, exchange.path);
  const entry = await exchange.files.lookUp(exchange.path);
  const status = properties.every(({ namespaceURI }) => namespaceURI === WINDOWS_NAMESPACE) ? 200 : 403;
  await replyWithXml(exchange, 207, 'multistatus', [responseFor(entry, propstat(status, properties.map(emptyCopy)))]);
}

function propertiesOf(entry: Entry, locks: Locks): Map<string, string> {
  return new Map(
    Object.entries({
      resourcetype: entry.kind === 'file' ? '' : element('collection'),
      supportedlock: SUPPORTED_LOCKS,
      lockdiscovery: locks.on(entry.path).map(describeLock).join(''),
      ...(entry.kind === 'file' && {
        ...(entry.size !== undefined && { getcontentlength: String(entry.size) }),
        getcontenttype: CONTENT_TYPE,
        getlastmodified: lastModifiedOf(entry),
        getetag: etagOf(entry)!,
      }),
    }),
  );
}

function namedProperties(body: Element | undefined): Element[] {
  const named = body === undefined ? [] : elementsIn(body, 'prop').flatMap(({ children }) => Array.from(children));
  if (named.length <= MAX_PROPERTIES && named.map(emptyCopy).join('').length <= MAX_NAMES_LENGTH) return named;
  const limits = `${MAX_PROPERTIES}, whose names and namespaces have ${MAX_NAMES_LENGTH} characters`;
  throw new HttpError(413, `too many properties: expected at most ${limits}`);
}

function propstat(status: number, properties: readonly string[]): string {
  if (properties.length === 0) return '';
  return element(
    'propstat',
    element('prop', ...properties),
    element('status', `HTTP/1.1 ${status} ${STATUS_CODES[status]}`),
  );
}

function responseFor({ kind, path }: Entry, content: string): string {
  return element('response', element('href', encodePath(kind === 'file' || path === '/' ? path : `${path}/`)), content);
}
