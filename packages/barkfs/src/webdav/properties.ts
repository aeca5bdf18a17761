/** PROPFIND and PROPPATCH (RFC 4918 §9.1, §9.2). Client-defined properties are stored as attributes of the entry. */
import { STATUS_CODES } from 'node:http';
import type { Element } from '@xmldom/xmldom';
import { MAX_ATTRIBUTES_LENGTH, type Attributes } from 'barkfs/nodes';
import type { Entry } from '../files/file-system.ts';
import { HttpError } from '../http-error.ts';
import { encodePath } from '../files/paths.ts';
import {
  attributeNameOf,
  checksumsOf,
  MODIFIED,
  modifiedSecondsOf,
  parseSeconds,
  storedPropertiesOf,
} from './attributes.ts';
import { checkConditions, etagOf } from './conditions.ts';
import { headerOf, replyWithXml, xmlOf, type Exchange } from './exchange.ts';
import { describeLock, describeLockKind, type Locks } from './locks.ts';
import { childrenOf, element, elementsIn, emptyCopy, emptyElement, serialize } from './xml.ts';

/** The content type of all downloads. Browsers never execute it, so an uploaded file can't steal a user's token. */
export const CONTENT_TYPE = 'application/octet-stream';
/** The maximum number of properties per request. The response repeats each one for every directory entry. */
const MAX_PROPERTIES = 128;
const MAX_NAMES_LENGTH = 8 * 1_024;
/** The size limit for client-defined properties. Leaves room for the next upload's modification time and hashes. */
const MAX_STORED_LENGTH = MAX_ATTRIBUTES_LENGTH - 128;
const SUPPORTED_LOCKS = [false, true].map((isShared) => element('lockentry', describeLockKind(isShared))).join('');

const OWNCLOUD = 'http://owncloud.org/ns';
const CHECKSUMS = `{${OWNCLOUD}}checksums`;
/** The property that ownCloud clients use to set a file's modification time. */
const SET_TIME = '{DAV:}lastmodified';

/** Getters for the WebDAV properties that the gateway computes. Undefined means that the entry has no value. */
const LIVE_PROPERTIES: Readonly<Record<string, (entry: Entry, locks: Locks) => string | undefined>> = {
  resourcetype: ({ kind }) => (kind === 'file' ? '' : element('collection')),
  supportedlock: () => SUPPORTED_LOCKS,
  lockdiscovery: ({ path }, locks) => locks.on(path).map(describeLock).join(''),
  getcontentlength: (entry) => (entry.kind === 'file' ? entry.size?.toString() : undefined),
  getcontenttype: ({ kind }) => (kind === 'file' ? CONTENT_TYPE : undefined),
  getlastmodified: (entry) => (entry.kind === 'file' ? lastModifiedOf(entry) : undefined),
  getetag: etagOf,
};

export function lastModifiedOf(file: Extract<Entry, { kind: 'file' }>): string {
  return new Date(modifiedSecondsOf(file) * 1_000).toUTCString();
}

export async function findProperties(exchange: Exchange): Promise<void> {
  const { files, path, locks } = exchange;
  const body = await xmlOf(exchange);
  const named = withinLimits(body === undefined ? [] : propertiesIn(body));
  const wanted = new Map(named.map((property) => [attributeNameOf(property), emptyCopy(property)]));
  const wantsNames = body !== undefined && elementsIn(body, 'propname').length > 0;
  const entry = await files.describe(path);
  const depth = entry.kind === 'file' ? '0' : headerOf(exchange, 'depth');
  if (depth !== '0' && depth !== '1') throw new HttpError(403, 'expected a Depth header of 0 or 1');
  const entries = [entry, ...(depth === '1' ? await files.list(path) : [])];
  function* responses(): Generator<string> {
    for (const each of entries) {
      const known = propertiesOf(each, locks);
      const found = [...known]
        .filter(([name]) => wanted.size === 0 || wanted.has(name))
        .map(([name, xml]) => (wantsNames ? emptyElementOf(name) : xml));
      const unknown = [...wanted].filter(([name]) => !known.has(name)).map(([, xml]) => xml);
      yield `${responseFor(each, propstat(200, found) + propstat(404, unknown))}\n`;
    }
  }
  await replyWithXml(exchange, 207, 'multistatus', responses());
}

/** Handles PROPPATCH atomically: either all of the changes are applied or none are. */
export async function patchProperties(exchange: Exchange): Promise<void> {
  const { files, path } = exchange;
  const body = await xmlOf(exchange);
  const properties = withinLimits(body === undefined ? [] : childrenOf(body, 'set', 'remove').flatMap(propertiesIn));
  if (properties.length === 0) throw new HttpError(400, 'expected properties to set or remove');
  const response = await files.turns.run(path, async () => {
    const condition = await checkConditions(exchange, path);
    const entry = await files.lookUp(path);
    const changes = properties.map((property) => changeOf(property, entry));
    const namesOf = (isAllowed: boolean): string[] =>
      properties.filter((_, position) => (changes[position] !== undefined) === isAllowed).map(emptyCopy);
    if (changes.includes(undefined))
      return responseFor(entry, propstat(403, namesOf(false)) + propstat(424, namesOf(true)));
    const attributes = Object.assign({}, ...changes);
    const stored = Object.entries(storedPropertiesOf({ attributes: { ...entry.attributes, ...attributes } }));
    const fits =
      stored
        .filter(([, xml]) => xml !== '')
        .flat()
        .join('').length <= MAX_STORED_LENGTH;
    if (fits) await files.run({ f: 'set-attributes', path, attributes, ...condition });
    return responseFor(entry, propstat(fits ? 200 : 507, namesOf(true)));
  });
  await replyWithXml(exchange, 207, 'multistatus', [response]);
}

/** Returns the attribute update that sets or removes a property, or undefined if the change isn't allowed. */
function changeOf(property: Element, entry: Entry): Attributes | undefined {
  const name = attributeNameOf(property);
  const isSet = property.parentNode!.parentNode!.localName === 'set';
  const text = isSet ? property.textContent!.trim() : '';
  if (property.namespaceURI === 'DAV:' && Object.hasOwn(LIVE_PROPERTIES, property.localName!)) return undefined;
  // rclone resends the existing checksum when it sets the modification time.
  if (name === CHECKSUMS) return checksumsOf(entry).includes(text) ? {} : undefined;
  if (name !== SET_TIME) return { [name]: isSet ? serialize(property) : '' };
  const seconds = parseSeconds(text);
  return seconds === undefined ? undefined : { [MODIFIED]: seconds };
}

/** Returns an entry's properties as XML, keyed by `attributeNameOf`. */
function propertiesOf(entry: Entry, locks: Locks): Map<string, string> {
  const properties = new Map(Object.entries(storedPropertiesOf(entry)));
  for (const [name, read] of Object.entries(LIVE_PROPERTIES)) {
    const content = read(entry, locks);
    if (content !== undefined) properties.set(`{DAV:}${name}`, element(name, content));
  }
  const checksums = checksumsOf(entry).join(' ');
  if (checksums !== '')
    properties.set(CHECKSUMS, `<checksums xmlns="${OWNCLOUD}"><checksum>${checksums}</checksum></checksums>`);
  return properties;
}

function emptyElementOf(attributeName: string): string {
  const end = attributeName.lastIndexOf('}');
  return emptyElement(attributeName.slice(1, end) || null, attributeName.slice(end + 1));
}

function propertiesIn(parent: Element): Element[] {
  return childrenOf(parent, 'prop').flatMap(({ children }) => Array.from(children));
}

function withinLimits(named: Element[]): Element[] {
  if (named.length <= MAX_PROPERTIES && named.map(emptyCopy).join('').length <= MAX_NAMES_LENGTH) return named;
  const limits = `${MAX_PROPERTIES}, with names and namespaces totaling at most ${MAX_NAMES_LENGTH} characters`;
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
