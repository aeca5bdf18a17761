/** PROPFIND and PROPPATCH (RFC 4918 §9.1, §9.2). BarkFS does not store properties that clients define. */
import { STATUS_CODES } from 'node:http';
import type { Element } from '@xmldom/xmldom';
import type { Entry, FileEntry } from '../gateway/file-system.ts';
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
const SUPPORTED_LOCKS = [false, true].map((isShared) => element('lockentry', describeLockKind(isShared))).join('');

export function lastModifiedOf({ changedAtWall }: FileEntry): string {
  return new Date(changedAtWall / 1_000).toUTCString();
}

export async function findProperties(exchange: Exchange): Promise<void> {
  const { files, path, locks } = exchange;
  const body = await xmlOf(exchange);
  const entry = await files.stat(path);
  const depth = entry.kind === 'file' ? '0' : headerOf(exchange, 'depth');
  if (depth !== '0' && depth !== '1') throw new HttpError(403, 'expected the header Depth, with 0 or 1');
  const wanted = namedProperties(body);
  const wantsNames = body !== undefined && elementsIn(body, 'propname').length > 0;
  const responses = [entry, ...(depth === '1' ? await files.list(path) : [])].map((each) => {
    const values = propertiesOf(each, locks);
    const isKnown = ({ namespaceURI, localName }: Element): boolean =>
      namespaceURI === 'DAV:' && values.has(localName!);
    const names = wanted.length === 0 ? [...values.keys()] : wanted.filter(isKnown).map(({ localName }) => localName!);
    const found = names.map((name) => element(name, wantsNames ? '' : values.get(name)!));
    const unknown = wanted.filter((property) => !isKnown(property)).map(emptyCopy);
    return responseFor(each, propstat(200, found) + propstat(404, unknown));
  });
  replyWithXml(exchange, 207, 'multistatus', responses.join('\n'));
}

export async function patchProperties(exchange: Exchange): Promise<void> {
  const properties = namedProperties(await xmlOf(exchange));
  await checkConditions(exchange, exchange.path);
  const entry = await exchange.files.stat(exchange.path);
  const status = properties.every(({ namespaceURI }) => namespaceURI === WINDOWS_NAMESPACE) ? 200 : 403;
  replyWithXml(exchange, 207, 'multistatus', responseFor(entry, propstat(status, properties.map(emptyCopy))));
}

function propertiesOf(entry: Entry, locks: Locks): Map<string, string> {
  return new Map(
    Object.entries({
      resourcetype: entry.kind === 'file' ? '' : element('collection'),
      supportedlock: SUPPORTED_LOCKS,
      lockdiscovery: locks.on(entry.path).map(describeLock).join(''),
      ...(entry.kind === 'file' && {
        getcontentlength: String(entry.size),
        getcontenttype: CONTENT_TYPE,
        getlastmodified: lastModifiedOf(entry),
        getetag: etagOf(entry)!,
      }),
    }),
  );
}

function namedProperties(body: Element | undefined): Element[] {
  return body === undefined ? [] : elementsIn(body, 'prop').flatMap(({ children }) => Array.from(children));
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
